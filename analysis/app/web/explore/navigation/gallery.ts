// SPDX-License-Identifier: GPL-2.0-only
// The picker of built-in examples, and of the user's saved work.
import { find, html, press } from "../../shared/dom";
import type { Session } from "../core/session";
import type { Works } from "../document/works";
import type { Ask } from "../engine/engines";
import { COMPARISONS, SCENARIOS, scenarioNamed } from "./examples";
import { savedWorkView } from "./saved-work";

export class Gallery {
  private readonly dialog = find<HTMLDialogElement>("gallery");

  constructor(session: Session, ask: Ask, works: Works) {
    const open = (example: string) => session.open({ example });
    const resume = (key: string) => {
      this.dialog.close();
      session.resume(key);
    };
    press("to-gallery", () => {
      const comparisons = Object.entries(COMPARISONS).map(([name, [title, about]]) =>
        this.entry(name, () => open(name), title, html("small", {}, about)),
      );
      this.show(
        open,
        html("div", {}, html("h2", {}, "The thesis’ comparison"), ...comparisons, ...savedWorkView(ask, works, resume)),
      );
    });
    this.dialog.addEventListener("click", ({ target }) => target === this.dialog && this.dialog.close());
  }

  /** Lets the reader choose a scenario for another purpose than opening it. */
  pick(take: (title: string, scenario: string) => void): void {
    this.show((name, title) => take(title, scenarioNamed(name)));
  }

  private entry(name: string, take: () => unknown, ...content: (string | Node)[]) {
    const click = () => {
      this.dialog.close();
      take();
    };
    return html("button", { "data-key": name, click }, ...content);
  }

  private show(take: (name: string, title: string) => unknown, ...first: HTMLElement[]) {
    const groups = Object.entries(SCENARIOS).map(([group, titles]) =>
      html(
        "div",
        {},
        html("h2", {}, group),
        ...Object.entries(titles).map(([name, title]) => this.entry(name, () => take(name, title), title)),
      ),
    );
    this.dialog.replaceChildren(html("div", {}, ...first, ...groups));
    this.dialog.showModal();
  }
}
