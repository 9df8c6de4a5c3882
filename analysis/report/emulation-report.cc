// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/emulation-report.h"

#include "analysis/output/text.h"

#include <cmath>

namespace etcdlab::report
{
namespace
{

/// Half a millisecond is what a thread of a busy machine may wait for a core.
bool
IsTiny(const real::FigurePair& figure)
{
    constexpr double WAIT = 0.5;
    constexpr double ROUNDS_TO_ZERO = 0.0005;
    return (figure.unit == "ms" && std::abs(figure.simulated - figure.emulated) < WAIT) ||
           std::abs(figure.Error()) < ROUNDS_TO_ZERO;
}

std::string
SignedPercent(double share)
{
    return (share > 0 ? "+" : "") + FixedNumber(100 * share, 1) + " %";
}

Part
RemeasuredTable(const real::RemeasuredGroup& group)
{
    Rows rows = {{"metric", "recorded", "real etcd here", "simulated", "", "error"}};
    for (const auto& [recorded, here, simulated] : group.figures)
    {
        rows.push_back({recorded.shows,
                        FixedNumber(recorded.measured.front(), 2),
                        FixedNumber(here, 2),
                        FixedNumber(simulated, 2),
                        recorded.unit,
                        FixedNumber(100 * (simulated / here - 1), 1) + " %"});
    }
    return group.whyNot.empty() ? ColumnsPart(rows)
                                : TextPart("Not measured: " + group.whyNot + ".");
}

} // namespace

Document
SideBySideDocument(const Summary& emulated, const std::vector<real::FigurePair>& figures)
{
    const auto& name = emulated.facts.scenario;
    const real::FigurePair* worst = nullptr;
    for (const auto& figure : figures)
    {
        const bool explained = figure.InRange() || IsTiny(figure);
        if (!explained && (worst == nullptr || std::abs(figure.Error()) > std::abs(worst->Error())))
        {
            worst = &figure;
        }
    }
    const std::string measured = emulated.kubernetes ? "real Kubernetes" : "real etcd";
    const auto sentence =
        name + (worst == nullptr
                    ? ": the simulation agrees with " + measured + "."
                    : ": the simulation's largest error is " + SignedPercent(worst->Error()) +
                          ", for " + worst->what + ".");
    Rows rows = {{"", measured, "simulated", "simulated range", "", "error"}};
    for (const auto& figure : figures)
    {
        rows.push_back({figure.what,
                        FixedNumber(figure.emulated, 2),
                        FixedNumber(figure.simulated, 2),
                        FixedNumber(figure.least, 2) + " to " + FixedNumber(figure.greatest, 2),
                        figure.unit,
                        SignedPercent(figure.Error())});
    }
    Document document{.headline = {sentence}, .parts = {ColumnsPart(rows)}};
    constexpr double MUCH = 0.03;
    if (worst != nullptr && std::abs(worst->Error()) > MUCH)
    {
        document.Add(
            {TextPart("To find the cause, capture the packets of `run` and `emulate` with --pcap, "
                      "or draw a sequence diagram of the simulated messages:"),
             CommandPart("etcdlab ladder " + ShellWord(name) + " --request slowest")});
    }
    return document;
}

std::string
CostsText(const real::MachineCosts& costs)
{
    return fmt::format(
        "Calibration on links without delay: a WAL fsync takes {}. Compared with a typical server, "
        "a request takes {} more, and a message between members takes {} more.",
        output::MsText(costs.syncs[1].second, 2),
        output::MsText(costs.requestWakeup, 2),
        output::MsText(costs.messageWakeup, 2));
}

Document
RemeasuredDocument(const real::Remeasured& remeasured)
{
    Document document{.parts = {TextPart(CostsText(remeasured.costs))}};
    for (const auto& [name, groups] : remeasured.files)
    {
        document.sections.push_back({name});
        for (const auto& group : groups)
        {
            document.sections.push_back(
                {.title = group.title, .parts = {RemeasuredTable(group)}, .subsection = true});
        }
    }
    return document;
}

} // namespace etcdlab::report
