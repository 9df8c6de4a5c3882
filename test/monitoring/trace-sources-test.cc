// SPDX-License-Identifier: GPL-2.0-only
// Trace sources name the type of what listens to them, as ns-3's do: it exists, and is the right one.
#include "model/client/kv-client.h"
#include "model/etcd/member/etcd-member.h"
#include "model/kubernetes/api-server/api-server-application.h"
#include "model/proxy/tcp-proxy.h"

#include <ns3/object-factory.h>

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <utility>

namespace etcdlab
{

namespace
{

/// Something that listens, given the type that it must have.
template <class... Arguments>
ns3::CallbackBase
Listener(void (*)(Arguments...))
{
    return ns3::Callback<void, Arguments...>([](Arguments...) {});
}

#define LISTENER(type) std::pair(#type, Listener(type{}))

TEST(TraceSources, NameTheTypeOfTheirListeners)
{
    const std::map<std::string, ns3::CallbackBase> listeners{
        LISTENER(etcdlab::CpuWork::TracedCallback),
        LISTENER(etcdlab::RequestRecord::TracedCallback),
        LISTENER(etcdlab::EtcdMember::AppliedTracedCallback),
        LISTENER(etcdlab::EtcdMember::CommittedTracedCallback),
        LISTENER(etcdlab::EtcdMember::HeardTracedCallback),
        LISTENER(etcdlab::EtcdMember::ChangedTracedCallback),
        LISTENER(etcdlab::EtcdMember::DroppedTracedCallback),
        LISTENER(etcdlab::EtcdMember::LeaderTracedCallback),
        LISTENER(etcdlab::EtcdMember::ReadyTracedCallback),
        LISTENER(etcdlab::EtcdMember::RevisionTracedCallback),
        LISTENER(etcdlab::EtcdMember::SyncedTracedCallback),
        LISTENER(etcdlab::EtcdMember::TakenTracedCallback),
        LISTENER(etcdlab::ApiServerApplication::BeganTracedCallback),
        LISTENER(etcdlab::ApiServerApplication::FinishedTracedCallback),
        LISTENER(etcdlab::KvClient::FinishedTracedCallback),
        LISTENER(etcdlab::TcpProxy::LeaderTracedCallback),
        LISTENER(etcdlab::TcpProxy::RelayedTracedCallback),
    };
    std::set<std::string> named;
    for (std::uint16_t i = 0; i < ns3::TypeId::GetRegisteredN(); ++i)
    {
        const auto type = ns3::TypeId::GetRegistered(i);
        for (std::size_t j = 0; type.GetGroupName() == "etcdlab" && j < type.GetTraceSourceN(); ++j)
        {
            const auto source = type.GetTraceSource(j);
            const auto listener = listeners.find(source.callback);
            ASSERT_NE(listener, listeners.end()) << type.GetName() << "::" << source.name;
            const auto object = ns3::ObjectFactory(type.GetName()).Create();
            // ns-3 ends the program if the type is another.
            EXPECT_TRUE(object->TraceConnectWithoutContext(source.name, listener->second));
            named.insert(source.callback);
        }
    }
    EXPECT_EQ(named.size(), listeners.size());
}

} // namespace

} // namespace etcdlab
