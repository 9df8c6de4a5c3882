// SPDX-License-Identifier: GPL-2.0-only
// Members from files with their /metrics.
#pragma once

#include "analysis/real/import/imported-cluster.h"
#include "analysis/real/import/scraped-page.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::real
{

/**
 * The seconds between two pages of a process, or since its start.
 *
 * A page has no time of its own. But its streams to other members send a sign of life every 5/3 s,
 * which it counts, and Go notes the time at which it last collected garbage, at least every two
 * minutes. The signs count if both agree.
 *
 * @param during what was counted between the pages (ScrapedPage::Since), or the only page
 * @param earlier the first page; nullptr: there is only one
 * @return nothing if the pages do not tell, or not to within a tenth
 */
std::optional<double> CoveredSeconds(const ScrapedPage& now,
                                     const ScrapedPage& during,
                                     const ScrapedPage* earlier);

/// The seconds from the start of a process to the date of its page's file. A copy has another date,
/// so this is a guess. @return nothing if the page contradicts that date
std::optional<double> SecondsUntilSaved(const ScrapedPage& page, const std::filesystem::path& file);

/// A name that scenarios take, out of any text.
std::string NodeName(std::string text);

/**
 * Read one or two pages of each member. Of two pages the difference counts.
 *
 * A member is called as its file; if files of several members are called the same, as the folder in
 * which they stand.
 *
 * @param seconds between two pages, or since the start; 0: the pages tell
 * @throws InputError if a file is no page, a member has more than two, or the pages do not tell how
 *         much time they cover
 */
std::vector<ClusterEvidence::Member> ReadMetricsDumps(const std::vector<std::string>& files,
                                                      double seconds);

} // namespace etcdlab::real
