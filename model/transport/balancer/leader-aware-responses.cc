// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/known-choices.h"
#include "model/transport/balancer/leader-hint.h"

namespace etcdlab
{
namespace
{

/// The second design of etcd's issue 22268: every response header names the leader (`leader_id`,
/// merged in pull request 22327), and the client learns from the responses to its writes. It does
/// not poll.
class LeaderAwareResponses : public LeaderHint, public KnowsItsChoices
{
  public:
    using LeaderHint::LeaderHint;

    void OnEnd(const CallEnd& end) override
    {
        LeaderHint::OnEnd(end);
        if (end.byLeader == true)
        {
            m_hint = end.endpoint;
        }
        else if (end.byLeader == false && m_hint == end.endpoint)
        {
            EndHint();
        }
    }
};

const bool balancerLeaderAwareResponsesRegistered =
    BalancerRegistry::Add("leader-aware-responses",
                          "sends writes to the leader, which every response names in up to 11 "
                          "extra bytes; other requests use round robin",
                          {},
                          [](const BalancerContext& context, const Settings&) {
                              return std::make_unique<LeaderAwareResponses>(context);
                          });

} // namespace
} // namespace etcdlab
