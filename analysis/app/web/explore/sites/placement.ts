// SPDX-License-Identifier: GPL-2.0-only
// A placement that is looked at: its run, and how its sites are at a moment.
import type { Change } from "../../shared/run/cluster";
import { has } from "../../shared/run/history";
import { latest, leaderOf, momentOf } from "../../shared/run/members";
import { meanOf, outagesOf, type Run, type TakenWay, waysAt } from "../../shared/run/run";
import type { Advice, Choice, Leader, Site } from "../../shared/run/advice";

export const choicesOf = ({ choices }: Advice): Choice[] => choices.filter(({ failure }) => !failure);

/** The one with this name, or the best. */
export const chosen = (advice: Advice, name?: string): Choice =>
  choicesOf(advice).find((choice) => choice.name === name) ?? advice.choices[0];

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

/**
 * What makes a run of a placement's scenario: ten writes a second, and perhaps a power cut after 2 s, for six election
 * timeouts.
 */
export const runChanges = (choice: Choice, leads?: string, lost?: string): Change[] => {
  const called = (name?: string) => choice.sites.find((site) => site.name === name);
  const lasts = 6 * choice.election_timeout_ms;
  const settings = {
    description: choice.name,
    leader: called(leads)?.members[0] ?? called(byCost(choice.leaders)[0][0])?.members[0],
    "workload.rate": "10/s",
    "workload.warmup": 0,
    "workload.count": Math.round((lasts + 7000) / 100),
  };
  const site = called(lost)?.in_scenario;
  const sets = Object.entries(settings).map(([path, value]): Change => ({ do: "set", path, value: String(value) }));
  return site ? [{ do: "site-loss", site, at: "2s", for: `${lasts}ms` }, ...sets] : sets;
};

export interface PowerCut {
  site: Site;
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
    const ends = run.history.requests
      .filter(({ client, outcome, end }) => outcome === "ok" && end <= t && site.api_servers.includes(client))
      .map(({ end }) => end);
    const time = t - Math.max(site === cut.site ? cut.end : cut.start, ...ends);
    return latest(run.phases, t).condition === undefined || time > 350 + Math.max(0, ...ways.map(({ ms }) => ms))
      ? time
      : 0;
  };
  return { leader: siteOf(choice, leaderOf(momentOf(run.lives, t))), dead, ways, mean: meanOf(ways), waited };
};
