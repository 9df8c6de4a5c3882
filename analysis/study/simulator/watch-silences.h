// SPDX-License-Identifier: GPL-2.0-only
// Watches how long followers hear nothing of a leader that lives.
#pragma once

#include "analysis/study/advise/spurious-elections.h"
#include "helper/scenario/scenario.h"

#include <vector>

namespace etcdlab::study
{

/**
 * What links keep from the followers of a leader without load, with the transport "message".
 *
 * Silences that lead to false elections are too rare to wait for. So links that lose packets lose a
 * tenth of those to followers, and each silence gets the weight that it has with the true loss
 * (importance sampling, see Heidelberger 1995, "Fast simulation of rare events in queueing and
 * reliability models").
 *
 * @param scenario names the leader. No other member stands for election
 * @param time simulated
 * @return by follower; nothing is simulated if no link has loss or jitter
 */
std::vector<SilenceWatch> WatchLinks(Scenario scenario, Duration time);

/**
 * When a leader sends nothing, because its disk or its processors are busy.
 *
 * The scenario's load runs for up to a minute, on links without loss and jitter and with disks whose
 * syncs all take the median. That shows how often the leader syncs, and whether processors keep it
 * silent. How often syncs take long follows from the disk (SilencesOfDisk).
 *
 * @param scenario names the leader, and its workload has a rate
 */
SilenceWatch WatchLeader(Scenario scenario);

} // namespace etcdlab::study
