// SPDX-License-Identifier: GPL-2.0-only
// A watch of all keys on a real member.
#pragma once

#include "analysis/real/emulate/client/grpc-endpoints.h"

#include <atomic>
#include <functional>
#include <memory>

namespace etcdlab::real
{

/// Opens a stream of its own, with previous values and requiring a leader, as Kubernetes does.
class RealWatch : public grpc::ClientBidiReactor<pb::WatchRequest, pb::WatchResponse>
{
  public:
    /// @param start the first revision that it wants; 0: the next one
    /// @param ended called by another thread when the stream has ended, with the revision to go on from
    RealWatch(std::shared_ptr<grpc::Channel> channel,
              Revision start,
              std::function<void(Revision)> ended);

    bool IsCreated() const
    {
        return m_created;
    }

  private:
    void OnReadDone(bool ok) override;
    void OnDone(const grpc::Status& status) override;

    std::shared_ptr<grpc::Channel> m_channel;
    std::unique_ptr<pb::Watch::Stub> m_stub;
    grpc::ClientContext m_context;
    pb::WatchRequest m_request;
    pb::WatchResponse m_response;
    std::function<void(Revision)> m_ended;
    Revision m_next;
    std::atomic<bool> m_created = false;
};

} // namespace etcdlab::real
