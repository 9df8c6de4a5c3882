// SPDX-License-Identifier: GPL-2.0-only
// Checks that a scenario's settings fit together.
#pragma once

#include "helper/scenario/document.h"

namespace etcdlab
{

inline const std::string EXPECTED_NODE_NAME =
    "expected a node name of up to 253 letters, digits, \"-\", \"_\", \".\" and \":\", found ";

/// Host names, IPv4 and IPv6 addresses are names.
bool IsNodeName(const std::string& name);

/// Check that nodes' names are valid and unique. Call this before anything that refers to nodes.
void CheckNodes(const TopologyConfig& topology, const Document& document);

/// Check everything else, in the order of Describe.
/// @throws InputError for the first problem, with the place of the setting in `document`
void CheckScenario(const Scenario& scenario, const Document& document);

/// Refuse a run whose settings ask for too many requests. This is no part of CheckScenario, because
/// the results of such runs must still open. @throws InputError
void CheckRunSize(const Scenario& scenario);

/// The requests of one run, of all API servers together. A run keeps a record of each. Its peak
/// memory was measured as 0.3 kB per request, and 1.6 kB with faults: 3 to 16 GB.
inline constexpr double MAX_RUN_REQUESTS = 10e6;

/// The limit that CheckRunSize applies. @param settings those to reduce @throws InputError
void CheckRequestCount(double requests, const std::string& settings);

/// Checks of keys whose meaning only a layer above the library knows. CheckScenario runs them last.
std::vector<void (*)(const Scenario&, const Document&)>& FurtherScenarioChecks();

/// The part of CheckScenario that concerns regions.
void CheckRegions(const Scenario& scenario, const Document& document);

/// For sites and routers. Letters of other scripts, blanks and signs may stand inside: "São Paulo".
bool IsSiteName(const std::string& name);

/// The part of CheckScenario that concerns routers, links, interfaces and background flows.
void CheckNetwork(const Scenario& scenario, const Document& document);

/// The part of CheckScenario that concerns workers, leader election and pods.
void CheckKubernetes(const Scenario& scenario, const Document& document);

} // namespace etcdlab
