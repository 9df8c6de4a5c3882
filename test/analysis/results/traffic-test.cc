// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/summary.h"
#include "analysis/results/traffic.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

/// Two links between fra and ams, one of them named in the other order; one inside fra; one to a node without a site.
std::vector<LinkLoad>
Links()
{
    return {{{"api", "e2"}, {"fra", "ams"}, {3'000'000, 1'000'000}, 0.02},
            {{"e1", "e3"}, {"ams", "fra"}, {500'000, 250'000}, 0.04},
            {{"api", "e3"}, {"fra", "fra"}, {7'000'000, 0}, 0},
            {{"api", "lb"}, {"fra", ""}, {0, 0}, 0}};
}

TEST(Traffic, IsSummedUpByLinkAndBetweenSites)
{
    const auto traffic = MakeTraffic(Links(), 100);
    EXPECT_EQ(traffic.bytes, 11'750'000U);
    EXPECT_EQ(traffic.links.size(), 3U) << "nothing passed api-lb";
    // From ams: what e2 sent, and e1. 4 MB at 0.02 dollars a GB and 0.75 MB at 0.04.
    EXPECT_EQ(traffic.sites,
              (std::map<NodePair, PairTraffic>{{{"ams", "fra"}, {1'500'000, 3'250'000, 110e-6}}}));
    EXPECT_EQ(traffic.bytesBetweenSites, 4'750'000U);
    EXPECT_EQ(traffic.bytesBetweenSitesPerRequest, 47'500U);
    EXPECT_EQ(traffic.price, 110e-6);
    EXPECT_EQ(traffic.pricePerMillionRequests, 1.1);
}

TEST(Traffic, ReadBackItIsTheSame)
{
    for (const auto& links : {Links(), {Links()[2]}, {}})
    {
        Summary written;
        written.traffic = MakeTraffic(links, 3);
        EXPECT_EQ(ParseSummary(SummaryText(written), "x").traffic, written.traffic);
    }
}

TEST(Traffic, WithoutSitesPricesAndRequestsHasBytesOnly)
{
    EXPECT_EQ(TrafficJson(MakeTraffic({Links()[2]}, 0)).dump(),
              R"({"bytes":7000000,"links":{"api":{"e3":{"bytes_there":7000000,"bytes_back":0}}}})");
}

} // namespace

} // namespace etcdlab
