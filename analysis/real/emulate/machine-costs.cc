// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/machine-costs.h"

#include "analysis/process/subprocess.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "model/base/errors.h"
#include "model/storage/sync-times.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <cstring>
#include <fcntl.h>
#include <thread>
#include <unistd.h>

namespace etcdlab::real
{

namespace
{

/// How long syncs take after writes of 2 KiB into a file whose room is allocated, as etcd's segments are.
std::vector<std::pair<double, Duration>>
MeasureSyncs(const std::filesystem::path& directory)
{
    constexpr std::size_t SYNCS = 300;
    constexpr std::size_t BYTES = 2048;
    const auto path = directory / "syncs";
    const OwnedDescriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    if (file.Number() < 0 || posix_fallocate(file.Number(), 0, SYNCS * BYTES) != 0)
    {
        throw FileError(path, std::strerror(errno));
    }
    const std::array<char, BYTES> page{};
    std::vector<Duration> times;
    for (std::size_t i = 0; i < SYNCS; ++i)
    {
        const bool written = write(file.Number(), page.data(), BYTES) == BYTES;
        const auto start = std::chrono::steady_clock::now();
        if (!written || fdatasync(file.Number()) != 0)
        {
            throw FileError(path, std::strerror(errno));
        }
        times.emplace_back(std::chrono::steady_clock::now() - start);
    }
    std::filesystem::remove(path);
    std::sort(times.begin(), times.end());
    std::vector<std::pair<double, Duration>> quantiles;
    for (const double share : {0.1, 0.5, 0.9, 0.99})
    {
        const auto at = std::chrono::floor<std::chrono::microseconds>(
            times[static_cast<std::size_t>(share * SYNCS)]);
        const auto before = quantiles.empty() ? Duration(0) : quantiles.back().second;
        quantiles.emplace_back(share,
                               std::max<Duration>(at, before + std::chrono::microseconds(1)));
    }
    return quantiles;
}

/// Three idle members like the scenario's, with one client, on links without delay.
Scenario
IdleCluster(const Scenario& scenario)
{
    Scenario idle;
    idle.name = "idle";
    idle.defaultLink = LinkConfig{};
    idle.leader = idle.topology.members.front();
    idle.member = scenario.member;
    idle.client.tls = scenario.client.tls;
    idle.workload.count = 600;
    idle.workload.startsEmpty = true; // as real members do
    idle.workload.type.settings.Set("put", 1.0);
    idle.workload.type.settings.Set("serializable_range", 1.0);
    return idle;
}

/// Medians in nanoseconds: of puts through the leader and through a follower, and of reads.
struct Medians
{
    explicit Medians(const Summary& summary)
    {
        constexpr double MS = 1e6;
        const auto& puts = summary.latency.at("put");
        leader = MS * puts.at("e1").p50;
        follower = MS * (puts.at("e2").p50 + puts.at("e3").p50) / 2;
        read = MS * summary.latency.at("serializable_range").at(ALL_MEMBERS).p50;
    }

    double leader;
    double follower;
    double read;
};

Duration
Positive(double nanoseconds)
{
    return Duration(std::llround(std::max(0.0, nanoseconds)));
}

} // namespace

MachineCosts
MeasureMachine(const Scenario& scenario, const EmulationOptions& options)
{
    MachineCosts costs;
    std::filesystem::create_directories(options.directory);
    costs.syncs = MeasureSyncs(options.directory);
    const auto idle = IdleCluster(scenario);
    const Medians real(MakeSummary(Emulate(idle, options)));
    const Medians simulated(MakeSummary(RunScenario(OnThisMachine(idle, costs))));
    costs.requestWakeup = Positive(real.read - simulated.read);
    // Two messages stand between a put's arrival at the leader and its answer, and four at a follower.
    constexpr int MESSAGES = 2;
    costs.messageWakeup = Positive(
        (real.follower - simulated.follower - (real.leader - simulated.leader)) / MESSAGES);
    // What is left belongs to the log: etcd does more with an entry than to sync a file.
    const auto log = Positive(real.leader - simulated.leader) - costs.requestWakeup -
                     MESSAGES * costs.messageWakeup;
    for (auto& [share, time] : costs.syncs)
    {
        time += std::chrono::floor<std::chrono::microseconds>(std::max(log, Duration(0)));
    }
    return costs;
}

Scenario
OnThisMachine(Scenario scenario, const MachineCosts& costs)
{
    scenario.automatic.reset(); // an emulation has the lengths as they are written
    const auto change = [&costs](MemberConfig& member) {
        member.disk.syncTimes = SyncTimesText(costs.syncs);
        member.walDisk.reset();
        member.cpu = {};
        member.cpu.cores = std::max(1U, std::thread::hardware_concurrency());
        member.cpu.requestWakeup = costs.requestWakeup;
        member.cpu.messageWakeup = costs.messageWakeup;
    };
    change(scenario.member);
    if (scenario.proxy)
    {
        scenario.proxy->discovery = "health-check"; // HAProxy stands there
    }
    for (auto& [name, member] : scenario.memberOverrides)
    {
        change(member);
    }
    return scenario;
}

} // namespace etcdlab::real
