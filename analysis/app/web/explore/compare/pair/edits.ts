// SPDX-License-Identifier: GPL-2.0-only
// What people change in a comparison. Each change is a step for Undo.
import type { Change, Link } from "../../../shared/run/cluster";
import { bySite, nodesIn } from "../../../shared/run/sites";
import type { Session } from "../../core/session";
import { state } from "../../core/state";
import type { Pair, SideName } from "../../document/work";
import type { Setup } from "./answers";
import { both, bothAwaited, edited, otherOf, pairOf, withPair } from "../../document/pairs";
import type { Simulations } from "./simulations";

export type Model = "etcd" | "thesis";

const setting = (path: string, value: unknown): Change => ({
  do: "set",
  path,
  value: typeof value === "string" ? value : JSON.stringify(value),
});

/** As in scenarios/helm-baseline.json. */
const HELM_INSTALLS = {
  version: "1.19",
  settle: "60s",
  duration: "0s",
  profile: "kube-prometheus-stack",
  releases: ["prometheus", "prometheus1"],
};

export class Edits {
  /** @param refused called when an edit was not possible */
  constructor(
    private readonly session: Session,
    private readonly simulations: Simulations,
    private readonly refused: () => void,
  ) {}

  /** Shows another pair. */
  async replace(next: (pair: Pair) => Pair | Promise<Pair>): Promise<void> {
    const done = await this.session.edit(async (work) => withPair(work, await next(pairOf(work)), Boolean(state.lab)));
    if (!done) this.refused();
  }

  rtt(side: SideName, ends: Link["ends"], rtt: string, inBoth: boolean): void {
    const has = ({ cluster }: Setup) =>
      (bySite(cluster) ?? cluster).links.some((link) => ends.every((end) => link.ends.includes(end)));
    this.change((each, setup) => (each === side || (inBoth && has(setup)) ? [{ do: "round-trip", ends, rtt }] : []));
  }

  leader(side: SideName, member: string): void {
    this.ofSide(side, setting("leader", member));
  }

  ofSide(side: SideName, change: Change): void {
    this.change((each) => (each === side ? [change] : []));
  }

  /** It replaces the faults of both sides. Without a site, none remain. */
  loseSite(site = ""): void {
    this.change((_, { cluster }) => [
      setting("faults", []),
      ...(nodesIn(cluster, site).length > 0 ? [{ do: "site-loss", site, at: "5s", for: "15s" } as const] : []),
    ]);
  }

  /** The thesis' installs ran in plaintext, and its proxy had Nagle's algorithm on. */
  workload(isHelm: boolean): void {
    this.change((_, { cluster }) => [
      setting("kubernetes", isHelm ? HELM_INSTALLS : ""),
      setting("client.tls", isHelm ? false : ""),
      ...(cluster.proxy ? [setting("proxy.nagle", isHelm || "")] : []),
    ]);
  }

  model(model: Model): void {
    this.replace((pair) => this.withModel(pair, model));
  }

  /** The model belongs to the simulation and not to the cluster, so the titles stay. */
  async withModel(pair: Pair, model: Model): Promise<Pair> {
    const sides = await bothAwaited(async (side) => ({
      title: pair[side].title,
      scenario: await this.simulations.changed(pair[side].scenario, [setting("accounting", model)]),
    }));
    return { ...pair, ...sides };
  }

  /** Makes a side a copy of the other one, with a leader proxy if asked. */
  copy(side: SideName, withProxy: boolean): void {
    this.replace(async (pair) => {
      const source = pair[otherOf(side)];
      if (!withProxy) return { ...pair, [side]: source };
      const scenario = await this.simulations.changed(source.scenario, [{ do: "proxy", where: "beside" }]);
      return { ...pair, [side]: { title: "", scenario } };
    });
  }

  /** Gives a side another scenario, if that is valid. */
  choose(side: SideName, title: string, scenario: string): void {
    this.replace(async (pair) => {
      const next = { ...pair, [side]: { title, scenario } };
      await this.simulations.setup(next, side);
      return next;
    });
  }

  private change(changesOf: (side: SideName, setup: Setup) => Change[]) {
    this.replace(async (pair) => {
      const scenarios = await bothAwaited(async (side) =>
        this.simulations.changed(pair[side].scenario, changesOf(side, await this.simulations.setup(pair, side))),
      );
      return { ...pair, ...both((side) => edited(pair[side], scenarios[side])) };
    });
  }
}
