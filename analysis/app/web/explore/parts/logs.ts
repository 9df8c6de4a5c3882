// SPDX-License-Identifier: GPL-2.0-only
// The members' logs, one below the other, with the same entry in the same column.
import { find, html, zoom } from "../../shared/dom";
import type { Member } from "../../shared/run/history";
import { shortNames } from "../../shared/map/short-names";
import { momentOf, termAt } from "../../shared/run/members";
import { watchCluster } from "../core/state";

const BOX = 29.2; // px, with its gap

const box = (member: Member, entry: number) => {
  if (entry <= member.snapshot) return html("li", { class: "snapshot", title: `Entry ${entry}, in a snapshot` });
  const [term, safe] = [termAt(member, entry), entry <= member.commit];
  return html(
    "li",
    {
      class: safe ? term % 2 === 1 && "odd" : "open",
      title: `Entry ${entry}, term ${term}, ${safe ? "" : "not known to be "}committed`,
    },
    String(term),
  );
};

export const showLogs = (): void => {
  let room = 0;
  watchCluster(
    () => [],
    () => {
      room = Math.floor((find("logs").clientWidth / zoom() - 110) / BOX);
    },
  );
  watchCluster(
    ({ run, now }) =>
      [...momentOf(run.lives, now).values()].flatMap(({ last, commit, terms }) => [last, commit, terms]),
    ({ run, now }) => {
      const moment = momentOf(run.lives, now);
      // what set the cluster up is left out
      const atBegin = [...momentOf(run.lives, 0).values()].map(({ commit }) => commit);
      const longest = Math.max(...[...moment.values()].map(({ last }) => last));
      // An entry that is about to be overwritten stays in view.
      const stale = [...moment.values()].filter(({ up, last, commit }) => up && last > commit).map(({ last }) => last);
      const first = Math.max(1, Math.min(longest - room + 1, ...stale), Math.min(longest, Math.max(...atBegin)));
      const shown = ({ last }: Member) => ({ length: Math.min(room, last - first + 1) });
      const labels = shortNames([...moment.keys()], 7);
      find("entries").replaceChildren(
        ...[...moment].map(([name, member]) =>
          html(
            "tr",
            {},
            html("th", { scope: "row", title: name }, labels.get(name)),
            html(
              "td",
              {},
              html("ol", {}, ...Array.from(shown(member), (_, i) => box(member, first + i))),
              member.last > 0 && html("small", {}, `entry ${member.last}`),
            ),
          ),
        ),
      );
    },
  );
};
