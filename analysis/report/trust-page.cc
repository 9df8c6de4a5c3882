// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/trust-page.h"

#include "analysis/output/text.h"
#include "analysis/real/emulatable.h"
#include "analysis/results/numbers/statistics.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

using namespace std::chrono_literals;

std::string
Seconds(double milliseconds)
{
    return FixedNumber(milliseconds / 1000, 2);
}

/// Add a row with min, p5, p50, p90, p99 and max of some trials.
void
AddQuantiles(Rows& rows,
             const std::vector<study::LeaderLoss>& trials,
             const std::string& which,
             std::size_t ofAll,
             Duration study::LeaderLoss::*time,
             const std::string& name)
{
    if (trials.empty())
    {
        return;
    }
    std::vector<Duration> samples;
    for (const auto& trial : trials)
    {
        samples.push_back(trial.*time);
    }
    std::sort(samples.begin(), samples.end());
    const double share = 100.0 * static_cast<double>(trials.size()) / static_cast<double>(ofAll);
    std::vector<std::string> row = {which, FixedNumber(share, 1) + " %", name};
    for (const double p : {0.0, 0.05, 0.5, 0.9, 0.99, 1.0})
    {
        row.push_back(Seconds(Quantile(samples, p)));
    }
    rows.push_back(std::move(row));
}

template <class Value>
std::string
Range(const std::vector<study::Leadership>& seeds,
      Value value,
      int decimals,
      const std::string& unit)
{
    std::vector<double> values;
    for (const auto& seed : seeds)
    {
        values.push_back(value(seed));
    }
    const auto [least, greatest] = std::minmax_element(values.begin(), values.end());
    const auto low = FixedNumber(*least, decimals);
    const auto high = FixedNumber(*greatest, decimals);
    return output::SpanText(low, high) + unit;
}

const char* const HEAD = R"(
This page compares values that were measured on real systems with the same values in the simulation. The first table
summarizes the whole set. [Validation](validation.md) explains the method and what the results mean.
)";

const char* const HOW_TO_READ =
    R"(A value is *fitted* if a constant of the model was derived from it, so its agreement proves little. All other values are
predictions. The summary leaves out the rows that compare several measurements with a simulated range. A simulated value
is the median of five seeds, unless its table says otherwise. "Missed" marks a value that is outside the allowed error.

`etcdlab trust` simulates everything on this page and prints it, and a test checks that the page matches its output. To
add a measurement, add a row to a file in `scenarios/reference/`.
)";

const char* const LEADER_LOSS =
    R"(The cluster has three members on a LAN (`scenarios/reference-lan.json`) with the default heartbeat interval and election timeout.
There are 1000 seeded trials for each version, or as many as `--trials` specifies. The leader is killed (kill -9) at a
random moment of its heartbeat interval, and the members tick in random phases. A client that is connected to one
survivor sends a put every 10 ms without waiting for earlier ones. "First write" is the end of the first put that was
sent after the crash and succeeded. A client with one request at a time would see a longer outage, because a put that
was forwarded to the crashed leader is lost and fails after etcd's request timeout of 7 s. All times are in seconds
after the crash.

The puts also reset the followers' election timers every 10 ms. In a cluster without writes, only heartbeats do that,
and all these times are up to 100 ms shorter (50 ms on average).

A follower starts an election at the 10th to 19th tick of 100 ms after it last heard from the leader. Because the first
tick may come immediately, this time is uniformly distributed from 0.9 s to 1.9 s, and the median for the earlier of two
followers is 1.19 s. One election in ten fails at the first attempt: if the follower that ticks earlier drew the
shortest timeout, 10 ticks, the other follower still considers the leader alive and ignores the vote request. In etcd
3.4, the other follower then campaigns in the same term, in which the first one has voted for itself, and both wait for
another timeout. With the PreVote of etcd 3.5, the first one has not voted yet, so the other one wins when it campaigns.
)";

const char* const ELECTION =
    R"(The cluster has three members with the same round-trip time (RTT) between each pair, no clients, no packet loss and no
jitter (`scenarios/election-rtt.json`). It uses the default heartbeat interval of 100 ms and election timeout of 1 s.
Each row covers the first 300 s after the members start, with three seeds. The cluster has a leader while a quorum knows
that leader, and "changes" counts the leaders after the first.

Once a leader is established, heartbeats arrive as regularly as they are sent, whatever the delay, and its term does not
end unless messages are lost. The RTT, R, decides whether a leader gets that far. A leader steps down at its tenth tick
unless a quorum has responded by then, and the first response arrives R after it has won. Candidates campaign on a tick
and win R later (2 R in etcd 3.5, because of PreVote). The tenth tick therefore comes 0.9 s to 1 s after the election,
and the response arrives in time under these conditions:

- in etcd 3.4, if 2 R < R rounded down to ticks + 1 s, that is, if R < 0.95 s;
- in etcd 3.5, if 3 R < 2 R rounded down to ticks + 1 s, that is, if R < 0.933 s or 0.95 s < R < 0.967 s.

With a longer RTT, leaders are elected but step down within a second. From 1.9 s, which is the longest randomized
timeout, votes arrive too late. Ticks on real machines are less regular, so treat 0.9 s as the limit for the default
settings. From 0.5 s, a split vote in etcd 3.4 can end the first leader's term: a member that campaigned in the same
term can reach its next timeout (at least 1 s) before it learns the result, up to 2 R later. etcd's tuning guide
recommends an election timeout of ten RTTs, which leaves room for lost messages, slow disks and jitter. From 2 s, peers
cannot even connect, because etcd's dial timeout expires.
)";

const char* const LIMITS =
    R"([Limits](../reference/limits.md) lists what the model leaves out. Two further limits apply to this page:

- The clients here are etcd clients, except in the thesis' experiment. [The Kubernetes model](kubernetes-model.md)
  describes the modelled API server.
- Constants that were fitted to one machine hold only for that machine. `scenarios/reference-rig.json` is a virtual
  machine with two CPUs that ran all three members.
)";

} // namespace

const std::vector<Duration>&
TrustRoundTrips()
{
    static const std::vector<Duration> all = {100ms,
                                              300ms,
                                              500ms,
                                              700ms,
                                              900ms,
                                              925ms,
                                              940ms,
                                              960ms,
                                              980ms,
                                              1100ms,
                                              1500ms,
                                              1900ms,
                                              3000ms};
    return all;
}

Part
LeaderLossTable(const std::vector<study::LeaderLoss>& trials)
{
    std::vector<study::LeaderLoss> first;
    std::vector<study::LeaderLoss> later;
    for (const auto& trial : trials)
    {
        (trial.firstTry ? first : later).push_back(trial);
    }
    Rows rows = {{"elections", "share", "time to", "min", "p5", "p50", "p90", "p99", "max"}};
    for (const auto& [which, some] : {std::pair{"all", &trials},
                                      {"first candidate won", &std::as_const(first)},
                                      {"ignored or split votes", &std::as_const(later)}})
    {
        AddQuantiles(rows, *some, which, trials.size(), &study::LeaderLoss::toLeader, "new leader");
        AddQuantiles(rows, *some, which, trials.size(), &study::LeaderLoss::toWrite, "first write");
    }
    return ColumnsPart(rows);
}

Part
LeadershipTable(const std::vector<std::pair<Duration, std::vector<study::Leadership>>>& byRtt)
{
    Rows rows = {{"RTT", "time with a leader", "changes", "longest term", "first leader after"}};
    for (const auto& [rtt, seeds] : byRtt)
    {
        const auto seconds = [](Duration time) { return Milliseconds(time) / 1000; };
        const bool any = std::any_of(seeds.begin(), seeds.end(), [](const study::Leadership& seed) {
            return seed.first < seed.observed;
        });
        rows.push_back(
            {Format(rtt),
             Range(
                 seeds,
                 [&](const auto& s) { return 100 * seconds(s.led) / seconds(s.observed); },
                 1,
                 " %"),
             Range(
                 seeds, [](const auto& s) { return static_cast<double>(s.changes); }, 0, ""),
             Range(
                 seeds, [&](const auto& s) { return seconds(s.longest); }, 1, " s"),
             any ? Range(
                       seeds, [&](const auto& s) { return seconds(s.first); }, 1, " s")
                 : "never"});
    }
    return ColumnsPart(rows);
}

namespace
{

/// Which command measures a file's figures again.
std::string
HowToMeasure(const Reference& reference)
{
    std::string reason;
    for (const auto& group : reference.groups)
    {
        const auto& run = group.figures.front().run;
        reason = run.kind != "leader-loss"
                     ? WhyNotEmulated(ReadScenarioFile(run.scenario, run.settings))
                     : "such trials can only be simulated";
        if (reason.empty())
        {
            return "To measure it again with real etcd: `etcdlab trust --measure " +
                   reference.name + "`.";
        }
    }
    return "etcdlab cannot measure it again: " + reason + ".";
}

struct ValueError
{
    double share;
    std::string where;
};

std::vector<std::string>
ErrorsRow(const std::string& name, std::vector<ValueError> errors)
{
    std::ranges::stable_sort(
        errors, {}, [](const ValueError& each) { return std::abs(each.share); });
    const auto& worst = errors.back();
    return {name,
            std::to_string(errors.size()),
            FixedNumber(100 * std::abs(errors[errors.size() / 2].share), 1) + " %",
            (worst.share > 0 ? "+" : "") + FixedNumber(100 * worst.share, 1) + " %",
            worst.where};
}

} // namespace

Rows
ValidationSummary(const std::vector<Reference>& references, const Observer& observe)
{
    std::map<std::pair<bool, std::string>, std::vector<ValueError>> errors; // predictions first
    for (const auto& reference : references)
    {
        for (const auto& group : reference.groups)
        {
            for (const auto& figure : group.figures)
            {
                const bool isFitted = !figure.fitted.empty();
                if (!figure.IsRange())
                {
                    errors[{isFitted, isFitted ? "(fitted values)" : group.regime}].push_back(
                        {CompareFigure(figure, observe).error, group.title + ": " + figure.shows});
                }
            }
        }
    }
    Rows rows;
    for (const auto& [kind, some] : errors)
    {
        rows.push_back(ErrorsRow(kind.second, some));
    }
    return rows;
}

Document
TrustPage(const std::vector<Reference>& references, const TrustTables& tables)
{
    Rows summary = {{"predictions", "values", "median error", "worst error", "where"}};
    summary.insert(summary.end(), tables.summary.begin(), tables.summary.end());
    Document page{.headline = {"Validation data", HEAD},
                  .parts = {{output::Table{.rows = summary}}, TextPart(HOW_TO_READ)}};
    for (const auto& reference : references)
    {
        page.sections.push_back(
            {reference.name,
             "",
             {TextPart(reference.description), TextPart(HowToMeasure(reference))}});
        for (const auto& group : reference.groups)
        {
            page.sections.push_back({.title = group.title,
                                     .parts = {TextPart(group.text), tables.reference(group)},
                                     .subsection = true});
        }
    }
    const auto byVersion = [](const char* title, const char* text, const auto& table) {
        Section section{title, "", {TextPart(text)}};
        for (const auto& version : TRUST_VERSIONS)
        {
            section.parts.push_back(TextPart("etcd " + version + ":"));
            section.parts.push_back(table(version));
        }
        return section;
    };
    page.sections.push_back(
        byVersion("Time to a new leader after a crash", LEADER_LOSS, tables.leaderLoss));
    page.sections.push_back(
        byVersion("Leader stability at long round-trip times", ELECTION, tables.leadership));
    page.sections.push_back({"What is not modelled", "", {TextPart(LIMITS)}});
    return page;
}

Document
ObservedTrustPage(study::Observatory observatory)
{
    const auto observe = [&](const Observation& what) -> const nlohmann::json& {
        return observatory.Observe(what);
    };
    const auto references = ReadReferences(ShippedDirectory() / "reference");
    return TrustPage(
        references,
        {.reference = [&](const auto& group) { return TextPart(ReferenceTable(group, observe)); },
         .leaderLoss =
             [&](const auto& version) {
                 return LeaderLossTable(observatory.LeaderLosses(version));
             },
         .leadership =
             [&](const auto& version) {
                 std::vector<std::pair<Duration, std::vector<study::Leadership>>> byRtt;
                 for (const auto rtt : TrustRoundTrips())
                 {
                     byRtt.emplace_back(rtt, observatory.Leaderships(version, rtt));
                 }
                 return LeadershipTable(byRtt);
             },
         .summary = ValidationSummary(references, observe)});
}

} // namespace etcdlab::report
