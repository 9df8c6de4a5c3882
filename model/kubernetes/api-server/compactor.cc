// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/compactor.h"

#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

constexpr const char* KEY = "compact_rev_key";

} // namespace

Compactor::Compactor(const EtcdAccess& access, Duration interval)
    : m_client(access, KEY),
      m_interval(interval)
{
}

void
Compactor::Connect()
{
    m_client.Start();
}

void
Compactor::Start()
{
    if (m_interval > Duration(0))
    {
        m_tasks.Start(Run());
    }
}

/// etcd3/compact.go compares the key's version. The modification revision here changes with it.
Task<>
Compactor::Run()
{
    const Context context{ORIGIN_COMPACTION};
    Revision version = 0;  // of the key, as last seen
    Revision revision = 0; // the store's at that time
    RangeRequest get;
    get.key = KEY;
    while (true)
    {
        co_await Sleep(m_interval);
        // The value is the revision as text. Number 0 belongs to no object of an ObjectTable.
        const auto bytes = static_cast<std::uint32_t>(std::to_string(revision).size());
        const Request note = TxnRequest{{{KEY, version}}, {PutRequest{KEY, {bytes, 0}, 0}}, {get}};
        const EtcdClient::Result noted = co_await m_client.Ask(note, "Txn-update", context);
        if (!noted.Ok())
        {
            continue;
        }
        const auto& answer = std::get<TxnResponse>(*noted.response);
        const auto upTo = std::exchange(revision, answer.revision);
        version = answer.revision;
        if (!answer.succeeded)
        {
            const auto& range = std::get<RangeResponse>(answer.responses.front());
            version = range.kvs.empty() ? 0 : range.kvs.front().modRevision;
        }
        else if (upTo != 0)
        {
            const Request compact = CompactionRequest{upTo, false};
            co_await m_client.Ask(compact, "Compact", context);
        }
    }
}

} // namespace etcdlab::kube
