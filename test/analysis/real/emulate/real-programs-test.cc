// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-programs.h"
#include "model/base/contains.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

MemberFlags
FlagsOfVersion(const std::string& version)
{
    MemberConfig config;
    config.version = version;
    config.snapshotCatchUpEntries = 7;
    config.watchProgressNotifyInterval = 5s;
    config.backend = {2ms, 9};
    return FlagsOf(config);
}

TEST(MemberFlags, AreSpeltAsTheVersionDoes)
{
    for (const auto& [version, flag] :
         {std::pair("3.4.23", "--backend-batch-interval=2000000ns"),
          {"3.4.23", "--backend-batch-limit=9"},
          {"3.4.23", "--experimental-watch-progress-notify-interval=5000000000ns"},
          {"3.5.14", "--experimental-snapshot-catchup-entries=7"},
          {"3.6.0", "--snapshot-catchup-entries=7"},
          {"3.7.1", "--watch-progress-notify-interval=5000000000ns"}})
    {
        EXPECT_TRUE(Contains(FlagsOfVersion(version).flags, flag)) << version << " " << flag;
    }
}

TEST(MemberFlags, NameWhatAVersionCannotBeTold)
{
    EXPECT_EQ(FlagsOfVersion("3.5.13").without,
              std::vector<std::string>{"snapshot_catchup_entries"});
    EXPECT_TRUE(FlagsOfVersion("3.5.14").without.empty());
}

TEST(MemberFlags, HaveARetentionThatEtcdCanRead)
{
    MemberConfig config;
    EXPECT_TRUE(Contains(FlagsOf(config).flags, "--auto-compaction-retention=0"));
    config.autoCompactionRetention = "5 min";
    EXPECT_TRUE(Contains(FlagsOf(config).flags, "--auto-compaction-retention=300000000000ns"));
}

} // namespace
} // namespace etcdlab::real
