// SPDX-License-Identifier: GPL-2.0-only
// Removes old history from etcd.
#pragma once

#include "model/kubernetes/api-server/etcd-client.h"

namespace etcdlab::kube
{

/**
 * storage/etcd3/compact.go: at each interval every API server tries to write the revision into a
 * key. The one that succeeds compacts the history up to the revision of the round before.
 */
class Compactor
{
  public:
    /// @param interval 0: never
    Compactor(const EtcdAccess& access, Duration interval);

    void Connect();
    void Start();

    EtcdClient& Client()
    {
        return m_client;
    }

  private:
    Task<> Run();

    EtcdClient m_client;
    Duration m_interval;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
