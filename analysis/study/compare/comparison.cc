// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/comparison.h"

#include "analysis/results/outages.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"
#include "model/base/precondition.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace etcdlab::study
{

namespace
{

using SettingValues = std::vector<nlohmann::ordered_json>; //!< by side

std::string
SettingCell(const nlohmann::ordered_json& value)
{
    constexpr std::size_t LONGEST = 200;
    const auto text = value.is_string() ? value.get<std::string>() : EncodeJson(value);
    return value.empty() || text.empty()                ? "none"
           : value.is_object() || text.size() > LONGEST ? "set"
                                                        : text;
}

void
AddDifferences(const std::string& path,
               SettingValues values,
               std::vector<std::vector<std::string>>& rows)
{
    const auto all = [&values](const auto& holds) {
        return std::all_of(values.begin(), values.end(), holds);
    };
    if (all([&values](const auto& value) { return value == values.front(); }))
    {
        return;
    }
    if (!all([](const auto& value) { return value.is_object(); }))
    {
        auto& row = rows.emplace_back(1, path);
        std::transform(values.begin(), values.end(), std::back_inserter(row), SettingCell);
        return;
    }
    auto keys = nlohmann::ordered_json::object();
    for (const auto& value : values)
    {
        keys.update(value);
    }
    const auto prefix = path.empty() ? "" : path + ".";
    for (const auto& item : keys.items())
    {
        SettingValues below;
        for (auto& value : values)
        {
            below.push_back(value[item.key()]);
        }
        AddDifferences(prefix + item.key(), below, rows);
    }
}

Unavailability
OutagesOfCluster(const Summary& run, const Subject& subject)
{
    const auto& outcomes = run.facts.outcomes;
    return !outcomes                         ? Unavailability{}
           : subject.kind == Subject::WRITES ? outcomes->writes
                                             : outcomes->all;
}

/// The start of the criterion's outage in this run, if it never ends.
std::optional<Duration>
StartOfLastingOutage(const Criterion& criterion, const Summary& run)
{
    const auto cluster = OutagesOfCluster(run, criterion.subject);
    auto start = cluster.StaysDown() ? std::optional(cluster.windows.back().start) : std::nullopt;
    if (criterion.ofOneServer && run.facts.outcomes)
    {
        for (const auto& [name, server] : run.facts.outcomes->apiServers)
        {
            if (const auto& own = server.longestOutage; own && own->StaysDown())
            {
                start = std::min(start.value_or(Duration::max()), own->time.start);
            }
        }
    }
    return start;
}

bool
SomeClusterStaysDown(const std::vector<Summary>& runs, const Subject& subject)
{
    return std::ranges::any_of(runs, [&subject](const Summary& run) {
        return OutagesOfCluster(run, subject).StaysDown();
    });
}

/// Of the cluster, or of the API server with the largest one.
Duration
TotalOutage(const Summary& run, const Subject& subject, bool ofOneServer)
{
    auto total = OutagesOfCluster(run, subject).Total();
    if (const auto& outcomes = run.facts.outcomes;
        ofOneServer && outcomes && outcomes->apiServers.size() > 1)
    {
        for (const auto& [name, server] : outcomes->apiServers)
        {
            total = std::max(total, server.totalOutage);
        }
    }
    return total;
}

Criterion
OutageCriterion(const Subject& subject, bool ofOneServer)
{
    const auto total = [=](const Summary& run) {
        return Milliseconds(TotalOutage(run, subject, ofOneServer));
    };
    return {Criterion::Kind::OUTAGE, subject.Noun(), total, subject, ofOneServer};
}

/// Outages and failures. The outage of the worst API server counts where it exceeds that of the
/// cluster. It comes first, unless a cluster stays down.
void
AddOutageCriteria(std::vector<Criterion>& criteria,
                  const std::vector<Summary>& runs,
                  const Subject& subject)
{
    const bool staysDown = SomeClusterStaysDown(runs, subject);
    const auto ofServer = OutageCriterion(subject, true);
    criteria.push_back(OutageCriterion(subject, false));
    if (std::ranges::any_of(runs, [&](const Summary& run) {
            return ExceedsClusterOutage(TotalOutage(run, subject, true),
                                        TotalOutage(run, subject, false)) ||
                   (!OutagesOfCluster(run, subject).StaysDown() &&
                    StartOfLastingOutage(ofServer, run));
        }))
    {
        criteria.insert(criteria.end() - (staysDown ? 0 : 1), ofServer);
    }
    // The share of failures misleads if it depends on the run's length, or if no API server sent any.
    if (!staysDown && std::ranges::none_of(runs, [](const Summary& run) {
            return run.facts.outcomes && !run.facts.outcomes->WithoutApiServer().empty();
        }))
    {
        const auto failed = [](const Summary& run) {
            return 100 * static_cast<double>(run.failed) /
                   std::max(1.0, static_cast<double>(run.ok + run.failed));
        };
        criteria.push_back({Criterion::Kind::FAILED, "request", failed, {Subject::REQUESTS}});
    }
}

/// For clusters whose API was probed. Their users do not see etcd's outages directly.
void
AddKubernetesCriteria(std::vector<Criterion>& criteria, const std::vector<Summary>& runs)
{
    using Kind = Criterion::Kind;
    const auto add = [&criteria](Kind kind, const char* noun, double (*of)(const Availability&)) {
        criteria.push_back({kind, noun, [of](const Summary& run) {
                                return of(run.kubernetes.value().availability.value());
                            }});
    };
    const bool staysDown = SomeClusterStaysDown(runs, {Subject::WRITES});
    if (staysDown)
    {
        criteria.push_back(OutageCriterion({Subject::WRITES}, false));
    }
    add(Kind::KUBERNETES_TIME,
        "the control plane's total disruption",
        [](const Availability& seen) { return Milliseconds(TotalLength(seen.disruptions)); });
    add(Kind::KUBERNETES_TIME, "the API's total outage", [](const Availability& seen) {
        return Milliseconds(TotalLength(seen.api.value().unavailable));
    });
    add(Kind::KUBERNETES_TIME,
        "the time with failed or stalled API requests",
        [](const Availability& seen) {
            return Milliseconds(TotalLength(seen.api.value().degraded));
        });
    if (staysDown) // Without etcd, no node becomes NotReady and no pod is evicted.
    {
        return;
    }
    add(Kind::KUBERNETES_COUNT, "the number of evicted pods", [](const Availability& seen) {
        return static_cast<double>(seen.history.evictions.size());
    });
    add(Kind::KUBERNETES_COUNT,
        "the number of workers that become NotReady",
        [](const Availability& seen) { return static_cast<double>(seen.NodesNotReady()); });
    if (std::ranges::none_of(runs, [](const Summary& run) {
            return run.kubernetes.value().availability.value().history.evictions.empty();
        }))
    {
        add(Kind::KUBERNETES_TIME, "the time of the last eviction", [](const Availability& seen) {
            return Milliseconds(seen.history.evictions.back().time);
        });
    }
}

/// All that apply, the most important first.
std::vector<Criterion>
CriteriaOf(const std::vector<Side>& sides)
{
    std::vector<Summary> all;
    for (const auto& side : sides)
    {
        all.insert(all.end(), side.seeds.begin(), side.seeds.end());
    }
    const auto subject = MainSubject(all);
    const auto lost = [](const Summary& run) {
        return run.facts.outcomes ? static_cast<double>(run.facts.outcomes->lost) : 0;
    };
    const auto wall = [](const Summary& run) {
        return run.kubernetes->wall ? std::optional(Milliseconds(*run.kubernetes->wall))
                                    : std::nullopt;
    };
    std::vector<Criterion> criteria = {{Criterion::Kind::LOST, "write", lost}};
    if (std::all_of(all.begin(), all.end(), [](const auto& run) {
            return run.kubernetes && !run.kubernetes->releases.empty();
        }))
    {
        criteria.push_back(
            {Criterion::Kind::RELEASES, ReleasesNoun(*all.front().kubernetes), wall});
        return criteria;
    }
    if (std::ranges::all_of(all, [](const Summary& run) {
            return run.kubernetes && run.kubernetes->availability &&
                   run.kubernetes->availability->api;
        }))
    {
        AddKubernetesCriteria(criteria, all);
    }
    else
    {
        AddOutageCriteria(criteria, all, subject);
    }
    criteria.push_back({Criterion::Kind::LATENCY,
                        subject.Noun(),
                        [subject](const Summary& run) {
                            return run.ok > 0 ? subject.WholeMean(run) : std::nullopt;
                        },
                        subject});
    return criteria;
}

/// Whether a difference matters: 1 % of a speed, else a fifth, and of failures one request in a hundred.
bool
DifferBy(const Criterion& criterion, const Side& one, const Side& other)
{
    if (const auto since = DownSince(criterion, one), until = DownSince(criterion, other);
        since && until)
    {
        return std::chrono::abs(*since - *until) > std::max(*since, *until) / 5;
    }
    const auto a = MeanOf(one.seeds, criterion.figure);
    const auto b = MeanOf(other.seeds, criterion.figure);
    if (!a || !b)
    {
        return a || b;
    }
    const auto chance =
        a->count > 1 ? DifferenceOf(one.seeds, other.seeds, criterion.figure)->halfWidth : 0;
    const auto least = std::max(a->mean, b->mean) * (criterion.IsSpeed() ? 0.01 : 0.2);
    return std::abs(a->mean - b->mean) >
           std::max({chance, least, criterion.kind == Criterion::Kind::FAILED ? 1.0 : 0.0});
}

std::pair<std::size_t, std::size_t>
BestAndWorst(const std::vector<Side>& sides, const Criterion& criterion)
{
    std::vector<std::pair<bool, double>> ranks;
    for (const auto& side : sides)
    {
        const auto mean = MeanOf(side.seeds, criterion.figure);
        const auto since = DownSince(criterion, side);
        ranks.emplace_back(since, since ? -Milliseconds(*since) : mean ? mean->mean : HUGE_VAL);
    }
    const auto [best, worst] = std::minmax_element(ranks.begin(), ranks.end());
    return {best - ranks.begin(), worst - ranks.begin()};
}

/// Whether the side with the shortest outage loses more time to failures than it saves. A third of
/// the requests failing for 30 s counts as 10 s.
bool
FailuresOutweigh(const std::vector<Side>& sides, const Criterion& outage, const Criterion& failures)
{
    const auto& shortest = sides[BestAndWorst(sides, outage).first];
    const auto& fewest = sides[BestAndWorst(sides, failures).first];
    const auto excess = [&](const auto& figure) {
        return MeanOf(shortest.seeds, figure).value().mean -
               MeanOf(fewest.seeds, figure).value().mean;
    };
    const auto failingMs = [&failures](const Summary& run) {
        const auto loadMs = run.throughputPerSecond > 0
                                ? 1000 * static_cast<double>(run.ok) / run.throughputPerSecond
                                : 0;
        return loadMs * failures.figure(run).value() / 100;
    };
    // An API server that is down has no failures, which must not help its side.
    const auto downMs = [](const Summary& run) {
        return run.facts.outcomes ? Milliseconds(LongestDownTime(*run.facts.outcomes)) : 0;
    };
    return DifferBy(failures, shortest, fewest) &&
           excess(failingMs) + excess(outage.figure) + std::min(excess(downMs), 0.0) > 0;
}

} // namespace

std::vector<std::vector<std::string>>
DifferentSettings(const std::vector<Side>& sides)
{
    SettingValues scenarios;
    for (const auto& side : sides)
    {
        if (!side.scenario)
        {
            return {};
        }
        auto& settings =
            scenarios.emplace_back(DecodeOrderedJson(EffectiveScenario(*side.scenario)));
        settings.erase("name");
        settings.erase("description");
    }
    std::vector<std::vector<std::string>> rows;
    AddDifferences("", scenarios, rows);
    return rows;
}

bool
OnlyAddsProxy(const std::vector<Side>& sides, std::size_t side, std::size_t other)
{
    const auto rows = DifferentSettings({sides[side], sides[other]});
    return sides.size() == 2 && rows.size() == 1 && sides[side].scenario->proxy &&
           !sides[other].scenario->proxy;
}

std::optional<Duration>
DownSince(const Criterion& criterion, const Side& side)
{
    Duration sum{0};
    for (const auto& run : side.seeds)
    {
        const auto start = criterion.kind == Criterion::Kind::OUTAGE
                               ? StartOfLastingOutage(criterion, run)
                               : std::nullopt;
        if (!start)
        {
            return std::nullopt;
        }
        const auto& faults = run.facts.faults;
        sum += std::max(*start - (faults.empty() ? Duration{0} : faults.front().record.start),
                        Duration{0});
    }
    const auto mean = sum / std::ssize(side.seeds); // Below a second, the first fault caused it.
    return mean < std::chrono::seconds(1) ? Duration{0}
                                          : std::chrono::round<std::chrono::seconds>(mean);
}

bool
IsLowerBound(const Criterion& criterion, const Side& side)
{
    if (criterion.kind == Criterion::Kind::KUBERNETES_TIME)
    {
        return std::ranges::any_of(side.seeds, [](const Summary& run) {
            const auto& seen = run.kubernetes.value().availability.value();
            return !seen.disruptions.empty() && seen.disruptions.back().end >= seen.end;
        });
    }
    return criterion.kind == Criterion::Kind::OUTAGE && !DownSince(criterion, side) &&
           std::ranges::any_of(side.seeds, [&criterion](const Summary& run) {
               return OutagesOfCluster(run, criterion.subject).lowerBound ||
                      StartOfLastingOutage(criterion, run) ||
                      (criterion.ofOneServer && run.facts.outcomes &&
                       HasLowerBound(run.facts.outcomes->apiServers));
           });
}

Ranking
RankSides(const std::vector<Side>& sides)
{
    Precondition(!sides.empty(), "a comparison has a side");
    Ranking ranking{CriteriaOf(sides)};
    auto& criteria = ranking.criteria;
    std::erase_if(criteria, [&sides](const Criterion& criterion) {
        return !criterion.IsSpeed() &&
               MeanOf(sides[BestAndWorst(sides, criterion).second].seeds, criterion.figure)->mean ==
                   0;
    });
    for (std::size_t i = 0; i < criteria.size() && !ranking.decisive; ++i)
    {
        const auto& criterion = criteria[i];
        const auto [best, worst] = BestAndWorst(sides, criterion);
        // Next to an outage of unknown length, latencies depend on when the run happened to end.
        const bool isOpenEnded = DownSince(criterion, sides[best])
                                     ? !criterion.ofOneServer
                                     : DownSince(criterion, sides[worst]) ||
                                           std::ranges::any_of(sides, [&](const Side& side) {
                                               return IsLowerBound(criterion, side);
                                           });
        if (sides.size() == 1 || isOpenEnded || DifferBy(criterion, sides[best], sides[worst]))
        {
            const auto failures =
                std::ranges::find(criteria, Criterion::Kind::FAILED, &Criterion::kind);
            const bool isOutweighed = criterion.kind == Criterion::Kind::OUTAGE && !isOpenEnded &&
                                      failures != criteria.end() &&
                                      FailuresOutweigh(sides, criterion, *failures);
            ranking.decisive = isOutweighed ? failures - criteria.begin() : i;
        }
    }
    std::tie(ranking.best, ranking.worst) = BestAndWorst(sides, ranking.Main());
    // What sets the worst side apart may not be what matters among the others.
    for (std::size_t i = 0;
         i < sides.size() && sides.size() > 2 && ranking.decisive && !ranking.Main().IsSpeed();
         ++i)
    {
        const auto pair = RankSides({sides[ranking.best], sides[i]});
        ranking.best = i != ranking.worst && pair.decisive && pair.best == 1 ? i : ranking.best;
    }
    return ranking;
}

} // namespace etcdlab::study
