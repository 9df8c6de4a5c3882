// SPDX-License-Identifier: GPL-2.0-only
// A placement that is looked at: its run, and how its sites are at a moment.
import type { Change } from "../../shared/run/cluster";
import { has } from "../../shared/run/history";
import { latest, leaderOf, momentOf } from "../../shared/run/members";
import { meanOf, outagesOf, type Run, type TakenWay, waysAt } from "../../shared/run/run";
import type { Advice, Choice, Leader, Placement, Site } from "../../shared/run/advice";

export const choicesOf = ({ choices }: Advice): Choice[] => choices.filter(({ failure }) => !failure);

/** The one with this name, or the best. */
export const chosen = (advice: Advice, name?: string): Choice =>
  choicesOf(advice).find((choice) => choice.name === name) ?? advice.choices[0];

/** The advice in which the cluster's placement has the cluster's own names of nodes. */
export const withNodesOf = ({ choice: own, nodes }: Placement, advice: Advice): Advice => {
  const named = (site: Site): Site => {
    const of = (kind: "member" | "api") =>
      nodes.filter((node) => node[kind] && node.site === site.in_scenario).map(({ name }) => name);
    return { ...site, members: of("member"), api_servers: of("api") };
  };
  const choices = advice.choices.map((choice) =>
    choice.name === own && !choice.failure ? { ...choice, sites: choice.sites.map(named) } : choice,
  );
  return { ...advice, choices };
};

/** Sites that may lead, with what a write costs then; the best first, equal ones in the table's order. */
export const byCost = (leaders: Record<string, Leader> = {}): [site: string, ms: number][] =>
  Object.entries(leaders)
    .map(([site, { mean_ms }]): [string, number] => [site, mean_ms])
    .sort((a, b) => (Math.abs(a[1] / b[1] - 1) < 0.001 ? 0 : a[1] - b[1]));

export const siteOf = ({ sites }: Choice, node?: string): Site | undefined =>
  sites.find((site) => [...site.members, ...site.api_servers].includes(node ?? ""));

/** A member is called as its site, with its own name if others stand there, too. */
export const laneName = (choice: Choice, member: string): string | undefined => {
  const site = siteOf(choice, member);
  return site && site.members.length > 1 ? `${member} ${site.name}` : site?.name;
};

export const tripOf = ({ table: { sites, rtt_ms } }: Advice, a: string, b: string): number | undefined =>
  rtt_ms[sites.indexOf(a)]?.[sites.indexOf(b)] ?? undefined;

export interface RunOfPlacement {
  choice?: string; // none: the best
  leads?: string; // the site that leads at first; none: the best
  lost?: string; // the site whose power is cut
  isSlow?: boolean; // one write per second, to follow its messages
}

/** A power cut begins after 2 s, and lasts this many election timeouts. */
const CUT_TIMEOUTS = 6;

export const powerCut = ({ in_scenario }: Site, electionMs: number): Change => ({
  do: "site-loss",
  site: in_scenario,
  at: "2s",
  for: `${CUT_TIMEOUTS * electionMs}ms`,
});

const set = (path: string, value: unknown): Change => ({ do: "set", path, value: String(value) });

const siteCalled = ({ sites }: Choice, name?: string) => sites.find((site) => site.name === name);

/** @param leads a site; none: the best one */
export const leaderChange = (choice: Choice, leads?: string): Change =>
  set("leader", (siteCalled(choice, leads) ?? siteCalled(choice, byCost(choice.leaders)[0][0]))?.members[0]);

/** What makes a run of a placement's scenario. It has room for a power cut, and for 12 s around that. */
export const runChanges = (choice: Choice, { leads, lost, isSlow }: RunOfPlacement): Change[] => {
  const [perSecond, seconds] = [isSlow ? 1 : 10, (CUT_TIMEOUTS * choice.election_timeout_ms) / 1000 + 12];
  const site = siteCalled(choice, lost);
  return [
    ...(site ? [powerCut(site, choice.election_timeout_ms)] : []),
    leaderChange(choice, leads),
    set("workload.rate", `${perSecond}/s`),
    set("workload.count", Math.round(perSecond * seconds)),
    ...(isSlow ? [set("workload.warmup", 0)] : []),
  ];
};

export interface PowerCut {
  site: Site;
  index?: number; // among the scenario's faults
  start: number;
  end: number;
  answered?: number; // when writes went on, if they had to wait
}

export const powerCutOf = (run: Run, { sites }: Choice): PowerCut | undefined => {
  const fault = run.history.faults.find((each) => has(each, "cuts-power"));
  const site = sites.find(({ in_scenario }) => in_scenario === fault?.target);
  return (
    fault &&
    site && {
      site,
      index: fault.index,
      start: fault.start,
      end: fault.end ?? Infinity,
      answered: outagesOf(run).find(([, to]) => to > fault.start)?.[1],
    }
  );
};

export interface SitesMoment {
  leader?: Site;
  dead?: Site;
  ways: TakenWay[]; // those that are used
  mean?: number;
  /** For how long a site's API servers have had no answer, if that is longer than is usual; else 0. */
  waited(site: Site): number;
}

export const sitesAt = (run: Run, choice: Choice, t: number): SitesMoment => {
  const cut = powerCutOf(run, choice);
  const dead = cut && t >= cut.start && t < cut.end ? cut.site : undefined;
  const ways = waysAt(run, t, "write").filter(({ client, share }) => share > 0 && !dead?.api_servers.includes(client));
  const waited = (site: Site) => {
    if (!cut || t < cut.start || site.api_servers.length === 0) return 0;
    const sent = run.history.requests.filter(({ client, start }) => start <= t && site.api_servers.includes(client));
    const since = Math.max(
      site === cut.site ? cut.end : cut.start,
      ...sent.filter(({ outcome, end }) => outcome === "ok" && end <= t).map(({ end }) => end),
    );
    // Requests arrive at random, so a site waits only from its first one after that.
    const unanswered = sent.find(({ end }) => end > since);
    const time = unanswered ? t - Math.max(since, unanswered.start) : 0;
    return latest(run.phases, t).condition === undefined || time > 350 + Math.max(0, ...ways.map(({ ms }) => ms))
      ? time
      : 0;
  };
  return { leader: siteOf(choice, leaderOf(momentOf(run.lives, t))), dead, ways, mean: meanOf(ways), waited };
};
