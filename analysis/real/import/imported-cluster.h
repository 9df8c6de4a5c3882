// SPDX-License-Identifier: GPL-2.0-only
// From what real members say of themselves to a scenario.
#pragma once

#include "analysis/real/import/scraped-page.h"
#include "analysis/real/import/tool-output.h"

#include <nlohmann/json.hpp>

#include <map>
#include <string>
#include <vector>

namespace etcdlab::real
{

/**
 * Quantiles of a histogram, for `disk.sync_times`: its buckets' bounds. Most syncs of a quick disk are
 * in the first bucket (below 1 ms); their median is what gives the measured mean.
 *
 * @return empty: there are no syncs, or the buckets have no bounds
 */
std::string FsyncTimesOf(const ScrapedHistogram& histogram);

/// What is known of a real or a planned cluster.
struct ClusterEvidence
{
    struct Member
    {
        std::string name;
        ScrapedPage now;
        ScrapedPage during; //!< counters of the last `seconds`
        double seconds = 0;
        bool isByFileDate = false; //!< whether `seconds` end with the date of the page's file
        bool isAtLeast = false;    //!< or with the last garbage collection before the page
    };

    std::vector<Member> members;
    std::string syncTimes;                   //!< of fio; empty: the members' own
    std::map<std::string, PingResult> links; //!< of ping, by "a-b"
};

struct ImportedCluster
{
    nlohmann::ordered_json scenario;
    nlohmann::ordered_json measured; //!< a reference file (results/reference.h); null: no members
    std::string answer;              //!< what it is, in a sentence
    std::vector<std::string> taken;  //!< what came from where
    std::vector<std::string> assumed;
};

/// @param name of the scenario's file, for `measured`
ImportedCluster ImportCluster(const ClusterEvidence& evidence, const std::string& name);

} // namespace etcdlab::real
