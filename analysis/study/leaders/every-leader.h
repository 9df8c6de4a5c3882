// SPDX-License-Identifier: GPL-2.0-only
// Runs a scenario with each member that can lead.
//
// etcd can elect any voter, and on a WAN that choice matters more than most settings. So it is a case to cover, and
// not noise. Leaders that differ only in their names are simulated once.
#pragma once

#include "analysis/study/batch/simulation.h"
#include "analysis/study/metrics/readings.h"

#include <filesystem>

namespace etcdlab::study
{

/// They have no metrics yet. There is one if the scenario states its leader, and it has no name if the
/// scenario leaves the choice to an election or to a leader policy.
std::vector<LeaderReadings> PossibleLeaders(const Scenario& scenario);

/// What to record of each leader besides the table of metrics, and the latency of each operation.
struct FurtherMetrics
{
    std::vector<MetricInfo> metrics = {};
    std::vector<std::string> quantiles = {}; //!< See MakeSummary.
};

/// One repetition. The slowest run comes first: that with the longest outage, or else that with the highest mean latency.
/// It has `facts.leaders` if there are
/// others. All use the same transport. @throws what `simulate` throws
std::vector<RunResult> RunEveryLeader(Scenario scenario,
                                      const Simulation& simulate,
                                      const FurtherMetrics& further = {});

/// The scenario of the single run that has these facts: it states the leader, and any change of transport.
Scenario AsSingleRun(Scenario scenario, const RunFacts& facts);

/// The options of a command that do the same, each after a blank.
std::string SingleRunOptions(const Scenario& scenario, const RunFacts& facts);

/// "leader-e2" in that directory. A name that is too long for a file is replaced by its hash.
std::filesystem::path LeaderDirectory(const std::filesystem::path& directory,
                                      const std::string& leader);

/// Check before the runs that SaveEveryLeader may and can write its files. @throws as CheckOutputs
void CheckSavingEveryLeader(const std::filesystem::path& directory, const Scenario& scenario);

/// SaveRun for the first run, and for each other one in its LeaderDirectory.
void SaveEveryLeader(const std::filesystem::path& directory,
                     const Scenario& scenario,
                     const std::vector<RunResult>& runs);

} // namespace etcdlab::study
