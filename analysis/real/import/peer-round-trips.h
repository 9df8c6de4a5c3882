// SPDX-License-Identifier: GPL-2.0-only
// Round-trip times out of what etcd's members note of each other.
#pragma once

#include "analysis/real/import/scraped-page.h"

#include <vector>

namespace etcdlab
{

/// What explains members' histograms best.
struct PeerRoundTrips
{
    std::vector<double> seconds; //!< one for each histogram
    bool tls = false;            //!< whether members speak TLS with each other
    double opening = 0;          //!< seconds that a new connection takes besides its round trips
};

/**
 * The round trips behind etcd_network_peer_round_trip_time_seconds.
 *
 * Two probers feed each histogram, equally often. One keeps its connection: it needs one round trip.
 * The other opens a connection each time: that takes two round trips, or with TLS three or four, and
 * the work of a handshake. No page says whether members speak TLS. But the sum of a histogram tells
 * the round trip for each length of that work, and the buckets tell which length fits: both probers
 * show averages that grow from zero, so their first notes go through many buckets.
 *
 * @param histograms what members noted since they started; each has at least one note
 * @param tripsWithTls round trips of a new connection with TLS: 3 for TLS 1.3, 4 for 1.2
 */
PeerRoundTrips EstimateRoundTrips(const std::vector<ScrapedHistogram>& histograms,
                                  double tripsWithTls);

} // namespace etcdlab
