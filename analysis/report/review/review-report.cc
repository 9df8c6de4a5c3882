// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/review-report.h"

#include "analysis/output/text.h"
#include "analysis/report/run/reported-run.h"
#include "model/base/contains.h"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>

namespace etcdlab::report
{

namespace
{

using ReviewNode = nlohmann::ordered_json;

std::string
WordsAt(const ReviewNode& object, const char* key)
{
    return object.at(key);
}

/// Some first cells, and then one for each item.
std::vector<std::string>
RowAcross(std::vector<std::string> row,
          const ReviewNode& items,
          const std::function<std::string(const ReviewNode&)>& text)
{
    std::ranges::transform(items, std::back_inserter(row), text);
    return row;
}

bool
IsPercentile(const ReviewNode& value)
{
    return value.contains("percentile_of");
}

std::string
ScoreCell(const ReviewNode& value)
{
    constexpr std::size_t BEFORE_VERDICT = 11;
    const auto text = WordsAt(value, "text") + (value.at("if_survived").get<bool>() ? "*" : "") +
                      (IsPercentile(value) ? " p90" : "");
    return value.contains("met")
               ? Padded(text, BEFORE_VERDICT) + (value.at("met").get<bool>() ? " pass" : " FAIL")
               : text;
}

/// A further line of a row of the matrix, if any of its failures evicts pods.
void
AddEvictions(const std::vector<std::string>& begin, const ReviewNode& cells, Rows& rows)
{
    const auto podsOf = [](const ReviewNode& cell) {
        return cell.value<std::uint64_t>("pods_evicted", 0);
    };
    if (std::ranges::any_of(cells, podsOf))
    {
        rows.push_back(RowAcross(begin, cells, [&podsOf](const ReviewNode& cell) {
            return podsOf(cell) > 0 ? SpokenCount(podsOf(cell), "pod") + " evicted" : "";
        }));
    }
}

/// The scorecard and the matrix are one table, so that a layout reads down one column.
Part
ScoresAndMatrix(const ReviewNode& review, bool details)
{
    const auto& layouts = review.at("layouts");
    const bool hasObjectives = layouts.at(0).contains("meets");
    const auto begin = [hasObjectives](const std::string& label,
                                       const std::string& objective = "") {
        return hasObjectives ? std::vector{label, objective} : std::vector{label};
    };
    Rows rows = {RowAcross(begin(""),
                           layouts,
                           [](const ReviewNode& each) {
                               return WordsAt(each, "letter") + ": " +
                                      each.at("name_parts").at(0).get<std::string>();
                           }),
                 RowAcross(begin("", "objective"), layouts, [](const ReviewNode& each) {
                     return each.at("name_parts").at(1).get<std::string>();
                 })};
    bool hasStar = false;
    bool hasPercentile = false;
    for (const auto& score : review.at("scores"))
    {
        rows.push_back(RowAcross(
            begin(score.at("label"), score.at("objective")), score.at("values"), ScoreCell));
        hasStar |= std::ranges::any_of(score.at("values"), [](const ReviewNode& each) {
            return each.at("if_survived").get<bool>();
        });
        hasPercentile |= std::ranges::any_of(score.at("values"), IsPercentile);
        auto ranges = RowAcross(begin("  depending on the leader"),
                                score.at("values"),
                                [](const ReviewNode& each) { return each.value("by_leader", ""); });
        if (std::ranges::any_of(score.at("values"),
                                [](const auto& each) { return each.contains("by_leader"); }))
        {
            rows.push_back(std::move(ranges));
        }
    }
    for (const bool doubles : details ? std::vector{false, true} : std::vector{false})
    {
        rows.emplace_back(rows.front().size());
        rows.emplace_back(rows.front().size()).front() =
            doubles ? "Double failures, worst case:" : "Single failures, worst case:";
        for (const auto& kind : review.at("failures"))
        {
            if (kind.at("double") == doubles)
            {
                rows.push_back(RowAcross(
                    begin(kind.at("label")), kind.at("cells"), [doubles](const ReviewNode& cell) {
                        return doubles && !WordsAt(cell, "note").empty()
                                   ? "lost " + WordsAt(cell, "note")
                                   : WordsAt(cell, "brief");
                    }));
                AddEvictions(begin(""), kind.at("cells"), rows);
            }
        }
    }
    return Indented(ColumnsPart(
        rows,
        rows.front().size(),
        fmt::format("\n\"Cut off\" counts API servers that run but cannot reach the leader.\n{}{}",
                    hasStar ? "* Only over the failures that this variant survives.\n" : "",
                    hasPercentile ? "p90: the 90th percentile of repeated runs.\n" : "")));
}

/// @param most how many of each layout's largest terms get a row
Part
DowntimeTable(const ReviewNode& layouts, std::size_t most)
{
    std::vector<std::string> causes;
    for (std::size_t rank = 0; rank < most; ++rank)
    {
        for (const auto& layout : layouts)
        {
            const auto terms = layout.value("downtime", ReviewNode());
            if (rank < terms.size() && !Contains(causes, WordsAt(terms[rank], "cause")))
            {
                causes.push_back(WordsAt(terms[rank], "cause"));
            }
        }
    }
    Rows rows = {RowAcross({"Largest causes of API downtime, min per year"},
                           layouts,
                           [](const auto& each) { return WordsAt(each, "letter"); })};
    for (const auto& cause : causes)
    {
        rows.push_back(RowAcross({cause}, layouts, [&cause](const ReviewNode& layout) {
            const auto terms = layout.value("downtime", ReviewNode());
            const auto term = std::ranges::find(
                terms, cause, [](const auto& each) { return WordsAt(each, "cause"); });
            return term == terms.end() ? "-" : FixedNumber(term->at("minutes"), 2);
        }));
    }
    return Indented(ColumnsPart(rows));
}

Part
RatesTable(const ReviewNode& review)
{
    const auto& layouts = review.at("layouts");
    Rows rows = {RowAcross({"Failures per year of each target, and repair time"},
                           layouts,
                           [](const auto& each) { return WordsAt(each, "letter"); })};
    for (const auto& kind : review.at("failures"))
    {
        if (const auto name = WordsAt(kind, "name");
            layouts.at(0).at("failure_rates").contains(name))
        {
            rows.push_back(
                RowAcross({WordsAt(kind, "label")}, layouts, [&name](const ReviewNode& layout) {
                    const auto& rate = layout.at("failure_rates").at(name);
                    return ThreeDigits(rate.at("per_year")) + " per year, " +
                           output::LongTimeText(rate.at("repair_s"), 0);
                }));
        }
    }
    return ColumnsPart(rows);
}

Part
RunsWithCommands(const ReviewNode& review)
{
    std::string text;
    for (std::size_t layout = 0; layout < review.at("layouts").size(); ++layout)
    {
        for (const auto& run : review.at("runs"))
        {
            if (run.at("layout") == layout)
            {
                text += fmt::format("{}: {}. {}\n    {}\n",
                                    WordsAt(review.at("layouts").at(layout), "letter"),
                                    WordsAt(run, "title"),
                                    WordsAt(run, "text"),
                                    WordsAt(run, "command"));
            }
        }
    }
    return TextPart(text);
}

} // namespace

Document
ReviewDocument(const nlohmann::ordered_json& review, bool details)
{
    return {
        .headline = {review.at("answer"), review.at("why")},
        .warnings =
            RowAcross({},
                      review.at("warnings"),
                      [](const ReviewNode& each) { return "Warning: " + each.get<std::string>(); }),
        .parts = {ScoresAndMatrix(review, details),
                  DowntimeTable(review.at("layouts"), details ? review.at("failures").size() : 2),
                  details ? RunsWithCommands(review) : Part()}};
}

Document
ReviewReport(nlohmann::ordered_json review)
{
    Document report{.headline = {review.at("answer"), review.at("why")}};
    for (auto& layout : review.at("layouts"))
    {
        const auto file = WordsAt(layout, "file");
        layout["file"] = PathForOthers(file).string();
        for (auto& run : review.at("runs"))
        {
            run["command"] = boost::replace_first_copy(WordsAt(run, "command"),
                                                       " " + ShellWord(file) + " ",
                                                       " " + ShellWord(layout["file"]) + " ");
        }
    }
    report.about = "Review of " + SpokenCount(review.at("layouts").size(), "layout");
    report.foot = fmt::format(
        "etcdlab {}, {}. Simulated, not measured. Bold values are clearly better. Assumed: {}",
        WordsAt(review, "version"),
        SpokenCount(review.at("replications"), "seed"),
        WordsAt(review, "assumed"));
    report.sections = {
        {"Expected downtime",
         "its causes, and the failure rates that you gave",
         {DowntimeTable(review.at("layouts"), review.at("failures").size()), RatesTable(review)}},
        {"Method",
         "what was simulated, and what the review does not cover",
         {TextPart(review.at("method")),
          TextPart("The two parts of a double failure begin together. Their percentage is a share "
                   "of pairs, not a probability. Latencies are means over the API servers that "
                   "reach the leader. The API is down while no API server can write, and etcd "
                   "while no leader can commit. Their downtime assumes independent failures. The "
                   "review does not cover slow disks, packet "
                   "loss as a failure, the repair itself, or the cost of the nodes.")}}};
    review["kind"] = "review";
    report.parts = {{output::Picture{review}}};
    return report;
}

} // namespace etcdlab::report
