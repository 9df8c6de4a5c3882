// SPDX-License-Identifier: GPL-2.0-only
// What people decide about sites. Each decision is an edit of the document: another placement moves its cluster,
// and a leader or a power cut changes it.
import type { Change } from "../../shared/run/cluster";
import { withEditedCluster } from "../document/pairs";
import type { Item } from "../map/menu";
import { toast } from "../../shared/look/frame";
import type { Player } from "../core/player";
import type { Run } from "../../shared/run/run";
import type { Session } from "../core/session";
import { state, watch } from "../core/state";
import type { Work } from "../document/work";
import { ms, seconds } from "../../shared/story/words";
import type { Advice, AdviceQuestion, Choice, Site } from "../../shared/run/advice";
import type { Adviser } from "./adviser";
import { byCost, choicesOf, chosen, powerCut, powerCutOf, sitesAt } from "./placement";
import { kubernetesAfter } from "./sentences";

export interface Placed {
  advice: Advice;
  choice: Choice;
  run?: Run; // once it is that of the cluster
}

export const placed = (): Placed | undefined => {
  const { advice, placement, run, work } = state;
  if (!advice || !placement) return undefined;
  return { advice, choice: chosen(advice, placement.choice), run: run?.scenario === work.scenario ? run : undefined };
};

/** As `watch`, for the parts of this view. A new advice, choice and size count as changes. */
export const watchSites = (of: () => unknown[], draw: (placed: Placed) => void): void =>
  watch(
    () => [state.advice, placed()?.choice, state.size, ...of()],
    () => {
      const now = placed();
      if (now) draw(now);
    },
  );

/** The document with its cluster in another placement. @param choice none: the best */
export const withPlacement = async (
  adviser: Adviser,
  work: Work,
  question: AdviceQuestion,
  choice?: string,
): Promise<Work> => {
  const { placed: _, ...sites } = question;
  const scenario = await adviser.moved(work.scenario, question, choice);
  return { ...withEditedCluster(work, scenario), sites, places: undefined, title: undefined };
};

/**
 * The document with another table. Its cluster moves to the best placement only if the table lacks one of its sites.
 * @param members their sites
 */
export const withTable = async (
  adviser: Adviser,
  work: Work,
  question: AdviceQuestion,
  members?: string[],
): Promise<Work> => {
  const { table } = await adviser.quickly(question);
  if (!members?.every((site) => table.sites.includes(site))) return withPlacement(adviser, work, question);
  const asked = { ...question, placed: members };
  const hasItsMembers = (site: Site) => site.members.length === members.filter((name) => name === site.name).length;
  const own = choicesOf(await adviser.quickly(asked)).find(({ sites }) => sites.every(hasItsMembers));
  return withPlacement(adviser, work, asked, own?.name);
};

export class Decisions {
  constructor(
    private readonly session: Session,
    private readonly player: Player,
    private readonly adviser: Adviser,
  ) {}

  pick(choice: string): void {
    if (state.placement && choice !== state.placement.choice) this.place(state.placement.asked, choice);
  }

  /** Changes the question, and takes its best placement. @param keepsMembers takes the cluster's instead */
  ask(more: Partial<AdviceQuestion>, keepsMembers = false): void {
    if (!state.placement) return;
    const { question, members, choice } = state.placement;
    if (keepsMembers) this.place({ ...question, ...more, placed: members }, choice);
    else this.place({ ...question, ...more });
  }

  /** A is the cluster, and B becomes that cluster in the best placement of the other size. */
  compareSizes(): void {
    if (!state.placement) return;
    const { question, members } = state.placement;
    const other: AdviceQuestion = { ...question, members: members.length === 5 ? 3 : 5 };
    this.session.edit(
      async (work) => {
        const B = { title: "", scenario: await this.adviser.moved(work.scenario, other) };
        return { ...work, compare: { ...work.compare, A: undefined, B } };
      },
      { view: "compare" },
    );
  }

  /** The best placement that has a member there. */
  include(name: string): void {
    const known = state.advice && choicesOf(state.advice).find(({ leaders }) => Object.hasOwn(leaders, name));
    if (known) this.pick(known.name);
    else this.ask({ with: name });
  }

  addThird(): void {
    const third = state.advice?.third_site;
    if (!third) return;
    this.ask({ table: third.table, api_servers: third.api_servers });
    toast(`The third site is assumed to have an RTT of ${ms(third.assumed_ms)}. Enter its measured RTTs in the table.`);
  }

  /** Whether a site has no power at the moment on screen, or is about to lose it. */
  isCut(name: string): boolean {
    const cut = this.cut();
    return cut?.site.name === name && state.now < cut.end;
  }

  /** The site that is without power now, or is about to lose it. A run has at most one. */
  cutSite(): string | undefined {
    return placed()?.choice.sites.find(({ name }) => this.isCut(name))?.name;
  }

  /** The site that has the leader when the next power cut begins. */
  nextLeader({ leaders }: Choice): string {
    const wanted = this.leader();
    return wanted !== undefined && Object.hasOwn(leaders, wanted) ? wanted : byCost(leaders)[0][0];
  }

  /** A power cut plays in real time. Playback then stops until the power is restored. */
  async switchPower(name: string): Promise<void> {
    if (this.isCut(name)) {
      const end = this.cut()?.end ?? Infinity;
      if (end === Infinity) await this.rerun();
      else this.player.playPart(end, Infinity);
      return;
    }
    const other = this.cutSite();
    if (other)
      toast(`This view cuts the power of one site at a time, so it starts a new run in which ${other} has power.`);
    await this.rerun(this.leader(), name);
    const cut = this.cut();
    if (cut) this.player.playPart(cut.start - 500, Math.min(cut.end - 100, (cut.answered ?? cut.start) + 2000));
  }

  itemsFor({ choice }: Placed, site: Site): Item[] {
    const { name, members, api_servers } = site;
    const { writes_go_on, pause_s, longest_pause_s = 0 } = choice.losses[name];
    const outcome = !writes_go_on
      ? "Writes stop until power is restored."
      : this.nextLeader(choice) !== name
        ? "It does not have the leader, so no failover is needed."
        : pause_s
          ? `Causes a failover. In ten simulated losses, the mean outage was ${seconds(1000 * pause_s)} and the longest ${seconds(1000 * longest_pause_s)}.`
          : "Causes a failover.";
    const cut = this.cutSite();
    const others = choice.sites
      .filter((other) => other.name !== name)
      .flatMap((other) => other.api_servers.map(() => other.name));
    const mayLead = members.length > 0 && this.leader() !== name && !cut;
    const items: (Item | false)[] = [
      this.isCut(name)
        ? ["Restore power", "The site restarts and catches up.", () => this.switchPower(name)]
        : [
            "Cut power",
            cut ? `Starts a new run in which ${cut} has power.` : outcome + kubernetesAfter(choice, site),
            () => this.switchPower(name),
          ],
      mayLead && [
        "Make leader",
        `Mean write latency becomes ${ms(choice.leaders[name].mean_ms)}.`,
        () => this.rerun(name),
      ],
      api_servers.length === 0
        ? [
            "Add API server",
            "This site then sends writes too.",
            () => this.ask({ api_servers: [...others, name] }, true),
          ]
        : others.length > 0 && [
            "Remove API server",
            "This site then sends no writes.",
            () => this.ask({ api_servers: others }, true),
          ],
    ];
    return items.filter((item) => item !== false);
  }

  /** A run without a power cut has nothing to play: then the leader's site loses its power. */
  cutIfCalm(): void {
    const leader = this.leader();
    if (leader && !this.cut()) this.switchPower(leader);
  }

  private place(question: AdviceQuestion, choice?: string) {
    this.player.play(false);
    this.session.edit((work) => withPlacement(this.adviser, work, question, choice), { at: 0 });
  }

  /** Starts the run again without its power cut. @param leads, lost sites; none: the same leader, and no other cut */
  private async rerun(leads?: string, lost?: string) {
    const now = placed();
    if (!now?.run) return;
    const [leader, dark] = [leads, lost].map((name) => now.choice.sites.find((site) => site.name === name));
    const fault = this.cut()?.index;
    const changes: Change[] = [];
    if (fault !== undefined) changes.push({ do: "drop-fault", fault });
    if (leader) changes.push({ do: "set", path: "leader", value: leader.members[0] });
    if (dark) changes.push(powerCut(dark, now.run.cluster.election_ms));
    this.player.play(false);
    await this.session.change(changes, {}, { at: 0 });
  }

  private leader() {
    const now = placed();
    return now?.run && sitesAt(now.run, now.choice, state.now).leader?.name;
  }

  private cut() {
    const now = placed();
    return now?.run && powerCutOf(now.run, now.choice);
  }
}
