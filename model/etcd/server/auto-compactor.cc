// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/auto-compactor.h"

#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <algorithm>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// v3compactor/revision.go: revInterval; periodic.go: getCompactInterval, getRetryInterval
constexpr Duration REVISION_INTERVAL = 5min;
constexpr Duration LONGEST_INTERVAL = 1h;
constexpr Duration SHORTEST_LOOK = 1ms; //!< about the resolution of Go's timers
constexpr int LOOKS = 10;               //!< in each interval

Duration
Interval(const Retention& retention)
{
    return retention.revisions > 0
               ? REVISION_INTERVAL
               : std::max(std::min(retention.time, LONGEST_INTERVAL) / LOOKS, SHORTEST_LOOK);
}

} // namespace

AutoCompactor::AutoCompactor(const MemberConfig& config, EtcdServer& server)
    : m_server(server),
      m_retention(config.autoCompactionMode, config.autoCompactionRetention),
      m_interval(Interval(m_retention))
{
    if (!m_retention.IsNone())
    {
        m_next = ns3::Simulator::Schedule(ToTime(m_interval), &AutoCompactor::Look, this);
    }
}

AutoCompactor::~AutoCompactor()
{
    m_next.Cancel();
}

void
AutoCompactor::Look()
{
    m_next = ns3::Simulator::Schedule(ToTime(m_interval), &AutoCompactor::Look, this);
    const auto now = m_server.Store().CurrentRevision();
    if (m_retention.revisions > 0)
    {
        Compact(now - static_cast<Revision>(m_retention.revisions));
        return;
    }
    const auto kept = static_cast<std::size_t>(m_retention.time / m_interval);
    m_revisions.push_back(now);
    if (m_revisions.size() > kept)
    {
        // Once in an interval, ten looks, the oldest of them goes.
        Compact(m_revisions.front());
        m_revisions.erase(m_revisions.begin(),
                          m_revisions.begin() +
                              std::min<std::ptrdiff_t>(LOOKS, std::ssize(m_revisions)));
    }
}

void
AutoCompactor::Compact(Revision revision)
{
    if (m_server.IsLeader() && revision > 0 && revision != m_compacted)
    {
        m_compacted = revision;
        m_server.Handle(CompactionRequest{revision, false}, [](const auto&) {});
    }
}

} // namespace etcdlab
