// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/comparison-headline.h"

#include "analysis/results/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

using YardKind = Yardstick::Kind;

/// All that apply, the most important first.
std::vector<Yardstick>
YardsticksOf(const std::vector<Side>& sides)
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
    std::vector<Yardstick> sticks = {{YardKind::LOST, "write", lost}};
    if (std::all_of(all.begin(), all.end(), [](const auto& run) {
            return run.kubernetes && !run.kubernetes->releases.empty();
        }))
    {
        sticks.push_back({YardKind::RELEASES, ReleasesNoun(*all.front().kubernetes), wall});
        return sticks;
    }
    sticks.push_back({YardKind::OUTAGE, subject.Noun(), outage, subject});
    sticks.push_back({YardKind::FAILED, "request", failed, {Subject::REQUESTS}});
    sticks.push_back({YardKind::LATENCY,
                      subject.Noun(),
                      [subject](const Summary& run) {
                          return run.ok > 0 ? subject.WholeMean(run) : std::nullopt;
                      },
                      subject});
    return sticks;
}

bool
IsSpeed(const Yardstick& stick)
{
    return stick.kind == YardKind::RELEASES || stick.kind == YardKind::LATENCY;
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
AmountBy(const Yardstick& stick, const MeanInterval& value)
{
    return stick.kind == YardKind::LOST     ? PlusMinus(value)
           : stick.kind == YardKind::FAILED ? PlusMinus(value) + " %"
           : value.mean >= 1000             ? PlusMinus(value, 1000) + " s"
                                            : PlusMinus(value) + " ms";
}

/// "writes stop for 1.6 s"
std::string
StatementBy(const Yardstick& stick, const std::optional<MeanInterval>& value)
{
    const auto amount = value ? AmountBy(stick, *value) : "";
    const bool none = !value || value->mean == 0;
    switch (stick.kind)
    {
    case YardKind::LOST:
        return none ? "no answered write is lost" : amount + " of the answered writes are lost";
    case YardKind::RELEASES:
        return stick.noun + (value ? " takes " + amount : " fails");
    case YardKind::OUTAGE:
        return stick.noun + (none ? "s never stop" : "s stop for " + amount);
    case YardKind::FAILED:
        return none ? "no request fails" : amount + " of the requests fail";
    default:
        return value ? "a " + stick.noun + " takes " + amount + " on average"
                     : "no request is answered";
    }
}

/// Whether a difference is worth the sentence: 1 % of a speed, else a fifth, and of failures one request in a hundred.
bool
DifferBy(const Yardstick& stick, const Side& one, const Side& other)
{
    const auto a = MeanOf(one.seeds, stick.figure);
    const auto b = MeanOf(other.seeds, stick.figure);
    if (!a || !b)
    {
        return a || b;
    }
    const auto chance =
        a->count > 1 ? DifferenceOf(one.seeds, other.seeds, stick.figure)->halfWidth : 0;
    const auto least = std::max(a->mean, b->mean) * (IsSpeed(stick) ? 0.01 : 0.2);
    return std::abs(a->mean - b->mean) >
           std::max({chance, least, stick.kind == YardKind::FAILED ? 1.0 : 0.0});
}

std::pair<std::size_t, std::size_t>
BestAndWorst(const std::vector<Side>& sides, const Yardstick& stick)
{
    std::vector<double> means;
    for (const auto& side : sides)
    {
        const auto mean = MeanOf(side.seeds, stick.figure);
        means.push_back(mean ? mean->mean : HUGE_VAL);
    }
    const auto [best, worst] = std::minmax_element(means.begin(), means.end());
    return {best - means.begin(), worst - means.begin()};
}

/// "With a, writes stop for 1.6 s. With b, writes never stop."
std::string
BothBy(const Yardstick& stick, const std::vector<Side>& sides, std::size_t one, std::size_t other)
{
    const auto a = StatementBy(stick, MeanOf(sides[one].seeds, stick.figure));
    const auto b = StatementBy(stick, MeanOf(sides[other].seeds, stick.figure));
    return one == other ? Capitalized(a) + "."
           : a == b     ? "In both, " + a + "."
                        : Capitalized(SideMark(sides, one, other)) + ", " + a + ". " +
                          Capitalized(SideMark(sides, other, one)) + ", " + b + ".";
}

void
TellDifference(ComparisonAnswer& answer,
               const std::vector<Side>& sides,
               std::size_t told,
               std::size_t against)
{
    const auto& stick = answer.yardstick;
    const auto own = MeanOf(sides[told].seeds, stick.figure);
    const auto other = MeanOf(sides[against].seeds, stick.figure);
    const auto begin = Capitalized(SideMark(sides, told, against)) + ", ";
    const bool better = told == answer.best;
    const auto ratio =
        RatioOf(sides[better ? against : told].seeds, sides[answer.best].seeds, stick.figure);
    if (!IsSpeed(stick) || !ratio)
    {
        const bool instead = ratio && stick.kind == YardKind::OUTAGE && sides.size() == 2;
        answer.headline.sentence = begin + StatementBy(stick, own) +
                                   (instead ? " instead of " + AmountBy(stick, *other) : "") + ".";
        answer.headline.why = instead ? ""
                                      : Capitalized(SideMark(sides, against, told)) + ", " +
                                            StatementBy(stick, other) + ".";
        return;
    }
    const bool many = stick.kind == YardKind::LATENCY;
    const auto* verb = better ? (many ? "s are " : " is ") : (many ? "s take " : " takes ");
    answer.shortFactor = PlusMinus(*ratio) + " times";
    answer.factor = answer.shortFactor + (better ? " as fast" : " as long");
    answer.headline = {begin + stick.noun + verb + answer.factor +
                           (sides.size() > 2 ? " as with " + SideName(sides, against) : "") + ".",
                       AmountBy(stick, *own) + " instead of " + AmountBy(stick, *other) +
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
NoDifference(const std::vector<Side>& sides, const Yardstick& stick)
{
    const auto all = sides.size() == 2 ? SideName(sides, 0) + " and " + SideName(sides, 1)
                                       : "the " + SpokenCount(sides.size(), "scenario");
    return !MeanOf(sides[0].seeds, stick.figure)
               ? "With " + all + ", " + StatementBy(stick, {}) + "."
               : "No clear difference shows between " + all + ".";
}

} // namespace

ComparisonAnswer
AnswerComparison(const std::vector<Side>& sides)
{
    auto sticks = YardsticksOf(sides);
    std::erase_if(sticks, [&sides](const auto& stick) { // what happened nowhere
        return !IsSpeed(stick) &&
               MeanOf(sides[BestAndWorst(sides, stick).second].seeds, stick.figure)->mean == 0;
    });
    const auto first = std::find_if(sticks.begin(), sticks.end(), [&sides](const auto& stick) {
        const auto [best, worst] = BestAndWorst(sides, stick);
        return sides.size() == 1 || DifferBy(stick, sides[best], sides[worst]);
    });
    ComparisonAnswer answer{{}, first == sticks.end() ? sticks.back() : *first};
    const auto [best, worst] = BestAndWorst(sides, answer.yardstick);
    const auto told = sides.size() == 2 ? 1 : best;
    const auto against = sides.size() == 2 ? 0 : worst;
    answer.best = best;
    if (sides.size() > 1 && first != sticks.end())
    {
        TellDifference(answer, sides, told, against);
    }
    else
    {
        answer.headline.sentence =
            sides.size() == 1 ? BothBy(*first, sides, 0, 0) : NoDifference(sides, sticks.back());
    }
    // Beside trouble, a mean latency misleads: it is that of the timeouts.
    const auto last = sticks.size() > 1 && sticks.back().kind == YardKind::LATENCY
                          ? sticks.end() - 1
                          : sticks.end();
    answer.headline.Add(
        first == last && last != sticks.end() ? "That counts those that waited in vain." : "");
    for (auto stick = sticks.begin(); stick != last; ++stick)
    {
        answer.headline.Add(stick == first ? "" : BothBy(*stick, sides, told, against));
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
    const auto speed = YardsticksOf(sides).back();
    auto factors = nlohmann::ordered_json::array();
    for (std::size_t i = 1; i < sides.size(); ++i)
    {
        const auto ratio = RatioOf(sides[0].seeds, sides[i].seeds, speed.figure);
        const nlohmann::ordered_json unknown;
        factors.push_back(
            {{"scenario", sides[i].seeds.front().facts.scenario},
             {"of", speed.kind == YardKind::RELEASES ? "releases" : speed.noun + "s"},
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

} // namespace etcdlab
