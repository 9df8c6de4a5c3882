// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/range-allocator.h"

#include <utility>

namespace etcdlab::kube
{

namespace
{

ResourceType
RangesType()
{
    ResourceType type;
    type.resource = "ranges";
    type.kind = "RangeAllocation";
    type.prefix = "/registry/ranges/";
    type.namespaced = false;
    type.watchCached = false;
    return type;
}

} // namespace

RangeAllocator::RangeAllocator(const EtcdAccess& access,
                               ObjectTable& objects,
                               const std::string& name,
                               std::function<std::uint32_t()> bytes)
    : m_type(RangesType()),
      m_key{"", name},
      m_bytes(std::move(bytes)),
      m_client(access, "ranges/" + name),
      m_store(m_client, objects, m_type)
{
}

void
RangeAllocator::Start()
{
    m_client.Start();
}

Task<>
RangeAllocator::Create(Context context)
{
    const auto value = NewObject(m_type, m_key, m_bytes());
    co_await m_store.Create(value, 0, context);
}

Later<Refusal>
RangeAllocator::Change(const Context& context, std::function<bool()> change, Write write)
{
    return Later<Refusal>(
        [this, context, change = std::move(change), write = std::move(write)](auto done) {
            m_turns.push_back({context, change, write, std::move(done)});
            if (m_turns.size() == 1)
            {
                m_tasks.Start(NextTurn());
            }
        });
}

Task<StoreResult>
RangeAllocator::Update(Context context)
{
    const Store::Update update = [this](const Object& current) {
        auto next = current;
        next.bytes = m_bytes();
        next.body = OpaqueBody{++m_changes};
        return next;
    };
    const StoreResult result =
        co_await m_store.GuaranteedUpdate(m_key, nullptr, 0, context, update);
    co_return result;
}

Task<>
RangeAllocator::NextTurn()
{
    const auto turn = m_turns.front();
    Refusal refused = ApiError{500, "InternalError"}; // "range is full"
    if (turn.change())
    {
        auto task = turn.write ? turn.write() : Update(turn.context);
        const StoreResult result = co_await task;
        refused = result.Ok() ? std::nullopt : Refusal(result.error);
    }
    m_turns.pop_front();
    if (!m_turns.empty())
    {
        m_tasks.Start(NextTurn());
    }
    turn.done(refused);
}

} // namespace etcdlab::kube
