// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/component-client.h"

#include "model/kubernetes/api-server/component-watch.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

ComponentClient::ComponentClient(ApiServer& server, ComponentOptions options)
    : m_server(server),
      m_component(RequestLog::Name(options.component)),
      m_origin(RequestLog::Name(options.origin.empty() ? options.component : options.origin)),
      m_latency(options.latency.value_or(server.Setup().config.apiServer.componentLatency))
{
}

ComponentClient::~ComponentClient()
{
    m_life.End();
}

const ResourceTypes&
ComponentClient::Types() const
{
    return m_server.Data().types;
}

void
ComponentClient::Send(ApiCall call, Done done)
{
    ApiRequest record;
    record.start = Now();
    record.component = m_component;
    record.verb = call.verb;
    record.resource = RequestLog::Name(
        call.subresource.empty() ? call.type->resource
                                 : call.type->resource + "/" + std::string(call.subresource));
    record.nameSpace = call.key.nameSpace;
    record.name = call.key.name;
    record.requestBytes = call.object.bytes;
    const auto answered =
        m_life.Guard([this, record, done = std::move(done)](const ApiResult& result) {
            ns3::Simulator::Schedule(ToTime(m_latency),
                                     m_life.Guard([this, record, done, result]() mutable {
                                         record.end = Now();
                                         record.status = result.status;
                                         m_server.Log().Add(std::move(record));
                                         done(result);
                                     }));
        });
    ns3::Simulator::Schedule(ToTime(m_latency),
                             m_life.Guard([this, call = std::move(call), answered] {
                                 m_server.Handle(call, m_origin, answered);
                             }));
}

ApiWatchPtr
ComponentClient::Watch(const ResourceType& type,
                       const std::string& nameSpace,
                       Revision after,
                       WatchHandlers handlers)
{
    auto watch =
        std::make_unique<ComponentWatch>(m_server, type, nameSpace, m_latency, std::move(handlers));
    watch->Start(after);
    return watch;
}

} // namespace etcdlab::kube
