// SPDX-License-Identifier: GPL-2.0-only
// The header's Save button: any view as a report or as a picture.
import { find, html, press } from "../../shared/dom";
import { fileLink } from "../../shared/files";
import { toast } from "../../shared/look/frame";
import { viewAsPage, viewAsPicture } from "../../shared/look/snapshot";
import { pairOf, SIDES } from "../compare/pair/pairs";
import { askedSide } from "../compare/pair/simulations";
import type { Session } from "../core/session";
import { complain, state } from "../core/state";
import type { Ask } from "../engine/engines";
import { viewOf } from "../link/situation";
import type { Menu } from "../map/menu";

/** The runs that `etcdlab report` would show. None for a view that it has no report of. */
const reportedSides = () => {
  const { situation } = state;
  const [view, pair] = [viewOf(situation), pairOf(situation)];
  // The cluster view plays runs of a fixed length.
  if (view === "cluster") return [{ scenario: situation.scenario, settings: ["name=scenario", "automatic=null"] }];
  return view === "compare" && !pair.vary ? SIDES.map((side) => askedSide(pair, side)) : [];
};

export const showSave = (session: Session, ask: Ask, menu: Menu): void => {
  const report = async () => {
    const sides = reportedSides();
    if (sides.length > 0) {
      toast("The report is being written.");
      return (await ask<{ html: string }>("report", { sides })).html;
    }
    const link = html("a", { href: await session.link() }, "Open this view in the web app");
    return viewAsPage("etcdlab report", html("footer", {}, "Simulated by etcdlab, not measured. ", link));
  };
  const save = (name: string, content: () => Promise<string | Blob>) => () =>
    content().then((made) => {
      fileLink(name, made).click();
      toast(`Saved ${name}.`);
    }, complain);
  press("export", () =>
    menu.open(find("export"), "Save this view", [
      ["Report", "one HTML file that works offline", save("report.html", report)],
      ["Picture", "a PNG file", save("etcdlab.png", viewAsPicture)],
    ]),
  );
};
