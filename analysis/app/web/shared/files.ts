// SPDX-License-Identifier: GPL-2.0-only
// Files that people open and save.
import { find, html, press } from "./dom";

export const fileLink = (name: string, text: string): HTMLAnchorElement =>
  html(
    "a",
    { download: name, href: URL.createObjectURL(new Blob([text], { type: "application/octet-stream" })) },
    name,
  );

/** Windows' programs save texts in UTF-16 and in their own code page, too. */
export const textOf = async (file: Blob): Promise<string> => {
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8", {
      fatal: true,
    }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
};

/** Lets a button open a file, by a hidden field. */
export const onPicked = (button: string, field: string, take: (text: string) => unknown): void => {
  const picker = find<HTMLInputElement>(field);
  press(button, () => picker.click());
  picker.addEventListener("change", async () => {
    for (const file of picker.files ?? []) take(await textOf(file));
    picker.value = "";
  });
};

/** For a spreadsheet, which must take no text for a formula. */
export const tabbed = (rows: (string | number | null)[][]): string =>
  rows
    .map((row) =>
      row
        .map((cell) => (typeof cell === "string" ? cell.replace(/\s/g, " ").replace(/^ *[=+@"-]/, "'$&") : cell))
        .join("\t"),
    )
    .join("\n");
