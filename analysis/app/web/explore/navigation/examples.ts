// SPDX-License-Identifier: GPL-2.0-only
// The built-in examples: comparisons, and the scenarios of `etcdlab run NAME`.
import { builtInPair, SHORT_RUN, THESIS_PAIR } from "../document/pairs";
import type { Pair } from "../document/work";
import type { Link } from "../link/link";

export const COMPARISONS: Record<string, [title: string, about: string, pair: Pair]> = {
  proxy: ["Round robin or a leader proxy", "Mean write latency is 450 ms or 210 ms.", THESIS_PAIR],
  thesis: [
    "The thesis’ model",
    "It predicts 343 ms for round robin.",
    builtInPair("baseline-thesis", "optimised-thesis", SHORT_RUN),
  ],
  helm: [
    "Two Helm installs at once",
    "The thesis measured 122.4 s and 99.3 s.",
    builtInPair("helm-baseline-thesis", "helm-optimised-thesis"),
  ],
  crossover: ["When does the proxy stop helping?", "Vary the RTT to the leader.", { ...THESIS_PAIR, pane: "vary" }],
};

const FAILURES = "Failures and maintenance";

/** Titles by group and name. The comparisons cover the other built-in scenarios, apart from the validation's. */
export const SCENARIOS: Record<string, Record<string, string>> = {
  Topologies: {
    seed: "The thesis’ cluster",
    lan: "Three members on a LAN",
    stacked: "Stacked control plane",
    "five-members": "Five members",
    "three-zones": "Three availability zones",
    "three-regions": "Three regions",
    "shared-line": "Two sites on one shared link",
    "member-delays": "A different delay for each member",
    "busy-wan": "A busy cluster on a WAN",
    "optimised-nagle": "A proxy with Nagle’s algorithm",
    "reference-benchmark": "etcd’s published benchmark",
  },
  [FAILURES]: {
    "leader-crash": "Leader failover",
    partition: "Network partition",
    "slow-disk": "Slow disk",
    "election-rtt": "Elections over long links",
    "two-sites": "Recovery from a lost site",
    "graceful-stop": "Rolling restart",
    upgrade: "Upgrade from 3.6 to 3.7",
    "join-learner": "Replacing a member",
    "nightly-defrag": "Nightly defragmentation",
    monitoring: "Failover as Prometheus sees it",
  },
  Workloads: {
    "idle-cluster": "An idle Kubernetes cluster",
    "load-small-cluster": "Kubernetes with 5 nodes",
    "load-batch-cluster": "Batch jobs on 100 nodes",
    "load-large-cluster": "Kubernetes with 500 nodes",
    "many-pods": "3,000 new pods",
    "helm-stacked": "Helm on a stacked control plane",
    "helm-one-member": "Helm with one distant member",
    "helm-crash": "Leader crash during a Helm install",
    "linearizable-reads": "Linearizable reads",
    "serializable-reads": "Serializable reads",
  },
};

export const scenarioNamed = (name: string): string => `{"extends": ${JSON.stringify(name)}}\n`;

/** Replaces a link's `example` by what it stands for. The engine refuses an unknown name. */
export const withExample = (link: Link): Link => {
  const { example, ...rest } = link;
  if (typeof example !== "string") return link;
  return Object.hasOwn(COMPARISONS, example)
    ? { view: "compare", compare: COMPARISONS[example][2] }
    : { ...rest, scenario: scenarioNamed(example), title: SCENARIOS[FAILURES][example] };
};
