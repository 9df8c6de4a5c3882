// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-text.h"

#include "analysis/output/text.h"
#include "analysis/report/leader-words.h"
#include "analysis/report/run/finding-words.h"
#include "analysis/report/run/kubernetes-timeline.h"
#include "analysis/report/run/line-parts.h"
#include "analysis/report/run/outcome-fields.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/report/run/short-summary.h"
#include "analysis/report/run/timeline-picture.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/phases.h"
#include "analysis/study/compare/figures.h"
#include "helper/scenario/migrate/older-defaults.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace etcdlab::report
{

namespace
{

std::string
DefaultsLine(const RunFacts& facts)
{
    return !HasOlderDefaults(facts.defaults)
               ? ""
               : "The scenario uses the defaults of etcdlab " + facts.defaults + ".\n";
}

std::string
UntilLine(const RunFacts& facts)
{
    if (!facts.until || !facts.until->met) // then a warning says so
    {
        return "";
    }
    const auto& [metric, within, met, requests] = *facts.until;
    return fmt::format("{} per API server were enough to estimate the {} within {} %.\n",
                       SpokenCount(requests, "request"),
                       metric,
                       TrimmedNumber(100 * within, 4));
}

/// In a closed loop with a `count`, the API servers that are nearest to the leader finish first.
std::string
FullLoadLine(const Summary& run, const std::vector<RequestRecord>& requests)
{
    const auto clients = MeasuredByClient(requests);
    if (clients.size() < 2 || run.facts.offeredPerSecond || run.kubernetes ||
        !run.facts.faults.empty() || run.failed > 0)
    {
        return "";
    }
    const auto subject = study::MainSubject({run});
    auto allActive = Duration::max();
    for (const auto& own : clients)
    {
        allActive = std::min(allActive, own.back()->start);
    }
    const auto begin = ArrivalWindow(requests).start; // slower ones may still be warming up
    std::vector<Duration> latencies;
    for (const auto& request : requests)
    {
        if (request.start >= begin && request.start <= allActive && subject.Has(request.operation))
        {
            latencies.push_back(request.end - request.start);
        }
    }
    const auto together = MakeStatistics(std::move(latencies));
    constexpr double NOTICEABLE = 0.1;
    return together.count == 0 || std::abs(subject.Mean(run).value_or(0) - together.mean) <=
                                      NOTICEABLE * together.mean
               ? ""
               : fmt::format("Each API server made the same number of requests, so the faster ones "
                             "finished early. While all were active, mean latency was {}. Use "
                             "--duration (workload.duration) to keep all of them active.\n",
                             SpokenMs(together.mean));
}

/// Three significant digits, with thousands separators.
std::string
ShownNumber(double value)
{
    return output::Grouped(ThreeDigits(value));
}

/// "writes: mean 54.2 to 55.8 ms, p99 88 to 93.1 ms", and the same for reads and the throughput.
std::vector<std::string>
IntervalTexts(const Summary& run)
{
    const auto& facts = run.facts;
    if (!facts.intervals || !facts.intervals->phases.contains(HEALTHY_PHASE) || facts.bottleneck ||
        facts.settling || HadFaults(facts) || run.kubernetes ||
        std::ranges::count(facts.warnings, "never-completed", &Warning::code) > 0)
    {
        return {};
    }
    const auto span = [](const Bounds& bounds) {
        return output::SpanText(ShownNumber(bounds.low), ShownNumber(bounds.high));
    };
    const auto& kinds = facts.intervals->phases.at(HEALTHY_PHASE);
    const bool named = kinds.contains(PHASE_WRITES) && kinds.contains(PHASE_READS);
    std::vector<std::string> texts;
    for (const std::string kind : {PHASE_WRITES, PHASE_READS})
    {
        if (const auto found = kinds.find(kind); found != kinds.end())
        {
            texts.push_back(fmt::format("{}mean {} ms, p99 {} ms",
                                        named ? kind + ": " : "",
                                        span(found->second.mean),
                                        span(found->second.p99)));
        }
    }
    if (!texts.empty() && !facts.offeredPerSecond)
    {
        (named ? texts.emplace_back() : texts.back().append("; ")) +=
            fmt::format("throughput {}/s", span(facts.intervals->throughput));
    }
    return texts;
}

/// "380/s of 500/s offered"
std::string
ThroughputText(const Summary& run)
{
    const auto& facts = run.facts;
    const auto servers = facts.outcomes ? facts.outcomes->apiServers.size() : 0;
    return ShownNumber(run.throughputPerSecond) + "/s" +
           (!facts.offeredPerSecond
                ? ""
                : fmt::format(" of {}/s offered{}",
                              ShownNumber(*facts.offeredPerSecond),
                              servers > 1 ? fmt::format(" by {} API servers together", servers)
                                          : ""));
}

std::string
FailedText(const Summary& run)
{
    const auto all = run.ok + run.failed;
    return run.failed == 0 ? "none"
                           : fmt::format("{} of {} ({} %)",
                                         output::Grouped(std::to_string(run.failed)),
                                         output::Grouped(std::to_string(all)),
                                         ThreeDigits(100 * static_cast<double>(run.failed) /
                                                     static_cast<double>(all)));
}

/// The operations of a subject that succeeded or timed out.
std::vector<std::string>
OperationsOfSubject(const Summary& run, const study::Subject& subject)
{
    auto operations = study::OperationsOf({run});
    std::erase_if(operations, [&subject](const auto& each) { return !subject.Has(each); });
    return operations;
}

/// @param withTimeouts whether the statistics count more than the successful requests
std::string
PercentilesText(const LatencyStatistics* latency, bool withTimeouts = false)
{
    if (latency == nullptr)
    {
        return "";
    }
    const auto count = withTimeouts ? fmt::format("{} including timeouts", latency->count)
                                    : SpokenCount(latency->count, "successful request");
    const auto shown = [](double ms) {
        return ms == FAILED_LATENCY ? FAILED_LATENCY_TEXT : ShownNumber(ms) + " ms";
    };
    return fmt::format("mean {}   p50 {}   p99 {}   ({})",
                       shown(latency->mean),
                       shown(latency->p50),
                       shown(latency->p99),
                       output::Grouped(count));
}

/// The summary has percentiles only by operation, so those of several need the requests.
std::string
JointLatencyText(const Summary& run,
                 const std::vector<RequestRecord>& requests,
                 const study::Subject& subject)
{
    std::vector<Duration> latencies;
    for (const auto& request : requests)
    {
        if (!request.warmup && request.outcome == "ok" && subject.Has(request.operation))
        {
            latencies.push_back(request.end - request.start);
        }
    }
    const auto joint = MakeStatistics(std::move(latencies));
    const auto mean = subject.Mean(run);
    return joint.count > 0 ? PercentilesText(&joint)
           : mean          ? "mean " + ShownNumber(*mean) + " ms"
                           : "";
}

/// "degraded  mean 3.4 ms ..." for each phase in which such requests succeeded.
std::vector<std::string>
PhaseTexts(const Summary& run, const study::Subject& subject)
{
    const auto* kind = subject.kind == study::Subject::WRITES ? PHASE_WRITES : PHASE_READS;
    std::vector<std::string> texts;
    for (const auto* phase : {HEALTHY_PHASE, OUTAGE_PHASE, DEGRADED_PHASE, CHANGED_PHASE})
    {
        if (const auto* latency = PhaseLatency(run, phase, kind))
        {
            texts.push_back(fmt::format("{:8}  {}", phase, PercentilesText(latency)));
        }
    }
    return texts;
}

/// Over the whole run: of the successful requests, and then with those that timed out.
std::vector<std::string>
OverallTexts(const Summary& run,
             const std::vector<RequestRecord>& requests,
             const study::Subject& subject)
{
    const auto operations = OperationsOfSubject(run, subject);
    if (operations.size() != 1)
    {
        return {operations.empty() ? "" : JointLatencyText(run, requests, subject)};
    }
    return {PercentilesText(study::AnsweredLatency(run, operations.front(), ALL_MEMBERS)),
            PercentilesText(study::TimeoutsOf(run, operations.front()), true)};
}

std::vector<Field>
LatencyFields(const Summary& run,
              const std::vector<RequestRecord>& requests,
              const study::Subject& subject)
{
    const auto label = Capitalized(subject.Noun()) + " latency";
    const auto overall = OverallTexts(run, requests, subject);
    auto texts = PhaseTexts(run, subject);
    if (texts.empty() || !HadFaults(run.facts))
    {
        return UnderLabel(label, overall);
    }
    const bool isWhole = run.wholeRun && subject.kind == study::Subject::WRITES;
    texts.push_back(
        fmt::format("{:8}  {}",
                    "overall",
                    isWhole ? PercentilesText(&run.wholeRun->latency) : overall.front()));
    return UnderLabel(label, texts);
}

/// "3.2 bad seconds: 96 requests did not succeed within 1 s". Empty if there was no reason to ask.
std::string
ClientsText(const Summary& run)
{
    const auto& facts = run.facts;
    const auto clients = facts.clients.value_or(ClientView());
    if (!facts.clients ||
        (facts.faults.empty() && !facts.bottleneck && clients.bad == clients.badWhileHealthy))
    {
        return "";
    }
    return clients.bad == 0 ? "every request succeeded within " + SpokenTime(clients.deadline)
           : HarmToClients(facts).lastingShare > 0 || run.kubernetes
               ? BadSecondsText(facts)
               : fmt::format("{}: {} did not succeed within {}",
                             BadSecondsText(facts),
                             output::Grouped(SpokenCount(clients.bad, "request")),
                             SpokenTime(clients.deadline));
}

/// "139 kB per request between sites, $2.78 per million requests". Empty without sites and prices.
std::string
TrafficText(const Traffic& traffic)
{
    constexpr double KB = 1e3;
    const auto kilobytes = static_cast<double>(traffic.bytesBetweenSitesPerRequest) / KB;
    const auto bytes = TrimmedNumber(kilobytes, kilobytes < 10 ? 1 : 0);
    const auto price = FixedNumber(traffic.pricePerMillionRequests, 2);
    return output::Join(
        std::vector{traffic.sites.empty() ? "" : bytes + " kB per request between sites",
                    traffic.price ? "$" + price + " per million requests" : ""},
        ", ");
}

/// Names the member if it alone served a cluster of several, because no table shows that.
std::string
OnlyEndpointText(const Summary& run)
{
    std::vector<std::string> serving;
    for (const auto& member : run.facts.members)
    {
        if (study::Subject{}.Mean(run, member.name))
        {
            serving.push_back(member.name);
        }
    }
    return serving.size() == 1 && run.facts.members.size() > 1
               ? WithSite(serving.front(), run) + " served all successful requests"
               : "";
}

std::vector<std::string>
CatchUpTexts(const RunFacts& facts)
{
    std::vector<std::string> texts;
    for (const auto& member : facts.members)
    {
        if (const auto& period = member.catchUp)
        {
            texts.push_back(fmt::format(
                "{} {} after {} s{}{}",
                member.name,
                period->finished ? "caught up" : "had not caught up",
                TrimmedNumber(ToSeconds(period->length), 1),
                period->snapshots > 0 ? " and " + SpokenCount(period->snapshots, "snapshot") : "",
                period->finished       ? ""
                : period->losingGround ? ", and had come no closer"
                                       : ", when the run ended"));
        }
    }
    return texts;
}

std::vector<std::string>
WatchDelayTexts(const Summary& run)
{
    std::vector<std::string> texts;
    for (const auto& [node, delay] : run.watchDelay)
    {
        if (delay.count > 0)
        {
            texts.push_back(fmt::format("mean {} ms   p50 {} ms   p99 {} ms   ({} to {})",
                                        ShownNumber(delay.mean),
                                        ShownNumber(delay.p50),
                                        ShownNumber(delay.p99),
                                        output::Grouped(SpokenCount(delay.count, "event")),
                                        node));
        }
    }
    return texts;
}

/// Those of the scenario's `metrics`.
std::vector<Field>
RegisteredMetricFields(const Summary& run)
{
    std::vector<Field> fields;
    for (const auto& [metric, values] : run.metrics)
    {
        fields.push_back({metric, output::Join(values, "   ", [](const auto& each) {
                              return each.first + " " + ShownNumber(each.second);
                          })});
    }
    return fields;
}

Part
ResultsBlock(const Summary& run, const std::vector<RequestRecord>& requests, bool details)
{
    std::vector<Field> fields = {{"Clients", ClientsText(run)}};
    const auto add = [&fields](const std::vector<Field>& more) {
        fields.insert(fields.end(), more.begin(), more.end());
    };
    add(LatencyFields(run, requests, {study::Subject::WRITES}));
    add(LatencyFields(run, requests, {study::Subject::READS}));
    add(UnderLabel("Watch delay", WatchDelayTexts(run)));
    fields.push_back({"Throughput", ThroughputText(run)});
    add(UnderLabel("95 % intervals", IntervalTexts(run)));
    fields.push_back({"Failed",
                      FailedText(run) + (run.kubernetes && (run.failed > 0 || HadFaults(run.facts))
                                             ? ", of the requests to etcd"
                                             : "")});
    for (const auto& [outcome, count] : run.failures)
    {
        fields.push_back({"", fmt::format("{} x {}", count, outcome)});
    }
    if (run.facts.outcomes)
    {
        add(OutcomeFields(run, requests));
    }
    add(UnderLabel("Catch-up", CatchUpTexts(run.facts)));
    add(RegisteredMetricFields(run));
    fields.push_back({"Endpoint", details ? OnlyEndpointText(run) : ""});
    fields.push_back({"Traffic", TrafficText(run.traffic)});
    fields.push_back({"Background", BackgroundText(run.facts)});
    return FieldsPart(std::move(fields));
}

/// Whether the mean latency of an operation depends noticeably on the member that serves it.
bool
MembersDiffer(const Summary& run, const std::string& operation)
{
    constexpr double NOTICEABLE = 1.2;
    std::vector<double> means;
    for (const auto& member : study::MembersOf({run}, operation))
    {
        means.push_back(run.latency.at(operation).at(member).mean);
    }
    return !means.empty() && std::ranges::max(means) > NOTICEABLE * std::ranges::min(means);
}

std::vector<std::string>
SpeedRow(const std::string& operation, const std::string& through, const LatencyStatistics& latency)
{
    return {operation,
            through,
            std::to_string(latency.count),
            FixedNumber(latency.mean, 2),
            FixedNumber(latency.p50, 2),
            FixedNumber(latency.p99, 2),
            FixedNumber(latency.max, 2)};
}

/// Empty if it would only repeat the block of results.
Part
LatencyByMember(const Summary& run)
{
    const auto operations = study::OperationsOf({run});
    const auto inBlock = [&run](study::Subject::Kind kind) -> std::size_t {
        return OperationsOfSubject(run, {kind}).size() == 1 ? 1 : 0;
    };
    bool adds =
        operations.size() > inBlock(study::Subject::WRITES) + inBlock(study::Subject::READS);
    Rows rows = {{"operation", "member", "requests", "mean ms", "p50 ms", "p99 ms", "max ms"}};
    for (const auto& operation : operations)
    {
        const bool differ = MembersDiffer(run, operation);
        adds = adds || differ;
        auto name = operation;
        for (const auto& member : study::MembersOf({run}, operation))
        {
            if (differ || member == ALL_MEMBERS)
            {
                rows.push_back(SpeedRow(std::exchange(name, ""),
                                        WithSite(member, run),
                                        run.latency.at(operation).at(member)));
            }
        }
        if (const auto* whole = study::TimeoutsOf(run, operation))
        {
            rows.push_back(SpeedRow(name, "all, with timeouts", *whole));
        }
    }
    return adds ? ColumnsPart(rows, 2) : Part();
}

/// Throughput and overall latency would then mostly measure the run's length.
bool
HasShortSummary(const Summary& run)
{
    return (HadFaults(run.facts) || WasDisturbed(run)) && !run.facts.bottleneck;
}

} // namespace

Part
RunSummaryPart(const Summary& run, const std::vector<RequestRecord>& requests)
{
    if (!HasShortSummary(run))
    {
        return ResultsBlock(run, requests, false);
    }
    auto fields = ShortSummaryFields(run, requests);
    std::ranges::copy(RegisteredMetricFields(run), std::back_inserter(fields));
    return FieldsPart(std::move(fields));
}

Document
RunDocument(const Summary& run, const std::vector<RequestRecord>& requests, bool details)
{
    const auto hidden = details || !HasShortSummary(run)
                            ? metric_group::NONE
                            : metric_group::THROUGHPUT | metric_group::OVERALL_LATENCY;
    const auto& leaders = run.facts.leaders;
    const auto which =
        leaders.empty() ? "" : "In detail, with " + leaders[0].leader + " as the leader:\n";
    return {.headline = RunHeadline(run, requests),
            .remarks = {DefaultsLine(run.facts),
                        IdealPartsSentence(run.facts.freeOfCharge),
                        UntilLine(run.facts),
                        FullLoadLine(run, requests)},
            .warnings = {WarningLines(run.facts.warnings, ~hidden)},
            .parts = {LeadersTable(run),
                      TextPart(which),
                      TimelinePicture(run),
                      !details || HasShortSummary(run) ? RunSummaryPart(run, requests) : Part(),
                      details ? TextPart(FurtherFindings(run, requests)) : Part(),
                      details ? Indented(KubernetesTimelineTable(run)) : Part(),
                      details ? ResultsBlock(run, requests, details) : Part(),
                      details ? Indented(LatencyByMember(run)) : Part(),
                      details ? Indented(BusiestLines(run)) : Part()}};
}

} // namespace etcdlab::report
