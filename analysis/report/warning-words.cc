// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/warning-words.h"

#include "analysis/output/text.h"
#include "analysis/results/warnings.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::report
{

std::string
WarningLines(const std::vector<Warning>& warnings, const std::string& of)
{
    return output::Join(warnings, "\n", [&](const Warning& warning) {
        const bool isTold =
            KindOfWarning(warning.code).ofScenario || (of.empty() && warning.code == "overloaded");
        return isTold ? ""
                      : fmt::format("Warning{}: {} [{}].",
                                    of.empty() ? "" : " for " + of,
                                    warning.message,
                                    warning.code);
    });
}

std::string
WarningLinesOfSeeds(const std::vector<Summary>& seeds, const std::string& of)
{
    std::string lines;
    for (const auto& kind : WarningKinds())
    {
        const auto count = std::ranges::count_if(seeds, [&kind](const Summary& run) {
            return std::ranges::count(run.facts.warnings, kind.code, &Warning::code) > 0;
        });
        // Several seeds show how much a run without a steady state varies.
        if (count > 0 && !kind.ofScenario && kind.code != "no-steady-state")
        {
            lines += fmt::format("Warning for {}, {} of {} seeds: {} [{}].\n",
                                 of,
                                 count,
                                 seeds.size(),
                                 kind.meaning,
                                 kind.code);
        }
    }
    return seeds.size() == 1 ? WarningLines(seeds.front().facts.warnings, of) : lines;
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
