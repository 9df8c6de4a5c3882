// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/swarm-report.h"

#include "analysis/output/text.h"
#include "analysis/results/numbers/text.h"
#include "analysis/stored/own-program.h"

#include <algorithm>
#include <map>

namespace etcdlab::report
{

namespace
{

std::string
IndentedLines(const std::string& text)
{
    std::string result = "    ";
    for (std::size_t i = 0; i < text.size(); ++i)
    {
        result += text[i];
        if (text[i] == '\n' && i + 1 < text.size())
        {
            result += "    ";
        }
    }
    return result + (text.empty() || text.back() != '\n' ? "\n" : "");
}

/// The names of counted events without faults, in the order of the table.
const std::vector<std::string>&
CoverageNames()
{
    static const std::vector<std::string> NAMES{"requests answered",
                                                "requests failed without effect",
                                                "requests left ambiguous",
                                                "ambiguous writes that took effect",
                                                "writes acknowledged",
                                                "elections after the first",
                                                "members added",
                                                "learners promoted",
                                                "members removed",
                                                "changes of members refused",
                                                "worlds with laggards at the end",
                                                "protocol steps checked"};
    return NAMES;
}

/// How the table labels a counter.
std::string
CoverageLabel(const std::string& name)
{
    static const std::map<std::string, std::string> LABELS{
        {"requests answered", "requests succeeded"},
        {"requests left ambiguous", "requests with an unknown outcome"},
        {"changes of members refused", "membership changes refused"},
        {"worlds with laggards at the end", "members still lagging at the end"}};
    const auto label = LABELS.find(name);
    return label == LABELS.end() ? name : label->second;
}

} // namespace

Part
SwarmFindings(const study::SwarmResult& result, const std::vector<std::string>& settings)
{
    if (result.Passed())
    {
        return {};
    }
    std::string text;
    const auto seed = "seed " + std::to_string(result.seed) + ": ";
    for (const auto& finding : result.violations)
    {
        text += seed + "VIOLATION of " + finding.rule + ":\n" + IndentedLines(finding.what);
    }
    if (!result.broken.empty())
    {
        text += seed + "BROKEN: " + result.broken + "\n";
    }
    for (const auto& key : result.undecided)
    {
        text +=
            seed + "UNDECIDED: the linearizability check reached no verdict for key " + key + "\n";
    }
    text += result.faults.empty() ? "" : IndentedLines(result.faults);
    text += "    repeat: " + ThisProgram().name + " swarm --seeds " + std::to_string(result.seed);
    for (const auto& setting : settings)
    {
        text += " --set " + ShellWord(setting);
    }
    return TextPart(text);
}

Document
SwarmDocument(const study::SwarmTotals& totals)
{
    const auto number = [](const auto& map, const std::string& name) {
        const auto found = map.find(name);
        return std::to_string(found == map.end() ? 0 : found->second);
    };
    Rows rows{{"event", "count", "simulations"}};
    auto names = CoverageNames();
    for (const auto& [name, count] : totals.coverage)
    {
        if (std::find(names.begin(), names.end(), name) == names.end())
        {
            names.push_back(name); // faults, by type
        }
    }
    for (const auto& name : names)
    {
        rows.push_back(
            {CoverageLabel(name), number(totals.coverage, name), number(totals.worldsWith, name)});
    }
    return {.headline = {fmt::format("{}: {} passed, {} with violations, {} undecided, {} ended "
                                     "with an error; {} s simulated",
                                     SpokenCount(totals.worlds, "simulation"),
                                     totals.passed,
                                     totals.violated,
                                     totals.undecided,
                                     totals.broken,
                                     TrimmedNumber(totals.simulatedSeconds, 0))},
            .parts = {ColumnsPart(rows)}};
}

} // namespace etcdlab::report
