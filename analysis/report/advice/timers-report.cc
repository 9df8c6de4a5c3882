// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/timers-report.h"

#include "analysis/output/text.h"
#include "analysis/report/advice/shell-commands.h"
#include "model/base/warning.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace etcdlab::report
{

namespace
{

constexpr double RAREST_SHOWN = 1e-3; //!< Elections a month.

std::string
Ms(Duration time)
{
    return TrimmedNumber(Milliseconds(time), 0);
}

/// "0.031", "14", "none": two digits are as many as anyone knows.
std::string
Rate(double perMonth)
{
    if (perMonth < RAREST_SHOWN)
    {
        return perMonth == 0 ? "none" : "<0.001";
    }
    const auto digits = static_cast<int>(std::floor(std::log10(perMonth)));
    const double unit = std::pow(10, digits - 1);
    return TrimmedNumber(std::round(perMonth / unit) * unit, std::max(0, 1 - digits));
}

std::string
Replaced(const study::TimerChoice& choice)
{
    return "failover takes " + FixedNumber(choice.FailoverTime().mean, 1) + " s on average";
}

/// What the forecast assumes of the disks, and what to measure. Nothing if it does not depend on that.
std::optional<Warning>
TailWarning(const study::TimerQuestion& question)
{
    const auto& known = question.fsyncs;
    if (!known || !HasOpenTail(question))
    {
        return std::nullopt;
    }
    const auto given =
        known->share > 0
            ? fmt::format("the fsync latency of {} is unknown above p{} ({})",
                          known->member,
                          TrimmedNumber(100 * known->share, 6),
                          SpokenTime(known->atShare))
            : fmt::format(
                  "the disk of {} is modelled by a range of latencies, not by a measured tail",
                  known->member);
    return Warning{
        "assumed-disk-tail",
        fmt::format("{}, and the forecast assumes that no fsync takes longer than {}. One that is "
                    "longer than the election timeout causes an election. Measure "
                    "etcd_disk_wal_fsync_duration_seconds for a week or more, and pass it to "
                    "etcdlab import",
                    given,
                    SpokenTime(known->longest))};
}

/// Unknown fsyncs add to the rate of every setting, and most to that of the shortest timeout.
std::string
Forecast(double perMonth, const study::TimerQuestion& question)
{
    return !HasOpenTail(question) ? Rate(perMonth)
                                  : (perMonth < RAREST_SHOWN ? "0" : Rate(perMonth)) + " or more";
}

std::string
Costs(const study::TimerChoice& choice, const study::TimerQuestion& question)
{
    const auto& elections = choice.spuriousElections;
    if (HasOpenTail(question) && elections.expected < RAREST_SHOWN)
    {
        return Replaced(choice) +
               ", and spurious elections need slower fsyncs than the scenario describes";
    }
    return Replaced(choice) + ", and the forecast of spurious elections per month is " +
           Forecast(elections.expected, question) +
           (elections.atMost > 0 && !HasOpenTail(question)
                ? " (at most " + Rate(elections.atMost) + ")"
                : "") +
           (elections.atFirst >= 1 ? ", " + Rate(elections.atFirst) + " of them in the first hour"
                                   : "");
}

std::string
Answer(const std::vector<study::TimerChoice>& choices, const study::TimerQuestion& question)
{
    const auto& best = study::BestTimers(choices, question);
    const auto timers = fmt::format(
        "--heartbeat-interval {} --election-timeout {}", Ms(best.heartbeat), Ms(best.election));
    if (study::NothingSilences(choices))
    {
        return fmt::format("Use {} for {}, following etcd's defaults and its tuning guide (at "
                           "least 1 RTT and 10 RTTs): {}. {}",
                           timers,
                           question.name,
                           Replaced(best),
                           TailWarning(question)
                               ? "Spurious elections cannot be forecast, because the disks' "
                                 "slowest fsyncs determine them."
                               : "None of the modelled causes leads to spurious elections.");
    }
    auto text = fmt::format("{} is best for {}: {}.", timers, question.name, Costs(best, question));
    if (best.spuriousElections.atMost > question.spuriousElections)
    {
        text += " None of the settings that were tried is certain to stay below " +
                TrimmedNumber(question.spuriousElections, 3) + " per month.";
    }
    const auto isFaster = [&](const study::TimerChoice& choice) {
        return choice.spuriousElections.atMost <= question.spuriousElections &&
               choice.FailoverTime().mean < best.FailoverTime().mean;
    };
    if (std::ranges::any_of(choices, isFaster))
    {
        text += " The faster settings are below etcd's defaults or its tuning guide, which is not "
                "recommended while ";
        text += question.counted.links ? "the slowest fsyncs are unknown."
                                       : "packet loss and jitter are unknown.";
    }
    if (best.election < question.guideElection)
    {
        text += " etcd's tuning guide recommends a longer election timeout (its default, or ten "
                "RTTs if that is more): " +
                Ms(question.guideElection) + " ms.";
    }
    return text;
}

/// What false elections are expected from, and how to add what is missing.
std::string
CountedText(const study::TimerQuestion& question)
{
    std::vector<std::string> counted;
    std::vector<std::string> missing;
    const auto add = [&](bool is, const std::string& what, const std::string& how) {
        is ? counted.push_back(what) : missing.push_back(fmt::format("{} (--set {})", what, how));
    };
    add(question.counted.links, "packet loss and jitter", "default_link.loss=0.1%");
    add(question.counted.disks, "slow fsyncs", "member.disk=ssd");
    add(question.counted.processors, "CPU contention", "member.cpu=server");
    if (question.omitsCompetition)
    {
        missing.emplace_back("background traffic (etcdlab run simulates it)");
    }
    return (counted.empty()
                ? ""
                : fmt::format("The forecast covers {}, at {} writes/s{}.\n",
                              SpokenList(counted),
                              TrimmedNumber(question.writes.value_or(study::ASSUMED_WRITES), 3),
                              question.writes ? "" : " (assumed)")) +
           (missing.empty() ? "" : "The forecast does not cover " + SpokenList(missing) + ".\n");
}

/// For how many seconds the log keeps what a member misses, whenever the last snapshot was.
double
LogReachesBack(const study::TimerQuestion& question)
{
    return static_cast<double>(question.catchUpEntries) / question.writes.value_or(0);
}

/// "100 s", "42 min", "2.8 h"
std::string
Long(double seconds)
{
    return output::LongTimeText(seconds, seconds < 10 ? 2 : 0);
}

std::string
AbsenceText(const study::TimerQuestion& question)
{
    if (!question.writes)
    {
        return "Specify the request rate of each API server (--set workload.rate=50/s). It "
               "determines "
               "how often a slow fsync occurs, and how long a member can be down and still catch "
               "up "
               "from the Raft log.\n";
    }
    if (question.writes == 0)
    {
        return "";
    }
    constexpr double HOUR = 3600;
    const double reach = LogReachesBack(question);
    const double entries = std::ceil(*question.writes * HOUR);
    auto text = fmt::format(
        "At {} writes/s, a member that was down for up to {} catches up from the Raft log. "
        "After that, the leader sends it a snapshot of the whole database.",
        TrimmedNumber(*question.writes, 3),
        Long(reach));
    if (reach < HOUR)
    {
        text +=
            fmt::format(" --snapshot-catchup-entries {} (etcd 3.6) covers an hour "
                        "and uses {} MB of memory on each member.",
                        TrimmedNumber(entries, 0),
                        TrimmedNumber(entries * static_cast<double>(question.writeBytes) / 1e6, 0));
    }
    return text + "\n";
}

} // namespace

Document
TimersDocument(const std::vector<study::TimerChoice>& choices, const study::TimerQuestion& question)
{
    Headline headline{Answer(choices, question)};
    const auto own =
        std::find_if(choices.begin(), choices.end(), [&](const study::TimerChoice& choice) {
            return choice.heartbeat == question.heartbeat && choice.election == question.election;
        });
    if (own != choices.end() && &*own != &study::BestTimers(choices, question))
    {
        headline.why = fmt::format("With the scenario's current values, {} and {} ms, {}.",
                                   Ms(own->heartbeat),
                                   Ms(own->election),
                                   Costs(*own, question));
    }
    Rows rows = {{"heartbeat, ms",
                  "election timeout, ms",
                  "failover, s",
                  "spurious elections/month",
                  "at most"}};
    for (const auto& choice : choices)
    {
        const auto leaderless = choice.FailoverTime();
        rows.push_back(
            {Ms(choice.heartbeat),
             Ms(choice.election),
             FixedNumber(leaderless.mean, 2) + " +- " + FixedNumber(leaderless.halfWidth, 2),
             Forecast(choice.spuriousElections.expected, question),
             HasOpenTail(question) ? "unknown" : Rate(choice.spuriousElections.atMost)});
    }
    const auto& best = study::BestTimers(choices, question);
    const auto tail = TailWarning(question);
    return {.headline = headline,
            .warnings = {tail ? fmt::format("Warning: {} [{}].", tail->message, tail->code) : ""},
            .parts = {ColumnsPart(rows, 0),
                      TextPart(CountedText(question) + AbsenceText(question)),
                      TextPart(ShellCommandsText(best.heartbeat, best.election))}};
}

nlohmann::ordered_json
TimersAdviceJson(const std::vector<study::TimerChoice>& choices,
                 const study::TimerQuestion& question)
{
    const auto entry = [](const study::TimerChoice& choice) -> nlohmann::ordered_json {
        const auto leaderless = choice.FailoverTime();
        return {{"heartbeat_interval_ms", Milliseconds(choice.heartbeat)},
                {"election_timeout_ms", Milliseconds(choice.election)},
                {"leaderless_s", {{"mean", leaderless.mean}, {"half_width", leaderless.halfWidth}}},
                {"false_elections_per_month",
                 {{"mean", choice.spuriousElections.expected},
                  {"at_most", choice.spuriousElections.atMost},
                  {"in_first_hour", choice.spuriousElections.atFirst}}}};
    };
    auto list = nlohmann::ordered_json::array();
    for (const auto& choice : choices)
    {
        list.push_back(entry(choice));
    }
    auto warnings = nlohmann::ordered_json::array();
    if (const auto tail = TailWarning(question))
    {
        warnings.push_back({{"code", tail->code}, {"message", tail->message}});
    }
    return {{"answer", Answer(choices, question)},
            {"warnings", warnings},
            {"best", entry(study::BestTimers(choices, question))},
            {"choices", list},
            {"counted",
             {{"links", question.counted.links},
              {"disks", question.counted.disks},
              {"processors", question.counted.processors}}},
            {"log_reaches_back_s",
             question.writes.value_or(0) > 0 ? nlohmann::ordered_json(LogReachesBack(question))
                                             : nullptr}};
}

output::SweepPlot
TimersPlot(const std::vector<study::TimerChoice>& choices)
{
    output::SweepPlot figure;
    figure.choice.xLabel = "spurious elections per month";
    figure.choice.yLabel = "failover time (s)";
    figure.choice.logX = true;
    figure.choice.logY = true;
    figure.panels = {""};
    for (const auto& choice : choices)
    {
        const auto line = "heartbeat " + output::MsText(choice.heartbeat, 0);
        if (figure.lines.empty() || figure.lines.back() != line)
        {
            figure.lines.push_back(line);
        }
        const auto leaderless = choice.FailoverTime();
        constexpr double LEAST = 1e-3; // fewer make no difference
        figure.rows.push_back({"",
                               line,
                               TrimmedNumber(std::max(LEAST, choice.spuriousElections.expected), 9),
                               leaderless.mean,
                               leaderless.mean - leaderless.halfWidth,
                               leaderless.mean + leaderless.halfWidth,
                               choice.leaderless.size()});
    }
    return figure;
}

} // namespace etcdlab::report
