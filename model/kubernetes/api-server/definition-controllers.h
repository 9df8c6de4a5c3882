// SPDX-License-Identifier: GPL-2.0-only
// The API server's controllers for CustomResourceDefinitions.
#pragma once

#include "model/base/lifetime.h"
#include "model/kubernetes/api-server/registry-store.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>

namespace etcdlab::kube
{

class ApiServer;

/**
 * They follow the watch cache of definitions, and each does one thing at a time. The first one
 * accepts a definition's names. When that has come back through the watch, the second one marks the
 * definition as established; with several API servers it first waits 5 s. Both write the whole
 * definition. A third one creates an APIService for each new group and version.
 * (apiextensions-apiserver pkg/controller/status, establish; kubernetes
 * pkg/controller/crdregistration; kube-aggregator's autoregister.)
 */
class DefinitionControllers
{
  public:
    explicit DefinitionControllers(ApiServer& server);
    ~DefinitionControllers();

    void Start();

    bool IsFollowing() const
    {
        return m_following;
    }

  private:
    /// Does its work one after the other.
    struct Queue
    {
        std::deque<std::function<Task<>()>> work;
        bool busy = false;
    };

    void Follow();
    void OnChange(const Object& definition);
    void Put(Queue& queue, std::function<Task<>()> work);
    Task<> Empty(Queue& queue);
    Task<> SetStatus(ObjectKey key, bool established);
    Task<> Register(std::string groupVersion);

    ApiServer& m_server;
    bool m_following = false;
    Queue m_naming;
    Queue m_establishing;
    Queue m_registration;
    std::set<std::string> m_registered; //!< group versions
    std::set<std::uint64_t> m_named;    //!< definitions, by uid
    std::set<std::uint64_t> m_established;
    Lifetime m_life;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
