// SPDX-License-Identifier: GPL-2.0-only
// etcdlab import: scenarios from real members' pages. Those in real-pages/ are of Debian's etcd 3.4.23, three members without
// TLS and the client on one machine of two cores, before and after 12 s in which one client put 759 values a second, each in
// 1.32 ms on average. They have the families that import reads.
#include "model/base/units.h"
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

using Json = nlohmann::json;

class Import : public ProgramFixture
{
  protected:
    Json Scenario(const std::string& name) const
    {
        return Json::parse(Contents(m_directory / name));
    }
};

const std::string PAGES = ETCDLAB_SOURCE_DIR "/test/system/real-pages/";

std::string
AllPages()
{
    std::string all;
    for (const char* page :
         {"e1-before", "e2-before", "e3-before", "e1-after", "e2-after", "e3-after"})
    {
        all += " " + PAGES + page + ".txt";
    }
    return all;
}

TEST_F(Import, PredictsWhatTheClientOfTheRealClusterMeasured)
{
    const auto outcome = Run("import --seconds 12" + AllPages());
    ASSERT_EQ(outcome.code, 0) << outcome.err;
    EXPECT_NE(outcome.out.find("3 members running etcd 3.4, e1-before is the leader"),
              std::string::npos)
        << outcome.out;

    ASSERT_EQ(Run("run cluster.json --set workload.rate=null --set workload.concurrency=1 --set "
                  "client.tls=false --out one")
                  .code,
              0);
    const auto summary = Json::parse(Contents(m_directory / "one/summary.json"));
    EXPECT_NEAR(
        summary.at("latency_ms").at("put").at("all").at("mean").get<double>(), 1.32, 0.2 * 1.32);
    EXPECT_NEAR(summary.at("throughput_per_s").get<double>(), 759, 0.2 * 759);
}

/// Pages in tls/ are of the same members with TLS, 20, 5 and 50 ms apart (e1-e2, e1-e3, e2-e3), before and after 40 s in
/// which one client put 1 KiB after the other through e1, which follows e2, in 49.0 ms on average.
TEST_F(Import, PredictsARealClusterWithTls)
{
    const auto pages = PAGES + "tls/before/e?.txt " + PAGES + "tls/after/e?.txt";
    const auto outcome = Run("import " + pages);
    ASSERT_EQ(outcome.code, 0) << outcome.err;
    EXPECT_TRUE(outcome.out.starts_with(
        "cluster.json: 3 members running etcd 3.4, e2 is the leader, 19.6 requests per second"))
        << outcome.out;
    EXPECT_NE(outcome.out.find("TLS 1.3 between members"), std::string::npos) << outcome.out;
    const auto links = Scenario("cluster.json").at("links");
    for (const auto& [link, rtt] :
         std::map<std::string, double>{{"e1-e2", 20.2}, {"e1-e3", 5.2}, {"e2-e3", 50.2}})
    {
        const auto imported = ParseDuration(links.at(link).at("rtt").get<std::string>());
        EXPECT_NEAR(ToSeconds(imported) * 1e3, rtt, 0.25 * rtt) << link;
    }
    ASSERT_EQ(Run("run cluster.json --out real").code, 0);
    const auto summary = Json::parse(Contents(m_directory / "real/summary.json"));
    EXPECT_NEAR(
        summary.at("latency_ms").at("put").at("all").at("mean").get<double>(), 49.0, 0.2 * 49.0);
}

TEST_F(Import, OfHostsIsFollowedByCommandsThatWork)
{
    for (const char* number : {"1", "2", "3"})
    {
        std::filesystem::copy(PAGES + "e" + number + "-after.txt",
                              m_directory / ("etcd-" + std::string(number) + ".example.com.txt"));
    }
    ASSERT_EQ(Run("import --seconds 100 etcd-?.example.com.txt").code, 0);
    const auto compared = Run("compare cluster.measured.json");
    EXPECT_EQ(compared.code, 0) << compared.err;
    EXPECT_NE(compared.out.find("| WAL fsyncs per entry, etcd-1.example.com |"), std::string::npos)
        << compared.out;
    ASSERT_EQ(Run("report cluster.measured.json").code, 0);
    const auto answer = compared.out.substr(0, compared.out.find(" your cluster"));
    EXPECT_NE(Contents(m_directory / "report.html").find("<h1>" + answer), std::string::npos);
}

/// When the pages were copied says nothing of when the members wrote them.
TEST_F(Import, AsksForTheTimeBetweenPagesWithoutAClock)
{
    const auto outcome = Run("import" + AllPages());
    EXPECT_EQ(outcome.code, 2);
    EXPECT_NE(outcome.err.find(
                  "do not show how much time passed between them: specify it with --seconds"),
              std::string::npos)
        << outcome.err;
}

TEST_F(Import, LetsRequestsTakeAsLongAsPings)
{
    Write("ping.txt",
          "10 packets transmitted, 10 received, 0% packet loss, time 9012ms\n"
          "rtt min/avg/max/mdev = 40.000/50.000/60.000/5.000 ms\n");
    ASSERT_EQ(Run("import --ping api-e1=ping.txt").code, 0);
    ASSERT_EQ(Run("run cluster.json --set workload.linearizable_range=1 --set workload.put=0 --set "
                  "leader=e1 "
                  "--set client.balancer=pinned --set client.pinned_endpoint=e1 --out reads")
                  .code,
              0);
    const auto summary = Json::parse(Contents(m_directory / "reads/summary.json"));
    const auto& reads = summary.at("latency_ms").at("linearizable_range").at("all");
    EXPECT_NEAR(reads.at("mean").get<double>(), 50, 2);
    EXPECT_LT(reads.at("max").get<double>(), 60);
}

TEST_F(Import, ComparesTheScenarioWithThePages)
{
    ASSERT_EQ(Run("import --seconds 12 -o real.json" + AllPages()).code, 0);
    const auto compared = Run("compare real.measured.json");
    EXPECT_EQ(compared.code, 0) << compared.err;
    EXPECT_NE(compared.out.find("fitted: workload.rate"), std::string::npos) << compared.out;
    EXPECT_NE(compared.out.find("| throughput"), std::string::npos) << compared.out;
    EXPECT_NE(compared.out.find("| WAL fsyncs per entry, e1-before |"), std::string::npos)
        << compared.out;
}

TEST_F(Import, PlansAClusterFromFioAndPing)
{
    Write("fio.txt",
          "    sync percentiles (usec):\n"
          "     |  1.00th=[  400], 50.00th=[  611], 90.00th=[ 1549],\n"
          "     | 99.00th=[ 3720], 99.90th=[10028]\n");
    Write("ping.txt",
          "60 packets transmitted, 59 received, 2% packet loss, time 59000ms\n"
          "rtt min/avg/max/mdev = 19.881/21.334/30.230/1.000 ms\n");
    const auto outcome = Run("import --fio fio.txt --ping e1-e2=ping.txt");
    ASSERT_EQ(outcome.code, 0) << outcome.err;
    const auto scenario = Scenario("cluster.json");
    EXPECT_EQ(scenario.at("member").at("disk").at("sync_times"),
              "p50 611us, p90 1549us, p99 3.72ms, p99.9 10028us");
    const auto& link = scenario.at("links").at("e1-e2");
    EXPECT_EQ(link.at("rtt"), "19.9ms");    // the least
    EXPECT_EQ(link.at("jitter"), "1.09ms"); // 4/3 of it are between the least and the mean
    EXPECT_EQ(link.at("loss"), "1.01%");    // there and back: 1 - 0.9899^2 = 2 %
    EXPECT_EQ(Run("run cluster.json --set workload.count=10 --out planned").code, 0);
}

TEST_F(Import, SuggestsAFailureOnlyIfTheTopologyIsStated)
{
    const std::string files = ETCDLAB_SOURCE_DIR "/test/analysis/real/import/installers/";
    const auto stated = Run("import " + files + "talos.yaml -o a.json").out;
    EXPECT_TRUE(stated.starts_with("a.json: 5 members")) << stated;
    EXPECT_NE(stated.find("--fault"), stated.npos) << stated;
    const auto assumed = Run("import " + files + "talos-machine.yaml -o b.json").out;
    EXPECT_TRUE(assumed.starts_with("b.json has an assumed topology")) << assumed;
    EXPECT_EQ(assumed.find("--fault"), assumed.npos) << assumed;
}

TEST_F(Import, SaysWhatIsWrongWithAFile)
{
    const auto wrong = [this](const std::string& arguments) {
        const auto outcome = Run("import " + arguments);
        EXPECT_EQ(outcome.code, 2);
        EXPECT_FALSE(std::filesystem::exists(m_directory / "cluster.json"));
        return outcome.err;
    };
    EXPECT_EQ(wrong(""), "import: expected files with evidence, - for a paste, or --prometheus\n");
    Write("other.txt", "process_start_time_seconds 1.7e+09\n");
    EXPECT_EQ(wrong("other.txt"),
              "other.txt: expected etcd's metrics, log output or flags, or the output of etcdctl, "
              "fio, ping or mtr, found only the metrics of another program than etcd\n");
    ASSERT_EQ(Shell("gzip -k other.txt"), 0);
    EXPECT_EQ(wrong("other.txt.gz"),
              "other.txt.gz: expected text, found binary data: unpack it, as in zcat FILE | "
              "etcdlab import -\n");
    Write("cut.txt", "etcd_server_has_leader 1\netcd_server_id{server_id=\"8e9");
    EXPECT_EQ(wrong("cut.txt"),
              "cut.txt:2: expected a line of /metrics, such as \"etcd_server_is_leader 1\", found "
              "\"etcd_server_id{server_id=\\\"8e9\": the file is truncated\n");
    Write("no.txt", "connect: Network is unreachable\n");
    EXPECT_EQ(
        wrong("--ping e1-e2=no.txt"),
        "no.txt: expected ping's output, which ends in \"rtt min/avg/max/mdev = …\", found none\n");
    EXPECT_EQ(wrong("--prometheus localhost:9090"),
              "--prometheus localhost:9090: expected http://HOST:PORT\n");
}

} // namespace
} // namespace etcdlab
