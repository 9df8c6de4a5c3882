// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-report.h"

#include "analysis/closed-form/closed-form.h"
#include "analysis/results/text.h"
#include "analysis/study/compare/event-table.h"

#include <algorithm>
#include <map>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

using Rows = std::vector<std::vector<std::string>>;

const LatencyStatistics*
Find(const Summary& summary, const std::string& operation, const std::string& member)
{
    const auto byMember = summary.latency.find(operation);
    if (byMember == summary.latency.end())
    {
        return nullptr;
    }
    const auto found = byMember->second.find(member);
    return found == byMember->second.end() ? nullptr : &found->second;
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

std::string
RunLines(const std::vector<Summary>& summaries)
{
    Rows rows;
    for (std::size_t i = 0; i < summaries.size(); ++i)
    {
        const Summary& s = summaries[i];
        rows.push_back({RunLabel(i) + " " + s.facts.scenario,
                        SettingText(s.facts) + ", seed " + std::to_string(s.facts.seed) + ": " +
                            std::to_string(s.ok) + " ok, " + std::to_string(s.failed) +
                            " failed, " + FixedNumber(s.throughputPerSecond, 2) + "/s"});
        if (s.failed > 0)
        {
            rows.push_back({"", "failed: " + FailuresText(s)});
        }
    }
    return AlignedColumns(rows, 2);
}

/// The latencies of an operation with the requests that timed out. Empty if none did in any run.
std::vector<std::string>
TimeoutsRow(const std::vector<Summary>& summaries, const std::string& operation, bool first)
{
    if (std::none_of(summaries.begin(), summaries.end(), [&operation](const Summary& run) {
            return TimeoutsOf(run, operation) != nullptr;
        }))
    {
        return {};
    }
    std::vector<std::string> row = {first ? operation : "", "all, with timeouts"};
    const auto base = MeanWithTimeouts(summaries[0], operation);
    for (std::size_t i = 0; i < summaries.size(); ++i)
    {
        const auto* own = TimeoutsOf(summaries[i], operation);
        own = own != nullptr ? own : Find(summaries[i], operation, ALL_MEMBERS);
        row.push_back(own ? FixedNumber(own->mean, 2) : "-");
        row.push_back(own ? FixedNumber(own->p99, 2) : "-");
        if (i > 0)
        {
            const bool both = base && own && own->mean > 0;
            row.push_back(both ? FixedNumber(*base / own->mean, 2) : "-");
        }
    }
    return row;
}

std::vector<std::string>
LatencyRow(const std::vector<Summary>& summaries,
           const std::string& operation,
           const std::string& member,
           bool first)
{
    std::vector<std::string> row = {first ? operation : "", member};
    const LatencyStatistics* base = Find(summaries[0], operation, member);
    for (std::size_t i = 0; i < summaries.size(); ++i)
    {
        const LatencyStatistics* own = Find(summaries[i], operation, member);
        row.push_back(own ? FixedNumber(own->mean, 2) : "-");
        row.push_back(own ? FixedNumber(own->p99, 2) : "-");
        if (i > 0)
        {
            const bool both = base && own && own->mean > 0;
            row.push_back(both ? FixedNumber(base->mean / own->mean, 2) : "-");
        }
    }
    return row;
}

} // namespace

std::string
RunLabel(std::size_t run)
{
    std::string label = "[";
    label += std::to_string(run + 1);
    return label += "]";
}

std::string
SettingText(const RunFacts& facts)
{
    const auto& leader = facts.firstLeader ? *facts.firstLeader : facts.leader;
    return (facts.accounting == Accounting::ETCD ? "" : "the thesis' accounting, ") +
           (facts.transport == "tcp" ? "" : "transport " + facts.transport + ", ") + "leader " +
           (leader.empty() ? "none" : leader);
}

const LatencyStatistics*
TimeoutsOf(const Summary& run, const std::string& operation)
{
    const auto whole = run.latencyWithTimeouts.find(operation); // older results have none
    const auto* answered = Find(run, operation, ALL_MEMBERS);
    const bool more = whole != run.latencyWithTimeouts.end() &&
                      (answered == nullptr || whole->second.count > answered->count);
    return more ? &whole->second : nullptr;
}

std::optional<double>
MeanWithTimeouts(const Summary& run, const std::string& operation)
{
    const auto* whole = TimeoutsOf(run, operation);
    whole = whole != nullptr ? whole : Find(run, operation, ALL_MEMBERS);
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

Rows
MetricsTable(const std::vector<Summary>& summaries)
{
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> figures;
    Rows rows = {{"metric", "of"}};
    for (std::size_t i = 0; i < summaries.size(); ++i)
    {
        rows[0].push_back(RunLabel(i));
        for (const auto& [metric, values] : summaries[i].metrics)
        {
            for (const auto& [of, value] : values)
            {
                auto& figure = figures[{metric, of}];
                figure.resize(summaries.size(), "-");
                figure[i] = TrimmedNumber(value, 4);
            }
        }
    }
    for (const auto& [name, figure] : figures)
    {
        auto& row = rows.emplace_back(std::vector{name.first, name.second});
        row.insert(row.end(), figure.begin(), figure.end());
    }
    return figures.empty() ? Rows{} : rows;
}

std::string
CompareSummaries(const std::vector<Summary>& summaries)
{
    if (summaries.empty())
    {
        throw std::invalid_argument("nothing to compare: no results");
    }
    Rows rows = {{"latency in ms", "member"}};
    for (std::size_t i = 0; i < summaries.size(); ++i)
    {
        rows[0].push_back(RunLabel(i) + " mean");
        rows[0].push_back(RunLabel(i) + " p99");
        if (i > 0)
        {
            rows[0].push_back(RunLabel(0) + "/" + RunLabel(i));
        }
    }
    for (const std::string& operation : OperationsOf(summaries))
    {
        bool first = true;
        for (const std::string& member : MembersOf(summaries, operation))
        {
            rows.push_back(LatencyRow(summaries, operation, member, first));
            first = false;
        }
        if (auto row = TimeoutsRow(summaries, operation, first); !row.empty())
        {
            rows.push_back(std::move(row));
        }
    }
    const auto events = EventTable(summaries);
    const auto metrics = MetricsTable(summaries);
    return RunLines(summaries) + "\n" + AlignedColumns(rows, 2) +
           (events.empty() ? "" : "\n" + AlignedColumns(events, 1)) +
           (metrics.empty() ? "" : "\n" + AlignedColumns(metrics, 2)) +
           (summaries.size() < 2 ? ""
                                 : "\nThese are single runs, which also differ by chance. With "
                                   "--replications 10 compare says what differs.\n");
}

} // namespace etcdlab::study
