// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/component-log.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

// Messages as Kubernetes 1.34.3 logs them, at 1, 20, 21.5, 22 and 60 s.
const std::string STANDBY_LOG = "not JSON\n"
                                R"({"ts":1800000001000.0,"msg":"Caches are synced","v":0})"
                                "\n";
const std::string HOLDER_LOG =
    STANDBY_LOG +
    R"({"ts":1800000020000.0,"msg":"successfully acquired lease kube-system/x","v":0}
{"ts":1800000021500.25,"msg":"Caches are synced","v":0,"controller":"TTL"}
{"ts":1800000022000,"msg":"Caches are synced","v":0,"controller":"job"}
)";
const std::string LOSER_LOG =
    HOLDER_LOG +
    R"({"ts":1800000060000.0,"msg":"failed to renew lease kube-system/x: context deadline exceeded"}
{"ts":18000000)";

std::optional<kube::LeaseTerm>
LoggedTerm(const std::string& log,
           std::optional<Duration> stopped = {},
           const char* component = kube::KUBE_CONTROLLER_MANAGER)
{
    return TermInLog({component, "e1", stopped}, log, 1'800'000'000s, 10s);
}

kube::LeaseTerm
ManagerTerm(std::optional<Duration> end, bool renewalFailed = false)
{
    return {kube::KUBE_CONTROLLER_MANAGER, "e1", 20s, 21'500'250us, end, renewalFailed};
}

TEST(ComponentLog, AStandbyHasNoTerm)
{
    EXPECT_EQ(LoggedTerm(STANDBY_LOG), std::nullopt);
    EXPECT_EQ(LoggedTerm(HOLDER_LOG, 19s), std::nullopt);
}

TEST(ComponentLog, TheControllerManagerWorksOnceItHasListed)
{
    EXPECT_EQ(LoggedTerm(HOLDER_LOG), ManagerTerm({}));
}

TEST(ComponentLog, TheSchedulerWorksAtOnce)
{
    const kube::LeaseTerm term{kube::KUBE_SCHEDULER, "e1", 20s, 20s};
    EXPECT_EQ(LoggedTerm(HOLDER_LOG, {}, kube::KUBE_SCHEDULER), term);
}

TEST(ComponentLog, ATermEndsWhenTheFailedRenewalBegan)
{
    EXPECT_EQ(LoggedTerm(LOSER_LOG), ManagerTerm(50s, true));
    EXPECT_EQ(LoggedTerm(LOSER_LOG, 61s), ManagerTerm(50s, true));
}

TEST(ComponentLog, ATermEndsWhenItsNodeStops)
{
    EXPECT_EQ(LoggedTerm(HOLDER_LOG, 30s), ManagerTerm(30s));
    EXPECT_EQ(LoggedTerm(LOSER_LOG, 59s), ManagerTerm(59s));
}

} // namespace
} // namespace etcdlab::real
