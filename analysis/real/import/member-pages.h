// SPDX-License-Identifier: GPL-2.0-only
// Members from scrapes of their /metrics.
#pragma once

#include "analysis/real/import/evidence.h"
#include "analysis/real/import/scrape-splitter.h"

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

/**
 * Group scrapes by member. Of several, the difference between the first and the last counts.
 *
 * A member is named after its instance or its file. If several would get the same name, they are named
 * after their folders or their IDs.
 *
 * @param seconds between the scrapes, or since the start; 0: the scrapes tell
 * @throws InputError if a complete dump counts requests, but does not tell how much time it covers
 */
std::vector<ClusterEvidence::Member> MembersOfScrapes(std::vector<Scrape> scrapes, double seconds);

} // namespace etcdlab::real
