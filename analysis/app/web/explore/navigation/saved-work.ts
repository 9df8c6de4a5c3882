// SPDX-License-Identifier: GPL-2.0-only
// The list of the user's saved documents.
import { html, write } from "../../shared/dom";
import type { Cluster } from "../../shared/run/cluster";
import { list } from "../../shared/story/words";
import { state } from "../core/state";
import type { Works } from "../document/works";
import type { Ask } from "../engine/engines";

const nameOf = ({ nodes }: Cluster) => {
  const members = nodes.filter(({ member }) => member);
  const sites = [...new Set(members.flatMap(({ site }) => site ?? []))];
  return `${members.length} member${members.length === 1 ? "" : "s"}${sites.length > 0 ? ` in ${list(sites)}` : ""}`;
};

/** @returns nothing if no document is saved */
export const savedWorkView = (ask: Ask, works: Works, resume: (key: string) => void): HTMLElement[] => {
  let naming: Promise<unknown> = Promise.resolve(); // one at a time, because each question takes a worker
  const rows = works.list().map(({ key, time, work: { scenario } }) => {
    const name = html("span", {}, "A cluster");
    naming = naming
      .then(() => ask<Cluster>("cluster", { scenario }))
      .then((cluster) => write(name, nameOf(cluster)))
      .catch(() => undefined); // opening it reports the mistake
    const when = new Date(time).toLocaleString([], { dateStyle: "medium", timeStyle: "short" });
    const remove = () => {
      if (!confirm(`Delete "${name.textContent}" of ${when} from this browser?`)) return;
      works.remove(key);
      row.remove();
    };
    const row: HTMLElement = html(
      "li",
      {},
      html(
        "button",
        { click: () => resume(key) },
        name,
        html("small", {}, key === state.key ? `${when}, open now` : when),
      ),
      key !== state.key && html("button", { "aria-label": `Delete the work of ${when}`, click: remove }, "×"),
    );
    return row;
  });
  return rows.length > 0 ? [html("h2", {}, "Your saved work"), html("ul", { id: "saved-work" }, ...rows)] : [];
};
