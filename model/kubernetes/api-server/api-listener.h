// SPDX-License-Identifier: GPL-2.0-only
// An API server's side of its clients' connections.
#pragma once

#include "model/base/lifetime.h"
#include "model/kubernetes/connection/api-frames.h"

#include <map>

namespace etcdlab::kube
{

class ApiServer;

/// Passes requests to the server, and serves watches. Destroying it resets all connections.
class ApiListener
{
  public:
    /// Also listens on the network if the server's setup says so.
    explicit ApiListener(ApiServer& server);
    ~ApiListener();
    ApiListener(const ApiListener&) = delete;
    ApiListener& operator=(const ApiListener&) = delete;

    void Accept(ByteStreamPtr stream);

  private:
    struct Session
    {
        ByteStreamPtr stream;
        std::map<std::uint64_t, ApiWatchPtr> watches;
    };

    void Receive(std::uint64_t session, const ApiFrame& frame);
    void Reply(std::uint64_t session, std::uint64_t stream, ApiFrame::Content content);

    ApiServer& m_server;
    std::map<std::uint64_t, Session> m_sessions; //!< In the order of acceptance.
    std::uint64_t m_accepted = 0;
    Lifetime m_life;
};

} // namespace etcdlab::kube
