// SPDX-License-Identifier: GPL-2.0-only
// What an API server does for components.
#include "model/kubernetes/api-server/api-server-process.h"
#include "model/simulator/clock.h"

#include <ns3/event-id.h>

#include <utility>

namespace etcdlab::kube
{

/// A custom type is served if its definition is established.
bool
ApiServer::IsServed(const ResourceType& type)
{
    if (!type.custom)
    {
        return m_process->resources.contains(&type);
    }
    const auto& definitions = m_data.types.Get("customresourcedefinitions");
    const auto found = m_process->resources.at(&definitions)
                           .storages.front()
                           ->GetCacher()
                           ->Cache()
                           .Find({"", type.resource + "." + type.group});
    const auto* body = found ? std::get_if<DefinitionBody>(&found->body) : nullptr;
    return body != nullptr && body->established;
}

/// apiextensions-apiserver pkg/apiserver/customresource_handler.go:getOrCreateServingInfoFor
RegistryStore*
ApiServer::RegistryOf(const ResourceType& type)
{
    if (!IsServed(type))
    {
        return nullptr;
    }
    const auto found = m_process->resources.find(&type);
    if (found != m_process->resources.end())
    {
        return found->second.registry.get();
    }
    auto& resource = Build(type);
    MakeRegistry(resource);
    for (const auto& storage : resource.storages)
    {
        storage->Start();
    }
    return resource.registry.get();
}

Duration
ApiServer::Spend(Duration work, const char* what)
{
    return m_cpu.Run(Now(), work, what);
}

namespace
{

bool
IsWrite(const ApiCall& call)
{
    return call.verb != "GET" && call.verb != "LIST";
}

/// Bytes of the objects in an answer.
std::uint64_t
BytesOf(const ApiResult& result)
{
    std::uint64_t bytes = result.object ? result.object->bytes : 0;
    for (const auto& item : result.items)
    {
        bytes += item->bytes;
    }
    return bytes;
}

} // namespace

void
ApiServer::Handle(ApiCall call, std::string_view origin, ApiClient::Done done)
{
    const bool write = IsWrite(call);
    NS_LOG_INFO(origin << (write ? " writes " : " reads ") << call.type->resource);
    const auto& config = m_setup.config.apiServer;
    const auto limit = write ? config.writeTimeout : config.readTimeout;
    const auto number = ++m_lastCall;
    m_calls[number].done = std::move(done);
    if (!m_process)
    {
        ApiResult refused;
        refused.status = 0;
        Answer(number, refused);
        return;
    }
    // The handler answers in time, whatever hangs (endpoints/handlers/rest.go:finishRequest).
    m_calls[number].timeout = ns3::Simulator::Schedule(ToTime(limit), [this, number] {
        Answer(number, ResultOf(ApiError{504, "Timeout"}));
    });
    m_process->tasks.Start(Work(std::move(call), {origin, Now() + limit}, number));
}

/// Does nothing if the call has been answered.
void
ApiServer::Answer(std::uint64_t number, const ApiResult& result)
{
    if (auto call = m_calls.extract(number))
    {
        call.mapped().done(result);
    }
}

Task<>
ApiServer::Work(ApiCall call, Context context, std::uint64_t number)
{
    const auto& config = m_setup.config.apiServer;
    const auto perByte = [&config](std::uint64_t count) {
        return config.cpuPerKibibyte * static_cast<std::int64_t>(count) / 1024;
    };
    const bool write = IsWrite(call);
    const auto cpu = (write ? config.writeCpu : config.readCpu) + perByte(call.object.bytes);
    co_await Sleep(Spend(cpu, write ? "write" : "read") - Now());
    ApiResult result = ResultOf(ApiError{404, "NotFound"});
    if (auto* registry = RegistryOf(*call.type))
    {
        result = co_await registry->Handle(call, context);
    }
    const auto open = m_calls.find(number);
    if (open == m_calls.end())
    {
        co_return;
    }
    open->second.timeout.Cancel();
    co_await Sleep(Spend(perByte(BytesOf(result)), "answer") - Now());
    Answer(number, result);
}

} // namespace etcdlab::kube
