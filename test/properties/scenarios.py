# SPDX-License-Identifier: GPL-2.0-only
"""Small random scenarios, and changes to them that must not affect the results."""
import itertools
import json
import re

MEMBER_FAULTS = ["crash", "crash", "crash", "pause", "graceful-stop", "restart", "stuck-disk", "slow-disk", "defrag",
                 "move-leader"]


def random_fault(rng, scenario, seconds):
    topology = scenario["topology"]
    links = list(scenario["links"])
    kind = rng.choice(MEMBER_FAULTS + ["partition", "link-down", "link-change"] * 2 * bool(links)
                      + ["site-loss"] * 4 * ("sites" in topology))
    fault = {"type": kind, "at": f"{rng.uniform(0.05, 0.7) * seconds:.3f}s"}
    if kind == "partition":
        nodes = sorted({node for link in links for node in link.split("-")})
        fault |= {"groups": [rng.sample(nodes, rng.randint(1, len(nodes) // 2))], "one_way": rng.random() < 0.2}
    elif kind.startswith("link"):
        fault["link"] = rng.choice(links).replace("-", rng.choice(["-", "-", "->"]))
    else:
        leaders = ["leader"] * len(topology["members"]) * (kind != "move-leader")
        fault["target"] = rng.choice(list(topology["sites"]) if kind == "site-loss" else topology["members"] + leaders)
    if kind == "link-change":
        fault |= rng.choice([{"delay": "150ms"}, {"loss": "20%"}, {"rate": "1Mbps"}])
    if kind == "slow-disk":
        fault["latency"] = rng.choice(["20ms", "300ms"])
    if kind not in ("restart", "move-leader") and rng.random() < 0.75:
        fault["for"] = rng.choice(["200ms", "700ms", "2s", "5s", "12s"])
    return fault


def random_scenario(rng):
    """A cluster with 1 to 5 members under a short load: mostly with faults, otherwise sometimes overloaded."""
    members = [f"m{i}" for i in range(1, rng.choice([1, 3, 3, 3, 5]) + 1)]
    kind, number = rng.choice(["stacked", "external"]), rng.randint(1, 3)
    servers = members[:number] if kind == "stacked" else [f"a{i}" for i in range(1, number + 1)]
    nodes = list(dict.fromkeys(members + servers))
    topology = {"type": kind, "members": members, "api_servers": servers}
    if len(nodes) >= 3 and rng.random() < 0.4:
        topology["sites"] = {f"s{i + 1}": nodes[i::3] for i in range(3)}
    scale, rate, links = rng.choice([0.2, 1, 5, 20, 45]), rng.choice([1000, 1000, 100, 10]), {}
    for (i, a), (j, b) in itertools.combinations(enumerate(nodes), 2):
        delay = 0.15 if "sites" in topology and i % 3 == j % 3 else scale * rng.uniform(0.3, 1)
        links[f"{a}-{b}"] = {"delay": f"{delay:.3f}ms", "rate": f"{rate}Mbps"}
        if rng.random() < 0.3:
            links[f"{a}-{b}"]["return_delay"] = f"{delay * rng.uniform(0.1, 1):.3f}ms"
    seconds, per_second = rng.choice([10, 20, 30]), rng.choice([10, 20, 40]) // len(servers)
    workload = {"count": seconds * per_second, "linearizable_range": rng.choice([0, 0, 0, 1])}
    if rng.random() < 0.6:
        workload |= {"rate": f"{per_second}/s", "arrivals": rng.choice(["even", "poisson"])}
    else:
        clients = rng.choice([1, 2, 8])
        workload |= {"concurrency": clients, "think_time": f"{1000 * clients // per_second}ms"}
    scenario = {"seed": rng.randrange(1, 10 ** 6), "transport": "message", "topology": topology, "links": links,
                "leader": rng.choice(members), "member": {"disk": rng.choice(["ssd", "ssd", "nvme", "hdd"])},
                "client": {"timeout": rng.choice(["0s", "0s", "3s", "10s"])}, "workload": workload}
    if rng.random() < 0.75:
        scenario["faults"] = [random_fault(rng, scenario, seconds) for _ in range(rng.randint(1, 3))]
        if scenario["seed"] % 5 == 0:  # Nothing is repaired, so the run often ends without a quorum.
            scenario["faults"] = [{k: v for k, v in fault.items() if k != "for"} for fault in scenario["faults"]]
    elif rng.random() < 0.5:
        workload |= {"count": 900 // len(servers), "think_time": "50us"}
        if "rate" in workload:
            workload["rate"] = f"{rng.randint(200, 1500) // len(servers)}/s"
            scenario["member"]["cpu"] = {"cores": 1, "apply": "2ms"}
    return scenario


def with_load(scenario, **workload):
    return scenario | {"workload": scenario["workload"] | workload}


def with_null_fault(rng, scenario):
    """Adds a link-change of 1 ms that sets one property of a link to the value that it already has."""
    name, link = rng.choice(list(scenario["links"].items()))
    change = rng.choice([{"link": name, "rate": link["rate"]}, {"link": name, "loss": "0%"},
                         {"link": name, "delay": link["delay"]},
                         {"link": name.replace("-", "->"), "delay": link["delay"]}])
    return scenario | {"faults": [{"type": "link-change", "at": "100ms", "for": "1ms"} | change]}


def renamed(rng, scenario):
    """Gives all nodes and sites other names, and lists members, sites and links in another order."""
    prefix = {}
    other = json.loads(re.sub(r"\b[ams]\d\b", lambda name: prefix.setdefault(name[0], rng.choice("bkxz")) + name[0],
                              json.dumps(scenario)))
    rng.shuffle(other["topology"]["members"])
    for parent, key in ((other, "links"), (other["topology"], "sites")):
        if key in parent:
            parent[key] = dict(rng.sample(list(parent[key].items()), len(parent[key])))
    return other
