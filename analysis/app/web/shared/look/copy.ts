// SPDX-License-Identifier: GPL-2.0-only
// What readers take with them: commands and tables.
import { html } from "../dom";
import { copyText } from "../copy-text";
import { toast } from "./frame";

export const copyButton = (says: string, what: string, text: () => string, name?: string): HTMLElement => {
  const click = () =>
    copyText(text()).then(
      () => toast(`${what} copied.`),
      () => toast("The browser does not allow copying here."),
    );
  return html("button", { class: "framed copier screen", "aria-label": name, click }, says);
};

/** Its lines break between words, not at an option's dashes. */
export const commandOf = (text: string): HTMLElement =>
  html(
    "div",
    { class: "command" },
    html("code", {}, ...text.split(/(\s+)/).map((word) => (word.includes("-") ? html("span", {}, word) : word))),
    copyButton("Copy", "Command", () => text, `Copy ${text}`),
  );
