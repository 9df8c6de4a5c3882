// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-headline.h"

#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

namespace
{

using CriterionKind = Criterion::Kind;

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
    const auto outage = [writes = subject.kind == Subject::WRITES](const Summary& run) {
        const auto& outcomes = run.facts.outcomes;
        return outcomes ? Milliseconds((writes ? outcomes->writes : outcomes->all).Total()) : 0;
    };
    const auto failed = [](const Summary& run) {
        return 100 * static_cast<double>(run.failed) /
               std::max(1.0, static_cast<double>(run.ok + run.failed));
    };
    std::vector<Criterion> criteria = {{CriterionKind::LOST, "write", lost}};
    if (std::all_of(all.begin(), all.end(), [](const auto& run) {
            return run.kubernetes && !run.kubernetes->releases.empty();
        }))
    {
        criteria.push_back({CriterionKind::RELEASES, ReleasesNoun(*all.front().kubernetes), wall});
        return criteria;
    }
    criteria.push_back({CriterionKind::OUTAGE, subject.Noun(), outage, subject});
    criteria.push_back({CriterionKind::FAILED, "request", failed, {Subject::REQUESTS}});
    criteria.push_back({CriterionKind::LATENCY,
                        subject.Noun(),
                        [subject](const Summary& run) {
                            return run.ok > 0 ? subject.WholeMean(run) : std::nullopt;
                        },
                        subject});
    return criteria;
}

bool
IsSpeed(const Criterion& criterion)
{
    return criterion.kind == CriterionKind::RELEASES || criterion.kind == CriterionKind::LATENCY;
}

/// "2.14 ± 0.03": three digits, and the interval if it shows in them.
std::string
PlusMinus(const MeanInterval& value, double unit = 1)
{
    const auto mean = value.mean / unit;
    const int decimals = mean >= 100 ? 0 : mean >= 10 ? 1 : mean >= 1 ? 2 : 3;
    const auto half = value.count > 1 ? TrimmedNumber(value.halfWidth / unit, decimals) : "0";
    return TrimmedNumber(mean, decimals) + (half == "0" ? "" : " ± " + half);
}

std::string
AmountBy(const Criterion& criterion, const MeanInterval& value)
{
    return criterion.kind == CriterionKind::LOST     ? PlusMinus(value)
           : criterion.kind == CriterionKind::FAILED ? PlusMinus(value) + " %"
           : value.mean >= 1000                      ? PlusMinus(value, 1000) + " s"
                                                     : PlusMinus(value) + " ms";
}

/// "writes stop for 1.6 s"
std::string
StatementBy(const Criterion& criterion, const std::optional<MeanInterval>& value)
{
    const auto amount = value ? AmountBy(criterion, *value) : "";
    const bool none = !value || value->mean == 0;
    switch (criterion.kind)
    {
    case CriterionKind::LOST:
        return none ? "no answered write is lost" : amount + " of the answered writes are lost";
    case CriterionKind::RELEASES:
        return criterion.noun + (value ? " takes " + amount : " fails");
    case CriterionKind::OUTAGE:
        return criterion.noun + (none ? "s never stop" : "s stop for " + amount);
    case CriterionKind::FAILED:
        return none ? "no request fails" : amount + " of the requests fail";
    default:
        return value ? fmt::format("a {} takes {} on average", criterion.noun, amount)
                     : "no request is answered";
    }
}

/// Whether a difference is worth the sentence: 1 % of a speed, else a fifth, and of failures one request in a hundred.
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
    const auto least = std::max(a->mean, b->mean) * (IsSpeed(criterion) ? 0.01 : 0.2);
    return std::abs(a->mean - b->mean) >
           std::max({chance, least, criterion.kind == CriterionKind::FAILED ? 1.0 : 0.0});
}

std::pair<std::size_t, std::size_t>
BestAndWorst(const std::vector<Side>& sides, const Criterion& criterion)
{
    std::vector<double> means;
    for (const auto& side : sides)
    {
        const auto mean = MeanOf(side.seeds, criterion.figure);
        means.push_back(mean ? mean->mean : HUGE_VAL);
    }
    const auto [best, worst] = std::minmax_element(means.begin(), means.end());
    return {best - means.begin(), worst - means.begin()};
}

/// "With a, writes stop for 1.6 s. With b, writes never stop."
std::string
BothBy(const Criterion& criterion,
       const std::vector<Side>& sides,
       std::size_t one,
       std::size_t other)
{
    const auto a = StatementBy(criterion, MeanOf(sides[one].seeds, criterion.figure));
    const auto b = StatementBy(criterion, MeanOf(sides[other].seeds, criterion.figure));
    return one == other ? Capitalized(a) + "."
           : a == b     ? "In both, " + a + "."
                        : Capitalized(SideMark(sides, one, other)) + ", " + a + ". " +
                          Capitalized(SideMark(sides, other, one)) + ", " + b + ".";
}

void
DescribeDifference(ComparisonAnswer& answer,
                   const std::vector<Side>& sides,
                   std::size_t told,
                   std::size_t against)
{
    const auto& criterion = answer.criterion;
    const auto own = MeanOf(sides[told].seeds, criterion.figure);
    const auto other = MeanOf(sides[against].seeds, criterion.figure);
    const auto begin = Capitalized(SideMark(sides, told, against)) + ", ";
    const bool better = told == answer.best;
    const auto ratio =
        RatioOf(sides[better ? against : told].seeds, sides[answer.best].seeds, criterion.figure);
    if (!IsSpeed(criterion) || !ratio)
    {
        const bool instead = ratio && criterion.kind == CriterionKind::OUTAGE && sides.size() == 2;
        answer.headline.sentence = begin + StatementBy(criterion, own) +
                                   (instead ? " instead of " + AmountBy(criterion, *other) : "") +
                                   ".";
        answer.headline.why = instead ? ""
                                      : Capitalized(SideMark(sides, against, told)) + ", " +
                                            StatementBy(criterion, other) + ".";
        return;
    }
    const bool many = criterion.kind == CriterionKind::LATENCY;
    const auto* verb = better ? (many ? "s are " : " is ") : (many ? "s take " : " takes ");
    answer.shortFactor = PlusMinus(*ratio) + " times";
    answer.factor = answer.shortFactor + (better ? " as fast" : " as long");
    answer.headline = {begin + criterion.noun + verb + answer.factor +
                           (sides.size() > 2 ? " as with " + SideName(sides, against) : "") + ".",
                       AmountBy(criterion, *own) + " instead of " + AmountBy(criterion, *other) +
                           (many ? " on average." : ".")};
    const auto& best = sides[answer.best].scenario;
    if (OnlyAddsProxy(sides, answer.best, better ? against : told) &&
        best->proxy->targetPolicy.name == "leader")
    {
        answer.headline.Add(
            "The proxy hands each request to the leader, so no member has to pass it on.");
    }
}

std::string
NoDifference(const std::vector<Side>& sides, const Criterion& criterion)
{
    const auto all = sides.size() == 2 ? SideName(sides, 0) + " and " + SideName(sides, 1)
                                       : "the " + SpokenCount(sides.size(), "scenario");
    return !MeanOf(sides[0].seeds, criterion.figure)
               ? fmt::format("With {}, {}.", all, StatementBy(criterion, {}))
               : "No clear difference shows between " + all + ".";
}

} // namespace

ComparisonAnswer
AnswerComparison(const std::vector<Side>& sides)
{
    auto criteria = CriteriaOf(sides);
    std::erase_if(criteria, [&sides](const auto& criterion) { // what happened nowhere
        return !IsSpeed(criterion) &&
               MeanOf(sides[BestAndWorst(sides, criterion).second].seeds, criterion.figure)->mean ==
                   0;
    });
    const auto first =
        std::find_if(criteria.begin(), criteria.end(), [&sides](const auto& criterion) {
            const auto [best, worst] = BestAndWorst(sides, criterion);
            return sides.size() == 1 || DifferBy(criterion, sides[best], sides[worst]);
        });
    ComparisonAnswer answer{{}, first == criteria.end() ? criteria.back() : *first};
    const auto [best, worst] = BestAndWorst(sides, answer.criterion);
    const auto told = sides.size() == 2 ? 1 : best;
    const auto against = sides.size() == 2 ? 0 : worst;
    answer.best = best;
    if (sides.size() > 1 && first != criteria.end())
    {
        DescribeDifference(answer, sides, told, against);
    }
    else
    {
        answer.headline.sentence =
            sides.size() == 1 ? BothBy(*first, sides, 0, 0) : NoDifference(sides, criteria.back());
    }
    // Beside trouble, a mean latency misleads: it is that of the timeouts.
    const auto last = criteria.size() > 1 && criteria.back().kind == CriterionKind::LATENCY
                          ? criteria.end() - 1
                          : criteria.end();
    answer.headline.Add(
        first == last && last != criteria.end() ? "That counts those that waited in vain." : "");
    for (auto criterion = criteria.begin(); criterion != last; ++criterion)
    {
        answer.headline.Add(criterion == first ? "" : BothBy(*criterion, sides, told, against));
    }
    if (const auto seeds = sides[0].seeds.size(); seeds > 1)
    {
        const bool varies = answer.headline.Text().find("±") != std::string::npos;
        answer.headline.Add(varies ? "These are means of " + SpokenCount(seeds, "seed") +
                                         ", with 95 % intervals."
                                   : "Over " + SpokenCount(seeds, "seed") +
                                         ", the 95 % intervals are below the last digit.");
    }
    return answer;
}

nlohmann::ordered_json
FactorsJson(const std::vector<Side>& sides)
{
    const auto speed = CriteriaOf(sides).back();
    auto factors = nlohmann::ordered_json::array();
    for (std::size_t i = 1; i < sides.size(); ++i)
    {
        const auto ratio = RatioOf(sides[0].seeds, sides[i].seeds, speed.figure);
        const nlohmann::ordered_json unknown;
        factors.push_back(
            {{"scenario", sides[i].seeds.front().facts.scenario},
             {"of", speed.kind == CriterionKind::RELEASES ? "releases" : speed.noun + "s"},
             {"factor", ratio ? nlohmann::ordered_json(ratio->mean) : unknown},
             {"half_width",
              ratio && ratio->count > 1 ? nlohmann::ordered_json(ratio->halfWidth) : unknown}});
    }
    return factors;
}

std::string
ReleasesNoun(const KubernetesSummary& cluster)
{
    for (const auto& release : cluster.releases)
    {
        for (const auto& phase : release.phases)
        {
            if (phase.name.find("install") != std::string::npos)
            {
                return "the install";
            }
        }
    }
    return "the work";
}

} // namespace etcdlab::study
