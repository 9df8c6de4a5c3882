// SPDX-License-Identifier: GPL-2.0-only
// Makes the table that compares the thesis' arithmetic with simulated and measured latencies.
#pragma once

#include "helper/scenario/scenario.h"

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace etcdlab
{

/// One column: the mean latencies of puts over all members, in milliseconds.
struct QuickstartColumn
{
    std::string title;
    double roundRobin = 0;
    double leaderProxy = 0;
};

/// The thesis' arithmetic: its accounting, without processing and without the proxy's own latency.
/// @throws std::invalid_argument as MakeScenarioForm
QuickstartColumn ThesisArithmetic(const Scenario& baseline, const Scenario& optimised);

/// The column of scenarios/reference/etcd-3.4.23-seed-links.json. @throws as ReadReference
QuickstartColumn MeasuredColumn(const std::filesystem::path& reference);

/**
 * The table (here without the two columns in the middle):
 *
 *     |                                | thesis' arithmetic | … | real etcd 3.4.23 |
 *     |--------------------------------|--------------------|---|------------------|
 *     | round robin over three members | 343.3 ms           | … | 455.7 ms         |
 *     | leader proxy                   | 210 ms + proxy     | … | 215.6 ms         |
 *     | gain                           | 1.63               | … | 2.1              |
 *
 * Milliseconds have one decimal. Gains, round robin over proxy, have two; measured ones have one.
 */
std::string QuickstartTable(const QuickstartColumn& thesisArithmetic,
                            const QuickstartColumn& simulatedThesis,
                            const QuickstartColumn& simulatedEtcd,
                            const QuickstartColumn& measured);

/// The shipped scenarios of the table: baseline and optimised in etcd's accounting, then in the thesis'.
/// @throws InputError
std::vector<Scenario> QuickstartScenarios();

/// The table of these. @param meanPut simulates one, and gives ms @throws as MeasuredColumn
std::string QuickstartTable(const std::vector<Scenario>& scenarios,
                            const std::function<double(const Scenario&)>& meanPut);

} // namespace etcdlab
