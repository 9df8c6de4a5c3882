// SPDX-License-Identifier: GPL-2.0-only
// The timeline: the run's plot, its availability, the playback time, and faults that can be moved or removed.
import { timelinesOf } from "../../shared/chart/timelines";
import { clamp, find, html, refill, set, write, zoom } from "../../shared/dom";
import { grab } from "../core/grab";
import { isOffered } from "../lessons/labs";
import { timeText } from "../map/actions";
import type { Player } from "../core/player";
import type { Effect, Fault } from "../../shared/run/history";
import type { Run } from "../../shared/run/run";
import { REASONS, withoutCommits } from "../../shared/run/timeline";
import type { Session } from "../core/session";
import { placed } from "../sites/decisions";
import { laneName } from "../sites/placement";
import { state, watch, watchRun } from "../core/state";
import { long, seconds } from "../../shared/story/words";
import { type Plot, plotOf } from "./plot";

/** The signs of a fault's start and end, by its first effect. */
const SIGNS: Partial<Record<Effect, [string, string?]>> = {
  "stops-member": ["×", "↑"],
  "pauses-member": ["‖", "▸"],
  "cuts-paths": ["/", "↔"],
  "cuts-links": ["/", "↔"],
  "slows-disk": ["~", "–"],
  "stalls-disk": ["~", "–"],
  "changes-links": ["~", "–"],
  "moves-leader": ["★"],
  "adds-member": ["+"],
  "removes-member": ["−"],
};

/** The width of a mark, in px. The end of a short fault moves aside, so that its start can be pressed. */
const MARK_WIDTH = 24;

const marksOf = (
  session: Session,
  run: Run,
  plot: Plot,
  { index: fault, type, effects, lasts, target, members, start, end }: Fault,
): HTMLElement[] =>
  [start, end].flatMap((t, ends) => {
    const sign = (SIGNS[effects[0]] ?? ["!"])[ends];
    if (!sign || t === undefined || t < 0 || t > run.history.until) return [];
    const isFixed = fault === undefined || !isOffered(`faults.${type}`);
    const title = `${ends ? "End" : "Start"} of the fault "${type}" (${target}) at ${seconds(t, 2)}.${isFixed ? "" : " Drag to move it, or press to remove it."}`;
    const left = Math.max(plot.xOf(t), plot.xOf(start) + ends * MARK_WIDTH * zoom());
    const mark = html(
      "button",
      {
        class: ends || !lasts ? "event heals" : "event",
        style: `left:${left}px;top:${plot.yOf(members[0] ?? target)}px`,
        title,
        "aria-label": title,
        "aria-describedby": "moving",
        "data-key": `${fault} ${ends}`,
        disabled: isFixed,
      },
      sign,
    );
    if (isFixed) return mark;
    const takeBack = () => {
      if (state.busy && !state.progress) return; // the number of the fault may be another's by now
      find("moment").focus({ preventScroll: true });
      session.change([{ do: ends ? "end-fault" : "drop-fault", fault }]);
    };
    grab(mark, takeBack, () => async (dx, _, dropped) => {
      const to = clamp(t + dx / (plot.xOf(1) - plot.xOf(0)), ends ? start + 1 : 0, run.history.until);
      mark.style.left = `${plot.xOf(to)}px`;
      if (dropped && !(await session.change([{ do: ends ? "end-fault" : "move-fault", fault, at: timeText(run, to) }])))
        mark.style.left = `${left}px`;
    });
    return mark;
  });

/** A band for each period without commits. A label that would cover the previous one is only read aloud. */
const bandsOf = (run: Run, plot: Plot): HTMLElement[] => {
  const half = 3 * 16 * zoom(); // of a label's width
  let free = -Infinity;
  const { until } = run.history;
  const periods = withoutCommits(run.timeline).filter(({ from, to }) => from < until && to > 0);
  return periods.map(({ from, to, reason = "election", down_at_end }) => {
    const [left, right] = [plot.xOf(from), plot.xOf(Math.min(to, until))];
    const says = down_at_end ? REASONS[reason] : `${REASONS[reason]} ${long(to - from)}`;
    const middle = clamp(Math.max((left + right) / 2, free + half), half, plot.xOf(until) - half);
    const fits = middle >= free + half && middle - half < right;
    if (fits) free = middle + half;
    return html(
      "div",
      { class: "leaderless", style: `left:${left}px;width:${Math.max(2, right - left)}px` },
      html("span", { class: !fits && "crowded", style: `left:${middle - left}px` }, says),
    );
  });
};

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
      find("bands").replaceChildren(...(choice ? [] : bandsOf(run, plot)));
      refill(
        find("events"),
        run.history.faults.flatMap((fault) => marksOf(session, run, plot, fault)),
      );
      slider.max = String(NOTCHES);
      slider.oninput = () => player.go((slider.valueAsNumber / NOTCHES) * run.history.until);
    },
  );
  watch(
    () => [state.run?.timeline],
    () => {
      const timeline = state.run?.timeline;
      find("availability").replaceChildren(
        ...(timeline?.disturbed ? [html("h2", {}, "Availability"), timelinesOf([timeline])] : []),
      );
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
