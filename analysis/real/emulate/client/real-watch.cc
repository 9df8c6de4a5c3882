// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/client/real-watch.h"

namespace etcdlab::real
{

RealWatch::RealWatch(std::shared_ptr<grpc::Channel> channel,
                     Revision start,
                     std::function<void(Revision)> ended)
    : m_channel(std::move(channel)),
      m_stub(pb::Watch::NewStub(m_channel)),
      m_ended(std::move(ended)),
      m_next(start)
{
    auto& create = *m_request.mutable_create_request();
    create.set_key("/");
    create.set_range_end("0"); // the character after "/"
    create.set_prev_kv(true);
    create.set_start_revision(start);
    m_context.AddMetadata("hasleader", "true"); // clientv3.WithRequireLeader
    m_stub->async()->Watch(&m_context, this);
    StartWrite(&m_request);
    StartRead(&m_response);
    StartCall();
}

void
RealWatch::OnReadDone(bool ok)
{
    if (!ok)
    {
        return;
    }
    m_created = m_created || m_response.created();
    for (const auto& event : m_response.events())
    {
        m_next = event.kv().mod_revision() + 1;
    }
    StartRead(&m_response);
}

void
RealWatch::OnDone(const grpc::Status&)
{
    m_ended(m_next);
}

} // namespace etcdlab::real
