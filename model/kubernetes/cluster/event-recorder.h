// SPDX-License-Identifier: GPL-2.0-only
// client-go's event recorder: writes a component's events about objects, one after the other.
#pragma once

#include "model/kubernetes/cluster/client-limits.h"

#include <deque>
#include <map>
#include <string>

namespace etcdlab::kube
{

/**
 * Events are written in the order of recording, one request at a time. An event that repeats an
 * earlier one becomes a patch of that one (tools/record/event.go, events_cache.go). At most 1000
 * events wait; later ones are dropped. An object may have 25 events at once, then one per 5 min.
 */
class EventRecorder
{
  public:
    /// @param rate events per second at most, 0: no limit; @param burst events at once
    explicit EventRecorder(ApiClient& client, double rate = 0, int burst = 0);

    /// @param message tells it from other events of the same reason
    /// @param bytes as stored in etcd
    void Record(const Object& about,
                const std::string& reason,
                const std::string& message = "",
                std::uint32_t bytes = 820);

  private:
    struct Event
    {
        Object object;
        bool repeats = false;
    };

    struct Source
    {
        double tokens = 25;
        Duration last{0};
    };

    bool Allowed(const Object& about);
    Task<> Write();

    ApiClient& m_client;
    TokenBucket m_bucket;
    std::deque<Event> m_queue;
    bool m_writing = false;
    std::uint64_t m_count = 0;
    std::map<std::string, ObjectKey> m_known; //!< the event's name, by what it says
    std::deque<std::string> m_order;          //!< keys of m_known, oldest first
    std::map<std::uint64_t, Source> m_sources;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
