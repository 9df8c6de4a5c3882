// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/known-choices.h"
#include "model/transport/balancer/leader-hint.h"

namespace etcdlab
{
namespace
{

/// How much longer or shorter than its mean the time between two looks may be, as a share.
constexpr double LOOK_JITTER = 0.1;

/// When the balancer looks for the leader.
struct LookTimes
{
    Duration interval; //!< after the end of a look
    Duration delay;    //!< the longest wait at the start and after a failure
    Duration timeout;  //!< for answers
};

/**
 * The prototype for etcd's issue 22268 (gyuho/etcd client/v3/leader_routing.go). To look for the
 * leader, it asks all endpoints at once, and waits until each has answered or not done so in time.
 * The hint is the one that all who answered name, if it answered itself. A hint that ends while a
 * look is under way makes that look void.
 */
class LeaderAware : public LeaderHint, public KnowsItsChoices
{
  public:
    LeaderAware(const BalancerContext& context, const LookTimes& times)
        : LeaderHint(context),
          m_times(times),
          m_answers(context.endpoints.size())
    {
    }

    void Start(BalancerChannel& channel) override
    {
        m_channel = &channel;
        LookSoon();
    }

    bool HasActed() const override
    {
        return m_hasLooked;
    }

  private:
    void EndHint() override
    {
        LeaderHint::EndHint();
        if (m_open > 0)
        {
            ++m_look;
            m_open = 0;
        }
        LookSoon();
    }

    void LookSoon()
    {
        LookAfter(m_channel->Random(), m_times.delay);
    }

    /// Whichever look is due first takes place, and the others do not.
    void LookAfter(double share, Duration time)
    {
        const auto wait =
            Duration(static_cast<Duration::rep>(share * static_cast<double>(time.count())));
        m_channel->Schedule(wait, [this, look = m_look] {
            if (look == m_look)
            {
                Look();
            }
        });
    }

    void Look()
    {
        ++m_look;
        m_open = m_answers.size();
        for (std::size_t i = 0; i < m_answers.size(); ++i)
        {
            m_channel->Ask(i, m_times.timeout, [this, i, look = m_look](const auto& answer) {
                if (look == m_look)
                {
                    m_answers[i] = answer;
                    --m_open;
                    Conclude();
                }
            });
        }
    }

    void Conclude()
    {
        if (m_open > 0)
        {
            return;
        }
        m_hint = Leader();
        m_hasLooked = true;
        LookAfter(1 - LOOK_JITTER + 2 * LOOK_JITTER * m_channel->Random(), m_times.interval);
    }

    /// leader_routing.go: selectLeader
    std::optional<std::size_t> Leader() const
    {
        std::optional<std::size_t> leader;
        std::string name;
        for (std::size_t i = 0; i < m_answers.size(); ++i)
        {
            const auto& answer = m_answers[i];
            if (answer.member.empty())
            {
                continue;
            }
            if (answer.leader.empty() || (!name.empty() && answer.leader != name))
            {
                return std::nullopt;
            }
            name = answer.leader;
            leader = answer.member == name ? i : leader;
        }
        return leader;
    }

    LookTimes m_times;
    BalancerChannel* m_channel = nullptr;
    std::vector<EndpointStatus> m_answers;
    std::size_t m_open = 0;   //!< questions of the present look without an answer
    std::uint64_t m_look = 0; //!< number of the last look
    bool m_hasLooked = false;
};

constexpr std::string_view LEADER_AWARE_SOURCE = "gyuho/etcd client/v3/leader_routing.go";

const bool balancerLeaderAwareRegistered = BalancerRegistry::Add(
    "leader-aware",
    "sends writes to the leader, which it finds by polling all members; other requests use round "
    "robin",
    {{"leader_interval",
      Duration{30'000'000'000},
      {.help = "Interval between leader discovery polls, with 10 % of jitter in either direction",
       .source = LEADER_AWARE_SOURCE,
       .min = 1e6,
       .max = 86400e9}},
     {"leader_delay",
      Duration{3'000'000'000},
      {.help = "Maximum random delay before the first leader discovery poll, and before a poll "
               "that follows a failure",
       .source = LEADER_AWARE_SOURCE,
       .max = 86400e9}},
     {"leader_timeout",
      Duration{5'000'000'000},
      {.help = "How long a leader discovery poll waits for the responses of all members",
       .source = LEADER_AWARE_SOURCE,
       .min = 1e6,
       .max = 86400e9}}},
    [](const BalancerContext& context, const Settings& own) {
        return std::make_unique<LeaderAware>(context,
                                             LookTimes{own.Get<Duration>("leader_interval"),
                                                       own.Get<Duration>("leader_delay"),
                                                       own.Get<Duration>("leader_timeout")});
    });

} // namespace
} // namespace etcdlab
