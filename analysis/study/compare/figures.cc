// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/figures.h"

#include "analysis/closed-form/closed-form.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace etcdlab::study
{

namespace
{

using Replications = std::vector<Summary>;

/// Values by seed; nothing if a run has none.
std::optional<std::vector<double>>
ValuesOf(const Replications& runs, const RunFigure& figure)
{
    std::vector<double> values;
    for (const Summary& run : runs)
    {
        const auto value = figure(run);
        if (!value)
        {
            return {};
        }
        values.push_back(*value);
    }
    return values;
}

std::optional<MeanInterval>
OfPairs(const Replications& one,
        const Replications& other,
        const RunFigure& figure,
        double (*combine)(double, double))
{
    const auto a = ValuesOf(one, figure);
    const auto b = ValuesOf(other, figure);
    if (!a || !b)
    {
        return {};
    }
    std::vector<double> combined;
    std::transform(a->begin(), a->end(), b->begin(), std::back_inserter(combined), combine);
    const bool finite = std::all_of(
        combined.begin(), combined.end(), [](double value) { return std::isfinite(value); });
    return finite ? std::optional(IntervalOfMean(combined, COMPARISON_CONFIDENCE)) : std::nullopt;
}

std::optional<double>
JointMean(const std::vector<LatencyStatistics>& parts)
{
    double sum = 0;
    double count = 0;
    for (const auto& part : parts)
    {
        sum += part.mean * static_cast<double>(part.count);
        count += static_cast<double>(part.count);
    }
    return count > 0 ? std::optional(sum / count) : std::nullopt;
}

/// All names, each once: first those of `order`, then the others in order of appearance.
std::vector<std::string>
Names(const std::vector<std::string>& order, const std::vector<std::string>& occurring)
{
    std::vector<std::string> names;
    for (const auto* list : {&order, &occurring})
    {
        for (const std::string& name : *list)
        {
            const bool occurs =
                std::find(occurring.begin(), occurring.end(), name) != occurring.end();
            if (occurs && std::find(names.begin(), names.end(), name) == names.end())
            {
                names.push_back(name);
            }
        }
    }
    return names;
}

constexpr double MEGABYTE = 1e6;

/// A figure of the outcomes, which 0.1.0 wrote only for runs with faults.
RunFigure
OfOutcomes(double (*figure)(const Outcomes&))
{
    return [figure](const Summary& run) {
        return run.facts.outcomes ? std::optional(figure(*run.facts.outcomes)) : std::nullopt;
    };
}

/// A figure that 0.1.0 never wrote.
RunFigure
AfterFirstRelease(const RunFigure& figure)
{
    return [figure](const Summary& run) {
        return run.facts.version == "0.1.0" ? std::nullopt : figure(run);
    };
}

double
StaleSeconds(const Outcomes& outcomes)
{
    const auto& reads = outcomes.serializable;
    const auto all = reads.find(ALL_MEMBERS);
    return all == reads.end() ? 0 : ToSeconds(all->second.oldest);
}

double
PeerMegabytes(const Summary& run)
{
    double bytes = 0;
    for (const auto& peer : run.facts.peers)
    {
        bytes += static_cast<double>(peer.wireBytes);
    }
    return bytes / MEGABYTE;
}

double
ClientMegabytes(const Summary& run)
{
    double bytes = 0;
    for (const auto& member : run.facts.members)
    {
        bytes += static_cast<double>(member.clientReceivedWireBytes + member.clientSentWireBytes);
    }
    return bytes / MEGABYTE;
}

const std::vector<EventFigure>&
EventFigures()
{
    static const std::vector<EventFigure> figures = {
        {"failed requests", [](const Summary& run) { return static_cast<double>(run.failed); }},
        {"writes interrupted, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.writes.Total()); }),
         true},
        {"longest interruption of writes, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.writes.Longest()); })},
        {"all requests interrupted, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.all.Total()); })},
        {"changes of the leader",
         AfterFirstRelease(
             OfOutcomes([](const Outcomes& o) { return static_cast<double>(o.leaderChanges); })),
         true},
        {"without a leader, s",
         OfOutcomes([](const Outcomes& o) { return ToSeconds(o.leaderless); }),
         true},
        {"age of serializable reads, up to s", OfOutcomes(StaleSeconds), true},
        {"traffic between members, MB", PeerMegabytes},
        {"traffic with clients, MB", ClientMegabytes},
        {"bytes between sites per request", AfterFirstRelease([](const Summary& run) {
             return static_cast<double>(run.traffic.bytesBetweenSitesPerRequest);
         })},
        {"price per million requests, $", AfterFirstRelease([](const Summary& run) {
             return run.traffic.pricePerMillionRequests;
         })}};
    return figures;
}

} // namespace

std::string
Subject::Noun() const
{
    return kind == WRITES ? "write" : kind == READS ? "read" : "request";
}

bool
Subject::Has(const std::string& operation) const
{
    RequestRecord request;
    request.operation = operation;
    const bool reads = operation.ends_with("izable_range") || operation.starts_with("Range-") ||
                       operation == "get" || operation == "list";
    return kind == WRITES ? IsWrite(request) : kind == REQUESTS || reads;
}

std::optional<double>
Subject::Mean(const Summary& run, const std::string& member) const
{
    std::vector<LatencyStatistics> parts;
    for (const auto& [operation, byMember] : run.latency)
    {
        if (Has(operation) && byMember.contains(member))
        {
            parts.push_back(byMember.at(member));
        }
    }
    return JointMean(parts);
}

std::optional<double>
Subject::WholeMean(const Summary& run) const
{
    std::vector<LatencyStatistics> parts;
    for (const auto& [operation, statistics] : run.latencyWithTimeouts)
    {
        if (Has(operation))
        {
            parts.push_back(statistics);
        }
    }
    return parts.empty() ? Mean(run) : JointMean(parts); // older results have none
}

Subject
MainSubject(const std::vector<Summary>& runs)
{
    for (const auto& subject : {Subject{Subject::WRITES}, Subject{Subject::READS}})
    {
        if (std::all_of(runs.begin(), runs.end(), [&subject](const auto& run) {
                return subject.WholeMean(run).has_value();
            }))
        {
            return subject;
        }
    }
    return {Subject::REQUESTS};
}

Subject
SubjectOf(const std::vector<RequestRecord>& requests)
{
    for (const auto& subject : {Subject{Subject::WRITES}, Subject{Subject::READS}})
    {
        if (!requests.empty() &&
            std::all_of(requests.begin(), requests.end(), [&subject](const auto& request) {
                return subject.Has(request.operation);
            }))
        {
            return subject;
        }
    }
    return {Subject::REQUESTS};
}

const LatencyStatistics*
AnsweredLatency(const Summary& run, const std::string& operation, const std::string& member)
{
    const auto byMember = run.latency.find(operation);
    if (byMember == run.latency.end())
    {
        return nullptr;
    }
    const auto found = byMember->second.find(member);
    return found == byMember->second.end() ? nullptr : &found->second;
}

const LatencyStatistics*
TimeoutsOf(const Summary& run, const std::string& operation)
{
    const auto whole = run.latencyWithTimeouts.find(operation); // older results have none
    const auto* answered = AnsweredLatency(run, operation, ALL_MEMBERS);
    const bool more = whole != run.latencyWithTimeouts.end() &&
                      (answered == nullptr || whole->second.count > answered->count);
    return more ? &whole->second : nullptr;
}

std::optional<double>
MeanWithTimeouts(const Summary& run, const std::string& operation)
{
    const auto* whole = TimeoutsOf(run, operation);
    whole = whole != nullptr ? whole : AnsweredLatency(run, operation, ALL_MEMBERS);
    return whole == nullptr ? std::nullopt : std::optional(whole->mean);
}

std::vector<std::string>
OperationsOf(const std::vector<Summary>& summaries)
{
    std::vector<std::string> occurring;
    for (const Summary& summary : summaries)
    {
        for (const auto& [operation, byMember] : summary.latency)
        {
            occurring.push_back(operation);
        }
        for (const auto& [operation, statistics] : summary.latencyWithTimeouts)
        {
            occurring.push_back(operation);
        }
    }
    return Names(OperationNames(), occurring);
}

std::vector<std::string>
MembersOf(const std::vector<Summary>& summaries, const std::string& operation)
{
    std::vector<std::string> order = {ALL_MEMBERS};
    std::vector<std::string> occurring;
    for (const Summary& summary : summaries)
    {
        for (const MemberResult& member : summary.facts.members)
        {
            order.push_back(member.name);
        }
        const auto byMember = summary.latency.find(operation);
        if (byMember != summary.latency.end())
        {
            for (const auto& [member, statistics] : byMember->second)
            {
                occurring.push_back(member);
            }
        }
    }
    return Names(order, occurring);
}

std::string
ReleasesNoun(const KubernetesSummary& cluster)
{
    for (const auto& release : cluster.releases)
    {
        for (const auto& phase : release.phases)
        {
            if (phase.name.find("install") != std::string::npos)
            {
                return "the install";
            }
        }
    }
    return "the workload";
}

std::optional<MeanInterval>
MeanOf(const Replications& runs, const RunFigure& figure)
{
    const auto values = ValuesOf(runs, figure);
    return values ? std::optional(IntervalOfMean(*values, COMPARISON_CONFIDENCE)) : std::nullopt;
}

std::optional<MeanInterval>
DifferenceOf(const Replications& one, const Replications& other, const RunFigure& figure)
{
    return OfPairs(one, other, figure, [](double a, double b) { return a - b; });
}

std::optional<MeanInterval>
RatioOf(const Replications& one, const Replications& other, const RunFigure& figure)
{
    return OfPairs(one, other, figure, [](double a, double b) { return a / b; });
}

std::vector<EventFigure>
EventFiguresOf(const std::vector<Summary>& runs)
{
    std::vector<EventFigure> occurring;
    for (const auto& figure : EventFigures())
    {
        if (std::any_of(runs.begin(), runs.end(), [&figure](const Summary& run) {
                return figure.of(run).value_or(0) != 0;
            }))
        {
            occurring.push_back(figure);
        }
    }
    return occurring;
}

bool
HasTimeouts(const std::vector<Summary>& runs, const std::string& operation)
{
    return std::any_of(runs.begin(), runs.end(), [&operation](const Summary& run) {
        return TimeoutsOf(run, operation) != nullptr;
    });
}

} // namespace etcdlab::study
