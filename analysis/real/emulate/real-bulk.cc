// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-bulk.h"

#include "model/base/errors.h"

#include <algorithm>
#include <arpa/inet.h>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <poll.h>
#include <sys/socket.h>
#include <thread>
#include <vector>

namespace etcdlab::real
{

namespace
{

/// Closing it resets the connection, so that a flow ends at once.
OwnedDescriptor
BulkSocketOn(const Host& host)
{
    const Host::Visit visit(host);
    OwnedDescriptor made(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const linger reset{1, 0};
    if (setsockopt(made.Number(), SOL_SOCKET, SO_LINGER, &reset, sizeof reset) != 0)
    {
        throw RunError("cannot create a socket on " + host.Name() + ": " + std::strerror(errno));
    }
    return made;
}

/// Both ends of a flow's connections.
class RealTransfer
{
  public:
    RealTransfer(const FlowConfig& flow, const Host& from, const Host& to, std::uint16_t port)
        : m_flow(flow),
          m_listener(BulkSocketOn(to))
    {
        sockaddr_in server{};
        server.sin_family = AF_INET;
        server.sin_port = htons(port);
        inet_pton(AF_INET, to.Address().c_str(), &server.sin_addr);
        const auto* address = reinterpret_cast<const sockaddr*>(&server);
        bool works = bind(m_listener.Number(), address, sizeof server) == 0 &&
                     listen(m_listener.Number(), SOMAXCONN) == 0;
        while (works && m_senders.size() < flow.connections.value_or(1))
        {
            const auto& sender = m_senders.emplace_back(BulkSocketOn(from));
            works = connect(sender.Number(), address, sizeof server) == 0 || errno == EINPROGRESS;
        }
        if (!works)
        {
            throw RunError("cannot start the bulk flow to " + to.Name() + ": " +
                           std::strerror(errno));
        }
    }

    void Run(const std::stop_token& stop)
    {
        constexpr int POLL_MS = 5;
        while (!stop.stop_requested())
        {
            std::vector<pollfd> waits = {{m_listener.Number(), POLLIN, 0}};
            if (const int accepted =
                    accept4(m_listener.Number(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
                accepted >= 0)
            {
                m_receivers.emplace_back(accepted);
            }
            for (const auto& receiver : m_receivers)
            {
                recv(receiver.Number(), m_buffer.data(), m_buffer.size(), MSG_TRUNC);
                waits.push_back({receiver.Number(), POLLIN, 0});
            }
            // Each connection is the first to write in turn.
            std::rotate(m_senders.begin(), m_senders.begin() + 1, m_senders.end());
            for (const auto& sender : m_senders)
            {
                if (Write(sender))
                {
                    waits.push_back({sender.Number(), POLLOUT, 0});
                }
            }
            poll(waits.data(), waits.size(), POLL_MS);
        }
    }

  private:
    /// @return whether there is more to write now
    bool Write(const OwnedDescriptor& sender)
    {
        auto allowed = m_flow.size ? m_flow.size->bytes : UINT64_MAX;
        if (m_flow.rate)
        {
            const std::chrono::duration<double> time = std::chrono::steady_clock::now() - m_start;
            const auto bytes = time.count() * static_cast<double>(m_flow.rate->bitsPerSecond) / 8;
            allowed = std::min(allowed, static_cast<std::uint64_t>(bytes));
        }
        const auto size = std::min<std::uint64_t>(allowed - m_written, m_buffer.size());
        const auto sent = send(sender.Number(), m_buffer.data(), size, MSG_NOSIGNAL);
        m_written += static_cast<std::uint64_t>(std::max<ssize_t>(sent, 0));
        return m_written < allowed && (sent >= 0 || errno == EAGAIN);
    }

    FlowConfig m_flow;
    OwnedDescriptor m_listener;
    std::vector<OwnedDescriptor> m_senders;
    std::vector<OwnedDescriptor> m_receivers;
    std::vector<char> m_buffer = std::vector<char>(1 << 18);
    std::uint64_t m_written = 0;
    std::chrono::steady_clock::time_point m_start = std::chrono::steady_clock::now();
};

} // namespace

BulkStarter
RealBulk(const std::map<std::string, std::unique_ptr<Host>>& hosts)
{
    return [&hosts](const FlowConfig& flow, std::uint16_t port) {
        auto transfer =
            std::make_unique<RealTransfer>(flow, *hosts.at(flow.from), *hosts.at(flow.to), port);
        const auto thread = std::make_shared<std::jthread>(
            [owned = std::move(transfer)](const std::stop_token& stop) { owned->Run(stop); });
        return [thread] { thread->request_stop(); };
    };
}

} // namespace etcdlab::real
