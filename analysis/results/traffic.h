// SPDX-License-Identifier: GPL-2.0-only
// What the measured load sent over links and between sites, and what that costs.
#pragma once

#include "analysis/results/json-node.h"
#include "model/base/routes.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// What passed a link from the first measured request on, counted as in LinkTraffic.
struct LinkLoad
{
    NodePair ends;
    std::array<std::string, 2> sites;     //!< where the ends stand; empty: not known
    std::array<std::uint64_t, 2> bytes{}; //!< from ends.first, from ends.second
    double pricePerGb = 0;                //!< US dollars for 10^9 bytes; 0: none
};

/// The traffic between two nodes or two sites.
struct PairTraffic
{
    std::uint64_t bytesThere = 0; //!< from the one that is named first
    std::uint64_t bytesBack = 0;
    std::optional<double> price; //!< US dollars; empty: no link between them has a price
    bool operator==(const PairTraffic&) const = default;
};

/// "A request" is a measured one, answered or not. What takes several links counts on each of them.
struct Traffic
{
    std::uint64_t bytes = 0;               //!< over all links
    std::map<NodePair, PairTraffic> links; //!< only those with traffic
    std::map<NodePair, PairTraffic> sites; //!< between different sites that links join
    std::uint64_t bytesBetweenSites = 0;
    std::uint64_t bytesBetweenSitesPerRequest = 0; //!< rounded
    std::optional<double> price; //!< US dollars, of all links; empty: none has a price
    double pricePerMillionRequests = 0;
    bool operator==(const Traffic&) const = default;
};

/// @param requests how many were measured
Traffic MakeTraffic(const std::vector<LinkLoad>& links, std::uint64_t requests);

/// As `traffic` in summary.json.
nlohmann::ordered_json TrafficJson(const Traffic& traffic);

} // namespace etcdlab
