// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/definition-controllers.h"

#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

/// apiextensions-apiserver pkg/apiserver/apiserver.go: until the other API servers know the names
constexpr Duration ESTABLISHING_DELAY = 5s;
/// Measured: what each status adds to a definition, and the size of an APIService.
constexpr std::uint32_t NAMES_BYTES = 735;
constexpr std::uint32_t ESTABLISHED_BYTES = 9;
constexpr std::uint32_t API_SERVICE_BYTES = 540;
constexpr Context DEFINITIONS{ORIGIN_DEFINITIONS};
constexpr Context API_SERVICES{ORIGIN_API_SERVICES};

} // namespace

DefinitionControllers::DefinitionControllers(ApiServer& server)
    : m_server(server)
{
}

DefinitionControllers::~DefinitionControllers()
{
    m_life.End();
}

void
DefinitionControllers::Start()
{
    auto* cacher = m_server.Storages(m_server.Data().types.Get("customresourcedefinitions"))
                       .front()
                       ->GetCacher();
    cacher->WhenReady(m_life.Guard([this] { Follow(); }));
}

void
DefinitionControllers::Follow()
{
    m_following = true;
    auto* cacher = m_server.Storages(m_server.Data().types.Get("customresourcedefinitions"))
                       .front()
                       ->GetCacher();
    Cacher::Subscriber subscriber;
    subscriber.deliver = [this](const WatchEvent& event) {
        if (event.type != WatchEventType::DELETED)
        {
            OnChange(*event.object);
        }
    };
    // The informer lists again.
    subscriber.end = [this](const std::string&) { Start(); };
    cacher->Subscribe(0, std::move(subscriber));
}

void
DefinitionControllers::OnChange(const Object& definition)
{
    const auto* body = std::get_if<DefinitionBody>(&definition.body);
    if (body == nullptr)
    {
        return;
    }
    m_server.Data().AddCustomType(*body);
    for (const auto& version : body->versions)
    {
        const auto name = version + "." + body->group;
        if (m_registered.insert(name).second)
        {
            Put(m_registration, [this, name] { return Register(name); });
        }
    }
    const auto key = definition.key;
    if (!body->namesAccepted && m_named.insert(definition.uid).second)
    {
        Put(m_naming, [this, key] { return SetStatus(key, false); });
    }
    if (body->namesAccepted && !body->established && m_established.insert(definition.uid).second)
    {
        const auto delay = m_server.Setup().count > 1 ? ESTABLISHING_DELAY : Duration(0);
        RunAfter(delay, m_life.Guard([this, key] {
            Put(m_establishing, [this, key] { return SetStatus(key, true); });
        }));
    }
}

void
DefinitionControllers::Put(Queue& queue, std::function<Task<>()> work)
{
    queue.work.push_back(std::move(work));
    if (!std::exchange(queue.busy, true))
    {
        m_tasks.Start(Empty(queue));
    }
}

Task<>
DefinitionControllers::Empty(Queue& queue)
{
    while (!queue.work.empty())
    {
        const auto work = std::move(queue.work.front());
        queue.work.pop_front();
        co_await work();
    }
    queue.busy = false;
}

Task<>
DefinitionControllers::SetStatus(ObjectKey key, bool established)
{
    const ApiClient::Mutation mutation = [established](const Object& current) {
        auto next = std::optional(current);
        auto& body = std::get<DefinitionBody>(next->body);
        next->bytes += established ? ESTABLISHED_BYTES : NAMES_BYTES;
        const bool had = std::exchange(established ? body.established : body.namesAccepted, true);
        return had ? std::nullopt : next;
    };
    auto* registry = m_server.RegistryOf(m_server.Data().types.Get("customresourcedefinitions"));
    const ApiResult result = co_await registry->Patch(key, mutation, DEFINITIONS);
    if (!result.Ok() && result.status != 404)
    {
        // Try again. The real work queue pauses first, by its rate limiter.
        Put(established ? m_establishing : m_naming,
            [this, key, established] { return SetStatus(key, established); });
    }
}

Task<>
DefinitionControllers::Register(std::string groupVersion)
{
    const auto service =
        NewObject(m_server.Data().types.Get("apiservices"),
                  {"", groupVersion},
                  API_SERVICE_BYTES + static_cast<std::uint32_t>(groupVersion.size()));
    co_await m_server.RegistryOf(*service.type)->Create(service, API_SERVICES);
}

} // namespace etcdlab::kube
