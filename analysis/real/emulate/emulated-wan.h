// SPDX-License-Identifier: GPL-2.0-only
// ns-3's links between real hosts, in real time.
#pragma once

#include "analysis/real/emulate/host.h"
#include "model/transport/tcp/wan-link.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// By how much events were late: a link that delays for 25 ms delayed for so much more.
struct Lateness
{
    std::uint64_t packets = 0;
    Duration p99{0};
    Duration longest{0};
};

/**
 * The links of a simulation, and between them real hosts instead of ns-3's TCP/IP. A node passes on
 * what its host sends and what comes for others. Its packets are the hosts' own, so a capture has their
 * contents. ns-3 must run in real time.
 */
class EmulatedWan : public WanBuilder
{
  public:
    EmulatedWan();
    ~EmulatedWan() override;

    /// Give addresses, and compute the routes. No TCP/IP.
    void Install() override;

    /// Join a host to the node of its name. It must live as long as the simulation.
    void Attach(const Host& host);

    /// The address of the host that AttachOutside takes.
    static constexpr const char* OUTSIDE_ADDRESS = "10.255.255.254";

    /// Join a host that is in no site. It exchanges packets with each of `nodes` after `latency`,
    /// without using a link, and it forwards none. It must live as long as the simulation.
    void AttachOutside(const Host& host, const std::vector<std::string>& nodes, Duration latency);

    /// Drop all packets between a node and the outside host. Calls may overlap.
    /// @return a function that ends this
    std::function<void()> CutFromOutside(const std::string& node);

    /// Run ns-3 until somebody stops it.
    static void Run();

    /// Of the packets since the start, or since ForgetLateness.
    Lateness GetLateness() const;
    void ForgetLateness();

  protected:
    void FollowRoutes() override;

  private:
    class Port;
    std::map<std::string, std::unique_ptr<Port>> m_ports; //!< by node
    std::unique_ptr<Port> m_outside;
    std::map<std::string, int> m_cuts; //!< The open calls of CutFromOutside, by node.
    std::vector<Duration> m_late; //!< of each packet that has arrived
};

} // namespace etcdlab::real
