// SPDX-License-Identifier: GPL-2.0-only

/** Puts a text on the clipboard. Pages that come without https, or in a frame, may copy only what is selected. */
export const copyText = async (text: string): Promise<void> => {
  const isCopied = await navigator.clipboard?.writeText(text).then(
    () => true,
    () => false,
  );
  if (isCopied) return;
  const field = document.createElement("textarea");
  field.value = text;
  document.body.append(field);
  field.select();
  const copied = document.execCommand("copy");
  field.remove();
  if (!copied)
    throw new Error(
      "This browser does not allow access to the clipboard. Copy the text, or the link in the address bar, manually.",
    );
};
