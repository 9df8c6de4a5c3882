// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-verdict.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"
#include "analysis/report/verdict-words.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-view.h"

#include <algorithm>
#include <utility>

namespace etcdlab::report
{

namespace
{

/// More stretches with a verdict of their own are counted instead of listed.
constexpr std::size_t MOST_STRETCHES = 6;

/// The variants under one choice of the other parameters.
struct SweepCase
{
    std::string value; //!< On the axis, which is the other parameter with the most values.
    std::string rest;  //!< The choice of the remaining ones.
    ComparisonAnswer answer;
    std::string mark = {}; //!< Of the second of two variants.
    /// For each metric whose curves may cross: the outcome, and "60 ms instead of 31 ms".
    std::vector<std::pair<study::Contrast::Outcome, std::string>> curves = {};
};

class SweepCases
{
  public:
    SweepCases(const study::ReportedSweep& sweep,
               std::size_t parameter,
               const study::DecidingMetric& by)
        : m_curves(
              {by.value_or(study::ColumnMetric(sweep, 0)), study::MetricNamed("request_mean_ms")})
    {
        auto others = study::IndependentParameters(sweep);
        std::erase(others, parameter);
        const auto axis =
            others.empty() ? parameter : std::ranges::max(others, {}, [&sweep](auto each) {
                return std::pair(study::IsNumericParameter(sweep, each),
                                 study::DistinctValues(sweep, each).size());
            });
        m_axis = others.empty() ? "" : study::ParameterName(sweep, axis);
        m_isNumeric = study::IsNumericParameter(sweep, axis);
        const auto view = study::ViewOfMetric(sweep, 0);
        auto groups = study::PointsBy(view, others);
        std::erase(others, axis);
        std::ranges::stable_sort(groups, {}, [&](const auto& group) {
            const auto& point = *group.second.front();
            return std::pair(study::ChoiceText(view, point, others),
                             m_isNumeric ? point.values[axis].template get<double>() : 0);
        });
        for (auto& [choice, points] : groups)
        {
            const auto& first = *points.front();
            std::erase_if(points, [](const auto* point) { return point->failed > 0; });
            Add({study::ParameterValue(first, axis), study::ChoiceText(view, first, others), {}},
                study::ContendersAt(sweep, points, {parameter}),
                by);
        }
        m_isComplete = m_cases.size() == groups.size();
    }

    std::optional<Headline> Tell() const
    {
        if (m_cases.empty() || m_axis.empty())
        {
            return m_cases.empty() ? std::nullopt : std::optional(m_cases.front().answer.headline);
        }
        auto sentences = Crossovers();
        std::ranges::move(Verdicts(), std::back_inserter(sentences));
        const auto first = std::exchange(sentences.front(), "");
        return Headline{first, output::Join(sentences, "\n")};
    }

  private:
    void Add(SweepCase one,
             const std::vector<study::Contender>& all,
             const study::DecidingMetric& by)
    {
        const auto isComparable = [&all](const study::Contender& each) {
            return !each.runs.begin()->second.facts.version.empty() &&
                   study::HaveSameLoad(all.front().runs, each.runs);
        };
        if (all.size() < 2 || (!by && !std::ranges::all_of(all, isComparable)))
        {
            return;
        }
        one.answer = AnswerComparison(all, by);
        one.mark = all.back().mark;
        for (const auto& metric : m_curves)
        {
            one.curves.emplace_back(
                all.size() == 2 ? study::ContrastOf(all[0].runs, all[1].runs, metric).outcome
                                : study::Contrast::NOT_COMPARABLE,
                MetricValue(metric, all[1].runs) + " instead of " +
                    MetricValue(metric, all[0].runs));
        }
        m_cases.push_back(std::move(one));
    }

    /// "reads=1 to 9, leader=e2"
    std::string Place(const SweepCase& first, const SweepCase& last) const
    {
        return fmt::format("{}={}{}",
                           m_axis,
                           output::SpanText(first.value, last.value),
                           first.rest.empty() ? "" : ", " + first.rest);
    }

    /// Of the first metric that has any: between the nearest values at which the variants clearly differ.
    std::vector<std::string> Crossovers() const
    {
        std::vector<std::string> sentences;
        for (std::size_t i = 0; m_isNumeric && i < m_curves.size() && sentences.empty(); ++i)
        {
            const SweepCase* last = nullptr;
            for (const auto& next : m_cases)
            {
                const auto& [outcome, values] = next.curves[i];
                if (outcome != study::Contrast::BETTER && outcome != study::Contrast::WORSE)
                {
                    continue;
                }
                if (last != nullptr && last->rest == next.rest && last->curves[i].first != outcome)
                {
                    sentences.push_back(
                        fmt::format("Crossover at {}: {}, {} {} at {}, but {} at {}.",
                                    Place(*last, next),
                                    next.mark,
                                    m_curves[i].clause,
                                    last->curves[i].second,
                                    last->value,
                                    values,
                                    next.value));
                }
                last = &next;
            }
        }
        return 2 * sentences.size() > MOST_STRETCHES ? std::vector<std::string>() : sentences;
    }

    std::vector<std::string> Verdicts() const
    {
        std::map<std::string, std::size_t> counts;
        std::vector<std::string> stretches;
        for (auto first = m_cases.begin(), end = first; first != m_cases.end(); first = end)
        {
            end = std::find_if(first + 1, m_cases.end(), [&](const SweepCase& each) {
                return !m_isNumeric || each.rest != first->rest ||
                       each.answer.brief != first->answer.brief;
            });
            counts[first->answer.brief] += end - first;
            stretches.push_back(
                fmt::format("- At {}, {}.", Place(*first, end[-1]), first->answer.brief));
        }
        const auto& last = m_cases.back();
        if (counts.size() == 1)
        {
            const auto& example = last.answer.headline.sentence;
            return {fmt::format("{}{}, {}.",
                                last.rest.empty() ? "At every " + m_axis : "In every case",
                                m_isComplete ? "" : " that has results",
                                last.answer.brief),
                    fmt::format(
                        "{} (at {}).", example.substr(0, example.size() - 1), Place(last, last)),
                    last.answer.headline.why};
        }
        if (stretches.size() > MOST_STRETCHES)
        {
            stretches.clear();
            for (const auto& [brief, count] : counts)
            {
                stretches.push_back(
                    fmt::format("- In {} of {} cases, {}.", count, m_cases.size(), brief));
            }
        }
        const bool isSame = std::ranges::all_of(m_cases, [&last](const SweepCase& each) {
            return each.answer.kind == last.answer.kind &&
                   each.answer.unbeaten == last.answer.unbeaten;
        });
        stretches.insert(stretches.begin(),
                         fmt::format("The verdict {} with {}.",
                                     isSame ? "stays the same, but its reasons change" : "changes",
                                     last.rest.empty() ? m_axis : "the other parameters"));
        return stretches;
    }

    std::vector<study::MetricInfo> m_curves;
    std::string m_axis; //!< Empty if there is no other parameter.
    bool m_isNumeric = false;
    bool m_isComplete = false;
    std::vector<SweepCase> m_cases;
};

} // namespace

std::optional<Headline>
SweepVerdict(const study::ReportedSweep& sweep,
             std::size_t parameter,
             const study::DecidingMetric& by)
{
    return SweepCases(study::InWrittenOrder(sweep), parameter, by).Tell();
}

} // namespace etcdlab::report
