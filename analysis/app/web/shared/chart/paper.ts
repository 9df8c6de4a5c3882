// SPDX-License-Identifier: GPL-2.0-only
// Whether the report is being printed. Parts that differ on paper draw themselves again.

/** A4 within the margins of style/paper.css, and one of its two columns, in px. */
export const [PAPER_WIDTH, COLUMN_WIDTH] = [680, 328];

const watchers: (() => void)[] = [];
let printing = false;

export const isPrinting = (): boolean => printing;

export const watchPrinting = (watcher: () => void): void => {
  watchers.push(watcher);
};

for (const event of ["beforeprint", "afterprint"]) {
  addEventListener(event, () => {
    if (printing === (event === "beforeprint")) return;
    printing = !printing;
    for (const watcher of watchers) watcher(); // also those that come meanwhile, as details open
  });
}
