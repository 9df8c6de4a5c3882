// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/warning-words.h"

#include "analysis/output/text.h"
#include "analysis/results/warnings/warnings.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::report
{

bool
IsShown(std::string_view code, MetricGroups shown)
{
    const auto kind = KindOfWarning(code);
    return !kind.ofScenario && (kind.affects & shown) != 0;
}

std::string
WarningLines(const std::vector<Warning>& warnings, MetricGroups shown)
{
    return output::Join(warnings, "\n", [shown](const Warning& warning) {
        return IsShown(warning.code, shown) && warning.code != "overloaded"
                   ? fmt::format("Warning: {} [{}].", warning.message, warning.code)
                   : "";
    });
}

std::vector<std::string>
WarningLinesOfVariants(const std::vector<study::Contender>& all,
                       const std::vector<study::MetricInfo>& shown)
{
    MetricGroups groups = metric_group::SAFETY; // no row means that nothing was lost
    for (const auto& metric : shown)
    {
        groups |= metric.group;
    }
    std::vector<std::string> lines;
    for (const auto& kind : WarningKinds())
    {
        std::vector<std::string> names;
        std::vector<std::string> messages;
        for (const auto& variant : all)
        {
            for (const auto& [replication, run] : variant.runs)
            {
                const auto& warnings = run.facts.warnings;
                if (const auto found = std::ranges::find(warnings, kind.code, &Warning::code);
                    found != warnings.end())
                {
                    names.push_back(variant.name);
                    messages.push_back(found->message);
                    break;
                }
            }
        }
        if (!names.empty() && IsShown(kind.code, groups) && kind.code != "overloaded")
        {
            const bool isCommon = std::ranges::count(messages, messages.front()) == std::ssize(all);
            const auto others =
                names.size() > 1 ? ", and similarly for " + SpokenCount(names.size() - 1, "other")
                                 : "";
            lines.push_back(fmt::format("Warning{}: {} [{}].",
                                        isCommon ? "" : " for " + names.front() + others,
                                        messages.front(),
                                        kind.code));
        }
    }
    return lines;
}

std::string
IdealPartsClause(const std::vector<std::string>& freeOfCharge)
{
    const bool disk = Contains(freeOfCharge, "disks");
    const bool cpu = Contains(freeOfCharge, "processors");
    return !disk && !cpu ? ""
                         : fmt::format("{} zero in this scenario",
                                       disk && cpu ? "disk and CPU time are"
                                       : disk      ? "disk time is"
                                                   : "CPU time is");
}

std::string
IdealPartsSentence(const std::vector<std::string>& freeOfCharge)
{
    const auto clause = IdealPartsClause(freeOfCharge);
    return clause.empty() ? "" : Capitalized(clause) + ".";
}

Section
ScenarioWarningsSection(const RunFacts& facts)
{
    Section section{"Warnings about the scenario"};
    for (const auto& [code, message] : facts.warnings)
    {
        if (KindOfWarning(code).ofScenario)
        {
            section.parts.push_back(TextPart(fmt::format("{} [{}].", Capitalized(message), code)));
        }
    }
    section.gist = SpokenCount(section.parts.size(), "warning");
    return section;
}

} // namespace etcdlab::report
