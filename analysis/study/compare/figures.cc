// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/figures.h"

#include "analysis/closed-form/closed-form.h"
#include "analysis/results/phases.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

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
    return kind == WRITES ? IsWrite(request) : kind == REQUESTS || IsRead(request);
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

} // namespace etcdlab::study
