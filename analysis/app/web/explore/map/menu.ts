// SPDX-License-Identifier: GPL-2.0-only
// A menu beside the thing that it is about; on a phone, a sheet at the bottom.
import { clamp, html } from "../../shared/dom";

export type Item = [says: string, means: string, act: () => void];

export class Menu {
  private owner?: HTMLElement;

  constructor(private readonly element: HTMLElement) {
    addEventListener("pointerdown", ({ target }) => element.contains(target as Node) || this.close());
    element.addEventListener("keydown", (event) => {
      const buttons: Element[] = [...element.querySelectorAll("button")];
      const step = { ArrowDown: 1, ArrowUp: -1, Tab: event.shiftKey ? -1 : 1 }[event.key];
      if (event.key === "Escape") this.close();
      event.stopPropagation();
      if (!step) return;
      event.preventDefault();
      (buttons.at((buttons.indexOf(event.target as Element) + step) % buttons.length) as HTMLElement)?.focus();
    });
  }

  open(owner: HTMLElement, title: string, items: Item[], remark?: string): void {
    const { element } = this;
    this.owner = owner;
    const buttons = items.map(([says, means, act]) =>
      html(
        "button",
        {
          click: () => {
            this.close();
            act();
          },
        },
        html("b", {}, says),
        " ",
        html("small", {}, means),
      ),
    );
    element.replaceChildren(html("h2", { id: "menu-title" }, title), ...buttons, remark ? html("p", {}, remark) : "");
    element.hidden = false;
    const { left, right, top } = owner.getBoundingClientRect();
    element.style.setProperty(
      "--x",
      `${right + 14 + element.offsetWidth < innerWidth ? right + 14 : left - 14 - element.offsetWidth}px`,
    );
    element.style.setProperty("--y", `${clamp(top - 20, 8, innerHeight - element.offsetHeight - 8)}px`);
    (buttons[0] ?? element).focus({ preventScroll: true });
  }

  close(): void {
    if (this.element.hidden) return;
    this.element.hidden = true;
    this.owner?.focus({ preventScroll: true });
  }
}
