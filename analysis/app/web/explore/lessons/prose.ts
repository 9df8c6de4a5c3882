// SPDX-License-Identifier: GPL-2.0-only
// Text with `code` and **terms**. A duration stays on one line.
import { html } from "../../shared/dom";

export const inline = (text: string): (Node | string)[] =>
  text
    .replace(/(\d) (?=m?s\b)/g, "$1\u00a0")
    .split(/(`[^`]+`|\*\*[^*]+\*\*)/)
    .map((part, i) =>
      i % 2 === 0
        ? part
        : part.startsWith("`")
          ? html("code", {}, part.slice(1, -1))
          : html("dfn", {}, part.slice(2, -2)),
    );

export const paragraph = (text: string): HTMLElement => html("p", {}, ...inline(text));
