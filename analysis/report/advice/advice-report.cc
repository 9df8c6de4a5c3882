// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/advice-report.h"

#include "analysis/output/text.h"
#include "analysis/report/advice/remarks.h"
#include "analysis/report/advice/shell-commands.h"
#include "analysis/report/advice/verdicts.h"
#include "analysis/report/compare/clients-report.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/numbers/mean-interval.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{
namespace
{

Part
ChoicesTable(const std::vector<study::Choice>& choices, const study::AdviceQuestion& question)
{
    Rows rows = {{"variant",
                  question.unit + " losses survived",
                  question.operation + ", ms",
                  "best leader",
                  "worst leader"}};
    if (question.priced)
    {
        rows[0].push_back("$ per million writes");
    }
    for (const auto& choice : choices)
    {
        if (!choice.failure.empty())
        {
            continue;
        }
        std::vector<double> means;
        std::ranges::transform(study::ReadingsIn(choice.runs, choice.metric),
                               std::back_inserter(means),
                               &Reading::value);
        const auto interval = IntervalOfMean(means, study::CONFIDENCE_LEVEL);
        const auto& fastest = choice.FastestLeader();
        const auto& slowest = choice.SlowestLeader();
        rows.push_back(
            {choice.name,
             fmt::format("{} of {}", choice.losses.size() - choice.Fatal(), choice.losses.size()),
             (choice.simulated ? "" : "~") + FixedNumber(interval.mean, 2) +
                 (interval.count > 1 && interval.halfWidth >= 0.005
                      ? " +- " + FixedNumber(interval.halfWidth, 2)
                      : ""),
             FixedNumber(fastest.mean, 2) + " " + fastest.leader,
             FixedNumber(slowest.mean, 2) + " " + slowest.leader});
        if (question.priced)
        {
            rows.back().push_back(FixedNumber(choice.dollarsPerMillion.value_or(NAN), 2));
        }
    }
    return ColumnsPart(rows, 1);
}

Part
LossesTable(const std::vector<study::Choice>& choices, const study::AdviceQuestion& question)
{
    Rows rows = {{"variant",
                  "lost",
                  "writes",
                  "outage, s",
                  "max, s",
                  "Kubernetes, s",
                  question.operation + " after, ms"}};
    for (const auto& choice : choices)
    {
        auto name = choice.name;
        for (const auto& loss : choice.failure.empty() && choice.HasPauses()
                                    ? choice.losses
                                    : std::vector<study::LossFigures>())
        {
            const bool stop = !loss.takes.empty();
            const auto kubernetes = loss.KubernetesOutage();
            rows.push_back({name,
                            loss.site,
                            stop ? "stop: it has " + loss.takes : "continue",
                            stop ? "-" : FixedNumber(loss.Pause(), 1),
                            stop ? "-" : FixedNumber(loss.LongestPause(), 1),
                            kubernetes ? FixedNumber(*kubernetes, 0) : "-",
                            stop ? "-" : LatencyAfter(loss, question.operation)});
            name = "";
        }
    }
    return ColumnsPart(rows, 3);
}

/// Which choices have no result, and how the others came to theirs.
std::string
MethodText(const std::vector<study::Choice>& choices,
           const study::AdviceQuestion& question,
           std::size_t all,
           bool details)
{
    auto text = output::Join(choices, "", [](const study::Choice& choice) {
        return choice.failure.empty()
                   ? ""
                   : fmt::format("Not evaluated: {}: {}\n", choice.name, choice.failure);
    });
    const auto simulated = std::ranges::count_if(choices, &study::Choice::simulated);
    text += simulated == std::ssize(choices)
                ? ""
                : "~ marks an estimate from the formula, which was not simulated.\n";
    if (!details)
    {
        return text + "--details adds the other variants' losses, the client balancers and the "
                      "commands to run.\n";
    }
    text += fmt::format(
        "Simulated: {} of {} variants (those that survive the most losses and are fastest by "
        "the closed-form formula), with {} per leader and {} per loss.\n",
        simulated,
        all,
        SpokenCount(question.replications, "run"),
        SpokenCount(study::LOSSES_SIMULATED, "run"));
    return text + (question.all
                       ? ""
                       : "--all simulates every variant with its losses, and the effect of a "
                         "paused member on clients.\n");
}

/// The timers of the best cluster and the way to its best leader. Nothing for a single member.
std::string
AdviceCommands(const study::Choice& best)
{
    const bool alone = best.timers.between.empty();
    return alone || !best.failure.empty()
               ? ""
               : ShellCommandsText(best.timers.heartbeat,
                                   best.timers.election,
                                   study::GainOfMoving(best) == 0 ? ""
                                                                  : best.FastestLeader().leader);
}

/// Nothing for a plan, whose scenario has its version, or if the advice is for an affected version.
std::string
VersionText(const study::Advice& advice, const study::AdviceQuestion& question)
{
    const auto& best = advice.choices.front();
    const auto& version = advice.scenario.member.Version();
    return question.sites == 0 || !best.failure.empty() || best.timers.between.empty() ||
                   version.reversesMessages
               ? ""
               : fmt::format(
                     "These results are for etcd {}. {}\n", version.name, KUBEADM_ETCD_REMARK);
}

} // namespace

Document
ChoicesDocument(const std::vector<study::Choice>& choices,
                const study::AdviceQuestion& question,
                std::size_t all,
                bool details)
{
    Document document;
    if (!choices.empty() && choices.front().failure.empty())
    {
        document.headline = {AdviceAnswer(choices.front(), question)};
        document.parts = {ChoicesTable(choices, question),
                          LossesTable(details ? choices : std::vector{choices.front()}, question),
                          TextPart(AdviceRemarks(choices, question, details))};
    }
    document.Add({TextPart(MethodText(choices, question, all, details))});
    return document;
}

Document
AdviceDocument(const study::Advice& advice,
               const study::AdviceQuestion& question,
               std::size_t all,
               bool details)
{
    auto document = ChoicesDocument(advice.choices, question, all, details);
    const auto& best = advice.choices.front();
    if (details && !advice.clients.empty())
    {
        document.Add(ClientWaysParts(best.name, advice.clients));
    }
    document.Add({TextPart(details ? VersionText(advice, question) : ""),
                  TextPart(details ? AdviceCommands(best) : "")});
    document.warnings = {advice.warning.empty() ? "" : "Warning: " + advice.warning};
    return document;
}

Document
PlacementsReport(const std::vector<study::Choice>& choices,
                 const study::AdviceQuestion& question,
                 const RttMatrix& matrix)
{
    constexpr std::size_t MOST_CHARTED = 4;
    const auto& best = choices.front();
    if (!best.failure.empty())
    {
        throw RunError(best.failure);
    }
    Bars bars{"ms", "Mean write latency of the best placements, by the site of the leader."};
    for (const auto& choice : choices)
    {
        if (choice.failure.empty() && bars.groups.size() < MOST_CHARTED)
        {
            auto& group = bars.groups.emplace_back(BarGroup{
                choice.name, choice.simulated ? "" : "estimated by formula", {}, choice.Mean()});
            std::ranges::transform(
                choice.leaders, std::back_inserter(group.bars), [](const auto& each) {
                    return Bar{each.leader, each.mean};
                });
        }
    }
    Rows rtts = {{"RTT, ms"}};
    for (std::size_t i = 0; i < matrix.sites.size(); ++i)
    {
        rtts[0].push_back(matrix.sites[i]);
        std::ranges::transform(matrix.rtt[i],
                               std::back_inserter(rtts.emplace_back(1, matrix.sites[i])),
                               [](Duration rtt) {
                                   return rtt == UNKNOWN_RTT ? "-"
                                                             : TrimmedNumber(Milliseconds(rtt), 2);
                               });
    }
    return {.headline = {AdviceAnswer(best, question), KubernetesRemark(best, question.unit)},
            .parts = {BarsPart(bars), ChoicesTable(choices, question)},
            .sections = {{"Loss of a site",
                          "outage and latency afterwards",
                          {LossesTable(choices, question)}},
                         {"Assumptions and settings",
                          "leader, timeouts and API servers",
                          {TextPart(AdviceRemarks(choices, question, true))}},
                         {"RTTs", SpokenCount(matrix.sites.size(), "site"), {ColumnsPart(rtts)}}},
            .foot = "etcdlab " ETCDLAB_VERSION
                    ". Simulated, not measured. ~ marks an estimate from the formula. " +
                    IdealPartsSentence(best.freeOfCharge),
            .about = "placements at " + SpokenCount(matrix.sites.size(), "site")};
}

} // namespace etcdlab::report
