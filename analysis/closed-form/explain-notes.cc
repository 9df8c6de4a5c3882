// SPDX-License-Identifier: GPL-2.0-only
// Says what a scenario's closed forms leave out.
#include "analysis/closed-form/explain.h"
#include "analysis/closed-form/message-sizes.h"
#include "model/workload/request-record.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// What TCP sends before the first acknowledgement: ten segments (RFC 6928).
constexpr std::uint64_t INITIAL_WINDOW = 14'480;

bool
AnyLink(const Scenario& scenario, bool (*holds)(const LinkConfig&))
{
    const auto links = scenario.AllLinks();
    return std::any_of(
        links.begin(), links.end(), [holds](const auto& link) { return holds(link.second); });
}

bool
SyncTimesVary(const Scenario& scenario)
{
    const auto& members = scenario.topology.members;
    return std::any_of(members.begin(), members.end(), [&](const std::string& member) {
        const DiskConfig& disk = scenario.Member(member).WalDisk();
        return disk.syncMin < disk.syncMax || !disk.syncTimes.empty();
    });
}

/// The longest request or answer of any operation, in bytes above TCP.
std::uint64_t
LongestMessage(const WorkloadConfig& workload)
{
    std::uint64_t longest = 0;
    for (const std::string& operation : OperationNames())
    {
        const auto sizes =
            MessageSizes::Of(operation, workload.keySize.bytes, workload.valueSize.bytes);
        longest = std::max({longest, sizes.request, sizes.answer});
    }
    return longest;
}

} // namespace

std::vector<std::string>
ExplainNotes(const Scenario& scenario)
{
    std::vector<std::string> notes;
    const auto add = [&notes](bool applies, const std::string& note) {
        if (applies)
        {
            notes.push_back(note);
        }
    };
    const WorkloadConfig& workload = scenario.workload;
    const auto longest = LongestMessage(workload);
    add(scenario.proxy && scenario.proxy->nagle && scenario.Endpoints() == "proxy",
        "The proxy leaves Nagle's algorithm on. A request that follows one of gRPC's small frames "
        "waits for its ACK, which adds up to one RTT between proxy and member.");
    add(AnyLink(scenario, [](const LinkConfig& link) { return link.jitter > Duration{0}; }),
        "Links have jitter. The totals include its mean (half of its upper bound) in each "
        "direction, so a single request can be faster or slower.");
    add(AnyLink(scenario, [](const LinkConfig& link) { return link.loss.value > 0; }),
        "Links lose packets. Each retransmission adds an RTT or a retransmission timeout.");
    for (const auto& line : scenario.AllLines())
    {
        const auto& [first, second] = line.ends;
        add(line.link.shared.value_or(false) && line.carries.size() > 1,
            "The shared link " + first + "-" + second + " (" + Format(line.link.rate) +
                ") is shared. The totals give each message its full rate, but messages that cross "
                "it together, such as the copies of an entry, wait for each other.");
    }
    add(!scenario.interfaces.empty(),
        "The totals leave out the network interfaces, where a leader's copies of an entry wait for "
        "each other.");
    add(!scenario.background.empty(),
        "The totals leave out background traffic, which can add any amount of queueing delay.");
    add(AnyLink(scenario, [](const LinkConfig& link) { return !link.trace.empty(); }),
        "Links follow a trace. The totals use the median RTT of its rows.");
    add(SyncTimesVary(scenario),
        "The fsync latency varies. The totals use the mean of each disk, but the fastest fsyncs "
        "complete the quorum.");
    add(workload.concurrency > 1 || workload.rate > 0 || scenario.ClientNodes().size() > 1,
        "Several requests can be in flight at once, and then they queue for CPUs, disks and "
        "links.");
    add(longest > INITIAL_WINDOW,
        "Messages are up to " + std::to_string(longest) + " bytes long. TCP's initial window is " +
            std::to_string(INITIAL_WINDOW) + " bytes, so longer messages take several RTTs.");
    return notes;
}

} // namespace etcdlab
