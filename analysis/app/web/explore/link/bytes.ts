// SPDX-License-Identifier: GPL-2.0-only
// Bytes as text, and through the browser's compression.

export const toBase64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

export const fromBase64 = (text: string): Uint8Array<ArrayBuffer> => {
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; ++i) bytes[i] = letters.charCodeAt(i);
  return bytes;
};

/** What comes out of `stream`, as a response: of any type, to be read as one likes. */
export const through = (stream: CompressionStream | DecompressionStream, data: BlobPart, type = ""): Response =>
  new Response(new Blob([data]).stream().pipeThrough(stream), { headers: { "content-type": type } });
