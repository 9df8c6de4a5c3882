// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/subject.h"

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

} // namespace etcdlab::study
