// SPDX-License-Identifier: GPL-2.0-only
// Files that people open and save.
import { find, html, press } from "./dom";

export const fileLink = (name: string, content: string | Blob): HTMLAnchorElement =>
  html(
    "a",
    { download: name, href: URL.createObjectURL(new Blob([content], { type: "application/octet-stream" })) },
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

/** Lets a button open files, by a hidden field. */
export const onPicked = (button: string, field: string, take: (files: File[]) => Promise<unknown>): void => {
  const picker = find<HTMLInputElement>(field);
  press(button, () => picker.click());
  picker.addEventListener("change", async () => {
    if (picker.files?.length) await take([...picker.files]);
    picker.value = "";
  });
};

type Cell = string | number | null;

/** A spreadsheet must take no text for a formula. */
const inert = (cell: Cell) => (typeof cell === "string" ? cell.replace(/\s/g, " ").replace(/^ *[=+@"-]/, "'$&") : cell);

export const tabbed = (rows: Cell[][]): string => rows.map((row) => row.map(inert).join("\t")).join("\n");

/** RFC 4180 */
export const csvOf = (rows: Cell[][]): string => {
  const quoted = (cell: Cell) => (/[",;]/.test(String(cell)) ? `"${String(cell).replaceAll('"', '""')}"` : cell);
  return rows.map((row) => `${row.map(inert).map(quoted).join(",")}\n`).join("");
};
