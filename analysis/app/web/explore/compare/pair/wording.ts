// SPDX-License-Identifier: GPL-2.0-only
// The names of the two sides, and the headline of their comparison.
import { measuredText, timeText } from "../../../shared/chart/breakdown";
import type { Headline } from "../../../shared/story/headline";
import { capital, count, figure } from "../../../shared/story/words";
import type { Pair, SideName } from "../../document/work";
import type { Result, Setup, Verdict } from "./answers";
import { differencesOf, settingOf } from "./differences";
import { type Both, both, SIDES } from "../../document/pairs";

const routingOf = (setup: Setup) => {
  const { endpoints, proxy } = setup.cluster;
  if (endpoints === "proxy") return proxy === "leader" ? "Leader proxy" : "Proxy";
  if (endpoints === "local") return "Local member";
  const balancer = settingOf(setup, "client.balancer")?.value ?? "";
  return balancer === "round-robin" ? "Round robin" : `${capital(balancer)} balancer`;
};

const sizeOf = ({ cluster }: Setup) => {
  const { length } = cluster.nodes.filter(({ member }) => member);
  return `${length} member${length === 1 ? "" : "s"}`;
};

/** The thesis' cluster, whatever its RTTs: one API server, three members and etcd 3.4. */
export const isThesis = (setups: Both<Setup>): boolean =>
  SIDES.every((side) => {
    const { nodes, settings } = setups[side].cluster;
    const names = nodes.filter(({ member, api }) => member || api).map(({ name, site }) => site ?? name);
    return String(names.sort()) === "api,e1,e2,e3" && settings["member.version"]?.value === "3.4";
  });

/** The first of these that tells the sides apart: their own titles, their size, their routing, or a setting. */
export const titleOf = (pair: Pair, setups: Both<Setup>, side: SideName): string => {
  const names = [
    both((each) => sizeOf(setups[each])),
    both((each) => routingOf(setups[each])),
    ...differencesOf(setups).map((row) => both((each) => `${row.name}: ${row[each]}`)),
  ];
  const distinct = names.find(({ A, B }) => A !== B)?.[side];
  const { title } = pair[side];
  return (pair.A.title !== pair.B.title && title) || distinct || title || names[isThesis(setups) ? 1 : 0][side];
};

/** Whether B is A with a leader proxy in place of round robin, and nothing else. */
export const onlyAddsProxy = (setups: Both<Setup>): boolean =>
  String(differencesOf(setups).map(({ path }) => path)) === "proxy" &&
  setups.B.cluster.proxy === "leader" &&
  setups.B.cluster.endpoints === "proxy" &&
  setups.A.cluster.endpoints === "all" &&
  settingOf(setups.A, "client.balancer")?.value === "round-robin";

export const usesThesis = (setups: Both<Setup>): boolean =>
  SIDES.every((side) => setups[side].cluster.accounting === "thesis");

/** The install time, or else the mean latency, in ms. */
export const speedOf = ({ install, mean_ms }: Result): number | undefined => (install ? install.wall : mean_ms);

/** How many of a run's requests failed. Empty if none did. */
export const failuresOf = ({ summary }: Result): string => {
  const { ok, failed }: { ok: number; failed: number } = JSON.parse(summary).requests;
  if (failed === 0) return "";
  const [some, all] = [failed, ok + failed].map((n) => n.toLocaleString("en"));
  return `${some} of ${all} requests failed (${figure((100 * failed) / (ok + failed))}\u00a0%)`;
};

const reasonOf = (setups: Both<Setup>, results: Both<Result>, speeds: Both<number>) => {
  const measured = both((side) => setups[side].measured_ms);
  const [thesis, proxy] = [usesThesis(setups), onlyAddsProxy(setups)];
  if (results.A.install && proxy && measured.A && measured.B) {
    const values = `The thesis measured ${measuredText(measured.A)} and ${measuredText(measured.B)} for two concurrent installs.`;
    return thesis
      ? `${values} A and B handle the same amount of data, but A takes longer.`
      : `${values} Its own model of a forwarded write matches both, while etcd’s protocol predicts a longer time for A.`;
  }
  if (thesis) {
    const real =
      proxy && measured.A && !results.A.install
        ? ` Real etcd does wait, and its measured latency is ${timeText(measured.A)}.`
        : "";
    return `That model omits the leader’s wait for a quorum when a follower forwards a write.${real}`;
  }
  const members = results.A.paths.length;
  if (proxy && speeds.B < speeds.A && results.A.noun === "write" && members > 1)
    return `Round robin sends ${count(members - 1)} of ${count(members)} writes to a follower, which must forward ${members > 2 ? "them" : "it"} to the leader. The proxy sends every write straight to the leader.`;
  const factor = Math.max(speeds.A, speeds.B) / Math.min(speeds.A, speeds.B);
  return `${speeds.A < speeds.B ? "A" : "B"} is ${factor.toFixed(2)} times as fast. The bars below show where the time goes.`;
};

/** The headline of two sides that cannot be compared. */
export const mismatchOf = ({ A, B }: Both<Result>): Headline | undefined =>
  Boolean(A.install) !== Boolean(B.install) || A.noun !== B.noun
    ? ["A and B run different workloads.", "The chart shows both, but the two do not measure the same thing."]
    : undefined;

export const headlineOf = (setups: Both<Setup>, results: Both<Result>, verdict: Verdict): Headline => {
  const [{ A }, mismatch] = [results, mismatchOf(results)];
  if (mismatch) return mismatch;
  if (differencesOf(setups).length === 0)
    return ["A and B are the same scenario.", "Edit one of them, or vary a setting."];
  if (!verdict.only_speed) return [verdict.sentence, verdict.why];
  const speeds = both((side) => speedOf(results[side]) ?? 0);
  const metric = !A.install
    ? `mean ${A.noun} latency`
    : A.install.helm
      ? "Helm install time"
      : "the workload’s duration";
  const [a, b] = SIDES.map((side) => timeText(speeds[side]).replace(" ", "\u00a0"));
  const thesis = usesThesis(setups);
  const claim = onlyAddsProxy(setups)
    ? `the ${thesis ? "" : "leader "}proxy ${speeds.B < speeds.A ? "cuts" : "raises"} ${metric} from ${a} to ${b}.`
    : `${metric} is ${a} in A and ${b} in B.`;
  return [
    thesis ? `In the thesis’ model, ${claim}` : capital(claim),
    `${reasonOf(setups, results, speeds)} ${A.install ? "" : verdict.why}`.trim(),
  ];
};

/** Where the setup and its measurements come from, and what the results assume. */
export const noteOf = (setups: Both<Setup>, isInstall: boolean, isBreakdown: boolean): string => {
  const isMeasured = isThesis(setups) && SIDES.some((side) => setups[side].measured_ms !== undefined);
  const { A, B } = both((side) => setups[side].assumed);
  return [
    isMeasured && "This setup is from a thesis (Kotsiaridis, University of Thessaly, 2023).",
    isMeasured && isBreakdown && !isInstall && "The measured values are from etcd 3.4.23 on links with the same RTTs.",
    isBreakdown && "Each simulated value is from one run.",
    A === B ? `Assumed: ${A}` : `Assumed in A: ${A} In B: ${B}`,
  ]
    .filter(Boolean)
    .join(" ");
};
