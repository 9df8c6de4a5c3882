// SPDX-License-Identifier: GPL-2.0-only
// The time line: the run's plot, the moment on screen, and marks of faults that can be moved and taken back.
import { clamp, find, html, refill, set, write, zoom } from "../../shared/dom";
import { grab } from "../core/grab";
import { timeText } from "../map/actions";
import type { Player } from "../core/player";
import type { Fault } from "../../shared/run/history";
import type { Run } from "../../shared/run/run";
import type { Session } from "../core/session";
import { placed } from "../sites/decisions";
import { laneName } from "../sites/placement";
import { state, watchRun } from "../core/state";
import { seconds } from "../../shared/story/words";
import { type Plot, plotOf } from "./plot";

/** The signs of a fault's start, and of its end if that is the scenario's to choose. */
const SIGNS: Record<string, [string, string?] | undefined> = {
  crash: ["×", "↑"],
  "graceful-stop": ["×", "↑"],
  upgrade: ["×", "↑"],
  "site-loss": ["×", "↑"],
  pause: ["‖", "▸"],
  partition: ["/", "↔"],
  "link-down": ["/", "↔"],
  "slow-disk": ["~", "–"],
  "stuck-disk": ["~", "–"],
  "link-change": ["~", "–"],
  "move-leader": ["★"],
  "add-member": ["+"],
  "remove-member": ["−"],
};

const marksOf = (
  session: Session,
  run: Run,
  plot: Plot,
  { index: fault, type, target, members, start, end }: Fault,
): HTMLElement[] =>
  [start, end].flatMap((t, ends) => {
    const sign = (SIGNS[type] ?? ["!"])[ends];
    if (!sign || t === undefined || t < 0 || t > run.history.until) return [];
    const title = `${ends ? "End of " : ""}${type}: ${target}, at ${seconds(t, 2)}.${fault === undefined ? "" : " Drag it to another time. Press it to take it back."}`;
    const mark = html(
      "button",
      {
        class: ends || type === "move-leader" ? "event heals" : "event",
        style: `left:${plot.xOf(t)}px;top:${plot.yOf(members[0] ?? target)}px`,
        title,
        "aria-label": title,
        "aria-describedby": "moving",
        "data-key": `${fault} ${ends}`,
        disabled: fault === undefined,
      },
      sign,
    );
    if (fault === undefined) return mark;
    const takeBack = () => {
      if (state.busy && !state.progress) return; // the number of the fault may be another's by now
      find("moment").focus({ preventScroll: true });
      session.change([{ do: ends ? "end-fault" : "drop-fault", fault }]);
    };
    grab(mark, takeBack, () => async (dx, _, dropped) => {
      const to = clamp(t + dx / (plot.xOf(1) - plot.xOf(0)), ends ? start + 1 : 0, run.history.until);
      mark.style.left = `${plot.xOf(to)}px`;
      if (dropped && !(await session.change([{ do: ends ? "end-fault" : "move-fault", fault, at: timeText(run, to) }])))
        mark.style.left = `${plot.xOf(t)}px`;
    });
    return mark;
  });

/** The slider's positions. */
const NOTCHES = 2000;

export const showTimeLine = (session: Session, player: Player): void => {
  const slider = find<HTMLInputElement>("moment");
  let plot: Plot;
  watchRun(
    () => [placed()?.choice.name],
    ({ run }) => {
      const choice = placed()?.choice;
      plot = plotOf(run, find("plot").clientWidth, zoom(), choice && ((member) => laneName(choice, member)));
      set(find("plot"), { style: `height:${plot.height}px;--gutter:${plot.xOf(0)}px;--foot:${plot.foot}px` });
      find("course").replaceChildren(...plot.parts);
      refill(
        find("events"),
        run.history.faults.flatMap((fault) => marksOf(session, run, plot, fault)),
      );
      slider.max = String(NOTCHES);
      slider.oninput = () => player.go((slider.valueAsNumber / NOTCHES) * run.history.until);
    },
  );
  watchRun(
    ({ now, playing }) => [now, playing, plot],
    ({
      run: {
        history: { until },
      },
      now,
      playing,
    }) => {
      const [x, time] = [plot.xOf(now), until < 2000 ? `${now.toFixed(2)} ms` : seconds(now, 2)];
      set(find("future"), { style: `transform:translateX(${x.toFixed(1)}px)`, "data-still": now === 0 });
      set(find("clock"), {
        style: `transform:translateX(calc(${Math.min(x, plot.xOf(until) - 26).toFixed(1)}px - 50%))`,
      });
      write(find("clock"), time);
      for (const [at, text] of plot.ticks) set(text, { visibility: Math.abs(at - x) < 3 * plot.foot && "hidden" });
      slider.valueAsNumber = (now / (until || 1)) * NOTCHES;
      set(slider, { "aria-valuetext": `${playing ? "Playing" : time}. ${find("says").textContent}` });
    },
  );
};
