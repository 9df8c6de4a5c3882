// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/expected-downtime.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace etcdlab::study
{

namespace
{

constexpr double MINUTES_PER_YEAR = 365.25 * 24 * 60;
/// Combinations are left out if together they add less than this share, or less than a millisecond a year.
constexpr double NEGLIGIBLE_SHARE = 0.002;
constexpr double NEGLIGIBLE_PROBABILITY = 1 / (60'000 * MINUTES_PER_YEAR);
constexpr std::size_t MOST_COMBINATIONS = 20'000'000;

/// The share of the time for which one target is down; 0 without a rate.
double
DownShare(const ReviewedLayout& layout, std::size_t kind)
{
    const auto& rates = layout.scenario.failureRates;
    const auto rate = rates.find(FailureKinds()[kind].name);
    const double odds = rate == rates.end()
                            ? 0
                            : rate->second.perYear.value() *
                                  ToSeconds(rate->second.repair.value()) / 60 / MINUTES_PER_YEAR;
    return odds / (1 + odds);
}

bool
Keeps(Service service, const LayoutFailures& layout, const FailureSet& failures)
{
    return service == Service::API ? layout.KeepsApi(failures) : layout.KeepsQuorum(failures);
}

/// Sums the probabilities of the combinations without a service. It decides the targets one after the
/// other, and stops where the service is lost, because further failures do not bring it back.
class ServiceLosses
{
  public:
    /// @param least the probability below which a combination is not extended
    ServiceLosses(Service service, const ReviewedLayout& layout, double least)
        : m_service(service),
          m_failures(layout.failures),
          m_least(least)
    {
        for (const auto& failure : m_failures.All())
        {
            const bool matters = service == Service::API || failure.concernsQuorum;
            m_down.push_back(matters ? DownShare(layout, failure.kind) : 0);
        }
        m_anyFrom.resize(m_down.size() + 1);
        for (auto i = m_down.size(); i-- > 0;)
        {
            m_anyFrom[i] = m_down[i] + (1 - m_down[i]) * m_anyFrom[i + 1];
        }
        Extend(0, 1);
    }

    bool IsPrecise() const
    {
        return m_leftOut <= std::max(NEGLIGIBLE_SHARE * m_total, NEGLIGIBLE_PROBABILITY);
    }

    bool IsExhausted() const
    {
        return m_tried > MOST_COMBINATIONS;
    }

    const std::map<std::string, double>& Minutes() const
    {
        return m_minutes;
    }

  private:
    /// @param probability that of the targets before `first`, exactly m_failed are down
    void Extend(std::size_t first, double probability)
    {
        for (auto i = first; i < m_down.size(); probability *= 1 - m_down[i++])
        {
            if (const double rest = probability * m_anyFrom[i]; rest < m_least || IsExhausted())
            {
                m_leftOut += rest;
                return;
            }
            if (m_down[i] == 0)
            {
                continue;
            }
            ++m_tried;
            m_failed.push_back(i);
            if (Keeps(m_service, m_failures, m_failed))
            {
                Extend(i + 1, probability * m_down[i]);
            }
            else
            {
                m_total += probability * m_down[i];
                m_minutes[Cause()] += probability * m_down[i] * MINUTES_PER_YEAR;
            }
            m_failed.pop_back();
        }
    }

    /// It names only the failures without which the service would remain.
    std::string Cause() const
    {
        using enum FailureKind::Id;
        auto needed = m_failed;
        for (const auto failure : m_failed)
        {
            auto others = needed;
            std::erase(others, failure);
            needed = others.empty() || Keeps(m_service, m_failures, others) ? needed : others;
        }
        // In a pair, a member counts as its node, and a region or a site that is cut off as a site.
        static constexpr std::array IN_PAIRS = {
            NODE_LOSS, NODE_LOSS, NODE_LOSS, LINK_CUT, SITE_LOSS, SITE_LOSS, SITE_LOSS};
        std::vector<FailureKind::Id> parts;
        for (const auto i : needed)
        {
            const auto kind = m_failures.All()[i].kind;
            parts.push_back(needed.size() == 1 ? kind : IN_PAIRS.at(kind));
        }
        const auto kind = std::ranges::find_if(FailureKinds(), [&parts](const FailureKind& each) {
            return std::ranges::is_permutation(each.parts, parts);
        });
        return kind == FailureKinds().end() ? "Three or more failures" : kind->label;
    }

    Service m_service;
    const LayoutFailures& m_failures;
    double m_least;
    std::vector<double> m_down;
    std::vector<double> m_anyFrom; //!< The probability that this target or a later one is down.
    FailureSet m_failed;
    std::size_t m_tried = 0;
    double m_total = 0;
    double m_leftOut = 0;
    std::map<std::string, double> m_minutes;
};

/// For how long a run was without the service. An API that does not serve its load counts as down.
Reading
OutageIn(Service service, const FailureEffect& effect)
{
    const auto metric = MetricNamed(service == Service::API ? "outage_ms" : "no_commit_ms");
    const auto found = effect.readings.find(metric.path);
    const bool isNotServed = service == Service::API && effect.outcome >= FailureEffect::OVERLOADED;
    return found == effect.readings.end() || isNotServed ? Reading{.severity = 1} : found->second;
}

/// Minutes per year in failures that leave the service, by replication. Every member leads equally often.
std::vector<Reading>
FailoverMinutes(Service service, const ReviewedLayout& layout, std::size_t replications)
{
    std::vector<Reading> sums(replications);
    for (std::size_t kind = 0; kind < FailureKind::SINGLES; ++kind)
    {
        const double minutesDown = DownShare(layout, kind) * MINUTES_PER_YEAR;
        for (const auto& each : layout.cases[kind])
        {
            if (minutesDown == 0 || !Keeps(service, layout.failures, each.failures))
            {
                continue;
            }
            const auto repair =
                layout.scenario.failureRates.at(FailureKinds()[kind].name).repair.value();
            const double weight = minutesDown * static_cast<double>(replications) /
                                  static_cast<double>(each.trials.size());
            for (const auto i : each.trials)
            {
                const auto outage = OutageIn(service, layout.trials[i].effect);
                const double passing = (outage.value - outage.lasting) / Milliseconds(repair);
                auto& sum = sums[layout.trials[i].replication];
                sum.value += weight * std::min(1.0, outage.severity + passing);
                // The durations of failovers spread by about a half of their mean.
                sum.below = sum.above =
                    std::hypot(sum.above, outage.isRandom ? weight * passing : 0);
            }
        }
    }
    return sums;
}

} // namespace

std::optional<ExpectedDowntime>
ExpectedDowntimeOf(Service service, const ReviewedLayout& layout, std::size_t replications)
{
    double least = 1;
    std::optional<ServiceLosses> losses;
    while (!losses.emplace(service, layout, least /= 10).IsPrecise())
    {
        if (losses.value().IsExhausted())
        {
            return std::nullopt;
        }
    }
    ExpectedDowntime downtime{losses.value().Minutes(),
                              FailoverMinutes(service, layout, replications)};
    for (auto& total : downtime.totals)
    {
        downtime.minutes["Failovers"] += total.value / static_cast<double>(replications);
        for (const auto& [cause, minutes] : losses.value().Minutes())
        {
            total.value += minutes;
        }
    }
    // Every member leads equally often.
    const auto& healthy = layout.healthy.trials;
    for (const auto i : healthy)
    {
        const auto& trial = layout.trials[i];
        const double minutes =
            trial.effect.noCommitShare * MINUTES_PER_YEAR / static_cast<double>(healthy.size());
        if (minutes > 0)
        {
            downtime.minutes["Elections without a failure"] += minutes;
            downtime.totals[trial.replication].value += minutes * static_cast<double>(replications);
        }
    }
    return downtime;
}

} // namespace etcdlab::study
