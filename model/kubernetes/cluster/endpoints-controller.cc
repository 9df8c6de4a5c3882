// SPDX-License-Identifier: GPL-2.0-only
// pkg/controller/endpoint/endpoints_controller.go of Kubernetes 1.20
#include "model/kubernetes/cluster/controller.h"
#include "model/kubernetes/cluster/pods-of-services.h"

namespace etcdlab::kube
{

namespace
{

// Measured: what each address adds.
constexpr std::uint32_t ADDRESS_BYTES = 140;

class EndpointsController : public QueueController
{
  public:
    explicit EndpointsController(ControllerContext& context)
        : QueueController(context, "endpoint-controller", 5),
          m_endpoints(context.informers.For("endpoints")),
          m_services(context.informers.For("services")),
          m_pods(context.informers.For("pods"))
    {
        WatchServicesAndPods(
            m_services, m_pods, [this](const ObjectKey& service, bool) { m_queue.Add(service); });
        m_endpoints.AddHandlers({nullptr, nullptr, [this](const ObjectPtr& endpoints) {
                                     m_queue.Add(endpoints->key);
                                 }});
    }

  private:
    Task<SyncResult> Sync(ObjectKey key) override
    {
        const auto service = m_services.Get(key);
        const auto current = m_endpoints.Get(key);
        if (!service)
        {
            if (!current)
            {
                co_return SyncResult::DONE;
            }
            const ApiClient::DeleteOptions options;
            const ApiResult deleted = co_await Delete(*m_client, m_endpoints.Type(), key, options);
            co_return deleted.Ok() || deleted.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
        }
        if (std::get<ServiceBody>(service->body).selector.empty())
        {
            co_return SyncResult::DONE; // somebody else writes them
        }
        const auto wanted = EndpointsOf(m_pods, *service);
        if (current && std::get<EndpointsBody>(current->body) == wanted)
        {
            co_return SyncResult::DONE;
        }
        auto endpoints = current ? *current : NewObject(m_endpoints.Type(), key, 0);
        endpoints.labels = service->labels;
        endpoints.bytes = service->bytes * 3 / 4 +
                          static_cast<std::uint32_t>(wanted.ready.size() + wanted.notReady.size()) *
                              ADDRESS_BYTES;
        endpoints.body = wanted;
        const ApiResult result = co_await Write(*m_client, endpoints, current != nullptr);
        co_return result.Ok() ? SyncResult::DONE : SyncResult::AGAIN;
    }

    Informer& m_endpoints;
    Informer& m_services;
    Informer& m_pods;
};

} // namespace

ControllerPtr
MakeEndpointsController(ControllerContext& context)
{
    return std::make_unique<EndpointsController>(context);
}

} // namespace etcdlab::kube
