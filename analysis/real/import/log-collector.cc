// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/log-collector.h"

#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace etcdlab::real
{

namespace
{

constexpr std::size_t MOST_LOG_SOURCES = 100;
/// Lines of one process are out of order by less than this, also if some have whole seconds.
constexpr double DISORDER_SECONDS = 2;
constexpr std::uint64_t MOST_SWITCHES = 4; // Five excerpts, one after the other.

ImportedLog&
LogOf(std::vector<ImportedLog>& logs, std::uint64_t id, const std::string& name)
{
    const auto found = std::ranges::find_if(
        logs, [&](const auto& log) { return log.id == id && (id != 0 || log.name == name); });
    return found != logs.end() ? *found : logs.emplace_back(ImportedLog{id, name, {}});
}

/// Whole seconds are rounded down, so a log that is in order apart from that keeps its order.
void
PutInOrder(std::vector<LogEvent>& events)
{
    const bool isPrecise =
        std::ranges::count(events, 0.0, &LogEvent::precision) == std::ssize(events);
    std::ranges::stable_sort(events, {}, [isPrecise](const auto& event) {
        return isPrecise ? event.time : std::floor(event.time);
    });
    std::set<std::tuple<double, LogEvent::Kind, double, std::uint64_t, std::uint64_t>> seen;
    std::erase_if(events, [&seen](const LogEvent& e) { // Files may overlap.
        return e.precision >= 0 && !seen.emplace(e.time, e.kind, e.seconds, e.term, e.other).second;
    });
}

} // namespace

std::size_t
LogCollector::SourceNumber(std::string_view prefix)
{
    const auto number = static_cast<std::size_t>(
        std::ranges::find(m_sources, prefix, &Source::prefix) - m_sources.begin());
    if (number == m_sources.size() && number < MOST_LOG_SOURCES)
    {
        m_sources.push_back({std::string(prefix)});
    }
    return std::min(number, MOST_LOG_SOURCES - 1);
}

/// etcd reports one late heartbeat for each follower, and one lost peer for each connection.
bool
LogCollector::RepeatsLast(const Entry& entry) const
{
    using Kind = LogEvent::Kind;
    constexpr double SAME_MOMENT = 0.05;
    if (m_entries.empty())
    {
        return false;
    }
    const auto& last = m_entries.back();
    const auto& event = entry.event;
    return (event.kind == Kind::LATE_HEARTBEAT || event.kind == Kind::PEER_DOWN ||
            event.kind == Kind::PEER_ERROR) &&
           event.kind == last.event.kind && entry.source == last.source &&
           event.other == last.event.other &&
           std::abs(event.time - last.event.time) < SAME_MOMENT &&
           std::abs(event.seconds - last.event.seconds) < SAME_MOMENT;
}

void
LogCollector::Add(const LogLine& line)
{
    ++m_lines;
    m_slowApplies += line.isSlowApply ? 1 : 0;
    const auto number = SourceNumber(line.source);
    auto& source = m_sources[number];
    if (const auto time = line.time)
    {
        const double before = source.time.value_or(*time);
        if (*time < before - DISORDER_SECONDS)
        {
            ++source.section;
            source.selfInSection = 0;
        }
        // A time in whole seconds may be up to a second earlier than that of the previous line.
        const double step = *time - before;
        const bool isClear =
            std::abs(step) >= 1 || (line.precision == 0 && before != std::floor(before));
        m_forwards += isClear && step > 0 ? 1 : 0;
        m_backwards += isClear && step < 0 ? 1 : 0;
        source.earliest = source.time ? std::min(source.earliest, *time) : *time;
        source.latest = source.time ? std::max(source.latest, *time) : *time;
        source.time = time;
    }
    source.hasOtherLines = source.hasOtherLines || !line.isAboutRaft;
    source.name = line.name.empty() ? source.name : std::string(line.name);
    if (line.self != 0)
    {
        source.hasSeveral = source.hasSeveral || (source.self != 0 && source.self != line.self);
        source.switches += source.selfInSection != 0 && source.selfInSection != line.self ? 1 : 0;
        source.self = source.selfInSection = line.self;
        if (!source.name.empty() && m_names.size() < MOST_LOG_SOURCES)
        {
            m_names[line.self] = std::exchange(source.name, "");
        }
        if (line.cluster != 0 && m_clusters.size() < MOST_LOG_SOURCES)
        {
            m_clusters[line.self] = line.cluster;
        }
    }
    if (!line.event)
    {
        return;
    }
    Entry entry{*line.event, number, source.section, source.selfInSection, line.self != 0};
    entry.event.time = source.time.value_or(0);
    entry.event.precision = line.precision;
    if (!RepeatsLast(entry))
    {
        m_entries.push_back(entry);
    }
    if (m_entries.size() > MOST_EVENTS)
    {
        m_entries.pop_front();
        ++m_dropped;
    }
}

/// journalctl -r and log viewers show the latest line first.
bool
LogCollector::IsReversed() const
{
    return m_backwards > 2 * m_forwards + 1;
}

/// The member of each entry, or 0. A line without an ID is of the member whose lines surround it,
/// unless the lines of several members are interleaved.
std::vector<std::uint64_t>
LogCollector::Authors() const
{
    std::vector<std::uint64_t> authors(m_entries.size());
    std::map<std::pair<std::size_t, std::uint64_t>, std::uint64_t> next; // by source and section
    for (std::size_t i = m_entries.size(); i-- > 0;)
    {
        const auto& entry = m_entries[i];
        const auto& source = m_sources[entry.source];
        auto& after = next[{entry.source, entry.section}];
        after = entry.isCertain ? entry.self : after;
        const bool isOneLog = source.section == 0 || IsReversed();
        authors[i] = isOneLog && !source.hasSeveral                        ? source.self
                     : source.switches > MOST_SWITCHES && !entry.isCertain ? 0
                     : after == 0 || entry.self == 0                       ? after + entry.self
                     : after == entry.self                                 ? after
                                                                           : 0;
    }
    return authors;
}

void
LogCollector::Finish(const std::string& name, ClusterEvidence& evidence, InputReport& report) const
{
    if (m_lines == 0)
    {
        return;
    }
    const auto logOf = [&](const Source& source, std::uint64_t id) -> ImportedLog& {
        const auto known = m_names.find(id);
        auto& log = LogOf(evidence.logs,
                          evidence.logs.size() < MOST_LOG_SOURCES ? id : 0,
                          source.prefix.empty() ? name : source.prefix);
        log.name = known == m_names.end() ? log.name : known->second;
        log.seconds = std::max(log.seconds, source.latest - source.earliest);
        log.hasOtherLines = log.hasOtherLines || source.hasOtherLines;
        return log;
    };
    for (const auto& source : m_sources)
    {
        logOf(source, source.self);
    }
    const auto authors = Authors();
    for (std::size_t i = 0; i < m_entries.size(); ++i)
    {
        const auto at = IsReversed() ? m_entries.size() - 1 - i : i;
        logOf(m_sources[m_entries[at].source], authors[at]).events.push_back(m_entries[at].event);
    }
    for (auto& log : evidence.logs)
    {
        PutInOrder(log.events);
        if (!log.events.empty() && log.events.front().precision >= 0)
        {
            const double span = log.events.back().time - log.events.front().time;
            log.seconds = m_dropped > 0 ? span : std::max(log.seconds, span);
        }
    }
    evidence.clusterOf.insert(m_clusters.begin(), m_clusters.end());
    evidence.slowApplies += m_slowApplies;
    report.took.push_back(output::Grouped(SpokenCount(m_lines, "line")) + " of etcd's log output");
    if (m_dropped > 0)
    {
        report.skipped.push_back(
            fmt::format("the first {} events in the log output, because only the last {} are kept",
                        output::Grouped(std::to_string(m_dropped)),
                        output::Grouped(std::to_string(MOST_EVENTS))));
    }
}

} // namespace etcdlab::real
