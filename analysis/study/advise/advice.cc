// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advice.h"

#include "analysis/output/text.h"
#include "analysis/report/advice/remarks.h"
#include "analysis/results/mean-interval.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

namespace etcdlab::study
{

namespace
{

double
MeanOf(const std::vector<double>& values)
{
    return IntervalOfMean(values, ADVICE_CONFIDENCE).mean;
}

/// A latency as tables show it.
double
InHundredths(double ms)
{
    return std::round(100 * ms);
}

bool
Faster(const LeaderFigures& a, const LeaderFigures& b)
{
    return InHundredths(a.Mean()) < InHundredths(b.Mean());
}

std::string
ChoicesTable(const std::vector<Choice>& choices, const AdviceQuestion& question)
{
    std::vector<std::vector<std::string>> rows = {{"choice",
                                                   question.unit + "s it can lose",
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
        const auto interval = IntervalOfMean(choice.Means(), ADVICE_CONFIDENCE);
        const auto& fastest = choice.FastestLeader();
        const auto& slowest = choice.SlowestLeader();
        rows.push_back(
            {choice.name,
             fmt::format("{} of {}", choice.losses.size() - choice.Fatal(), choice.losses.size()),
             (choice.simulated ? "" : "~") + FixedNumber(interval.mean, 2) +
                 (interval.count > 1 && interval.halfWidth >= 0.005
                      ? " +- " + FixedNumber(interval.halfWidth, 2)
                      : ""),
             FixedNumber(fastest.Mean(), 2) + " " + fastest.leader,
             FixedNumber(slowest.Mean(), 2) + " " + slowest.leader});
        if (question.priced)
        {
            rows.back().push_back(FixedNumber(choice.dollarsPerMillion.value_or(NAN), 2));
        }
    }
    return rows.size() == 1 ? "" : AlignedColumns(rows, 1);
}

std::string
LossesTable(const std::vector<Choice>& choices, const AdviceQuestion& question)
{
    std::vector<std::vector<std::string>> rows = {
        {"choice", "without", "writes", "after, s", "at most", question.operation + " then, ms"}};
    for (const auto& choice : choices)
    {
        auto name = choice.name;
        for (const auto& loss : choice.failure.empty() && choice.HasPauses()
                                    ? choice.losses
                                    : std::vector<LossFigures>())
        {
            const bool stop = !loss.takes.empty();
            rows.push_back({name,
                            loss.site,
                            stop ? "stop: it has " + loss.takes : "go on",
                            stop ? "-" : FixedNumber(loss.Pause(), 1),
                            stop ? "-" : FixedNumber(loss.LongestPause(), 1),
                            stop ? "-" : LatencyAfter(loss)});
            name = "";
        }
    }
    return rows.size() == 1 ? "" : AlignedColumns(rows, 3);
}

} // namespace

double
LeaderFigures::Mean() const
{
    return MeanOf(means);
}

double
LossFigures::Pause() const
{
    return MeanOf(pauses);
}

double
LossFigures::LongestPause() const
{
    return *std::max_element(pauses.begin(), pauses.end());
}

double
LossFigures::Mean() const
{
    return MeanOf(means);
}

std::vector<double>
Choice::Means() const
{
    std::vector<double> means(leaders.front().means.size());
    const auto all = Voters();
    for (const auto& leader : leaders)
    {
        for (std::size_t i = 0; i < means.size(); ++i)
        {
            means[i] += leader.means[i] * leader.weight / all;
        }
    }
    return means;
}

double
Choice::Voters() const
{
    double all = 0;
    for (const auto& leader : leaders)
    {
        all += leader.weight;
    }
    return all;
}

double
Choice::Mean() const
{
    return leaders.empty() || !failure.empty() ? 0 : MeanOf(Means());
}

const LeaderFigures&
Choice::FastestLeader() const
{
    return *std::min_element(leaders.begin(), leaders.end(), Faster);
}

const LeaderFigures&
Choice::SlowestLeader() const
{
    return *std::max_element(leaders.begin(), leaders.end(), Faster);
}

std::size_t
Choice::Fatal() const
{
    return static_cast<std::size_t>(std::count_if(
        losses.begin(), losses.end(), [](const auto& loss) { return !loss.takes.empty(); }));
}

bool
Choice::HasPauses() const
{
    return std::none_of(losses.begin(), losses.end(), [](const auto& loss) {
        return loss.takes.empty() && loss.pauses.empty();
    });
}

std::vector<std::size_t>
Shortlist(const std::vector<Estimate>& estimates, std::size_t keep)
{
    std::vector<std::size_t> order(estimates.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto silent = std::stable_partition(
        order.begin(), order.end(), [&](std::size_t i) { return estimates[i].mean.has_value(); });
    std::stable_sort(order.begin(), silent, [&](std::size_t a, std::size_t b) {
        return std::tie(estimates[a].fatal, *estimates[a].mean) <
               std::tie(estimates[b].fatal, *estimates[b].mean);
    });
    std::stable_sort(silent, order.end(), [&](std::size_t a, std::size_t b) {
        return estimates[a].fatal < estimates[b].fatal;
    });
    const auto most = static_cast<std::ptrdiff_t>(keep);
    const auto others = std::min(most, order.end() - silent);
    order.erase(silent + others, order.end());
    order.erase(order.begin() + std::min(most, silent - order.begin()), silent);
    std::sort(order.begin(), order.end());
    return order;
}

void
Rank(std::vector<Choice>& choices)
{
    std::stable_sort(choices.begin(), choices.end(), [](const Choice& a, const Choice& b) {
        return std::make_tuple(!a.failure.empty(), a.Fatal(), InHundredths(a.Mean())) <
               std::make_tuple(!b.failure.empty(), b.Fatal(), InHundredths(b.Mean()));
    });
}

std::string
AdviceText(const std::vector<Choice>& choices, const AdviceQuestion& question, std::size_t all)
{
    std::string text;
    if (!choices.empty() && choices.front().failure.empty())
    {
        text = AdviceAnswer(choices.front(), question) + "\n" + AdviceRemarks(choices, question) +
               "\n" + ChoicesTable(choices, question) + "\n" + LossesTable(choices, question) +
               "\n";
    }
    for (const auto& choice : choices)
    {
        text += choice.failure.empty()
                    ? ""
                    : fmt::format("Not judged: {}: {}\n", choice.name, choice.failure);
    }
    const auto simulated = std::count_if(
        choices.begin(), choices.end(), [](const auto& choice) { return choice.simulated; });
    return text + "Simulated: " + std::to_string(simulated) + " of " + std::to_string(all) +
           " choices, those that survive most and are fastest by the closed form; up to " +
           std::to_string(question.replications) + " x each leader, and each loss " +
           std::to_string(LOSSES_SIMULATED) + " x.\n" +
           (simulated == std::ssize(choices) ? "" : "~: by the closed form alone.\n") +
           (question.all ? ""
                         : "--all simulates every choice with its losses, and what a paused member "
                           "does to clients.\n");
}

} // namespace etcdlab::study
