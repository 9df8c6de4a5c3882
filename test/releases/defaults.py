#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-only
"""Prints which defaults a release has: defaults.py PROGRAM, in a specimen's directory.

Each line has a small scenario, and the effective scenario that the release makes of it. Many defaults
depend on another setting, or apply only inside a block, so there is a scenario for each of those. A release leaves out
the ones that it refuses. open.py compares them with today's program.
"""
import json
import subprocess
import sys
from pathlib import Path

SITES = {"sites": {"a": ["api", "e1"], "b": ["e2", "e3"]}}
FAULTS = [
    *({"type": kind, "target": "e1"} for kind in (
        "crash restart pause graceful-stop stuck-disk full-disk defrag move-leader remove-member power-off "
        "force-new-cluster save-snapshot").split()),
    *({"type": kind} for kind in ("compact", "disarm-alarm", "restart-api-server")),
    {"type": "clock-drift", "target": "e1", "clock_rate": 2},
    {"type": "slow-disk", "target": "e1", "factor": 2},
    {"type": "reboot", "target": "e1", "for": "5s"},
    {"type": "upgrade", "target": "e1", "version": "3.7", "for": "5s"},
    {"type": "site-loss", "target": "a"},
    {"type": "partition", "groups": [["e1"], ["e2", "e3"]]},
    {"type": "link-down", "link": "e1-e2"},
    {"type": "link-change", "link": "e1-e2", "delay": "5ms"},
]


def probes():
    yield from ({"extends": str(file)} for file in sorted(Path("scenarios").glob("*.json")))
    for more in blocks():
        yield {"default_link": {"rtt": "2ms"}, **more}


def blocks():
    yield {}
    yield from ({block: {}} for block in ("proxy", "kubernetes", "until", "random_faults"))
    yield {"prometheus": {"node": "api"}}
    yield {"member_overrides": {"e1": {"disk": "hdd"}}}
    yield {"topology": {"type": "stacked"}}
    yield {"topology": {"type": "stacked"}, "kubernetes": {}}
    for link in ({}, {"rate": "10Mbps"}, {"queue": "50p", "loss": "1%", "jitter": "1ms"}):
        for ends, nodes in (("e1-e2", {}), ("a-b", {"topology": SITES}), ("a-a", {"topology": SITES})):
            yield {**nodes, "links": {ends: {"rtt": "9ms", **link}}}
            yield {**nodes, "links": {ends: {"rtt": "9ms"}}, "default_link": {"rtt": "2ms", **link}}
    yield {"topology": {**SITES, "routers": ["r"]}, "links": {"a-r": {"rtt": "9ms"}, "b-r": {"rtt": "9ms"}}}
    yield {"interfaces": {"e1": {"rate": "10Mbps"}}, "background": {"copy": {"from": "e1", "to": "e2"}}}
    for fault in FAULTS:
        yield {"faults": [{"at": "1s", **fault}], **({"topology": SITES} if fault.get("target") == "a" else {})}
    join = {"at": "1s", "type": "add-member", "target": "e4"}
    for faults in ([join], [{**join, "learner": True}, {"at": "2s", "type": "promote-member", "target": "e4"}]):
        for members in (1, 3):
            yield {"faults": faults, "topology": {"members": members, "joining": ["e4"]}}
    yield {"faults": [{"at": "1s", "type": "save-snapshot", "target": "e1"},
                      {"at": "2s", "type": "restore-snapshot", "members": ["e1"]}]}
    for version in ("3.4", "3.5", "3.6", "3.7"):
        yield {"member": {"version": version}}
    for version in ("1.19", "1.20", "1.32", "1.34", "1.36", "1.37"):
        yield {"kubernetes": {"version": version}}
    for preset in ("k3s", "openshift"):
        yield {"kubernetes": {"leader_election": {"preset": preset}}}
    yield {"topology": {"type": "stacked"}, "kubernetes": {"load_balancer": {}}}
    for disk in ("ideal", "hdd", "ssd", "block-storage", "nvme", "reference-rig", {"sync_min": "1us"}):
        yield {"member": {"disk": disk}}
    for cpu in ("ideal", "server", {"cores": 2}):
        yield {"member": {"cpu": cpu}}
    for balancer in ("leader-aware", "leader-aware-responses", "nearest", "pick-first", "pinned"):
        yield {"client": {"balancer": balancer}}
    for proxy in ({"target_policy": "pinned"}, {"target_policy": "round-robin"}, {"discovery": "health-check"}):
        yield {"proxy": proxy}
    for workload in ({"type": "kubernetes"}, {"rate": "5/s"}, {"count": 12}, {"watchers": 1, "leases": 1}):
        yield {"workload": workload}


def main():
    file = Path("probe.json")
    for given in probes():
        file.write_text(json.dumps(given))
        done = subprocess.run([sys.argv[1], "check", file, "--effective"], capture_output=True, text=True)
        if done.returncode == 0:
            print(json.dumps({"given": given, "effective": json.loads(done.stdout)}))
        else:
            print("Left out:", done.stderr.strip().partition("\n")[0], file=sys.stderr)
    file.unlink()


main()
