// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/member-log.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

/// A call of 10 ms at 1 s, from 50 ms away. A client asks for the config map "m" and lists secrets at that time.
kube::EtcdRequest
Logged(const std::string& method, const std::string& content, Duration start = 1s)
{
    const std::vector<kube::ApiRequest> asked = {
        {900ms, 1100ms, "client", "PUT", "configmaps", "default", "m"},
        {900ms, 1100ms, "client", "LIST", "secrets", "default", ""}};
    return EtcdRequestOf({{}, 10ms, "10.0.0.1", method, content, 34, 259, 1}, start, 50ms, asked);
}

const std::string MAP_KEY = R"(key:"/registry/configmaps/default/m" )";

// Contents as etcd 3.4.23 logs those of kube-apiserver 1.34.3.
TEST(LoggedRequests, HaveTheKindsOfSimulatedOnes)
{
    const auto compare = "compare:<target:MOD " + MAP_KEY;
    EXPECT_EQ(Logged("Txn", compare + "mod_revision:0 > success:<request_put:<").kind,
              "Txn-create");
    EXPECT_EQ(Logged("Txn", compare + "mod_revision:70 > success:<request_put:<").kind,
              "Txn-update");
    EXPECT_EQ(Logged("Txn", compare + "mod_revision:71 > success:<request_delete_range:<").kind,
              "Txn-delete");
    EXPECT_EQ(Logged("Range", MAP_KEY + "limit:1 ").kind, "Range-get");
    EXPECT_EQ(Logged("Range", R"(key:"/registry/secrets/" range_end:"/registry/secrets0" )").kind,
              "Range-list");
    EXPECT_EQ(Logged("Range", R"(key:"/registry/secrets" limit:1 )").kind, "Range-revision");
    EXPECT_EQ(Logged("LeaseGrant", "").kind, "LeaseGrant");
}

TEST(LoggedRequests, BelongToTheClientThatAsksForTheirKeyAtThatTime)
{
    EXPECT_EQ(Logged("Range", MAP_KEY).origin, "client");
    EXPECT_EQ(Logged("Range", R"(key:"/registry/secrets" limit:1 )").origin, "client");
    EXPECT_EQ(Logged("Range", MAP_KEY, 2s).origin, "control plane");
    EXPECT_EQ(Logged("Range", R"(key:"/registry/configmaps/default/other" )").origin,
              "control plane");
}

TEST(LoggedRequests, TakeTheRoundTripLonger)
{
    const auto request = Logged("Range", MAP_KEY);
    EXPECT_EQ(request.start, 975ms);
    EXPECT_EQ(request.end, 1035ms);
}

} // namespace
} // namespace etcdlab::real
