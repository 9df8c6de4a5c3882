// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/admission.h"

#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration BELIEVED = 30s;
constexpr Context ADMISSION{ORIGIN_ADMISSION};

bool
HasAny(ResourceStorage& storage, const std::string& nameSpace)
{
    return !storage.GetCacher()->Cache().List(nameSpace).empty();
}

/// Until when a list that found nothing is believed.
Duration
BelievedUntil(const ListResult& list)
{
    return list.revision == 0 ? Duration(0) : Now() + BELIEVED;
}

} // namespace

Admission::Admission(ResourceStorage& limits, ResourceStorage& quotas)
    : m_limitRanges(limits),
      m_resourceQuotas(quotas)
{
}

Task<Refusal>
Admission::Admit(const ResourceType& type, std::string nameSpace)
{
    if (!type.namespaced || type.resource == "events")
    {
        co_return std::nullopt;
    }
    const bool limited = type.resource == "pods" || type.resource == "persistentvolumeclaims";
    if (limited && Now() >= m_noLimits[nameSpace] && !HasAny(m_limitRanges, nameSpace))
    {
        // Requests do not share a list: each one asks etcd itself.
        const ListResult list = co_await m_limitRanges.List(nameSpace, ADMISSION);
        m_noLimits[nameSpace] = BelievedUntil(list);
        if (list.revision == 0)
        {
            co_return list.error;
        }
    }
    if (!m_resourceQuotas.Version().asksForQuotas || Now() < m_noQuotas[nameSpace] ||
        HasAny(m_resourceQuotas, nameSpace))
    {
        co_return std::nullopt;
    }
    const Refusal refused = co_await AskForQuotas(nameSpace);
    co_return refused;
}

/// Requests share a list.
Later<Refusal>
Admission::AskForQuotas(const std::string& nameSpace)
{
    return Later<Refusal>([this, nameSpace](Later<Refusal>::Callback done) {
        auto& waiting = m_waiting[nameSpace];
        waiting.push_back(std::move(done));
        if (waiting.size() == 1)
        {
            m_tasks.Start(ListQuotas(nameSpace));
        }
    });
}

Task<>
Admission::ListQuotas(std::string nameSpace)
{
    const ListResult list = co_await m_resourceQuotas.List(nameSpace, ADMISSION);
    m_noQuotas[nameSpace] = BelievedUntil(list);
    for (const auto& each : std::exchange(m_waiting[nameSpace], {}))
    {
        each(list.revision == 0 ? Refusal(list.error) : std::nullopt);
    }
}

} // namespace etcdlab::kube
