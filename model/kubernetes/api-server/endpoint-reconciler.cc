// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/endpoint-reconciler.h"

#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration INTERVAL = 10s;            // pkg/master/controller.go: EndpointInterval
constexpr Duration NAMESPACES_INTERVAL = 60s; // SystemNamespacesInterval
constexpr Context RECONCILER{ORIGIN_RECONCILER};

} // namespace

EndpointReconciler::EndpointReconciler(ApiServer& server)
    : m_server(server),
      m_address(server.Access(), server.Data(), "masterleases", server.Setup().number)
{
}

void
EndpointReconciler::Connect()
{
    m_address.Client().Start();
}

void
EndpointReconciler::Start()
{
    m_tasks.Start(Every(INTERVAL, [this] {
        if (!m_busy) // no round begins while another one runs
        {
            m_tasks.Start(Reconcile());
        }
    }));
    if (!m_server.Access().version->informed)
    {
        m_tasks.Start(Every(NAMESPACES_INTERVAL, [this] { m_tasks.Start(ReadNamespaces()); }));
    }
}

Task<>
EndpointReconciler::Reconcile()
{
    const std::string everywhere;
    m_busy = true;
    if (!m_server.Access().version->informed)
    {
        co_await Read("namespaces", "", "default");
        co_await Read("services", "default", "kubernetes");
    }
    co_await m_address.Renew(RECONCILER);
    co_await Read("endpoints", "default", "kubernetes");
    co_await m_address.GetStore().List(everywhere, 0, RECONCILER);
    co_await Read("endpointslices", "default", "kubernetes");
    m_busy = false;
}

Task<>
EndpointReconciler::ReadNamespaces()
{
    co_await Read("namespaces", "", "kube-system");
    co_await Read("namespaces", "", "kube-public");
    co_await Read("namespaces", "", "kube-node-lease");
}

Task<>
EndpointReconciler::Read(const char* resource, const char* nameSpace, const char* name)
{
    const ObjectKey key{nameSpace, name};
    auto* storage = m_server.Storages(m_server.Data().types.Get(resource)).front();
    co_await storage->GetStore().Get(key, RECONCILER);
}

} // namespace etcdlab::kube
