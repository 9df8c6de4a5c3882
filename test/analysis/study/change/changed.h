// SPDX-License-Identifier: GPL-2.0-only
// Makes changes in tests, in the words of the command line.
#pragma once

#include "analysis/study/change/change.h"
#include "helper/scenario/layers.h"

#include <iterator>
#include <sstream>

namespace etcdlab
{

/// @param scenario a text, or the name of a shipped one
inline std::string
TextAfter(const std::string& scenario, const std::string& changes)
{
    const auto text = scenario.starts_with('{') ? scenario : R"({"extends": ")" + scenario + "\"}";
    std::istringstream line(changes);
    const std::vector<std::string> words(std::istream_iterator<std::string>(line), {});
    return study::ChangedScenario(LoadLayers(text, "scenario"),
                                  ReadScenarioText(text, "scenario"),
                                  study::ChangesInWords(words),
                                  study::NamingFiles::REFUSED);
}

inline Scenario
ScenarioAfter(const std::string& scenario, const std::string& changes)
{
    return ReadScenarioText(TextAfter(scenario, changes), "scenario");
}

/// A scenario in which as much as possible names a node.
inline constexpr const char* TANGLED_SCENARIO = R"({ // with a comment
  "topology": {"members": ["etcd-0.k8s.io", "etcd-1.k8s.io", "etcd-2.k8s.io"], "joining": ["etcd-3.k8s.io"],
    "api_servers": 2, "sites": {"z": ["api1", "etcd-0.k8s.io"], "a": "etcd-1.k8s.io", "m": ["lb1"]}},
  "links": {"z-a": {"delay": "1ms", "return_delay": "3ms", "loss": "1%"}, "lb2-api2": {"delay_factor": 4}},
  "default_link": {"delay": "1ms"}, "delay_factor": 2.5, "prometheus": {"node": "api2"},
  "proxy": {"listen_address": ["lb1", "lb2"], "target_policy": "pinned", "pinned_target": "etcd-1.k8s.io"},
  "client": {"endpoints": "proxy"}, "member_overrides": {"etcd-2.k8s.io": {"disk": "hdd"}},
  "workload": {"rate": "10/s"},
  "faults": [
    {"at": "5s", "since": "warmup", "type": "site-loss", "target": "a", "for": "4s"},
    {"at": "1s", "type": "partition", "groups": ["z", ["a", "etcd-2.k8s.io"]], "one_way": true},
    {"at": "2s", "type": "crash", "target": "proxy@lb1"}, {"at": "3s", "type": "restart", "target": "proxy"},
    {"at": "4s", "type": "link-down", "link": "lb2->etcd-0.k8s.io"},
    {"at": "5s", "type": "restart-api-server", "target": "api2", "endpoints": ["etcd-2.k8s.io"]},
    {"at": "6s", "type": "save-snapshot", "target": "etcd-0.k8s.io"},
    {"at": "7s", "type": "restore-snapshot", "members": ["etcd-1.k8s.io", "etcd-3.k8s.io"]}]})";

/// Workers in a site that also has a member, and in a site of their own.
inline constexpr const char* WORKERS_SCENARIO = R"({
  "topology": {"type": "stacked", "sites": {"fra": "e1", "ams": "e2", "lon": "e3"},
    "workers": {"fra": 2, "edge": 3}},
  "default_link": {"rtt": "10ms"}, "links": {"edge-fra": {"rtt": "40ms"}},
  "kubernetes": {"leader_election": {"holder": "e1"}},
  "faults": [{"at": "1s", "type": "site-loss", "target": "edge"},
    {"at": "2s", "type": "power-off", "target": "fra-workers"},
    {"at": "3s", "type": "reboot", "target": "e2", "for": "60s"}]})";

} // namespace etcdlab
