// SPDX-License-Identifier: GPL-2.0-only
// A client of a real kube-apiserver, with the interface that the simulated components have.
#pragma once

#include "analysis/real/emulate/host.h"
#include "model/kubernetes/api/api-client.h"
#include "model/kubernetes/api/request-log.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace etcdlab::real
{

/**
 * Knows config maps and secrets, and all verbs but PATCH. It is called by ns-3's thread and answers
 * there; each request waits in a thread of its own. A request that gets status 429 is repeated. It
 * must outlive the simulation's run.
 */
class RealApiClient : public kube::ApiClient
{
  public:
    /// @param port of a gateway on the host's loopback  @param component a literal, for the log
    /// @param log takes its requests. It and the host must outlive this object
    RealApiClient(const Host& host,
                  std::uint16_t port,
                  std::string_view component,
                  kube::RequestLog& log);
    ~RealApiClient() override;
    RealApiClient(const RealApiClient&) = delete;
    RealApiClient& operator=(const RealApiClient&) = delete;

    const kube::ResourceTypes& Types() const override
    {
        return m_types;
    }

    void Send(kube::ApiCall call, Done done) override;
    kube::ApiWatchPtr Watch(const kube::ResourceType& type,
                            const std::string& nameSpace,
                            Revision after,
                            kube::WatchHandlers handlers) override;

  private:
    class Exchange;
    class OpenWatch;

    struct Asked
    {
        std::string method;
        std::string target;
        std::string body;
        /// Called with each line of the answer as it comes; may be empty.
        std::function<void(const std::string&)> line;
        /// Called with the status, or 0, and what `line` has not got.
        std::function<void(int, const std::string&)> ended;
        int retries = 0; //!< How often it has been repeated.
    };

    /// @return its key in m_exchanges. Nothing is called after it has been erased
    std::uint64_t Ask(Asked asked);
    /// End an exchange if it is still open, or repeat it.
    void Finish(std::uint64_t key, int status, const std::string& body);

    const Host& m_host;
    std::uint16_t m_port;
    std::string_view m_component;
    kube::RequestLog& m_log;
    kube::ResourceTypes m_types;
    std::map<std::uint64_t, std::unique_ptr<Exchange>> m_exchanges;
    std::uint64_t m_next = 0;
};

} // namespace etcdlab::real
