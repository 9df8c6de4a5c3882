// SPDX-License-Identifier: GPL-2.0-only
// The objects that an API server creates when it starts on an empty etcd.
#pragma once

#include "model/kubernetes/api-server/registry-store.h"

#include <functional>
#include <vector>

namespace etcdlab::kube
{

class ApiServer;

/**
 * The post-start hooks. Kinds of objects are handled side by side, the objects of a kind one by
 * one: a read, and a write if it does not exist. Newer versions do so with all roles and bindings
 * one after the other. The numbers of objects were measured.
 */
class Bootstrap
{
  public:
    explicit Bootstrap(ApiServer& server);

    /// @param done called when all objects exist
    void Start(std::function<void()> done);

    bool IsDone() const
    {
        return m_hooks == 0 && m_started;
    }

  private:
    Task<> EnsureRoles(std::vector<Object> roles);
    Task<> Read(const char* resource, std::string name);
    Task<> Ensure(std::vector<Object> objects);
    Task<> Ensure(RangeAllocator& numbers);
    void HookDone();

    ApiServer& m_server;
    bool m_started = false;
    std::size_t m_hooks = 0; //!< under way
    std::function<void()> m_done;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
