// SPDX-License-Identifier: GPL-2.0-only
// Compacts a store's history by itself (etcd etcdserver/api/v3compactor).
#pragma once

#include "model/etcd/server/etcd-server.h"
#include "model/etcd/store/retention.h"

#include <ns3/event-id.h>

#include <deque>

namespace etcdlab
{

/**
 * Each member has one; only the leader's acts (server.go: monitorVersions and raft.go pause the
 * others). By revision it looks every five minutes. By time it compacts every hour, or as often as
 * its retention is long if that is less, up to the revision that was current so long ago.
 */
class AutoCompactor
{
  public:
    /// @param server must outlive this object
    AutoCompactor(const MemberConfig& config, EtcdServer& server);
    ~AutoCompactor();
    AutoCompactor(const AutoCompactor&) = delete;
    AutoCompactor& operator=(const AutoCompactor&) = delete;

  private:
    void Look();
    void Compact(Revision revision);

    EtcdServer& m_server;
    Retention m_retention;
    Duration m_interval;              //!< between two looks
    std::deque<Revision> m_revisions; //!< of mode "periodic": at each look, the latest last
    Revision m_compacted = 0;
    ns3::EventId m_next;
};

} // namespace etcdlab
