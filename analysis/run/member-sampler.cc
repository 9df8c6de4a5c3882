// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/member-sampler.h"

#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <iterator>

namespace etcdlab
{

MemberSampler::MemberSampler(World& world)
    : m_world(world),
      m_next(ns3::Simulator::ScheduleNow(&MemberSampler::Sample, this))
{
}

void
MemberSampler::Sample()
{
    m_samples.push_back(Look());
    if (m_samples.size() == MOST_TIMES)
    {
        for (std::size_t kept = 0; kept < MOST_TIMES / 2; ++kept)
        {
            m_samples[kept] = std::move(m_samples[2 * kept]);
        }
        m_samples.resize(MOST_TIMES / 2);
        m_interval *= 2;
    }
    const auto next = static_cast<std::int64_t>(m_samples.size()) * m_interval;
    m_next = ns3::Simulator::Schedule(ToTime(next - Now()), &MemberSampler::Sample, this);
}

std::vector<MemberSample>
MemberSampler::Look() const
{
    std::vector<MemberSample> members;
    members.reserve(m_world.GetMembers().size());
    for (const auto& member : m_world.GetMembers())
    {
        if (member->HasStarted())
        {
            const auto& traffic = member->GetClientServer().MessageTraffic();
            members.push_back({.time = Now(),
                               .member = member->GetName(),
                               .up = member->IsRunning(),
                               .term = member->GetTerm(),
                               .leader = member->GetLeader(),
                               .walBytes = member->GetWal().Bytes(),
                               .clientReceivedBytes = traffic.received,
                               .clientSentBytes = traffic.sent,
                               .dbBytes = member->GetStore().FileBytes(),
                               .dbInUseBytes = member->GetStore().BytesInUse()});
        }
    }
    return members;
}

std::vector<MemberSample>
MemberSampler::Finish()
{
    m_next.Cancel();
    if (static_cast<std::int64_t>(m_samples.size() - 1) * m_interval == Now())
    {
        m_samples.pop_back(); // replaced by the last sample, which has the same time
    }
    m_samples.push_back(Look());
    std::vector<MemberSample> all;
    for (auto& members : m_samples)
    {
        std::move(members.begin(), members.end(), std::back_inserter(all));
    }
    return all;
}

} // namespace etcdlab
