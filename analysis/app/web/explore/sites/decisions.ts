// SPDX-License-Identifier: GPL-2.0-only
// What people decide about sites. Each decision opens a situation, from which the scenario follows.
import type { Situation } from "../link/situation";
import type { Item } from "../map/menu";
import { toast } from "../../shared/look/frame";
import type { Player } from "../core/player";
import type { Run } from "../../shared/run/run";
import type { Session } from "../core/session";
import { state, watch } from "../core/state";
import { ms, seconds } from "../../shared/story/words";
import type { Advice, AdviceQuestion, Choice, Site } from "../../shared/run/advice";
import { byCost, choicesOf, chosen, powerCutOf, sitesAt } from "./placement";
import { kubernetesAfter } from "./sentences";

export interface Placed {
  advice: Advice;
  choice: Choice;
  run?: Run; // once it is that of the choice
}

export const placed = (): Placed | undefined => {
  const { advice, run, situation } = state;
  if (!advice || situation.view !== "sites") return undefined;
  const choice = chosen(advice, situation.choice);
  return { advice, choice, run: run?.cluster.description === choice.name ? run : undefined };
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

export class Decisions {
  constructor(
    private readonly session: Session,
    private readonly player: Player,
  ) {
    // Who has chosen nothing sees the best, also when the simulation finds another one.
    watchSites(
      () => [state.busy],
      ({ run }) => run || state.busy || state.trouble || state.situation.choice || this.open({ choice: undefined }),
    );
  }

  /** Of the same table, and the same placement unless another is named. */
  open(more: Situation): Promise<void> {
    const { sites, leads, topic, lecture, part, choice = placed()?.choice.name } = state.situation;
    this.player.play(false);
    return this.session.open({ view: "sites", sites, choice, leads, topic, lecture, part, ...more });
  }

  pick(choice: string): Promise<void> {
    return this.open({ choice, leads: undefined });
  }

  ask(more: Partial<AdviceQuestion>, choice?: string): Promise<void> {
    return this.open({ sites: { table: "", ...state.situation.sites, ...more }, choice, leads: undefined });
  }

  /** The best placement that has a member there. */
  include(name: string): Promise<void> {
    const known = state.advice && choicesOf(state.advice).find(({ leaders }) => Object.hasOwn(leaders, name));
    return known ? this.pick(known.name) : this.ask({ with: name });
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
    const wanted = this.leader() ?? state.situation.leads;
    return wanted !== undefined && Object.hasOwn(leaders, wanted) ? wanted : byCost(leaders)[0][0];
  }

  /** A power cut plays in real time. Playback then stops until the power is restored. */
  async switchPower(name: string): Promise<void> {
    if (this.isCut(name)) {
      const end = this.cut()?.end ?? Infinity;
      return end === Infinity ? this.open({}) : this.player.playPart(end, Infinity);
    }
    const other = this.cutSite();
    if (other)
      toast(`This view cuts the power of one site at a time, so it starts a new run in which ${other} has power.`);
    await this.open({ lost: name, leads: this.leader() ?? state.situation.leads });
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
        () => this.open({ leads: name }),
      ],
      api_servers.length === 0
        ? [
            "Add API server",
            "This site then sends writes too.",
            () => this.ask({ api_servers: [...others, name] }, choice.name),
          ]
        : others.length > 0 && [
            "Remove API server",
            "This site then sends no writes.",
            () => this.ask({ api_servers: others }, choice.name),
          ],
    ];
    return items.filter((item) => item !== false);
  }

  /** A run without a power cut has nothing to play: then the leader's site loses its power. */
  cutIfCalm(): void {
    const leader = this.leader();
    if (leader && !this.cut()) this.switchPower(leader);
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
