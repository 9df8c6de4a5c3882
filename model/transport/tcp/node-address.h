// SPDX-License-Identifier: GPL-2.0-only
// The socket addresses at which nodes listen and reach each other.
#pragma once

#include <ns3/address.h>
#include <ns3/node.h>

#include <cstdint>
#include <vector>

namespace etcdlab
{

/// The wildcard addresses for a server: that of IPv4, and that of IPv6 if the node uses it.
std::vector<ns3::Address> ListenAddresses(const ns3::Node& node, std::uint16_t port);

/**
 * Where a client finds a server: at the server's first IPv4 address if both nodes have one, and
 * otherwise at its first global IPv6 address. A node reaches itself over its loopback interface.
 *
 * @throws std::invalid_argument if the server has no such address
 */
ns3::Address ServerAddress(const ns3::Node& client, const ns3::Node& server, std::uint16_t port);

} // namespace etcdlab
