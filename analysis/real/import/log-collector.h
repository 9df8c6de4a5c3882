// SPDX-License-Identifier: GPL-2.0-only
// Collects the events in one input's log output, and works out which member wrote each.
#pragma once

#include "analysis/real/import/log-line.h"

#include <deque>

namespace etcdlab::real
{

/// One input may contain the logs of several members: one after the other, or each line with a prefix.
class LogCollector
{
  public:
    /// Older events are dropped, so that a log of any size needs the same memory.
    static constexpr std::size_t MOST_EVENTS = 200'000;

    void Add(const LogLine& line);

    /// Add the logs to the evidence. A member's logs from several inputs become one.
    /// @param name for a member whose name the input does not show
    void Finish(const std::string& name, ClusterEvidence& evidence, InputReport& report) const;

  private:
    /// The lines with one prefix.
    struct Source
    {
        std::string prefix;
        std::uint64_t self = 0;  //!< The last ID that a line showed.
        bool hasSeveral = false; //!< Whether lines showed different IDs.
        bool hasOtherLines = false;
        std::uint64_t switches = 0; //!< From one ID to another, within a section.
        std::uint64_t section = 0;  //!< How often the time has jumped back.
        std::uint64_t selfInSection = 0;
        std::optional<double> time = {};
        double earliest = 0;
        double latest = 0;
        std::string name = {}; //!< From the last start-up line, which comes before the ID.
    };

    struct Entry
    {
        LogEvent event;
        std::size_t source;
        std::uint64_t section;
        std::uint64_t self; //!< The line's own, or else the last in its section.
        bool isCertain;     //!< Whether the line showed it.
    };

    std::size_t SourceNumber(std::string_view prefix);
    bool RepeatsLast(const Entry& entry) const;
    bool IsReversed() const;
    std::vector<std::uint64_t> Authors() const;

    std::vector<Source> m_sources;
    std::deque<Entry> m_entries;
    std::map<std::uint64_t, std::string> m_names;
    std::map<std::uint64_t, std::uint64_t> m_clusters; //!< By the member's ID.
    std::uint64_t m_lines = 0;
    std::uint64_t m_forwards = 0; //!< Lines that are later than the previous one of their source.
    std::uint64_t m_backwards = 0;
    std::uint64_t m_slowApplies = 0;
    std::uint64_t m_dropped = 0;
};

} // namespace etcdlab::real
