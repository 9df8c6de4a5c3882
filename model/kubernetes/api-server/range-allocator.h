// SPDX-License-Identifier: GPL-2.0-only
// Allocates numbers that are unique in a cluster: service addresses and node ports.
#pragma once

#include "model/kubernetes/api-server/store.h"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace etcdlab::kube
{

/**
 * A bitmap in one value in etcd (registry/core/service/allocator/storage/storage.go). Every change
 * reads and writes the whole value, without a cache. A process makes one change at a time, also
 * where each number is an object of its own.
 */
class RangeAllocator
{
  public:
    /// @param name below /registry/ranges/
    /// @param bytes returns the value's current size
    RangeAllocator(const EtcdAccess& access,
                   ObjectTable& objects,
                   const std::string& name,
                   std::function<std::uint32_t()> bytes);

    void Start();

    /// Create the value if it does not exist.
    Task<> Create(Context context);

    /// Stores a change elsewhere than in the value.
    using Write = std::function<Task<StoreResult>()>;

    /// Change the value. `change` is called when its turn comes; false means that it is impossible.
    /// @param write instead of the value's update, if given
    Later<Refusal> Change(const Context& context, std::function<bool()> change, Write write = {});

    EtcdClient& Client()
    {
        return m_client;
    }

  private:
    struct Turn
    {
        Context context;
        std::function<bool()> change;
        Write write;
        Later<Refusal>::Callback done;
    };

    Task<> NextTurn();
    Task<StoreResult> Update(Context context);

    ResourceType m_type;
    ObjectKey m_key;
    std::function<std::uint32_t()> m_bytes;
    EtcdClient m_client;
    Store m_store;
    std::deque<Turn> m_turns; //!< the first one is under way
    std::uint64_t m_changes = 0;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
