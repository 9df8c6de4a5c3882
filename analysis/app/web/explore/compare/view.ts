// SPDX-License-Identifier: GPL-2.0-only
// The Compare view: it follows the document's pair, simulates it, and shows the result.
import { timeText } from "../../shared/chart/breakdown";
import { installsOf } from "../../shared/chart/installs";
import { timelinesOf } from "../../shared/chart/timelines";
import { unbroken } from "../../shared/chart/words";
import { find, html, press, set, write, writeMessage } from "../../shared/dom";
import { badge, writeBadged } from "../../shared/chart/badge";
import { toast } from "../../shared/look/frame";
import type { Review } from "../../shared/review/review";
import type { Headline } from "../../shared/story/headline";
import { isLesson } from "../document/route";
import type { Session } from "../core/session";
import { state, watch } from "../core/state";
import type { Ask } from "../engine/engines";
import type { CompareSettings, Pair, SideName } from "../document/work";
import type { Menu } from "../map/menu";
import { headedTable, summaryOf } from "../parts/summary";
import { FailuresPane } from "./failures/pane";
import type { Result, Setup, Verdict } from "./pair/answers";
import { settingOf } from "./pair/differences";
import { Edits, type Model } from "./pair/edits";
import { latencyBarsOf } from "./latency-bars";
import {
  type Both,
  both,
  bothAwaited,
  linkedSides,
  otherOf,
  pairOf,
  SIDES,
  withPinnedCluster,
} from "../document/pairs";
import { type PickExample, SetupPanel } from "./setup-panel";
import { askedSide, Simulations } from "./pair/simulations";
import { VaryPane } from "./vary/pane";
import { failuresOf, headlineOf, isThesis, mismatchOf, noteOf, speedOf, titleOf } from "./pair/wording";

const button = (id: string, text: string, click: () => void) => html("button", { id, click }, text, html("b"));

const choice = (name: string, ...buttons: HTMLElement[]) =>
  html(
    "div",
    { class: "toggle", role: "group", "aria-label": name },
    html("span", {}, name),
    html("div", { class: "switch" }, ...buttons),
  );

const pressed = (id: string, is: boolean) => set(find(id), { "aria-pressed": String(is) });

const showWarnings = (warnings: string[]) =>
  find("cautions").replaceChildren(...warnings.map((warning) => html("li", {}, warning)));

/** Whether a follower served a write, so that the model of a forwarded write matters. */
const forwards = ({ noun, paths, leader }: Result) => noun === "write" && paths.some(({ member }) => member !== leader);

export class CompareView {
  readonly simulations: Simulations;
  private readonly edits: Edits;
  private readonly panel: SetupPanel;
  private readonly vary: VaryPane;
  private readonly failures: FailuresPane;
  private readonly root = find("compare");
  private readonly workloads: HTMLElement;
  private readonly models: HTMLElement;
  private questions = new AbortController();
  private following = Promise.resolve();
  private drawMaps = () => {};

  constructor(session: Session, ask: Ask, menu: Menu, pickExample: PickExample) {
    this.simulations = new Simulations(ask);
    this.edits = new Edits(session, this.simulations, () => this.drawMaps());
    this.panel = new SetupPanel(session, this.simulations, this.edits, menu, pickExample);
    this.vary = new VaryPane(this.simulations, this.edits);
    this.failures = new FailuresPane(session, this.simulations.reviewer, this.edits);
    const { edits } = this;
    this.workloads = choice(
      "Workload",
      button("single", "Single writes", () => edits.workload(false)),
      button("helm", "Two Helm installs", () => edits.workload(true)),
    );
    this.models = choice(
      "Forwarded writes",
      button("model-etcd", "etcd’s protocol", () => edits.model("etcd")),
      button("model-thesis", "Thesis’ model", () => edits.model("thesis")),
    );
    const open = (pane: CompareSettings["pane"]) => () =>
      session.note((work) => ({ ...work, compare: { ...work.compare, pane } }));
    const panes = html(
      "div",
      { class: "tabs" },
      button("to-breakdown", "Breakdown", open("breakdown")),
      button("to-vary", "Vary a setting", open("vary")),
      button("to-failures", "Failures", open("failures")),
    );
    const back = () => session.go({ view: "cluster" });
    this.root.append(
      html("button", { id: "to-cluster", class: "linked", click: back }, "‹ Back to the cluster"),
      html(
        "div",
        { id: "verdict-of-pair", "aria-live": "polite" },
        html("h1", { id: "compared", tabindex: -1 }, "Simulating both scenarios…"),
        html("p", { id: "because" }),
      ),
      this.panel.element,
      html(
        "div",
        { id: "result", class: "card" },
        html("div", { id: "tools" }, panes, this.workloads, this.models, this.failures.tools),
        html("div", { id: "breakdown" }),
        html("div", { id: "metrics", class: "numbers", tabindex: 0, role: "group", "aria-label": "Metrics" }),
        html("div", { id: "summaries" }),
        this.vary.element,
        this.failures.element,
        html("ul", { id: "cautions" }),
        html("p", { id: "note" }),
      ),
    );
    // Only a lab's copies are ever replaced by pinning.
    const pins = () => Boolean(state.lab) || linkedSides(state.work).length === SIDES.length;
    press("pin", () =>
      pins()
        ? session.edit((work) => withPinnedCluster(work, Boolean(state.lab)), { view: "compare" })
        : session.go({ view: "compare" }),
    );
    watch(
      () => [state.work, state.lab],
      () => {
        const [side] = linkedSides(state.work);
        write(find("pin"), pins() ? "Pin to compare" : side ? `Compare with ${otherOf(side)}` : "Back to Compare");
        find("to-cluster").hidden = !isLesson(state.route);
      },
    );
    watch(
      () => [state.route.view === "compare" && JSON.stringify(pairOf(state.work))],
      () => {
        this.following = this.follow();
      },
    );
    new ResizeObserver(() => requestAnimationFrame(() => this.root.offsetParent && this.drawMaps())).observe(
      this.panel.element,
    );
  }

  /** Waits until all that the view simulates is shown. */
  async settled(): Promise<void> {
    for (let awaited: Promise<void> | undefined; awaited !== this.following;) {
      awaited = this.following;
      await awaited;
    }
  }

  private async follow() {
    this.questions.abort();
    if (state.route.view !== "compare") return;
    this.questions = new AbortController();
    const [pair, { signal }] = [pairOf(state.work), this.questions];
    set(this.root, { "data-stale": true, "aria-busy": "true" });
    try {
      await this.show(await this.simulations.bySite(pair), signal);
    } catch (error) {
      if (signal.aborted) return;
      this.say(["These scenarios could not be compared.", (error as Error).message]);
      find("breakdown").replaceChildren();
      find("summaries").replaceChildren();
      this.showMetrics();
      this.vary.element.hidden = true;
      this.failures.element.hidden = this.failures.tools.hidden = true;
    }
    if (!signal.aborted) set(this.root, { "data-stale": false, "aria-busy": false });
  }

  private async show(pair: Pair, signal: AbortSignal) {
    const named = <T>(side: string, answer: Promise<T>) =>
      answer.catch((error) => Promise.reject(new Error(`${side}: ${error.message}`)));
    const { pane = "breakdown" } = pair;
    for (const each of ["breakdown", "vary", "failures"]) pressed(`to-${each}`, each === pane);
    this.failures.element.hidden = this.failures.tools.hidden = pane !== "failures";
    find("summaries").hidden = pane !== "breakdown";
    const isVaried = pane === "vary";
    const setups = await bothAwaited((side) => named(side, this.simulations.setup(pair, side, signal)));
    const titles = both((side) => titleOf(pair, setups, side));
    const varied = isVaried ? this.vary.prepare(pair, setups) : undefined;
    this.drawMaps = () => this.panel.show(pair, setups, undefined, varied);
    this.drawMaps();
    const simulated = bothAwaited((side) => named(side, this.simulations.result(pair, side, signal))).then(
      (results) => {
        this.drawMaps = () => this.panel.show(pair, setups, results, varied);
        this.drawMaps();
        return results;
      },
    );
    if (pane === "failures") {
      simulated.catch(() => undefined); // only the maps use these runs, so the review does not depend on them
      return this.showFailures(pair, titles, signal);
    }
    this.showSwitches(setups);
    const results = await simulated;
    const verdict = await this.simulations.verdict(
      both((side) => [results[side].summary]),
      signal,
    );
    this.models.hidden = !SIDES.some(
      (side) => (isThesis(setups) && forwards(results[side])) || setups[side].cluster.accounting === "thesis",
    );
    this.vary.element.hidden = !isVaried;
    find("breakdown").hidden = isVaried;
    write(find("note"), noteOf(setups, Boolean(results.A.install), !isVaried));
    this.showMetrics(isVaried ? undefined : verdict);
    set(this.root, { "data-stale": false });
    if (isVaried) return this.vary.run(titles, setups, (headline) => this.say(mismatchOf(results) ?? headline), signal);
    this.say(headlineOf(setups, results, verdict));
    this.showBreakdown(titles, setups, results);
    this.showSummaries(titles, results);
    if (this.models.hidden || !verdict.only_speed || setups.A.cluster.accounting !== setups.B.cluster.accounting)
      return;
    // The other model's result labels its button, and is ready when the button is pressed.
    const model = setups.A.cluster.accounting;
    const other: Model = model === "etcd" ? "thesis" : "etcd";
    const switched = await this.edits.withModel(pair, other);
    const others = await bothAwaited((side) => this.simulations.result(switched, side, signal)).catch(() => undefined);
    if (!others) return;
    const side = forwards(results.A) ? "A" : "B";
    for (const [name, speed] of Object.entries({ [model]: speedOf(results[side]), [other]: speedOf(others[side]) }))
      write(find(`model-${name} b`), speed === undefined ? "" : timeText(speed));
    if (results.A.install)
      this.showBreakdown(titles, setups, results, Math.max(...SIDES.map((each) => speedOf(others[each]) ?? 0)));
  }

  private showFailures(pair: Pair, titles: Both<string>, signal: AbortSignal) {
    for (const other of [this.workloads, this.models, this.vary.element, find("breakdown"), find("metrics")])
      other.hidden = true;
    const sides = SIDES.map((side) => ({ ...askedSide(pair, side), title: titles[side] }));
    const shown = ({ answer, why, marked, warnings }: Review, note: string) => {
      this.say([unbroken(answer), why]);
      writeBadged(find("compared"), marked[0]);
      writeBadged(find("because"), marked[1]);
      showWarnings(warnings);
      write(find("note"), note);
      set(this.root, { "data-stale": false });
    };
    return this.failures.run(sides, pair.criteria ?? {}, shown, signal);
  }

  private showSwitches(setups: Both<Setup>) {
    const every = (holds: (setup: Setup) => unknown) => SIDES.every((side) => holds(setups[side]));
    const isHelm = every((setup) => settingOf(setup, "kubernetes.releases")?.value === "prometheus, prometheus1");
    const isSingle = every(({ cluster }) => cluster.load);
    this.workloads.hidden = !isThesis(setups) || (!isHelm && !isSingle);
    const readsToo = !every(({ cluster }) => cluster.load !== "reads" && cluster.load !== "both");
    write(find("single"), readsToo ? "Single requests" : "Single writes");
    pressed("single", isSingle);
    pressed("helm", isHelm);
    for (const model of ["etcd", "thesis"]) {
      pressed(
        `model-${model}`,
        every(({ cluster }) => cluster.accounting === model),
      );
      write(find(`model-${model} b`), "");
    }
  }

  /** @param least how long the time axis of installs is at least, in ms */
  private showBreakdown(titles: Both<string>, setups: Both<Setup>, results: Both<Result>, least = 0) {
    const installs = SIDES.flatMap((side) => {
      const { install } = results[side];
      return install ? { ...install, name: titles[side], failures: failuresOf(results[side]) } : [];
    });
    const timelines = SIDES.map((side) => ({ ...results[side].timeline, name: titles[side] }));
    find("breakdown").replaceChildren(
      ...(timelines.some(({ disturbed }) => disturbed) ? [timelinesOf(timelines)] : []),
      ...(installs.length === SIDES.length ? installsOf(installs, least) : latencyBarsOf(titles, setups, results)),
    );
  }

  private showSummaries(titles: Both<string>, results: Both<Result>) {
    const summary = (side: SideName) =>
      html(
        "div",
        { class: `summary side-${side}` },
        html("h2", {}, badge(side), titles[side]),
        ...summaryOf(results[side].results, results[side].leader, side),
      );
    find("summaries").replaceChildren(...SIDES.map(summary));
  }

  /** The bars alone explain a verdict that is only about speed. */
  private showMetrics(verdict?: Verdict) {
    const rows = verdict?.only_speed ? [] : (verdict?.table ?? []);
    find("metrics").hidden = rows.length < 2;
    find("metrics").replaceChildren(headedTable(rows));
    showWarnings(verdict?.warnings ?? []);
  }

  private say([sentence, why]: Headline) {
    const heading = find("compared");
    // On a phone, the headline is out of view while a map is edited.
    if (sentence !== heading.textContent && heading.getBoundingClientRect().bottom < 0) toast(sentence);
    write(heading, sentence);
    writeMessage(find("because"), why);
  }
}
