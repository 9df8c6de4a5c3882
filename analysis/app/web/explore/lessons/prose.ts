// SPDX-License-Identifier: GPL-2.0-only
// Paragraphs with `code` and **terms**.
import { html } from "../../shared/dom";

export const paragraph = (text: string): HTMLElement =>
  html(
    "p",
    {},
    ...text
      .split(/(`[^`]+`|\*\*[^*]+\*\*)/)
      .map((part, i) =>
        i % 2 === 0
          ? part
          : part.startsWith("`")
            ? html("code", {}, part.slice(1, -1))
            : html("dfn", {}, part.slice(2, -2)),
      ),
  );
