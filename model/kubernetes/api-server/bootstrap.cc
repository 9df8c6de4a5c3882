// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/bootstrap.h"

#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <string>
#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration RETRY = 1s;
constexpr const char* ROLES = "rbac.authorization.k8s.io";
constexpr Context BOOTSTRAP{ORIGIN_BOOTSTRAP};

struct ObjectRow
{
    const char* resource;
    const char* nameSpace;
    std::vector<std::string> names;
    std::uint32_t bytes; //!< of one object; measured, as is the number of objects
};

std::vector<std::string>
Numbered(const std::string& prefix, int count)
{
    std::vector<std::string> names;
    for (int i = 1; i <= count; ++i)
    {
        names.push_back(prefix + std::to_string(i));
    }
    return names;
}

std::vector<std::string>
With(std::vector<std::string> names, const std::vector<std::string>& more)
{
    names.insert(names.end(), more.begin(), more.end());
    return names;
}

/// @param today as in 1.36, not as in 1.20
std::vector<ObjectRow>
Rows(bool today)
{
    return {
        {"namespaces", "", {"default", "kube-system", "kube-public", "kube-node-lease"}, 210},
        {"clusterroles", "", Numbered("system:role-", today ? 71 : 62), 900},
        {"clusterrolebindings", "", Numbered("system:binding-", today ? 52 : 41), 600},
        {"roles", "kube-system", Numbered("system:role-", 7), 500},
        {"rolebindings", "kube-system", Numbered("system:binding-", 7), 500},
        {"apiservices", "", Numbered("v1.group-", today ? 21 : 35), 540},
        {"priorityclasses", "", {"system-cluster-critical", "system-node-critical"}, 400},
        {"flowschemas", "", With({"exempt", "catch-all"}, Numbered("system-", today ? 9 : 8)), 850},
        {"prioritylevelconfigurations",
         "",
         With({"exempt", "catch-all"}, Numbered("workload-", today ? 6 : 5)),
         430},
        {"endpoints", "default", {"kubernetes"}, 370},
        {"endpointslices", "default", {"kubernetes"}, 430},
        {"services", "default", {"kubernetes"}, 590}};
}

Body
BodyFor(const ResourceType& type)
{
    return type.resource == "services" ? Body(ServiceBody{{}, false, 1})
           : type.resource == "endpoints" || type.resource == "endpointslices"
               ? Body(EndpointsBody{})
               : Body();
}

} // namespace

Bootstrap::Bootstrap(ApiServer& server)
    : m_server(server)
{
}

void
Bootstrap::Start(std::function<void()> done)
{
    m_started = true;
    m_done = std::move(done);
    const auto& version = *m_server.Access().version;
    std::vector<std::vector<Object>> hooks;
    std::vector<Object> roles;
    for (const auto& row : Rows(version.startsInSeries))
    {
        const auto& type = m_server.Data().types.Get(row.resource);
        std::vector<Object> objects;
        if (m_server.RegistryOf(type) != nullptr)
        {
            for (const auto& name : row.names)
            {
                objects.push_back(NewObject(type, {row.nameSpace, name}, row.bytes, BodyFor(type)));
            }
        }
        if (version.startsInSeries && type.group == ROLES)
        {
            roles.insert(roles.end(), objects.begin(), objects.end());
            continue;
        }
        hooks.push_back(std::move(objects));
    }
    // Node ports, and service addresses if they are one value.
    m_hooks = hooks.size() + (roles.empty() ? 0 : 1) + (version.addressObjects ? 1 : 2);
    for (auto& objects : hooks)
    {
        m_tasks.Start(Ensure(std::move(objects)));
    }
    if (!roles.empty())
    {
        m_tasks.Start(EnsureRoles(std::move(roles)));
    }
    // An allocation needs these values. The first one comes later, after the read of its service.
    if (!version.addressObjects)
    {
        m_tasks.Start(Ensure(m_server.ServiceIps()));
    }
    m_tasks.Start(Ensure(m_server.NodePorts()));
}

/// rbac/rest/storage_rbac.go:ensureRBACPolicy. Looks first whether etcd answers, and for roles that
/// old versions had under other names.
Task<>
Bootstrap::EnsureRoles(std::vector<Object> roles)
{
    const std::string everywhere;
    co_await Sleep(RETRY);
    for (const char* resource : {"clusterroles", "clusterrolebindings"})
    {
        const auto& type = m_server.Data().types.Get(resource);
        co_await m_server.Storages(type).front()->List(everywhere, BOOTSTRAP);
    }
    for (const char* name : {"admin", "edit", "view"})
    {
        co_await Read("clusterroles", std::string("system:aggregate-to-") + name);
        co_await Read("clusterroles", name);
    }
    co_await Read("clusterrolebindings", "system:discovery");
    co_await Ensure(std::move(roles));
}

Task<>
Bootstrap::Read(const char* resource, std::string name)
{
    const ObjectKey key{"", name};
    auto* registry = m_server.RegistryOf(m_server.Data().types.Get(resource));
    co_await registry->Get(key, ReadFrom::ETCD, BOOTSTRAP);
}

Task<>
Bootstrap::Ensure(std::vector<Object> objects)
{
    for (const auto& object : objects)
    {
        auto* registry = m_server.RegistryOf(*object.type);
        while (true)
        {
            ApiResult result = co_await registry->Get(object.key, ReadFrom::ETCD, BOOTSTRAP);
            if (result.status == 404)
            {
                if (object.type->group == ROLES && m_server.Access().version->startsInSeries &&
                    object.type->namespaced)
                {
                    co_await Read("namespaces", object.key.nameSpace);
                }
                result = co_await registry->Create(object, BOOTSTRAP);
            }
            if (result.Ok() || result.status == 409)
            {
                break;
            }
            co_await Sleep(RETRY);
        }
    }
    HookDone();
}

Task<>
Bootstrap::Ensure(RangeAllocator& numbers)
{
    co_await numbers.Create(BOOTSTRAP);
    HookDone();
}

void
Bootstrap::HookDone()
{
    if (--m_hooks == 0)
    {
        m_done();
    }
}

} // namespace etcdlab::kube
