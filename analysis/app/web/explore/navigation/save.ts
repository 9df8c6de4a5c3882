// SPDX-License-Identifier: GPL-2.0-only
// The header's Save button: any view as a report or as a picture.
import { find, html, press } from "../../shared/dom";
import { fileLink } from "../../shared/files";
import { toast } from "../../shared/look/frame";
import { viewAsPage, viewAsPicture } from "../../shared/look/snapshot";
import { usedCriteria } from "../compare/failures/fields";
import { bothAwaited, pairOf, SIDES } from "../document/pairs";
import { askedSide, type Simulations } from "../compare/pair/simulations";
import { titleOf } from "../compare/pair/wording";
import type { CompareView } from "../compare/view";
import type { Session } from "../core/session";
import { complain, state } from "../core/state";
import type { Ask } from "../engine/engines";
import { isLocal } from "../link/address";
import type { Menu } from "../map/menu";

/** The engine's report of the view. There is none of curves and lessons. */
const engineReport = async (ask: Ask, simulations: Simulations): Promise<{ html: string } | undefined> => {
  const { work, placement } = state;
  const { view } = state.route;
  if (view === "sites" && placement)
    return ask("advise", { ...placement.asked, simulate: true, report: true, also: [placement.choice] });
  if (view === "cluster") return ask("report", { sides: [{ scenario: work.scenario, settings: ["name=scenario"] }] });
  if (view !== "compare" || pairOf(work).pane === "vary") return undefined;
  const pair = await simulations.bySite(pairOf(work));
  const setups = await bothAwaited((side) => simulations.setup(pair, side));
  const sides = SIDES.map((side) => ({ ...askedSide(pair, side), title: titleOf(pair, setups, side) }));
  return pair.pane === "failures"
    ? simulations.reviewer.review({ ...usedCriteria(pair.criteria), sides, pairs: "survived", html: true })
    : ask("report", { sides });
};

/** An address on this machine means nothing to a recipient, and may show a user's name. */
const wayBack = (href: string) =>
  isLocal()
    ? html(
        "details",
        {},
        html("summary", {}, "To open this view, append this to the address of the web app"),
        html("code", { style: "overflow-wrap:anywhere" }, new URL(href).hash),
      )
    : html("a", { href }, "Open this view in the web app");

export const showSave = (session: Session, ask: Ask, menu: Menu, compare: CompareView): void => {
  const report = async () => {
    const written = await engineReport(ask, compare.simulations);
    if (written) return written.html;
    return viewAsPage(
      "etcdlab report",
      html("footer", {}, "Simulated by etcdlab, not measured. ", wayBack(await session.link())),
    );
  };
  const save = async (name: string, content: () => Promise<string | Blob>) => {
    toast(`${name} is saved when the results are complete.`);
    await session.settled();
    await compare.settled();
    fileLink(name, await content()).click();
    toast(`Saved ${name}.`);
  };
  press("export", () =>
    menu.open(find("export"), "Save this view", [
      ["Report", "one HTML file that works offline", () => save("report.html", report).catch(complain)],
      ["Picture", "a PNG file", () => save("etcdlab.png", viewAsPicture).catch(complain)],
    ]),
  );
};
