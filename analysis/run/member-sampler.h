// SPDX-License-Identifier: GPL-2.0-only
// Samples the state of a world's members during a run.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/world.h"

#include <ns3/event-id.h>

#include <vector>

namespace etcdlab
{

/// Takes a sample every 10 ms of simulated time. When there are too many, it drops every second one
/// and doubles the interval. Sampling does not change the run.
class MemberSampler
{
  public:
    static constexpr std::size_t MOST_TIMES = 500;

    /// @param world must not have run yet, and must outlive the sampler
    explicit MemberSampler(World& world);

    MemberSampler(const MemberSampler&) = delete;
    MemberSampler& operator=(const MemberSampler&) = delete;

    /// Take a last sample now. @return all samples by time, from at most MOST_TIMES moments
    std::vector<MemberSample> Finish();

  private:
    void Sample();
    std::vector<MemberSample> Look() const;

    const World& m_world;
    Duration m_interval{std::chrono::milliseconds(10)};
    std::vector<std::vector<MemberSample>> m_samples; //!< one for each moment, m_interval apart
    ns3::EventId m_next;
};

} // namespace etcdlab
