// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/review-headline.h"

#include "analysis/output/text.h"
#include "analysis/report/review/review-words.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

using study::Contrast;
using LayoutList = std::vector<std::size_t>;

std::string
Badge(std::size_t layout)
{
    return LAYOUT_MARK + LayoutLetter(layout);
}

std::string
Badges(LayoutList layouts)
{
    std::ranges::sort(layouts);
    std::vector<std::string> badges;
    std::ranges::transform(layouts, std::back_inserter(badges), Badge);
    return SpokenList(badges);
}

/// The first score with this outcome. As in the table of metrics, latency comes after availability.
std::string
Advantage(study::Verdict verdict, Contrast::Outcome outcome)
{
    const auto isLatency = [](const Contrast& each) {
        return each.metric->source == study::MetricSource::LATENCY;
    };
    std::ranges::stable_sort(verdict.contrasts, {}, isLatency);
    const auto& first = *verdict.First(outcome);
    return first.metric->advantage + (isLatency(first) && !study::IsOfHealthyCluster(*first.metric)
                                          ? " in the worst case"
                                          : "");
}

class ReviewVerdict
{
  public:
    ReviewVerdict(const study::Review& review, const study::Scorecard& card)
        : m_review(review),
          m_card(card),
          m_all(Those([](auto) { return true; }))
    {
    }

    Headline Say() const
    {
        const auto good = Those([this](auto i) { return m_card.MeetsObjectives(i); });
        Headline headline{!m_review.objectives.empty() ? Compliance(good)
                          : m_all.size() > 1           ? Ranking(m_all)
                                                       : Alone()};
        headline.Add(Overloads());
        const auto weaknesses = Weaknesses();
        headline.Add(!weaknesses.empty() || m_all.size() == 1
                         ? weaknesses
                         : Everyone() + " survive every single failure.");
        headline.Add(Misses());
        headline.Add(good.size() > 1 && !m_review.objectives.empty() ? Ranking(good) : "");
        headline.Add(good.empty() ? "" : Price(Unbeaten(good).front()));
        headline.Add(Premises());
        return headline;
    }

  private:
    template <class Holds>
    LayoutList Those(Holds holds) const
    {
        LayoutList those;
        for (std::size_t i = 0; i < m_review.layouts.size(); ++i)
        {
            those.insert(those.end(), holds(i) ? 1 : 0, i);
        }
        return those;
    }

    std::string Named(std::size_t layout) const
    {
        return Badge(layout) + " (" + output::Join(LayoutNames(m_review)[layout], " ") + ")";
    }

    std::string Everyone() const
    {
        return m_all.size() == 2 ? "Both variants" : "All variants";
    }

    /// 0 if the review has no such score.
    double ValueOf(std::size_t layout, const char* metric) const
    {
        const auto& readings = m_card.layouts[layout].scores.at(0).byPath;
        return readings.contains(metric) ? readings.at(metric).value : 0;
    }

    /// The safest comes first.
    LayoutList Unbeaten(const LayoutList& among) const
    {
        auto unbeaten = among;
        std::erase_if(unbeaten, [&](auto i) {
            return std::ranges::any_of(among, [&](auto other) {
                return m_card.Compare(i, other).kind == study::Verdict::BETTER;
            });
        });
        unbeaten = unbeaten.empty() ? among : unbeaten;
        std::ranges::stable_sort(unbeaten, {}, [this](auto i) {
            return std::tuple(-ValueOf(i, study::SINGLES_SURVIVED),
                              ValueOf(i, study::DOWNTIME),
                              -ValueOf(i, study::DOUBLES_SURVIVED));
        });
        return unbeaten;
    }

    /// What decides the verdict, although the user may not have meant it.
    std::string Premises() const
    {
        const auto unplaced = Those([this](auto i) {
            const auto& topology = m_review.layouts[i].scenario.topology;
            return std::ranges::any_of(topology.members, [&topology](const auto& member) {
                return topology.SiteOf(member).empty();
            });
        });
        const auto load = [this](auto i) {
            const auto& scenario = m_review.layouts[i].scenario;
            return ThreeDigits(scenario.workload.rate *
                               static_cast<double>(scenario.ClientNodes().size()));
        };
        Headline premises;
        premises.Add(unplaced.empty()
                         ? ""
                         : "In " + Badges(unplaced) +
                               ", each member without a site counts as a region of its own.");
        premises.Add(Those([&load](auto i) { return load(i) != load(0); }).empty()
                         ? ""
                         : "The load differs, which also affects latency.");
        return premises.why;
    }

    std::string Overloads() const
    {
        return output::Join(m_all, " ", [this](auto i) {
            const auto& layout = m_review.layouts[i];
            const auto& healthy = layout.healthy.trials;
            const auto isOverloaded = [&layout](auto trial) {
                return std::ranges::any_of(
                    layout.trials[trial].effect.readings, [](const auto& each) {
                        return each.second.unbounded == Unbounded::OVERLOADED;
                    });
            };
            const auto first = std::ranges::find_if(healthy, isOverloaded);
            if (first == healthy.end())
            {
                return std::string();
            }
            const auto& leader = layout.trials[*first].leader;
            const bool withEverySeed = std::ranges::all_of(healthy, [&](auto trial) {
                return layout.trials[trial].leader != leader || isOverloaded(trial);
            });
            const auto when = withEverySeed ? LeaderClause(layout, leader) : ", with some seeds";
            return fmt::format("{} is overloaded even without a failure{}.",
                               Badges({i}),
                               std::ranges::all_of(healthy, isOverloaded) ? "" : when);
        });
    }

    /// Layouts with the same one share a sentence.
    std::string Weaknesses() const
    {
        return output::Join(m_all, " ", [this](auto layout) {
            const auto same = Those([&](auto i) { return Weakness(i) == Weakness(layout); });
            return Weakness(layout).empty() || layout != same.front()
                       ? ""
                       : (same.size() > 1 ? "Each of " : "") + Badges(same) + Weakness(layout);
        });
    }

    std::string Alone() const
    {
        return fmt::format("Variant {} survives {} of {} kinds of single failure.",
                           Named(0),
                           ValueOf(0, study::SINGLES_SURVIVED),
                           +study::FailureKind::SINGLES);
    }

    std::string Compliance(const LayoutList& good) const
    {
        const auto count = m_review.objectives.size();
        const auto what = count == 1   ? "the objective"
                          : count == 2 ? "both objectives"
                                       : fmt::format("all {} objectives", count);
        if (m_all.size() == 1)
        {
            const auto missed = std::ranges::count_if(
                m_card.scores, [](const auto& score) { return score.IsMissedBy(0); });
            return fmt::format("Variant {} {} {}.",
                               Named(0),
                               missed == 0 ? "meets" : "misses",
                               missed == 0 || count == 1
                                   ? what
                                   : fmt::format("{} of {} objectives", missed, count));
        }
        return good.empty()       ? "No variant meets " + what + "."
               : good.size() == 1 ? "Only one variant meets " + what + ": " + Named(good[0]) + "."
                                  : (good == m_all ? Everyone() : "Variants " + Badges(good)) +
                                        " meet " + what + ".";
    }

    std::string Ranking(const LayoutList& among) const
    {
        const auto unbeaten = Unbeaten(among);
        const auto safest = unbeaten.front();
        for (const auto rival : unbeaten)
        {
            if (const auto verdict = m_card.Compare(rival, safest);
                verdict.kind == study::Verdict::TRADE_OFF)
            {
                return fmt::format("With {}, {}, but with {}, {}.",
                                   Named(rival),
                                   Advantage(verdict, Contrast::WORSE),
                                   Named(safest),
                                   Advantage(verdict, Contrast::BETTER));
            }
        }
        if (unbeaten.size() > 1 && unbeaten.size() < among.size())
        {
            return "Only " + Badges(unbeaten) + " are unbeaten.";
        }
        for (const auto other : among)
        {
            if (const auto verdict = m_card.Compare(other, safest);
                verdict.kind == study::Verdict::BETTER)
            {
                return fmt::format("With {}{}, {}, and no score is clearly worse.",
                                   Named(safest),
                                   m_all.size() > 2 ? " rather than " + Badge(other) : "",
                                   Advantage(verdict, Contrast::BETTER));
            }
        }
        return "No score differs clearly between " + Badges(among) + ".";
    }

    /// The worst single failure after which writes do not resume is always named, whatever the objectives are.
    std::string Weakness(std::size_t index) const
    {
        using enum study::FailureEffect::Outcome;
        const auto& layout = m_review.layouts[index];
        for (const auto& [outcome, words] :
             {std::pair{NO_QUORUM, "loses its quorum"},
              {NO_LEADER, "elects no leader"},
              {NO_API_SERVER, "loses all API servers or their path to the leader"},
              {OVERLOADED, "cannot serve its load"},
              {UNSTABLE, "has repeated outages"}})
        {
            for (std::size_t kind = 0; kind < study::FailureKind::SINGLES; ++kind)
            {
                const auto worst = m_card.layouts[index].cells[kind].worst;
                if (worst && layout.trials[*worst].effect.outcome == outcome)
                {
                    const auto& trial = layout.trials[*worst];
                    return fmt::format(" {} if {}{}.",
                                       words,
                                       FailuresClause(layout, trial.failures),
                                       outcome == NO_QUORUM || trial.effect.running == 0
                                           ? ""
                                           : LeaderClause(layout, trial.leader));
                }
            }
        }
        return "";
    }

    /// Weakness has said why a layout misses SINGLES_SURVIVED.
    std::string Misses() const
    {
        Headline misses;
        for (const auto& score : m_card.scores)
        {
            const auto say = [&](const char* one, const char* several, const LayoutList& layouts) {
                misses.Add(layouts.empty() ? ""
                                           : fmt::format(R"({} {} "{}".)",
                                                         Badges(layouts),
                                                         layouts.size() == 1 ? one : several,
                                                         score.metric.label));
            };
            if (score.objective && score.metric.name != study::SINGLES_SURVIVED)
            {
                say("misses", "miss", Those([&](auto i) {
                        return score.values[i].worst && score.IsMissedBy(i);
                    }));
                const bool needsRates = study::IsDowntime(score.metric) &&
                                        m_review.layouts.front().scenario.failureRates.empty();
                say(needsRates ? "needs failure rates for" : "has no run that measures",
                    needsRates ? "need failure rates for" : "have no run that measures",
                    Those([&](auto i) { return !score.values[i].worst; }));
            }
        }
        return misses.why;
    }

    /// The first score is the healthy latency.
    std::string Price(std::size_t layout) const
    {
        const auto& [metric, objective, values] = m_card.scores.front();
        const auto faster = Those([&](auto i) {
            return m_card.IsBest(i, 0) &&
                   m_card.Compare(layout, i).contrasts[0].outcome == Contrast::BETTER;
        });
        return faster.empty() || metric.source != study::MetricSource::LATENCY
                   ? ""
                   : fmt::format("The price of {} is latency: {}, against {} with {}.",
                                 Badge(layout),
                                 ScoreText(metric, values[layout].mean.value()),
                                 ScoreText(metric, values[faster[0]].mean.value()),
                                 Badge(faster[0]));
    }

    const study::Review& m_review;
    const study::Scorecard& m_card;
    LayoutList m_all;
};

} // namespace

std::vector<std::array<std::string, 2>>
LayoutNames(const study::Review& review)
{
    std::vector<std::array<std::string, 2>> names;
    if (!review.layouts.front().input.name.empty())
    {
        for (const auto& layout : review.layouts)
        {
            names.push_back({layout.input.name, ""});
        }
        return names;
    }
    const bool hasRegions = std::ranges::any_of(
        review.layouts, [](const auto& each) { return !each.scenario.topology.regions.empty(); });
    std::vector<std::array<std::string, 2>> ofScenarios;
    for (const auto& layout : review.layouts)
    {
        const auto& topology = layout.scenario.topology;
        std::set<std::string> domains;
        for (const auto& member : topology.members)
        {
            const auto region = study::RegionOf(layout.scenario, topology.SiteOf(member));
            domains.insert(region.empty() ? topology.SiteOf(member) : region);
        }
        names.push_back(
            {SpokenCount(topology.members.size(), "member"),
             domains.contains("")
                 ? ""
                 : "in " + SpokenCount(domains.size(), hasRegions ? "region" : "site")});
        ofScenarios.push_back({layout.scenario.name, ""});
    }
    const auto unplaced = std::ranges::count(names, "", [](const auto& name) { return name[1]; });
    return (unplaced == 0 || unplaced == std::ssize(names)) &&
                   std::set(names.begin(), names.end()).size() == names.size()
               ? names
               : ofScenarios;
}

Headline
ReviewHeadline(const study::Review& review, const study::Scorecard& card)
{
    return ReviewVerdict(review, card).Say();
}

} // namespace etcdlab::report
