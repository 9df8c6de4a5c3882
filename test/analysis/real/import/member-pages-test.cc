// SPDX-License-Identifier: GPL-2.0-only
// Members from files: who they are, and how much time their counters cover.
#include "analysis/real/import/imported-cluster.h"
#include "helper/scenario/document.h"
#include "test/analysis/real/import/pages.h"
#include "test/system/files.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <regex>

namespace etcdlab::real
{

namespace
{

using Names = std::vector<std::string>;

const std::string ONE_OF_THREE =
    ETCDLAB_SOURCE_DIR "/test/analysis/real/import/pages/one-of-three/10.0.0.1.txt";

std::vector<ClusterEvidence::Member>
ReadMetricsDumps(const std::vector<std::string>& files, double seconds)
{
    return EvidenceInFiles(files, seconds).members;
}

/// Pages with a few figures each, in a directory of their own.
class MemberPages : public testing::Test
{
  protected:
    std::string Write(const std::string& name,
                      const std::string& id,
                      const std::string& figures = {})
    {
        const auto path = m_directory.Path() / name;
        std::filesystem::create_directories(path.parent_path());
        std::ofstream(path) << "etcd_server_has_leader 1\netcd_server_id{server_id=\"" << id
                            << "\"} 1\netcd_server_version{server_version=\"3.5.12\"} 1\n"
                            << figures;
        return path.string();
    }

    TemporaryDirectory m_directory;
};

TEST_F(MemberPages, AreNamedByWhatTellsThemApart)
{
    const auto names = [](const std::vector<std::string>& files) {
        std::vector<std::string> all;
        for (const auto& member : ReadMetricsDumps(files, 60))
        {
            all.push_back(member.name);
        }
        return all;
    };
    EXPECT_EQ(names({Write("etcd-1.example.com.txt", "a"), Write("etcd-2.example.com.txt", "b")}),
              (Names{"etcd-1.example.com", "etcd-2.example.com"}));
    EXPECT_EQ(names({Write("m1/metrics.txt", "a"), Write("m2/metrics.txt", "b")}),
              (Names{"m1", "m2"}));
    EXPECT_EQ(names({Write("x/m1/metrics.txt", "a"), Write("y/m1/metrics.txt", "b")}),
              (Names{"a", "b"}));
    EXPECT_EQ(names({Write("leader.txt", "a"), Write("api.txt", "b")}),
              (Names{"member-leader", "member-api"}));
}

/// As PowerShell redirects them, and as editors save them.
TEST_F(MemberPages, MayBeSavedInOtherWays)
{
    const std::string page =
        "etcd_server_has_leader 1\n  \n etcd_server_id{server_id=\"a\"} 1 \r\n";
    const auto file = (m_directory.Path() / "e1.txt").string();
    std::string wide = "\xFF\xFE";
    for (const char c : page)
    {
        wide += {c, '\0'};
    }
    for (const auto& saved : {page, "\xEF\xBB\xBF" + page, wide})
    {
        std::ofstream(file, std::ios::binary) << saved;
        EXPECT_EQ(ReadMetricsDumps({file}, 60)[0].now.Label("etcd_server_id", "server_id"), "a");
    }
}

/// Followers have no requests: the order of their pages shows in other counters.
TEST_F(MemberPages, MayBeGivenInAnyOrder)
{
    const auto later = Write("b/e1.txt", "a", "etcd_server_proposals_applied_total 50\n");
    const auto earlier = Write("a/e1.txt", "a", "etcd_server_proposals_applied_total 20\n");
    EXPECT_EQ(
        ReadMetricsDumps({later, earlier}, 60)[0].during.Sum("etcd_server_proposals_applied_total"),
        30);
}

/// Go collected garbage 598664 s after the start, and at most two minutes before the page.
TEST_F(MemberPages, TellHowLongAMemberHadRun)
{
    EXPECT_NEAR(ReadMetricsDumps({ONE_OF_THREE}, 0)[0].seconds, 598'664, 60);
    EXPECT_EQ(ReadMetricsDumps({ONE_OF_THREE}, 3600)[0].seconds, 3600);
}

/// Two connected members have sent 4 signs of life of 30 bytes each 5/3 s.
TEST_F(MemberPages, TellHowMuchTimeIsBetweenThem)
{
    const auto page = [](double collected, int signs) {
        return "process_start_time_seconds 1.7e+09\n"
               "go_memstats_last_gc_time_seconds " +
               std::to_string(1.7e9 + collected) +
               "\n"
               "etcd_network_active_peers{Local=\"a\",Remote=\"b\"} 1\n"
               "etcd_network_active_peers{Local=\"a\",Remote=\"c\"} 1\n"
               "etcd_network_peer_received_bytes_total{From=\"0\"} " +
               std::to_string(30 * signs) + "\n";
    };
    const auto before = Write("a/e1.txt", "a", page(1000, 2400));
    EXPECT_NEAR(
        ReadMetricsDumps({before, Write("b/e1.txt", "a", page(1100, 2400 + 144))}, 0)[0].seconds,
        60,
        1e-6);
    // Restarted in between, 20 s ago.
    auto anew = page(2000, 48);
    anew.replace(anew.find("1.7e+09"), 7, "1.700001995e+09");
    EXPECT_NEAR(ReadMetricsDumps({before, Write("b/e1.txt", "a", anew)}, 0)[0].seconds, 20, 1e-6);
}

TEST_F(MemberPages, WithoutAClockAskForTheTime)
{
    const std::string requests = "grpc_server_handled_total 5\n";
    const auto first = Write("a/e1.txt", "a", requests + "process_start_time_seconds 1.7e+09\n");
    const auto second = Write("b/e1.txt", "a", requests + "process_start_time_seconds 1.7e+09\n");
    EXPECT_EQ(WhatIsThrown<InputError>([&] {
                  ReadMetricsDumps({first, second}, 0);
              }),
              second + ": the metrics dumps do not show how much time passed between them: specify "
                       "it with --seconds");
    const auto timeless = Write("c/e1.txt", "a", requests);
    EXPECT_EQ(
        WhatIsThrown<InputError>([&] { ReadMetricsDumps({timeless}, 0); }),
        timeless +
            ": the metrics dump does not show the member's uptime: specify it with --seconds, or "
            "add a second dump of each member and specify the time between them with --seconds");
}

TEST_F(MemberPages, OneWithoutAClockCountsUntilTheDateOfItsFile)
{
    const auto page = Write("Mu\u0308nchen.txt", "a", "process_start_time_seconds 1.7e+09\n");
    const std::chrono::sys_seconds saved(std::chrono::seconds(1'700'003'600));
    std::filesystem::last_write_time(page, std::chrono::file_clock::from_sys(saved));
    const auto member = ReadMetricsDumps({page}, 0).at(0);
    EXPECT_EQ(member.name, "M\u00fcnchen");
    EXPECT_EQ(member.seconds, 3600);
    EXPECT_TRUE(member.isByFileDate);
    EXPECT_FALSE(ReadMetricsDumps({page}, 60).at(0).isByFileDate);
}

TEST_F(MemberPages, OfARestartedMemberCountAnew)
{
    const auto first =
        Write("before/e1.txt", "a", "process_start_time_seconds 1000\netcd_mvcc_put_total 500\n");
    const auto second =
        Write("after/e1.txt", "a", "process_start_time_seconds 2000\netcd_mvcc_put_total 600\n");
    EXPECT_EQ(ReadMetricsDumps({first, second}, 60)[0].during.Sum("etcd_mvcc_put_total"), 600);
}

TEST_F(MemberPages, OfALaterReleaseAreNotClaimedToReverseMessages)
{
    const auto assumedOf = [this](const std::string& release) {
        const auto path = (m_directory.Path() / "e1.txt").string();
        std::ofstream(path) << std::regex_replace(Contents(ONE_OF_THREE),
                                                  std::regex(R"(server_version="[^"]*)"),
                                                  "server_version=\"" + release);
        const auto assumed = ImportCluster(EvidenceInFiles({path}), "c.json").assumed;
        const auto found = std::ranges::find_if(
            assumed, [](const auto& line) { return line.find("is simulated as") != line.npos; });
        return found == assumed.end() ? "" : *found;
    };
    EXPECT_EQ(assumedOf("3.7.1"), "");
    EXPECT_EQ(assumedOf("3.6.17"), "etcd 3.6.17 is simulated as 3.6.14");
    for (const std::string release : {"3.7.4", "3.7.10"})
    {
        EXPECT_EQ(assumedOf(release),
                  "etcd " + release +
                      " is simulated as 3.7.1, which reverses Raft messages; that is unconfirmed "
                      "for your release, so also simulate member.version 3.6");
    }
}

TEST_F(MemberPages, OfK3sDoNotCalibrateTheCpu)
{
    const auto isCalibrated = [](const std::string& more) {
        const std::string busy = ETCDLAB_SOURCE_DIR "/test/system/real-pages/busy/e1-";
        const auto text = Contents(busy + "before.txt") + Contents(busy + "after.txt") + more;
        const auto scenario = ImportCluster(EvidenceIn(text, 5), "c.json").scenario;
        return scenario.at("member").at("cpu").contains("time_factor");
    };
    EXPECT_TRUE(isCalibrated(""));
    EXPECT_FALSE(isCalibrated("apiserver_request_total{verb=\"GET\"} 7\n"));
    EXPECT_FALSE(isCalibrated("cluster-init: true\n"));
    EXPECT_TRUE(isCalibrated("enable-servicelb: true\n")) << "RKE2 runs etcd in a pod";
}

TEST_F(MemberPages, OfOneMemberNameTheOthers)
{
    const auto imported = ImportCluster(EvidenceInFiles({ONE_OF_THREE}), "c.json");
    EXPECT_EQ(imported.scenario.at("topology").at("members").dump(),
              R"(["10.0.0.1","b10c280072f91b6","ceb61f37051a244c"])");
    EXPECT_EQ(imported.scenario.at("member").at("version"), "3.4");
    EXPECT_EQ(imported.scenario.at("workload").at("rate"), "10.2/s");
    EXPECT_EQ(imported.answer,
              "3 members running etcd 3.4, 10.0.0.1 is the leader, 10.2 requests per second");
    EXPECT_EQ(imported.assumed.at(0),
              "member b10c280072f91b6 is like 10.0.0.1, because its metrics dump is missing");
    EXPECT_FALSE(imported.scenario.contains("client")) << "who asks the others is not known";
    // Its applied index counts from long before the process: no syncs per entry.
    EXPECT_EQ(imported.measured.at("groups").at(0).at("figures").size(), 1U);
}

} // namespace

} // namespace etcdlab::real
