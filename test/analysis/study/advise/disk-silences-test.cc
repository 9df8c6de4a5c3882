// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/spurious-elections.h"
#include "model/storage/disk-profile.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// How often a second the leader is silent for so long.
double
RateFrom(Duration length, const DiskConfig& disk, const FsyncRates& syncs)
{
    double rate = 0;
    for (const auto& silence : SilencesOfDisk(disk, syncs, length).silences)
    {
        rate += silence.weight;
    }
    return rate;
}

DiskConfig
OneInTenThousand()
{
    DiskConfig disk;
    disk.syncTimes = "p50 4ms, p99 14ms, p99.9 120ms, p99.99 900ms";
    return disk;
}

TEST(DiskSilences, AreTheSyncsOfTheLogAndThoseThatItWaitsFor)
{
    EXPECT_EQ(FsyncTimeOf(OneInTenThousand(), 0.999), 120ms);
    // One sync in ten thousand takes 900 ms or more.
    EXPECT_NEAR(RateFrom(900ms, OneInTenThousand(), {.log = 50}), 0.005, 0.0005);
    // A write comes within 20 ms of a sync of the database, waits for the rest, and syncs itself for 4 ms.
    EXPECT_NEAR(RateFrom(900ms, OneInTenThousand(), {.log = 50, .others = 20}), 0.007, 0.0007);
    EXPECT_EQ(RateFrom(1ms, OneInTenThousand(), {.others = 20}), 0) << "nobody writes";
}

TEST(DiskSilences, MayBeTwoSlowSyncsInARow)
{
    // No sync takes longer than 1.8 s. One of the database and one of the log do together, if one of them takes
    // 900 ms, and the other more than 100 ms, as about one in 850 does.
    const double rate = RateFrom(1900ms, OneInTenThousand(), {.log = 50, .others = 20});
    EXPECT_GT(rate, 0);
    EXPECT_LT(rate, 2 * 20 * 1e-4 / 850);
}

TEST(DiskSilences, AreShortWithAnOrdinaryDisk)
{
    EXPECT_EQ(RateFrom(6ms, FindProfile(DiskProfiles(), "ssd")->config, {.log = 500, .others = 20}),
              0);
}

} // namespace

} // namespace etcdlab::study
