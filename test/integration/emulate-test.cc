// SPDX-License-Identifier: GPL-2.0-only
// etcdlab emulate: Debian's etcd, libgrpc's client and HAProxy on ns-3's links, in real time. These tests run alone: other work
// makes packets late.
#include "analysis/results/summary.h"
#include "test/system/files.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <random>
#include <regex>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;
using namespace std::chrono_literals;

constexpr double ALLOWED = 0.02;

/// Mean latencies of puts in ms, by member.
using Means = std::map<std::string, double>;

/// The largest error of a mean, as a share.
double
Error(const Summary& summary, const Means& demanded)
{
    double error = 0;
    for (const auto& [member, ms] : demanded)
    {
        error = std::max(error, std::abs(summary.latency.at("put").at(member).mean / ms - 1));
    }
    return error;
}

class Emulation : public ProgramFixture
{
  protected:
    /// Skips if this machine allows no network namespaces or TUN devices. The program under test is not asked.
    void SetUp() override
    {
        const std::string unshare = geteuid() == 0 ? "unshare" : "unshare --map-root-user";
        if (Shell(unshare + " --net test -w /dev/net/tun 2>/dev/null") != 0)
        {
            GTEST_SKIP() << "no network namespaces here";
        }
    }

    std::string Disk() const
    {
        return m_directory.string();
    }

    /// Emulate a scenario until its means are as demanded, three times at most. @return the last result
    Summary Measure(const std::string& scenario,
                    const Means& demanded,
                    const std::string& options = "")
    {
        for (int attempt = 1;; ++attempt)
        {
            // Named otherwise than the scenario, which would mean the directory at the next attempt.
            const auto result = m_directory / (scenario + "-" + std::to_string(attempt));
            const auto outcome =
                Run("emulate " + scenario +
                    " --tries 1 --set workload.count=30 --set workload.warmup=3 --disk " + Disk() +
                    options + " --out " + result.string());
            EXPECT_EQ(outcome.code, 0) << outcome.err;
            auto summary = ReadSummary(result);
            if (Error(summary, demanded) <= ALLOWED || attempt == 3)
            {
                return summary;
            }
        }
    }

    /// The processes whose command line names the test's directory.
    std::size_t Processes() const
    {
        std::size_t count = 0;
        for (const auto& entry : fs::directory_iterator("/proc"))
        {
            std::ifstream file(entry.path() / "cmdline");
            const std::string command{std::istreambuf_iterator<char>(file), {}};
            count += command.find(Disk()) != std::string::npos ? 1 : 0;
        }
        return count;
    }
};

// By hand (docs/concepts/latency.md): through e2 50 + 160 ms, e3 110 + 160 + 160, e1 250 + 300 + 160.
TEST_F(Emulation, RealEtcdTakesWhatTheThesisLinksDemand)
{
    // A put also costs what this machine's disk and CPUs take: from 1 to 5 ms on virtual machines.
    // That is measured on links that are a hundred times shorter, and take 2.1 ms.
    const auto local =
        Run("emulate optimised --set delay_factor=0.01 --set workload.think_time=50ms "
            "--set workload.count=30 --tries 1 --out local --disk " +
            Disk());
    ASSERT_EQ(local.code, 0) << local.err;
    const double own = ReadSummary(m_directory / "local").latency.at("put").at("all").p50 - 2.1;
    ASSERT_GT(own, 0);
    ASSERT_LT(own, 21) << "a tenth of the shortest put: this machine is too slow for the test";

    const Means byMember = {
        {"e1", 710 + own}, {"e2", 210 + own}, {"e3", 430 + own}, {"all", 450 + own}};
    const Means byLeader = {{"all", 210 + own}};
    const auto baseline = Measure("baseline", byMember, " --compare");
    const auto optimised = Measure("optimised", byLeader);
    EXPECT_LE(Error(baseline, byMember), ALLOWED)
        << "the machine kept time: " << baseline.facts.emulation->OnTime();
    EXPECT_LE(Error(optimised, byLeader), ALLOWED)
        << "the machine kept time: " << optimised.facts.emulation->OnTime();
    for (const char* member : {"e1", "e2", "e3"})
    {
        EXPECT_EQ(baseline.latency.at("put").at(member).count, 10U) << member;
    }
    EXPECT_EQ(optimised.latency.at("put").size(), 2U) << "HAProxy sent a put to a follower";
    EXPECT_EQ(optimised.facts.emulation->congestionControl, "cubic");
}

// The queue delays a write by 45 to 75 ms, as derived in test/system/lines-test.cc.
TEST_F(Emulation, ARealBulkFlowFillsASharedLine)
{
    const auto run = Run("emulate shared-line --set links.ams-fra.rate=4Mbps --set "
                         "links.ams-fra.queue=40p --set background.backup.from=fra --set "
                         "background.backup.to=ams --set workload.warmup=20 --set "
                         "workload.count=30 --tries 1 --out out --disk " +
                         Disk());
    ASSERT_EQ(run.code, 0) << run.err;
    const auto summary = ReadSummary(m_directory / "out");
    EXPECT_GT(summary.latency.at("put").at("all").p50, 20 + 45);
    EXPECT_GT(summary.facts.lines.at("fra->ams").traffic.at("background").utilization, 0.7);
}

/// The file "programs" names the directory of Kubernetes' programs.
class RealApiServer : public Emulation
{
  protected:
    void SetUp() override
    {
        Emulation::SetUp();
        if (IsSkipped())
        {
            return;
        }
        const auto installed = Shell("'" ETCDLAB_SOURCE_DIR
                                     "/test/integration/kubernetes-programs.sh' >programs 2>why");
        if (installed == 77) // the script's exit code where there is no micromamba
        {
            GTEST_SKIP() << Contents(m_directory / "why");
        }
        ASSERT_EQ(installed, 0) << Contents(m_directory / "why");
    }
};

// With these timers, a standby takes over 4 - 0.5 to 4 + 2 * 1.1 s after the power-off.
// An etcd failover and a busy machine can add to that.
TEST_F(RealApiServer, StandbysTakeOverFromANodeWithoutPower)
{
    Write("s.json",
          R"({"topology": {"type": "stacked"}, "default_link": {"rtt": "1ms"}, "leader": "e1",
        "kubernetes": {"nodes": 0, "settle": "8s", "duration": "35s", "leader_election":
                       {"lease_duration": "4s", "renew_deadline": "3s", "retry_period": "500ms"}},
        "faults": [{"type": "power-off", "target": "e2", "at": "1s", "for": "12s"}]})");
    const auto run = Run("emulate s.json --kube-apiserver \"$(cat programs)/kube-apiserver\" "
                         "--tries 1 --out out --disk " +
                         Disk());
    ASSERT_EQ(run.code, 0) << run.err;
    const auto summary = ReadSummary(m_directory / "out");
    const auto kubernetes = summary.kubernetes.value_or(KubernetesSummary{});
    ASSERT_EQ(kubernetes.lostLocks.size(), 2U) << run.out;
    for (const auto& gap : kubernetes.lostLocks)
    {
        EXPECT_EQ(gap.node, "e2");
        EXPECT_TRUE(gap.successor == "e1" || gap.successor == "e3") << gap.successor;
        EXPECT_GT(gap.end - gap.start, 3s);
        EXPECT_LT(gap.end - gap.start, 12s);
    }
    // The load balancer needs three failed checks, and each takes 2 s after a pause of 2 s.
    const auto api = kubernetes.availability.value_or(Availability{}).api.value_or(ApiOutages{});
    EXPECT_GT(TotalLength(api.degraded), 8s);
    EXPECT_LT(TotalLength(api.degraded), 20s);
    EXPECT_LT(TotalLength(api.unavailable), 3s);
    EXPECT_EQ(summary.facts.members.size(), 3U) << "e2 did not start again";
}

TEST_F(RealApiServer, AsksEtcdWhatTheSimulatedOneDoes)
{
    for (const std::string scenario : {"baseline", "optimised"})
    {
        const auto run =
            Run("emulate " + scenario +
                " --kube-apiserver \"$(cat programs)/kube-apiserver\" --compare --tries 1 --disk " +
                Disk() +
                " --set kubernetes.settle=3s --set kubernetes.parameters.times=3 --set "
                "transport=message");
        ASSERT_EQ(run.code, 0) << run.err;
        // Three of each verb. A deletion reads first; what is watched is created, too; etcd 3.4.23 serves each list.
        for (const auto& [kind, count] : {std::pair("Range-get", "6"),
                                          {"Range-list", "3"},
                                          {"Txn-create", "6"},
                                          {"Txn-update", "3"},
                                          {"Txn-delete", "3"}})
        {
            const std::regex row(std::string(kind) + ", requests +" + count + R"(\.00 +)" + count +
                                 R"(\.00 )");
            EXPECT_TRUE(std::regex_search(run.out, row)) << kind << "\n" << run.out;
        }
        EXPECT_NE(run.out.find("phase watch"), std::string::npos) << run.out;
    }
}

TEST_F(Emulation, RepeatsARunInWhichTheMachineStoodStill)
{
    // The load has begun when the probe's file is there. The command's child leads a group of all its processes.
    Write(
        "stall.sh",
        R"("$1" emulate lan --set workload.rate=20/s --set workload.count=60 --tries 2 --disk . --out out 2>err >log &
        for i in $(seq 600); do [ -e etcdlab-emulate-*/run/probe ] && break; sleep 0.1; done
        sleep 0.3
        group=$(grep -ls "^PPid:.$!\$" /proc/[0-9]*/status | cut -d / -f 3)
        kill -STOP -$group; sleep 0.5; kill -CONT -$group
        wait $!)");
    EXPECT_EQ(Shell("sh stall.sh '" ETCDLAB_PROGRAM "'"), 0);
    const auto told = Contents(m_directory / "err");
    EXPECT_TRUE(std::regex_search(
        told, std::regex(R"(it stalled for [1-9]\d\.\d % .* Repeating the run\.)")))
        << told;
}

TEST_F(Emulation, TakesAReleaseCandidateAndAnyTimeZone)
{
    const auto etcd = Write("it's etcd", R"(#!/bin/sh
        [ "$1" != --version ] || exec echo "etcd Version: 3.4.23-rc.1"
        TZ=Asia/Kolkata exec etcd "$@")");
    fs::permissions(etcd, fs::perms::owner_all);
    const auto run =
        Run("emulate lan --etcd \"./it's etcd\" --set workload.count=5 --set "
            "member.snapshot_catchup_entries=7 "
            "--set member.watch_progress_notify_interval=5s --tries 1 --out out --disk " +
            Disk());
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.err.find("etcd 3.4.23-rc.1 has no flag for member.snapshot_catchup_entries"),
              std::string::npos)
        << run.err;
    const auto facts = ReadSummary(m_directory / "out").facts;
    const auto elections = facts.outcomes.value_or(Outcomes{}).elections;
    ASSERT_FALSE(elections.empty());
    EXPECT_LT(elections.back().time, facts.simulatedTime);
}

TEST_F(Emulation, DoesNotTakeAFailedEtcdctlForSuccess)
{
    Write("s.json", R"({"default_link": {"rtt": "1ms"}, "workload": {"count": 10, "rate": "10/s"},
        "faults": [{"type": "disarm-alarm", "at": "100ms"}, {"type": "defrag", "target": "e1", "at": "200ms"}]})");
    ASSERT_EQ(Shell("ln -s \"$(command -v etcd)\" etcd"), 0);
    const auto emulate = "emulate s.json --etcd ./etcd --tries 1 --out out --disk " + Disk();

    fs::permissions(Write("etcdctl", "#!/bin/sh\nexit 5\n"), fs::perms::owner_all);
    const auto failed = Run(emulate);
    ASSERT_EQ(failed.code, 0) << failed.err;
    EXPECT_NE(failed.err.find("etcdctl alarm disarm failed"), std::string::npos) << failed.err;
    EXPECT_NE(failed.err.find("etcdctl defrag on e1 failed"), std::string::npos) << failed.err;

    fs::permissions(m_directory / "etcdctl", fs::perms::owner_read);
    const auto missing = Run(emulate);
    EXPECT_EQ(missing.code, 1);
    EXPECT_NE(missing.err.find("etcdctl cannot be started"), std::string::npos) << missing.err;
}

TEST_F(Emulation, LeavesNothingBehindHoweverItIsKilled)
{
    std::mt19937 random(1);
    for (int i = 0; i < 10; ++i)
    {
        const auto child = fork();
        if (child == 0)
        {
            std::freopen("/dev/null", "w", stdout);
            std::freopen("/dev/null", "w", stderr);
            execl(ETCDLAB_PROGRAM,
                  "etcdlab",
                  "emulate",
                  "seed",
                  "--disk",
                  Disk().c_str(),
                  "--out",
                  (m_directory / "killed").c_str(),
                  nullptr);
            _exit(127);
        }
        std::this_thread::sleep_for(random() % 3000 * 1ms);
        kill(child, i % 2 == 0 ? SIGKILL : SIGINT);
        waitpid(child, nullptr, 0);
    }
    for (int i = 0; i < 100 && Processes() > 0;
         ++i) // the kernel ends them after their first process
    {
        std::this_thread::sleep_for(50ms);
    }
    EXPECT_EQ(Processes(), 0U);
    EXPECT_EQ(Run("emulate seed --set workload.count=1 --disk " + Disk()).code, 0);
    for (const auto& entry : fs::directory_iterator(m_directory))
    {
        EXPECT_FALSE(entry.path().filename().string().starts_with("etcdlab-emulate")) << entry;
    }
}

TEST_F(Emulation, HaproxyTakesTheExportedConfiguration)
{
    // Its hosts have other names here.
    EXPECT_EQ(Shell(std::string("'") + ETCDLAB_PROGRAM +
                    "' export haproxy optimised | sed -E 's/(server e[1-3]) e[1-3]/\\1 127.0.0.1/' "
                    ">proxy.cfg && "
                    "grep -q 'JSON gateway' proxy.cfg && grep -q 'server e3 127.0.0.1:2379' "
                    "proxy.cfg && haproxy -c -f proxy.cfg "
                    ">haproxy.log 2>&1"),
              0)
        << Contents(m_directory / "haproxy.log");
}

TEST_F(Emulation, SaysWhatItCannotDo)
{
    const auto etcd = Run("emulate seed --etcd /bin/true");
    EXPECT_EQ(etcd.code, 2);
    EXPECT_NE(etcd.err.find("--etcd: expected etcd 3.4 to 3.7"), std::string::npos) << etcd.err;
    const auto helm = Run("emulate helm-baseline");
    EXPECT_EQ(helm.code, 2);
    EXPECT_NE(helm.err.find("a Kubernetes cluster can only be simulated"), std::string::npos)
        << helm.err;
    const auto power = Run(
        R"(emulate seed --rate 10/s --set 'faults=[{"type": "power-off", "target": "e1", "at": "1s"}]')");
    EXPECT_EQ(power.code, 2);
    EXPECT_NE(power.err.find("power-off can only be simulated, unless"), std::string::npos)
        << power.err;
    const auto program = Run("emulate seed --kube-apiserver ./missing");
    EXPECT_EQ(program.code, 2);
    EXPECT_NE(program.err.find("--kube-apiserver: expected the program kube-apiserver"),
              std::string::npos)
        << program.err;
    fs::permissions(Write("api", "#!/bin/sh\necho Kubernetes v1.34.3"), fs::perms::owner_all);
    for (const auto& [scenario, reason] :
         {std::pair("idle-cluster", "kubelets can only be simulated"),
          {"many-pods", "the profile's pods can only be simulated"},
          {"stacked --set kubernetes.load_balancer.type=virtual-ip", "a virtual IP can only be"},
          {"stacked --set kubernetes.api_server.separate_events=true", "for events can only be"}})
    {
        const auto run = Run(std::string("emulate --kube-apiserver ./api ") + scenario);
        EXPECT_EQ(run.code, 2);
        EXPECT_NE(run.err.find(reason), std::string::npos) << run.err;
    }
}

} // namespace

} // namespace etcdlab
