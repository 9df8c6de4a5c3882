// SPDX-License-Identifier: GPL-2.0-only
// Measures how long watch events take to reach clients.
#pragma once

#include "model/base/units.h"
#include "model/client/watch-news.h"

#include <cstdint>
#include <vector>

namespace etcdlab
{

/**
 * Records the delay of each watch event: from the moment when the first member applies its
 * revision, and so knows that the cluster agreed on it, until the watcher gets the event.
 */
class WatchRecorder
{
  public:
    /// Call when a member's store reaches a revision.
    void OnRevision(Revision revision);

    /// Call for each event of a client's watch. @param client its number
    void OnNews(std::uint64_t client, const WatchNews& news);

    /// The delays of all events, by client number, in order of arrival.
    const std::vector<std::vector<Duration>>& Delays() const
    {
        return m_delays;
    }

    /// One in so many revisions is sampled, to see whether a watch falls behind.
    static constexpr Revision SAMPLED_REVISIONS = 10;

    /// A sampled event.
    struct Delivery
    {
        std::uint64_t client = 0;
        std::uint64_t watcher = 0;
        Duration applied{0};
        Duration arrived{0};
    };

    /// In order of arrival.
    const std::vector<Delivery>& Deliveries() const
    {
        return m_deliveries;
    }

  private:
    std::vector<Delivery> m_deliveries;
    std::vector<Duration> m_applied; //!< when the first member had each revision, from 0 on
    std::vector<std::vector<Duration>> m_delays;
};

} // namespace etcdlab
