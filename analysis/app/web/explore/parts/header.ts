// SPDX-License-Identifier: GPL-2.0-only
// The header's commands (Undo, Redo, Share, Present and the theme), the progress of a simulation, and errors.
import { find, press, set, write, writeMessage } from "../../shared/dom";
import { copyText } from "../../shared/copy-text";
import { showTheme, toast } from "../../shared/look/frame";
import type { Session } from "../core/session";
import { complain, state, update, watch } from "../core/state";
import { isLocal } from "../link/address";

const root = document.documentElement;

const share = async (session: Session) => {
  await copyText(await session.link());
  const holds = state.lab ? "It opens this lab, without your work." : "It contains this view and all your changes.";
  toast(
    `Link copied. ${holds}${isLocal() ? " On another machine, append the part from # onwards to the address of any copy of the web app." : ""}`,
  );
};

export const showHeader = (session: Session): void => {
  root.classList.toggle("embedded", window.top !== window);
  showTheme();
  press("undo", () => session.step("undo"));
  press("redo", () => session.step("redo"));
  press("share", () => share(session).catch(complain));
  const present = (on?: boolean) =>
    set(find("present"), { "aria-pressed": String(root.classList.toggle("present", on)) });
  press("present", () => present());
  watch(
    () => [state.route.present],
    () => state.route.present && present(true),
  );
  press("stop", () => {
    toast(`Stopped after ${state.progress}.`);
    session.simulation.stop();
  });
  press("dismiss", () => update({ trouble: "" }));
  watch(
    () => [state.canUndo, state.canRedo, state.progress, state.trouble, state.busy, state.run],
    () => {
      set(find("undo"), { "aria-disabled": String(!state.canUndo) });
      set(find("redo"), { "aria-disabled": String(!state.canRedo) });
      write(find("progress"), state.progress);
      writeMessage(find("error"), state.trouble);
      find("running").hidden = !state.progress;
      find("trouble").hidden = !state.trouble;
      set(root, { "data-empty": !state.run, "data-busy": state.busy });
      if (state.run || state.route.view === "sites") return;
      write(find("headline"), state.busy ? "The cluster is starting." : "There is no run to show.");
      write(find("why"), state.busy ? "" : "You can edit the scenario under Settings.");
    },
  );
};
