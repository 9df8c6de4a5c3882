// SPDX-License-Identifier: GPL-2.0-only
// The round trips between a scenario's members, from which etcd's timers follow.
#pragma once

#include "helper/scenario/scenario.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// Between two machines at one site: a switch or two, and the kernels.
inline constexpr Duration SAME_SITE_RTT{500'000};

/// Two members and the round trip between them.
struct RoundTrip
{
    Duration rtt{0};
    std::string first = {}; //!< empty for a single member, like `second`
    std::string second = {};
};

class RoundTrips
{
  public:
    explicit RoundTrips(const Scenario& scenario);

    Duration Between(const std::string& a, const std::string& b) const;

    /// The two members furthest apart.
    RoundTrip Largest() const;

    /// The round trip from a member to the farthest one of its nearest commit quorum.
    Duration ToMajority(const std::string& leader) const;

  private:
    std::vector<std::string> m_members;
    Routes m_routes;
    QuorumRule m_quorum;
};

/// Those whose leadership can last. A new leader checks at its tenth tick whether a quorum has responded, and
/// steps down if not (raft/raft.go: CheckQuorum). That is 9 to 10 ticks after its election.
/// test/system/trust-test.cc, ElectionThreshold, tests this.
std::vector<std::string> MembersThatCanLead(const Scenario& scenario);

} // namespace etcdlab
