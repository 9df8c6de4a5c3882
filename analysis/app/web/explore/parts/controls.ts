// SPDX-License-Identifier: GPL-2.0-only
// The sentence, and the buttons and keys that go through the story.
import { find, press, set, write } from "../../shared/dom";
import type { Player } from "../core/player";
import { latest } from "../../shared/run/members";
import { state, watch, watchCluster } from "../core/state";

/** The button that a key presses. Presenters' remotes have the Page keys. */
const KEYS: Record<string, string | undefined> = {
  ArrowRight: "next",
  PageDown: "next",
  ArrowLeft: "back",
  PageUp: "back",
  " ": "play",
  z: "undo",
  y: "redo",
  f: "present",
};

const onKey = (event: KeyboardEvent) => {
  const [target, button] = [event.target as Element, KEYS[event.key]];
  const taken =
    target.id === "moment"
      ? event.key.startsWith("Arrow")
      : target.closest("input, select, textarea, dialog, #settings, #take") ||
        (event.key === " " && target.matches("button, summary"));
  if (
    !button ||
    !find(button).offsetParent ||
    taken ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    event.shiftKey
  )
    return;
  event.preventDefault();
  find(button).click();
};

export const showControls = (player: Player): void => {
  watchCluster(
    ({ steps, now }) => [latest(steps, now)],
    ({ steps, now }) => {
      const step = latest(steps, now);
      write(find("says"), step.says);
      set(find("next"), { "aria-disabled": String(step === steps.at(-1) && !step.offers) });
      set(find("back"), { "aria-disabled": String(step === steps[0]) });
    },
  );
  watch(
    () => [state.playing],
    () => {
      set(find("play"), { "aria-label": state.playing ? "Pause" : "Play" });
      set(find("play path"), { d: state.playing ? "M3 2h4v12H3zM9 2h4v12H9z" : "M4 1.5v13l10-6.5z" });
    },
  );
  press("play", () => player.play(!state.playing));
  press("next", () => player.next());
  press("back", () => player.back());
  set(find("speed"), {
    change: () => {
      player.speed = Number(find<HTMLSelectElement>("speed").value);
    },
  });
  addEventListener("keydown", onKey);
};
