// SPDX-License-Identifier: GPL-2.0-only
// Understands one line of etcd's log output, as JSON or as text, behind any prefix.
#pragma once

#include "analysis/real/import/evidence.h"

#include <string_view>

namespace etcdlab::real
{

struct LogLine
{
    std::optional<double> time; //!< In seconds. Without a year or a time zone, those are guessed.
    double precision = -1;      //!< As in LogEvent.
    std::string_view source;    //!< The host, pod or file that its prefix names.
    std::uint64_t self = 0;     //!< The ID of the member that wrote it, if it shows that.
    std::string_view name;      //!< That member's name, if it shows that.
    std::uint64_t cluster = 0;  //!< The ID of that member's cluster, if it shows that.
    std::optional<LogEvent> event; //!< Without its time.
    bool isSlowApply = false;
    bool isAboutRaft = false; //!< A search for elections would find it.
};

/// Nothing if it is not etcd's log output. @param settings takes those that the line shows
std::optional<LogLine> ReadLogLine(std::string_view line, EtcdSettings& settings);

} // namespace etcdlab::real
