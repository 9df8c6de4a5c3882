// SPDX-License-Identifier: GPL-2.0-only
// pkg/controller/endpointslice and endpointslicemirroring of Kubernetes 1.20. A service has one
// slice for each address type, however many endpoints there are.
#include "model/kubernetes/cluster/controller.h"
#include "model/kubernetes/cluster/pods-of-services.h"

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

const std::string SERVICE_LABEL = "kubernetes.io/service-name";
const std::string ADDRESS_LABEL = "address-type"; //!< stands for the field of that name

// endpointSliceChangeMinSyncDelay: the pause after somebody else seems to have written a slice
constexpr Duration SLICE_CHANGE_DELAY = 1s;
// Measured: the annotation endpoints.kubernetes.io/last-change-trigger-time; what a slice has more
// than its service; an endpoint.
constexpr std::uint32_t TRIGGER_BYTES = 64;
constexpr std::uint32_t SLICE_BYTES = 320;
constexpr std::uint32_t ENDPOINT_BYTES = 200;

ObjectKey
ServiceOf(const Object& slice)
{
    const auto label = slice.labels.find(SERVICE_LABEL);
    return {slice.key.nameSpace, label == slice.labels.end() ? "" : label->second};
}

Object
NewSlice(const ApiClient& client, NameSource& names, const Object& owner)
{
    const ObjectKey key{owner.key.nameSpace, owner.key.name + "-" + names.Suffix()};
    auto slice = NewObject(client.Types().Get("endpointslices"), key, 0);
    SetController(slice, owner);
    return slice;
}

/**
 * A new slice is annotated with the time of the change that caused it. The watch reports the slice
 * before the controller has noted the answer, so the slice looks stale. A second later the service
 * is looked at again: a slice without endpoints is written anew without that time, and after
 * another second checked once more (no change: one read). Slices with endpoints stay the same.
 */
class EndpointSliceController : public QueueController
{
  public:
    explicit EndpointSliceController(ControllerContext& context)
        : QueueController(context, "endpointslice-controller", 5, 1s, 100s),
          m_bothTypes(context.version.slicesOfBothTypes),
          m_slices(context.informers.For("endpointslices")),
          m_services(context.informers.For("services")),
          m_pods(context.informers.For("pods"))
    {
        WatchServicesAndPods(m_services, m_pods, [this](const ObjectKey& service, bool timed) {
            if (timed)
            {
                m_triggered.insert(service);
            }
            m_queue.Add(service);
        });
        m_slices.AddHandlers(
            {[this](const ObjectPtr& slice) { SliceChanged(*slice); },
             [this](const ObjectPtr&, const ObjectPtr& slice) { SliceChanged(*slice); },
             [this](const ObjectPtr& slice) { SliceGone(*slice); }});
    }

  private:
    void SliceChanged(const Object& slice)
    {
        const auto service = ServiceOf(slice);
        if (service.name.empty())
        {
            return;
        }
        m_ofService[service].insert(slice.key);
        const auto known = m_written.find(slice.key);
        if (known == m_written.end() || known->second != slice.resourceVersion)
        {
            m_queue.AddAfter(service, SLICE_CHANGE_DELAY);
        }
    }

    void SliceGone(const Object& slice)
    {
        const auto service = ServiceOf(slice);
        m_written.erase(slice.key);
        if (const auto found = m_ofService.find(service); found != m_ofService.end())
        {
            found->second.erase(slice.key);
            m_queue.AddAfter(service, SLICE_CHANGE_DELAY);
        }
    }

    ObjectPtr SliceOf(const ObjectKey& service, const std::string& addressType) const
    {
        const auto found = m_ofService.find(service);
        if (found == m_ofService.end())
        {
            return nullptr;
        }
        for (const auto& key : found->second)
        {
            const auto slice = m_slices.Get(key);
            if (slice && slice->labels.at(ADDRESS_LABEL) == addressType)
            {
                return slice;
            }
        }
        return nullptr;
    }

    Task<SyncResult> Sync(ObjectKey key) override
    {
        const bool triggered = m_triggered.erase(key) > 0;
        const auto service = m_services.Get(key);
        if (!service)
        {
            m_ofService.erase(key); // the garbage collector deletes its slices
            co_return SyncResult::DONE;
        }
        const auto& body = std::get<ServiceBody>(service->body);
        if (body.selector.empty())
        {
            co_return SyncResult::DONE;
        }
        std::vector<std::string> addressTypes{"IPv4"};
        if (body.headless && m_bothTypes)
        {
            addressTypes.emplace_back("IPv6");
        }
        bool failed = false;
        for (const auto& addressType : addressTypes)
        {
            const bool reconciled = co_await Reconcile(service, addressType, triggered);
            failed = failed || !reconciled;
        }
        co_return failed ? SyncResult::AGAIN : SyncResult::DONE;
    }

    Task<bool> Reconcile(ObjectPtr service, std::string addressType, bool triggered)
    {
        EndpointsBody wanted;
        if (addressType == "IPv4")
        {
            wanted = EndpointsOf(m_pods, *service);
        }
        const auto size = wanted.ready.size() + wanted.notReady.size();
        const auto current = SliceOf(service->key, addressType);
        if (current && size > 0 && std::get<EndpointsBody>(current->body) == wanted)
        {
            co_return true;
        }
        auto slice = current ? *current : NewSlice(*m_client, m_names, *service);
        slice.labels = {{SERVICE_LABEL, service->key.name}, {ADDRESS_LABEL, addressType}};
        slice.bytes = service->bytes + SLICE_BYTES +
                      static_cast<std::uint32_t>(size) * ENDPOINT_BYTES +
                      (triggered ? TRIGGER_BYTES : 0);
        slice.body = wanted;
        const ApiResult result = co_await Write(*m_client, slice, current != nullptr);
        if (result.Ok())
        {
            m_written[slice.key] = result.object->resourceVersion;
        }
        co_return result.Ok();
    }

    bool m_bothTypes;
    Informer& m_slices;
    Informer& m_services;
    Informer& m_pods;
    std::set<ObjectKey> m_triggered; //!< services with a timed change since their last turn
    std::map<ObjectKey, std::set<ObjectKey>> m_ofService;
    std::map<ObjectKey, Revision> m_written; //!< the versions that this controller wrote
};

/// Makes slices for the endpoints of services without a selector, which no controller keeps.
class MirroringController : public QueueController
{
  public:
    explicit MirroringController(ControllerContext& context)
        : QueueController(context, "endpointslicemirroring-controller", 5),
          m_endpoints(context.informers.For("endpoints")),
          m_services(context.informers.For("services")),
          m_slices(context.informers.For("endpointslices"))
    {
        m_endpoints.AddHandlers(
            {[this](const ObjectPtr& endpoints) { Changed(*endpoints); },
             [this](const ObjectPtr&, const ObjectPtr& endpoints) { Changed(*endpoints); },
             nullptr});
        m_services.AddHandlers(
            {[this](const ObjectPtr& service) { m_queue.Add(service->key); }, nullptr, nullptr});
    }

  private:
    /// Endpoints of elections, and the API server's own, are not mirrored.
    void Changed(const Object& endpoints)
    {
        if (std::get<EndpointsBody>(endpoints.body).leader.empty() &&
            endpoints.key.name != "kubernetes")
        {
            m_queue.Add(endpoints.key);
        }
    }

    Task<SyncResult> Sync(ObjectKey key) override
    {
        const auto endpoints = m_endpoints.Get(key);
        const auto service = m_services.Get(key);
        if (!endpoints || !service || !std::get<ServiceBody>(service->body).selector.empty())
        {
            co_return SyncResult::DONE;
        }
        const auto& wanted = std::get<EndpointsBody>(endpoints->body);
        const auto mirrored = m_slices.ControlledBy(endpoints->uid);
        if (!mirrored.empty() && std::get<EndpointsBody>(mirrored.front()->body) == wanted)
        {
            co_return SyncResult::DONE;
        }
        auto slice =
            mirrored.empty() ? NewSlice(*m_client, m_names, *endpoints) : *mirrored.front();
        slice.bytes = endpoints->bytes + SLICE_BYTES;
        slice.body = wanted;
        const ApiResult result = co_await Write(*m_client, slice, !mirrored.empty());
        co_return result.Ok() ? SyncResult::DONE : SyncResult::AGAIN;
    }

    Informer& m_endpoints;
    Informer& m_services;
    Informer& m_slices;
};

} // namespace

ControllerPtr
MakeEndpointSliceController(ControllerContext& context)
{
    return std::make_unique<EndpointSliceController>(context);
}

ControllerPtr
MakeEndpointSliceMirroringController(ControllerContext& context)
{
    return std::make_unique<MirroringController>(context);
}

} // namespace etcdlab::kube
