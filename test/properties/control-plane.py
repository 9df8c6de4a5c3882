#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Checks that random Kubernetes clusters of every distribution work again once all their faults are repaired."""
import random
import sys

from harness import Failure, check_seeds, run

DISTRIBUTIONS = ["kubeadm", "k3s", "rke2", "openshift", "talos"]
SITES = ["fra", "lon", "ams"]
EPSILON = 0.001  # s


def random_fault(rng, members, servers):
    kind = rng.choice(["crash", "pause", "graceful-stop", "stuck-disk", "slow-disk", "power-off", "reboot", "site-loss",
                       "partition", "link-down", "restart-api-server"])
    own = {"site-loss": {"target": rng.choice(SITES)},
           "partition": {"groups": [[rng.choice(SITES)]]},
           "link-down": {"link": "-".join(rng.sample(SITES, 2))},
           "restart-api-server": {"target": rng.choice(servers)},
           "slow-disk": {"target": rng.choice(members), "latency": rng.choice(["100ms", "800ms", "3s"])}}
    when = {"since": "previous"} if rng.random() < 0.2 else {"at": f"{rng.randint(1, 30)}s"}
    target = own.get(kind, {"target": rng.choice(members)})
    return {"type": kind, "for": f"{rng.choice([3, 20, 60, 150, 400])}s"} | when | target


def scenario_of(seed):
    rng = random.Random(seed)
    members = [f"cp{i}" for i in range(rng.choice([3, 3, 3, 5]))]
    distribution = DISTRIBUTIONS[seed % len(DISTRIBUTIONS)]
    is_external = distribution == "kubeadm" and rng.random() < 0.4
    servers = ["api1", "api2"] if is_external else members
    nodes = list(dict.fromkeys(members + servers))
    return {"seed": seed, "distribution": distribution, "leader": rng.choice(members),
            "topology": {"type": "external" if is_external else "stacked", "members": members, "api_servers": servers,
                         "sites": {site: nodes[i::len(SITES)] for i, site in enumerate(SITES)},
                         "workers": {site: rng.randint(1, 2) for site in SITES}},
            "default_link": {"rtt": rng.choice(["1ms", "10ms", "40ms"])},
            "kubernetes": {"pods": 6, "hosted": rng.random() < 0.2, "node_controller": {"zones": rng.random() < 0.5},
                           "load_balancer": {"type": rng.choice(["health-checks"] * 3 + ["virtual-ip"])}},
            "faults": [random_fault(rng, members, servers) for _ in range(rng.randint(1, 3))]}


def problems_of(scenario, summary):
    state, timelines = summary["kubernetes"]["availability"], summary["timelines"]
    if len(summary["faults"]) != len(scenario["faults"]):
        yield f"{len(summary['faults'])} faults were injected"
    for name, periods in (timelines["api_servers"] | timelines["kubelets"]).items():
        if any(period.get("down_at_end") for period in periods):
            yield f"{name} is down at the end: {periods[-1]}"
    if any(window["end_ms"] / 1000 > state["settled_s"] - 1 for window in state["disrupted"]["windows"]):
        yield f"the control plane is disrupted at the end: {state['disrupted']['windows'][-1]}"
    working = {term["component"] for term in state["lease_holders"] if "working_s" in term and "end_s" not in term}
    if working != {"kube-scheduler", "kube-controller-manager"}:
        yield f"only {working} work at the end"
    if state["silent_workers"] or any("end_s" not in outage for outage in state["not_ready"]):
        yield "a worker is not Ready at the end"
    if max(state["controllers_idle_s"], state["scheduler_idle_s"]) > state["disrupted"]["total_s"] + EPSILON:
        yield f"a component is idle for longer than the disruption of {state['disrupted']['total_s']} s"
    if summary["outcomes"]["writes_lost"] or not summary["outcomes"]["writes_acknowledged"]:
        yield "writes were lost, or none were checked"


def check(program, seed):
    scenario = scenario_of(seed)
    try:
        return scenario, list(problems_of(scenario, run(program, scenario, rows=False).summary))
    except Failure as failure:
        return scenario, [str(failure)]


if __name__ == "__main__":
    sys.exit(check_seeds(check, __doc__, "1-200"))
