// SPDX-License-Identifier: GPL-2.0-only
// The picker of built-in examples.
import { find, html, press } from "../../shared/dom";
import type { Player } from "../core/player";
import type { Session } from "../core/session";
import { COMPARISONS, SCENARIOS, scenarioNamed } from "./examples";

export class Gallery {
  private readonly dialog = find<HTMLDialogElement>("gallery");

  constructor(session: Session, player: Player) {
    const open = (example: string) => session.open({ example }).then(() => player.goOn());
    press("to-gallery", () => {
      const comparisons = Object.entries(COMPARISONS).map(([name, [title, about]]) =>
        this.entry(name, () => open(name), title, html("small", {}, about)),
      );
      this.show(open, html("div", {}, html("h2", {}, "The thesis’ comparison"), ...comparisons));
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
