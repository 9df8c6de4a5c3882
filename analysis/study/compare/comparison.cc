// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/comparison.h"

#include "analysis/results/outages.h"
#include "helper/scenario/read-scenario.h"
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
    const auto text = value.is_string() ? value.get<std::string>() : value.dump();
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

/// Whether the run shows that the whole cluster does not recover.
bool
StaysDown(const Summary& run)
{
    const auto& outcomes = run.facts.outcomes;
    return outcomes && !LoadEndedEarly(run.facts) &&
           (ClusterStaysDown(*outcomes) ||
            (outcomes->failover && outcomes->failover->end >= run.facts.simulatedTime));
}

/// The outage of the worst API server counts where it exceeds that of the cluster. It comes first,
/// unless a cluster stays down.
void
AddOutageCriteria(std::vector<Criterion>& criteria,
                  const std::vector<Summary>& runs,
                  const Subject& subject)
{
    const auto ofCluster = [writes = subject.kind == Subject::WRITES](const Summary& run) {
        const auto& outcomes = run.facts.outcomes;
        return outcomes ? (writes ? outcomes->writes : outcomes->all).Total() : Duration{0};
    };
    const auto ofWorst = [ofCluster](const Summary& run) {
        auto longest = ofCluster(run);
        const auto& outcomes = run.facts.outcomes;
        const auto servers = outcomes ? outcomes->apiServers : decltype(outcomes->apiServers)();
        for (const auto& [name, server] : servers)
        {
            longest = std::max(longest, server.longestOutage.value_or(Outage{}).time.Length());
        }
        return servers.size() > 1 ? longest : ofCluster(run);
    };
    const auto criterion = [&subject](const auto& outage, bool ofOneServer) {
        return Criterion{Criterion::Kind::OUTAGE,
                         subject.Noun(),
                         [outage](const Summary& run) { return Milliseconds(outage(run)); },
                         subject,
                         ofOneServer};
    };
    criteria.push_back(criterion(ofCluster, false));
    if (std::ranges::any_of(runs, [&](const Summary& run) {
            return ExceedsClusterOutage(ofWorst(run), ofCluster(run));
        }))
    {
        criteria.insert(criteria.end() - (std::ranges::any_of(runs, StaysDown) ? 0 : 1),
                        criterion(ofWorst, true));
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
    const auto failed = [](const Summary& run) {
        return 100 * static_cast<double>(run.failed) /
               std::max(1.0, static_cast<double>(run.ok + run.failed));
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
        criteria.push_back({Criterion::Kind::FAILED, "request", failed, {Subject::REQUESTS}});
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
        ranks.emplace_back(NeverRecovers(criterion, side), mean ? mean->mean : HUGE_VAL);
    }
    const auto [best, worst] = std::minmax_element(ranks.begin(), ranks.end());
    return {best - ranks.begin(), worst - ranks.begin()};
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
        auto& settings = scenarios.emplace_back(
            nlohmann::ordered_json::parse(EffectiveScenario(*side.scenario)));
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

bool
NeverRecovers(const Criterion& criterion, const Side& side)
{
    const auto serverStaysDown = [](const Summary& run) {
        return !LoadEndedEarly(run.facts) &&
               std::ranges::any_of(run.facts.outcomes.value().apiServers, [](const auto& server) {
                   return !server.second.longestOutage.value_or(Outage{}).recovered;
               });
    };
    return criterion.kind == Criterion::Kind::OUTAGE &&
           std::ranges::all_of(side.seeds, [&](const Summary& run) {
               return criterion.figure(run) > 0.0 &&
                      (StaysDown(run) || (criterion.ofOneServer && serverStaysDown(run)));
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
        const auto [best, worst] = BestAndWorst(sides, criteria[i]);
        // The failures and latencies of a cluster that stays down depend on how long its run went on.
        const bool staysDown =
            NeverRecovers(criteria[i], sides[worst]) &&
            !(criteria[i].ofOneServer && NeverRecovers(criteria[i], sides[best]));
        if (sides.size() == 1 || staysDown || DifferBy(criteria[i], sides[best], sides[worst]))
        {
            ranking.decisive = i;
        }
    }
    std::tie(ranking.best, ranking.worst) = BestAndWorst(sides, ranking.Main());
    return ranking;
}

} // namespace etcdlab::study
