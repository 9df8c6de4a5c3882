// SPDX-License-Identifier: GPL-2.0-only
// The two sides with their maps and menus, and the settings in which they differ.
import { html, isStill, refill, set, write } from "../../shared/dom";
import { fileLink, textOf } from "../../shared/files";
import { badge } from "../../shared/chart/badge";
import { bySite, nodesIn } from "../../shared/run/sites";
import type { Session } from "../core/session";
import { complain, state } from "../core/state";
import type { Pair, SideName } from "../document/work";
import type { Item, Menu } from "../map/menu";
import type { Result, Setup } from "./pair/answers";
import { differencesOf, settingOf } from "./pair/differences";
import type { Edits } from "./pair/edits";
import { type Both, both, linkedSides, otherOf, pairOf, SIDES, withSideAsCluster } from "../document/pairs";
import { orderOf, SideMap } from "./side-map";
import type { Simulations } from "./pair/simulations";
import { titleOf } from "./pair/wording";

/** Lets the user choose a built-in scenario. */
export type PickExample = (take: (title: string, scenario: string) => void) => void;

/** How long the slowest request takes on screen, in ms. */
const ON_SCREEN = 3500;

export class SetupPanel {
  private readonly inBoth = html("input", { type: "checkbox", id: "in-both", checked: true });
  private readonly moving = html("input", { type: "checkbox", id: "animate", checked: !isStill() });
  private readonly differences = html("div", {
    id: "differences",
    tabindex: 0,
    role: "group",
    "aria-label": "What differs",
  });
  private readonly hint = html("p");
  private readonly titles = both((side) =>
    html("button", { class: "down", "aria-haspopup": "dialog", click: () => this.openMenu(side) }),
  );
  private readonly maps = both(
    (side) =>
      new SideMap(side, {
        rtt: (ends, text) => this.edits.rtt(side, ends, text, this.inBoth.checked),
        leader: (member) => this.edits.leader(side, member),
        addMember: (site) => this.edits.ofSide(side, { do: "add-member", site }),
        openSite: (site, button) => this.openSite(side, site, button),
      }),
  );
  private readonly cards = both((side) =>
    html(
      "section",
      { id: `side-${side}`, class: `side card side-${side}`, "aria-label": `Scenario ${side}` },
      html("h2", {}, badge(side), this.titles[side]),
      this.maps[side].element,
    ),
  );
  readonly element = html(
    "div",
    { id: "setup" },
    this.cards.A,
    html(
      "div",
      { id: "differs" },
      this.differences,
      this.hint,
      html("label", {}, this.inBoth, "Edit RTTs in both A and B"),
      html("label", {}, this.moving, "Animate messages"),
    ),
    this.cards.B,
  );
  private readonly orders = new Map<string, string[]>(); // by the nodes' names, so that an edit moves no node
  private frame = 0;
  private setups?: Both<Setup>;

  constructor(
    private readonly session: Session,
    private readonly simulations: Simulations,
    private readonly edits: Edits,
    private readonly menu: Menu,
    private readonly pickExample: PickExample,
  ) {
    set(this.moving, { change: () => this.animate() });
  }

  show(pair: Pair, setups: Both<Setup>, results?: Both<Result>, varied?: string[]): void {
    this.setups = setups;
    const sites = both((side) => bySite(setups[side].cluster)?.nodes.map(({ name }) => name));
    this.element.classList.toggle("with-sites", Boolean(sites.A || sites.B));
    this.element.classList.toggle(
      "crowded",
      SIDES.some((side) => (sites[side] ? sites[side].length > 3 : setups[side].cluster.nodes.length > 4)),
    );
    write(
      this.hint,
      sites.A || sites.B
        ? "Press + to add a member, type a round-trip time (RTT), or click a site to cut its power."
        : "Type a round-trip time (RTT) on a map, or click a member to make it the leader.",
    );
    for (const side of SIDES) {
      const { cluster } = setups[side];
      const names = String(cluster.nodes.map(({ name }) => name));
      const order = this.orders.get(names) ?? orderOf(cluster);
      this.orders.set(names, order);
      write(this.titles[side], titleOf(pair, setups, side));
      this.maps[side].show(cluster, sites[side] ?? order, results?.[side], varied);
    }
    const rows = differencesOf(setups).map((row) =>
      html(
        "tr",
        {},
        html("th", { scope: "row", title: row.path }, row.name),
        ...SIDES.map((side) => html("td", { class: `side-${side}` }, row[side])),
      ),
    );
    const head = html("tr", {}, html("th", {}, "What differs"), ...SIDES.map((side) => html("th", {}, badge(side))));
    const none = html("tr", {}, html("td", { colspan: 3 }, "A and B are identical."));
    refill(this.differences, [
      html("table", {}, html("thead", {}, head), html("tbody", {}, ...(rows.length > 0 ? rows : [none]))),
    ]);
    this.animate();
  }

  /** Both maps have the same clock, so the faster side completes more requests. */
  private animate() {
    cancelAnimationFrame(this.frame);
    const pace = Math.max(...SIDES.map((side) => this.maps[side].slowest)) / ON_SCREEN;
    const next = (time: number) => {
      const goesOn = this.moving.checked && state.route.view === "compare";
      for (const side of SIDES) this.maps[side].animate(goesOn ? time * pace : Number.NaN);
      if (goesOn) this.frame = requestAnimationFrame(next);
    };
    next(performance.now());
  }

  private openSite(side: SideName, site: string, button: HTMLElement) {
    const { setups, edits } = this;
    if (!setups) return;
    const having = SIDES.filter((each) => nodesIn(setups[each].cluster, site).length > 0);
    const node = nodesIn(setups[side].cluster, site).findLast(({ member }) => member)?.name;
    const items: Item[] = [
      [
        `Cut its power in ${having.join(" and ")}`,
        "from 5 to 20 s, in place of other faults",
        () => edits.loseSite(site),
      ],
    ];
    if (SIDES.some((each) => settingOf(setups[each], "faults")?.value))
      items.push(["Remove all faults", "from A and B", () => edits.loseSite()]);
    if (node) items.push([`Remove ${node}`, `from ${side}`, () => edits.ofSide(side, { do: "remove", node })]);
    this.menu.open(button, `Site ${site}`, items);
  }

  private openMenu(side: SideName) {
    const [pair, other] = [pairOf(state.work), otherOf(side)];
    const choose = (title: string, scenario: string) => this.edits.choose(side, title, scenario);
    const picker = html("input", { type: "file", accept: ".json,.yaml,.yml" });
    set(picker, {
      change: async () => {
        for (const file of picker.files ?? []) choose(file.name.replace(/\.\w+$/, ""), await textOf(file));
      },
    });
    const isClusterShown = linkedSides(state.work).length > 0;
    const openInCluster: Item = [
      "Open in Cluster",
      isClusterShown ? "to add faults or change any setting" : "in place of the cluster that is there",
      () => this.session.edit((work) => withSideAsCluster(work, side), { view: "cluster", at: 0 }),
    ];
    const takeCluster: Item = ["Current cluster", "from the Cluster tab", () => choose("", state.work.scenario)];
    const items: Item[] = [
      ...(state.lab ? [] : [openInCluster]),
      [`Copy of ${other}`, "the same scenario", () => this.edits.copy(side, false)],
      [`${other} with a leader proxy`, "next to each API server", () => this.edits.copy(side, true)],
      ...(isClusterShown && !state.work.opening ? [] : [takeCluster]),
      ["Example…", "a built-in scenario", () => this.pickExample(choose)],
      ["Open a file…", "a scenario in YAML or JSON", () => picker.click()],
      [
        `Save ${side}.json`,
        "for the command line",
        () => this.simulations.saved(pair, side).then((text) => fileLink(`${side}.json`, text).click(), complain),
      ],
    ];
    this.menu.open(this.titles[side], `Scenario ${side}`, items);
  }
}
