// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/balancer/balancer.h"
#include "model/transport/balancer/known-choices.h"

#include <utility>

namespace etcdlab
{
namespace
{

constexpr Duration NEAREST_TIMEOUT = std::chrono::seconds(5);

/**
 * Sends all calls to the endpoint with the lowest round-trip time, as users ask for in etcd's issue
 * 15918. The client takes the time itself, with a status request to each endpoint as soon as that is
 * connected, and to all of them at an interval. The last time counts. An endpoint that fails a call
 * is asked again at once, and takes no calls until it has answered. Without any times, calls go
 * round robin.
 */
class Nearest : public Balancer, public KnowsItsChoices
{
  public:
    Nearest(const BalancerContext& context, Duration interval)
        : m_roundRobin(BalancerRegistry::Make("round-robin", context)),
          m_interval(interval),
          m_states(context.endpoints.size(), SubConnState::CONNECTING),
          m_times(context.endpoints.size())
    {
    }

    void Start(BalancerChannel& channel) override
    {
        m_channel = &channel;
        // A random start, because the many clients of an API server would disturb each other.
        const double first = channel.Random() * static_cast<double>(m_interval.count());
        channel.Schedule(Duration(static_cast<Duration::rep>(first)), [this] { AskAll(); });
    }

    bool HasActed() const override
    {
        return Fastest().has_value();
    }

    void OnChange(const SubConnStates& states) override
    {
        m_roundRobin->OnChange(states);
        const auto before = std::exchange(m_states, states);
        for (std::size_t i = 0; i < states.size(); ++i)
        {
            if (states[i] != SubConnState::READY)
            {
                m_times[i].reset();
            }
            else if (before[i] != SubConnState::READY)
            {
                Ask(i);
            }
        }
    }

    std::optional<std::size_t> Pick() override
    {
        const auto nearest = Fastest();
        return nearest ? nearest : m_roundRobin->Pick();
    }

    std::vector<std::size_t> Choices(const SubConnStates& states) const override
    {
        const auto nearest = Fastest();
        return nearest ? std::vector{*nearest} : Balancer::Choices(states);
    }

    void OnEnd(const CallEnd& end) override
    {
        if (end.failed && std::exchange(m_times[end.endpoint], std::nullopt))
        {
            Ask(end.endpoint);
        }
    }

  private:
    std::optional<std::size_t> Fastest() const
    {
        std::optional<std::size_t> nearest;
        for (std::size_t i = 0; i < m_times.size(); ++i)
        {
            if (m_times[i] && (!nearest || *m_times[i] < *m_times[*nearest]))
            {
                nearest = i;
            }
        }
        return nearest;
    }

    void AskAll()
    {
        for (std::size_t i = 0; i < m_states.size(); ++i)
        {
            if (m_states[i] == SubConnState::READY)
            {
                Ask(i);
            }
        }
        m_channel->Schedule(m_interval, [this] { AskAll(); });
    }

    void Ask(std::size_t i)
    {
        m_channel->Ask(i, NEAREST_TIMEOUT, [this, i](const EndpointStatus& status) {
            m_times[i] = status.member.empty() ? std::nullopt : std::optional(status.took);
        });
    }

    std::unique_ptr<Balancer> m_roundRobin;
    Duration m_interval;
    BalancerChannel* m_channel = nullptr;
    SubConnStates m_states;
    std::vector<std::optional<Duration>> m_times; //!< by endpoint; only of ready ones
};

const bool balancerNearestRegistered = BalancerRegistry::Add(
    "nearest",
    "sends all requests to the member with the lowest measured RTT",
    {{"nearest_interval",
      Duration{30'000'000'000},
      {.help = "Interval between measurements of the RTT to each member",
       .min = 1e6,
       .max = 86400e9}}},
    [](const BalancerContext& context, const Settings& own) {
        return std::make_unique<Nearest>(context, own.Get<Duration>("nearest_interval"));
    });

} // namespace
} // namespace etcdlab
