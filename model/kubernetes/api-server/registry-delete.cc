// SPDX-License-Identifier: GPL-2.0-only
// Deletion: at once, by finalizers, or gracefully (registry/generic/registry/store.go:Delete,
// registry/rest/delete.go, registry/core/pod/strategy.go:CheckGracefulDelete of Kubernetes 1.20).
#include "model/kubernetes/api-server/registry-store.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration POD_GRACE = 30s;

/// A pod that no kubelet has to stop goes at once.
Duration
GraceOf(const Object& pod, const std::optional<Duration>& asked)
{
    const auto* body = std::get_if<PodBody>(&pod.body);
    if (body == nullptr)
    {
        return Duration(0);
    }
    const auto phase = body->status.phase;
    const bool over = phase == PodPhase::SUCCEEDED || phase == PodPhase::FAILED;
    return body->spec.nodeName.empty() || over ? Duration(0) : asked.value_or(POD_GRACE);
}

} // namespace

Task<ApiResult>
RegistryStore::Delete(ObjectKey key, ApiClient::DeleteOptions options, Context context)
{
    auto& store = m_storage.GetStore();
    const StoreResult read = co_await store.Get(key, context);
    if (!read.Ok())
    {
        co_return ResultOf(read);
    }
    const Store::Check check = [uid = options.uid](const Object& current) {
        return uid != 0 && uid != current.uid ? std::optional(ApiError{409, "Conflict"})
                                              : std::nullopt;
    };
    if (const auto conflict = check(*read.object))
    {
        co_return ResultOf(*conflict);
    }
    const auto grace = GraceOf(*read.object, options.gracePeriod);
    const bool waits = grace > Duration(0) || !read.object->finalizers.empty();
    const auto& until = read.object->deletionTimestamp;
    if (waits && until && *until <= Now() + grace)
    {
        co_return ResultOf(read); // it is being deleted already
    }
    // Pods are marked even if they go at once.
    if (waits || m_type.resource == "pods")
    {
        const Store::Update mark = [until = Now() + grace](const Object& current) {
            auto next = current;
            next.deletionTimestamp = until;
            ++next.generation;
            return next;
        };
        const StoreResult marked =
            co_await store.GuaranteedUpdate(key, Cached(key), 0, context, mark);
        if (waits || !marked.Ok())
        {
            co_return ResultOf(marked);
        }
    }
    const StoreResult removed = co_await store.Delete(key, CachedForDeletion(key), context, check);
    if (removed.Ok())
    {
        co_await Release(*removed.object, context);
    }
    co_return ResultOf(removed);
}

ObjectPtr
RegistryStore::CachedForDeletion(const ObjectKey& key) const
{
    return m_storage.Version().deletesCached ? Cached(key) : nullptr;
}

/// registry/core/service/storage/rest.go:releaseAllocatedResources
Task<>
RegistryStore::Release(Object service, Context context)
{
    const auto* body = std::get_if<ServiceBody>(&service.body);
    if (body == nullptr || body->clusterIp == 0)
    {
        co_return;
    }
    const auto number = body->clusterIp;
    if (m_parts.addresses != nullptr)
    {
        m_parts.data.serviceIps.Release(number);
        auto& store = m_parts.addresses->GetStore();
        const auto key = AddressOf(number).key;
        const Store::Check any;
        const StoreResult read = co_await store.Get(key, context);
        co_await store.Delete(key, read.object, context, any);
        co_return;
    }
    const auto release = [this, number] {
        m_parts.data.serviceIps.Release(number);
        return true;
    };
    m_parts.serviceIps.Change({Symbol("service IP release")}, release).Then([](const Refusal&) {});
}

} // namespace etcdlab::kube
