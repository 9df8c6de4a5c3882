// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-headline.h"

#include "analysis/output/text.h"
#include "analysis/results/outages.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab::report
{
namespace
{

using CriterionKind = study::Criterion::Kind;

/// What sets one side apart from another: "with the proxy", "with member.disk hdd", or else its
/// name: "with optimised".
std::string
SideMark(const std::vector<study::Side>& sides, std::size_t side, std::size_t other)
{
    constexpr std::size_t LONGEST_VALUE = 24;
    const auto rows = study::DifferentSettings({sides[side], sides[other]});
    auto name = "with " + SideName(sides, side);
    if (rows.empty() || sides.size() > 2 || !sides[side].variant.empty())
    {
        return name;
    }
    // A disk's or processor's profile sets the rest of its block.
    auto path = rows.front()[0];
    const auto& value = rows.front()[1];
    path = path.ends_with(".profile") ? path.substr(0, path.rfind('.')) : path;
    if (rows.size() > 1 && !rows.back()[0].starts_with(path + "."))
    {
        return name;
    }
    if (path == "proxy")
    {
        return value == "none" ? "without the proxy" : "with the proxy";
    }
    return value == "none" || value == "set" || value.size() > LONGEST_VALUE
               ? name
               : fmt::format("with {} {}", path, value);
}

/// @param amount empty: there was no outage
std::string
OutageStatement(const study::Criterion& criterion,
                const study::Side& side,
                const std::string& amount)
{
    if (amount.empty())
    {
        return criterion.ofOneServer ? "no API server has an outage"
                                     : criterion.noun + "s have no cluster-wide outage";
    }
    const auto affected = std::ranges::count_if(
        side.seeds, [&criterion](const Summary& run) { return criterion.figure(run) > 0.0; });
    const auto since = study::DownSince(criterion, side);
    const auto start =
        since.value_or(Duration{0}) == Duration{0} || side.seeds.front().facts.faults.empty()
            ? ""
            : " (from " + SpokenTime(*since) + " after the first fault)";
    const bool isSum = std::ranges::any_of(side.seeds, [&criterion](const Summary& run) {
        const auto outcomes = run.facts.outcomes.value_or(Outcomes{});
        return criterion.ofOneServer
                   ? criterion.figure(run) > Milliseconds(outcomes.LongestOutage())
                   : ClusterOutages(outcomes).windows.size() > 1;
    });
    const bool lacksApiServer = std::ranges::all_of(side.seeds, [&criterion](const Summary& run) {
        return run.facts.outcomes &&
               2 * Milliseconds(TotalLength(run.facts.outcomes->WithoutApiServer())) >
                   criterion.figure(run);
    });
    return (criterion.ofOneServer ? "the worst-affected API server is" : criterion.noun + "s are") +
           " unavailable for " +
           (since ? "the rest of the run" + start
                  : (study::IsLowerBound(criterion, side) ? "at least " : "") + amount +
                        (isSum ? " in total" : "")) +
           (lacksApiServer ? ", with no API server running" : "") +
           (affected < std::ssize(side.seeds)
                ? fmt::format(" (only {} of {} seeds had an outage)", affected, side.seeds.size())
                : "");
}

/// Whether an API server is down while another one runs.
bool
LosesApiServer(const study::Side& side)
{
    const auto& run = side.seeds.front();
    const auto& outcomes = run.facts.outcomes;
    return outcomes && !run.kubernetes &&
           LongestDownTime(*outcomes) > TotalLength(outcomes->WithoutApiServer());
}

/// Whether two sides have the same settings and the same results.
bool
AreTheSame(const std::vector<study::Side>& sides)
{
    return sides.size() == 2 && sides[0].scenario && sides[1].scenario &&
           study::DifferentSettings(sides).empty() &&
           std::ranges::equal(
               sides[0].seeds, sides[1].seeds, {}, &Summary::latency, &Summary::latency);
}

/// What differs from the default model: "transport message, "
std::string
ModelText(const RunFacts& facts)
{
    return (facts.accounting == Accounting::ETCD ? "" : "thesis accounting, ") +
           (facts.transport == "tcp" ? "" : "transport " + facts.transport + ", ");
}

/// The first leader of each seed, without repetitions.
std::set<std::string>
FirstLeaders(const std::vector<Summary>& runs)
{
    std::set<std::string> leaders;
    for (const auto& run : runs)
    {
        leaders.insert(run.facts.firstLeader.value_or(run.facts.leader));
    }
    return leaders;
}

bool
IsOfProgram(const study::Side& side)
{
    return side.seeds.front().facts.transport == Scenario::OWN_NETWORK;
}

/// With one seed, a difference may only show which member happened to win the first election.
std::string
ElectionCaveat(const std::vector<study::Side>& sides)
{
    std::vector<Summary> runs;
    bool elected = false;
    for (const auto& side : sides)
    {
        runs.push_back(side.seeds.front());
        elected = elected || IsOfProgram(side) || (side.scenario && side.scenario->leader.empty());
    }
    const auto leaders = FirstLeaders(runs);
    return !elected || sides.front().seeds.size() > 1 || leaders.size() < 2
               ? ""
               : fmt::format(
                     "The runs {} different leaders ({}), which alone can cause this difference{}.",
                     IsOfProgram(sides.front()) ? "had" : "elected",
                     output::Join(leaders, ", "),
                     IsOfProgram(sides.front()) ? ""
                                                : ": add --set leader=MEMBER or --replications 10");
}

/// The same failures make up less of a longer load.
std::string
LengthCaveat(const std::vector<study::Side>& sides)
{
    std::vector<double> seconds;
    for (const auto& side : sides)
    {
        if (side.scenario && side.scenario->workload.rate > 0 &&
            !side.seeds.front().facts.faults.empty())
        {
            const auto& load = side.scenario->workload;
            seconds.push_back(load.duration > Duration{0}
                                  ? ToSeconds(load.duration)
                                  : static_cast<double>(load.count) / load.rate);
        }
    }
    return seconds.empty() || std::ranges::max(seconds) < 1.2 * std::ranges::min(seconds)
               ? ""
               : "The loads differ in length, which distorts shares of failures and mean "
                 "latencies: add --duration.";
}

/// With one seed each, a difference in mean latency is in doubt if the runs' own intervals overlap.
std::string
ChanceCaveat(const study::Subject& subject, const study::Side& one, const study::Side& other)
{
    const auto& first = one.seeds.front().facts.intervals;
    const auto& second = other.seeds.front().facts.intervals;
    if (one.seeds.size() > 1 || !first || !second)
    {
        return "";
    }
    bool overlap = false;
    for (const auto& [operation, bounds] : first->latency)
    {
        if (const auto found = second->latency.find(operation);
            subject.Has(operation) && found != second->latency.end())
        {
            const auto& mean = found->second.mean;
            if (bounds.mean.high < mean.low || mean.high < bounds.mean.low)
            {
                return "";
            }
            overlap = true;
        }
    }
    return overlap
               ? fmt::format(
                     "The confidence intervals overlap, so this difference may be chance: {}.",
                     IsOfProgram(one) ? "try other values of --RngRun" : "add --replications 10")
               : "";
}

/// "a completed 219 of 300 requests per second"; empty if no seed was overloaded.
std::string
OverloadClause(const study::Side& side, const std::string& name)
{
    auto runs = side.seeds;
    std::erase_if(runs, [](const Summary& run) { return !run.facts.bottleneck; });
    if (runs.empty())
    {
        return "";
    }
    const auto [least, most] = std::ranges::minmax(runs, {}, &Summary::throughputPerSecond);
    return fmt::format("{} completed {} of {} requests per second{}",
                       name,
                       output::SpanText(output::Grouped(ThreeDigits(least.throughputPerSecond)),
                                        output::Grouped(ThreeDigits(most.throughputPerSecond))),
                       output::Grouped(ThreeDigits(least.facts.offeredPerSecond.value_or(0))),
                       side.seeds.size() > 1
                           ? fmt::format(" with {} of {} seeds", runs.size(), side.seeds.size())
                           : "");
}

class ComparisonWords
{
  public:
    explicit ComparisonWords(const std::vector<study::Side>& sides)
        : m_sides(sides),
          m_ranking(study::RankSides(sides)),
          m_told(sides.size() == 2 ? 1 : m_ranking.best),
          m_against(sides.size() == 2 ? 0 : m_ranking.worst)
    {
    }

    ComparisonAnswer Answer()
    {
        ComparisonAnswer answer{{}, m_ranking.Main(), m_ranking.best};
        if (m_sides.size() == 1)
        {
            answer.headline.sentence = Both(answer.criterion);
        }
        else if (AreTheSame(m_sides))
        {
            answer.headline.sentence = fmt::format(
                "{} and {} are the same scenario.", SideName(m_sides, 0), SideName(m_sides, 1));
        }
        else if (m_ranking.decisive)
        {
            DescribeDifference(answer);
            AddOtherSides(answer);
        }
        else
        {
            answer.headline.sentence = NoDifference(answer.criterion);
        }
        if (m_sides.size() > 1 && study::IsLowerBound(answer.criterion, m_sides[answer.best]) &&
            !study::DownSince(answer.criterion, m_sides[m_ranking.worst]))
        {
            answer.headline.Add(
                "The load ended during an outage, so it takes a longer load to rank them.");
        }
        AddOtherCriteria(answer.headline);
        if (m_ranking.decisive && !AreAlike(answer.criterion))
        {
            const auto& criterion = answer.criterion;
            const auto election = ElectionCaveat(m_sides);
            const auto chance =
                m_told != m_against && criterion.kind == CriterionKind::LATENCY
                    ? ChanceCaveat(criterion.subject, m_sides[m_told], m_sides[m_against])
                    : "";
            answer.headline.Add(election.empty() ? chance : election);
            answer.doubt = !election.empty() ? ComparisonAnswer::Doubt::ELECTION
                           : !chance.empty() ? ComparisonAnswer::Doubt::CHANCE
                                             : ComparisonAnswer::Doubt::NONE;
        }
        if (const auto seeds = m_sides[0].seeds.size(); seeds > 1)
        {
            const auto count = SpokenCount(seeds, "seed");
            answer.headline.Add(
                m_showsInterval
                    ? "These are means over " + count + ", with 95 % confidence intervals."
                    : "Over " + count +
                          ", the 95 % confidence intervals are smaller than the last digit shown.");
        }
        return answer;
    }

  private:
    std::optional<MeanInterval> Mean(const study::Criterion& criterion, std::size_t side) const
    {
        return study::MeanOf(m_sides[side].seeds, criterion.figure);
    }

    /// "2.14 ± 0.03": three digits, and the interval if it shows in them.
    std::string PlusMinus(const MeanInterval& value, double unit = 1)
    {
        const auto mean = value.mean / unit;
        const int decimals = mean >= 100 ? 0 : mean >= 10 ? 1 : mean >= 1 ? 2 : 3;
        const auto half = value.count > 1 ? TrimmedNumber(value.halfWidth / unit, decimals) : "0";
        m_showsInterval = m_showsInterval || half != "0";
        return TrimmedNumber(mean, decimals) + (half == "0" ? "" : " ± " + half);
    }

    std::string Amount(const study::Criterion& criterion, const MeanInterval& value)
    {
        const bool isCount = criterion.kind == CriterionKind::LOST ||
                             criterion.kind == CriterionKind::KUBERNETES_COUNT;
        return isCount                                   ? PlusMinus(value)
               : criterion.kind == CriterionKind::FAILED ? PlusMinus(value) + " %"
               : value.mean >= 1000                      ? PlusMinus(value, 1000) + " s"
                                                         : PlusMinus(value) + " ms";
    }

    /// "writes are unavailable for 1.6 s"
    std::string Statement(const study::Criterion& criterion, std::size_t side)
    {
        const auto value = Mean(criterion, side);
        const auto amount = value ? Amount(criterion, *value) : "";
        const bool none = !value || value->mean == 0;
        const auto* butDown =
            LosesApiServer(m_sides[side]) && !std::ranges::all_of(m_sides, LosesApiServer)
                ? ", but an API server is down"
                : "";
        switch (criterion.kind)
        {
        case CriterionKind::LOST:
            return none ? "no acknowledged write is lost"
                        : amount + " of the acknowledged writes are lost";
        case CriterionKind::RELEASES:
            return criterion.noun + (value ? " takes " + amount : " fails");
        case CriterionKind::OUTAGE:
            return OutageStatement(criterion, m_sides[side], none ? "" : amount) +
                   (criterion.ofOneServer ? butDown : "");
        case CriterionKind::KUBERNETES_TIME:
        case CriterionKind::KUBERNETES_COUNT:
            return criterion.noun + (none ? " is zero"
                                     : study::IsLowerBound(criterion, m_sides[side])
                                         ? " is at least " + amount
                                         : " is " + amount);
        case CriterionKind::FAILED:
            return (none ? "no request fails" : amount + " of the requests fail") + butDown;
        default:
            return value ? fmt::format("mean {} latency is {}{}", criterion.noun, amount, butDown)
                         : "no request succeeds";
        }
    }

    bool AreAlike(const study::Criterion& criterion)
    {
        return Statement(criterion, m_told) == Statement(criterion, m_against);
    }

    /// "With a, CLAUSE."
    std::string With(std::size_t side, const std::string& clause) const
    {
        return fmt::format(
            "{}, {}.",
            Capitalized(SideMark(m_sides, side, side == m_told ? m_against : m_told)),
            clause);
    }

    /// "With a, writes are unavailable for 1.6 s. With b, writes have no cluster-wide outage."
    std::string Both(const study::Criterion& criterion)
    {
        const auto a = Statement(criterion, m_told);
        const auto b = Statement(criterion, m_against);
        return m_told == m_against             ? Capitalized(a) + "."
               : a == b && m_sides.size() == 2 ? "In both cases, " + a + "."
                                               : With(m_told, a) + " " + With(m_against, b);
    }

    void DescribeDifference(ComparisonAnswer& answer)
    {
        const auto& criterion = answer.criterion;
        const auto slower = m_told == answer.best ? m_against : m_told;
        const auto ratio =
            study::RatioOf(m_sides[slower].seeds, m_sides[answer.best].seeds, criterion.figure);
        // The mean latency falls when a distant API server stops sending, but nothing is faster.
        const bool comparable =
            LosesApiServer(m_sides[slower]) == LosesApiServer(m_sides[answer.best]);
        if (ratio && comparable && criterion.IsSpeed())
        {
            DescribeSpeed(answer, *ratio);
            if (study::OnlyAddsProxy(m_sides, answer.best, slower) &&
                m_sides[answer.best].scenario->proxy->targetPolicy.name == "leader")
            {
                answer.headline.Add("The proxy sends each request to the leader, so no follower "
                                    "has to forward it.");
            }
        }
        else if (ratio && criterion.kind == CriterionKind::OUTAGE && m_sides.size() == 2 &&
                 !study::DownSince(criterion, m_sides[m_ranking.worst]) &&
                 !study::IsLowerBound(criterion, m_sides[m_against]) && comparable)
        {
            answer.headline = {With(m_told,
                                    Statement(criterion, m_told) + " instead of " +
                                        Amount(criterion, *Mean(criterion, m_against)))};
        }
        else if (m_sides.size() == 2 && AreAlike(criterion))
        {
            answer.headline = {Both(criterion)};
        }
        else
        {
            // A side that stays down is the main result.
            const bool swaps =
                m_against == m_ranking.worst && study::DownSince(criterion, m_sides[m_against]);
            const auto first = swaps ? m_against : m_told;
            const auto second = swaps ? m_told : m_against;
            answer.headline = {With(first, Statement(criterion, first)),
                               With(second, Statement(criterion, second))};
        }
    }

    void DescribeSpeed(ComparisonAnswer& answer, const MeanInterval& ratio)
    {
        const auto& criterion = answer.criterion;
        const bool better = m_told == answer.best;
        const bool many = criterion.kind == CriterionKind::LATENCY;
        const auto* verb = better ? (many ? "s are " : " is ") : (many ? "s take " : " takes ");
        answer.shortFactor = PlusMinus(ratio) + " times";
        answer.factor = answer.shortFactor + (better ? " as fast" : " as long");
        const auto than = m_sides.size() > 2 ? " as with " + SideName(m_sides, m_against) : "";
        answer.headline = {With(m_told, criterion.noun + verb + answer.factor + than),
                           fmt::format("{} {} instead of {}.",
                                       many ? "Mean latency is" : "It takes",
                                       Amount(criterion, *Mean(criterion, m_told)),
                                       Amount(criterion, *Mean(criterion, m_against)))};
    }

    std::string NoDifference(const study::Criterion& criterion)
    {
        const auto all = m_sides.size() == 2 ? SideName(m_sides, 0) + " and " + SideName(m_sides, 1)
                                             : "the " + SpokenCount(m_sides.size(), "scenario");
        return Mean(criterion, 0) ? "There is no clear difference between " + all + "."
                                  : fmt::format("With {}, {}.", all, Statement(criterion, 0));
    }

    /// Those between the best and the worst. More than a few are easier to read in the table.
    void AddOtherSides(ComparisonAnswer& answer)
    {
        constexpr std::size_t FEW = 4;
        for (std::size_t side = 0; side < m_sides.size() && m_sides.size() <= FEW; ++side)
        {
            if (side != m_told && side != m_against)
            {
                answer.headline.Add(With(side, Statement(answer.criterion, side)));
            }
        }
    }

    /// Losing an API server altogether can look better than one that keeps failing.
    std::string DownCaveat() const
    {
        std::vector<std::string> names;
        for (std::size_t side = 0; side < m_sides.size(); ++side)
        {
            if (LosesApiServer(m_sides[side]))
            {
                names.push_back(SideName(m_sides, side));
            }
        }
        return names.empty()
                   ? ""
                   : fmt::format(
                         "With {}, an API server is down and sends no requests, "
                         "so it adds nothing to the outages, failures or latencies meanwhile.",
                         SpokenList(names));
    }

    void AddOtherCriteria(Headline& headline)
    {
        const auto& criteria = m_ranking.criteria;
        // Beside trouble, a mean latency misleads: it is that of the timeouts.
        const bool misleads = criteria.size() > 1 && criteria.back().kind == CriterionKind::LATENCY;
        const auto count = criteria.size() - (misleads ? 1 : 0);
        headline.Add(m_ranking.decisive == count ? "This includes requests that timed out." : "");
        headline.Add(DownCaveat());
        headline.Add(LengthCaveat(m_sides));
        for (std::size_t i = 0; i < count; ++i)
        {
            headline.Add(m_ranking.decisive == i ? "" : Both(criteria[i]));
        }
    }

    const std::vector<study::Side>& m_sides;
    study::Ranking m_ranking;
    std::size_t m_told;    //!< The side that the sentence is about.
    std::size_t m_against; //!< The one that it is set against.
    bool m_showsInterval = false;
};

} // namespace

std::string
RunLabel(std::size_t run)
{
    std::string label = "[";
    label += std::to_string(run + 1);
    return label += "]";
}

std::string
SettingText(const RunFacts& facts)
{
    const auto& leader = facts.firstLeader ? *facts.firstLeader : facts.leader;
    return ModelText(facts) + "leader " + (leader.empty() ? "none" : leader);
}

std::string
SettingTextOfSeeds(const std::vector<Summary>& seeds)
{
    const auto& first = seeds.front().facts;
    return FirstLeaders(seeds).size() > 1 ? ModelText(first) + "leader depends on the seed"
                                          : SettingText(first);
}

std::string
SideName(const std::vector<study::Side>& sides, std::size_t side)
{
    if (!sides[side].variant.empty())
    {
        return sides[side].variant;
    }
    const auto& name = sides[side].seeds.front().facts.scenario;
    const auto same = std::count_if(sides.begin(), sides.end(), [&name](const auto& each) {
        return each.seeds.front().facts.scenario == name;
    });
    return same > 1 ? RunLabel(side) + " " + name : name;
}

std::string
EventLabel(const std::string& name)
{
    static const std::map<std::string, std::string> labels = {
        {"writes interrupted, s", "total write outage, s"},
        {"longest interruption of writes, s", "longest write outage, s"},
        {"all requests interrupted, s", "total outage of all requests, s"},
        {"changes of the leader", "leader changes"},
        {"without a leader, s", "time without a leader, s"},
        {"age of serializable reads, up to s", "max staleness of serializable reads, s"},
        {"price per million requests, $", "cost per million requests, $"}};
    const auto label = labels.find(name);
    return label == labels.end() ? name : label->second;
}

ComparisonAnswer
AnswerComparison(const std::vector<study::Side>& sides)
{
    auto answer = ComparisonWords(sides).Answer();
    const auto overloads = output::Join(sides, "; ", [&sides](const study::Side& side) {
        return OverloadClause(side,
                              SideName(sides, static_cast<std::size_t>(&side - sides.data())));
    });
    if (!overloads.empty())
    {
        answer.headline = {
            "Overloaded: " + overloads + ".",
            "Latency then grows with the length of the run, so it cannot be compared."};
    }
    return answer;
}

} // namespace etcdlab::report
