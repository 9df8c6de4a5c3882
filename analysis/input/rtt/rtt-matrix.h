// SPDX-License-Identifier: GPL-2.0-only
// Reads tables of round-trip times between sites.
#pragma once

#include "analysis/input/ping-output.h"
#include "helper/scenario/round-trips.h"
#include "model/base/units.h"

#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

struct RttMatrix
{
    std::vector<std::string> sites;
    /// By two sites: the mean of what the table has, or UNKNOWN_RTT. Within a site, by default,
    /// SAME_SITE_RTT.
    std::vector<std::vector<Duration>> rtt;
    /// What the table lacks, and what is possible but probably not meant, a line each.
    std::vector<std::string> doubts = {};
    std::vector<PingResult> pings = {}; //!< If it was read from them.

    /// The index of a site, however its name was typed; the number of sites if there is none.
    std::size_t SiteCalled(const std::string& name) const;
};

/// Between sites for which the table has no time.
inline constexpr Duration UNKNOWN_RTT{-1};

/// Whether a file's content is a table, and neither JSON nor YAML. @param label its name
bool IsRttTable(std::string_view text, const std::string& label = "");

/**
 * Read a table:
 *
 *     ,fra,ams,lhr
 *     fra,,7.1,12.5
 *     ams,7.0,,6
 *     lhr,12.5,6,
 *
 * It may be CSV with any separator, Markdown, or copied from a page with the text around it (see
 * model/base/table.h). A page may have several tables: they are put together. Every line and cell
 * is used, recognized as decoration, or refused (rtt-parts.h, rtt-columns.h, rtt-text.h).
 *
 * Times are in milliseconds, or have a unit ("7.1ms", "900us"). One direction is enough, so half of
 * the table is, too. A site may have a line and no column. Cells that are empty, "NA", "NaN" or "-"
 * have no time. A site without any, or with nothing but 0, is left out. A name that stands several times is a site with
 * several hosts.
 *
 * Instead there may be a line for each pair: "fra,ams,7.1". Of several times the average is taken:
 * that of the column "avg", or the second of three as ping prints them, min, avg and max.
 *
 * @param label the file's name, for messages
 * @param usesPings whether the caller takes loss from `pings`. Otherwise that is a doubt
 * @throws InputError with file, line and column
 */
RttMatrix ReadRttMatrix(std::string_view text, const std::string& label, bool usesPings = false);

/// The table as CSV, which ReadRttMatrix reads.
std::string RttTableText(const RttMatrix& matrix);

} // namespace etcdlab
