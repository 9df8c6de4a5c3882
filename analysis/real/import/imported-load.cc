// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/imported-load.h"

#include "analysis/output/text.h"
#include "model/base/option-hint.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::real
{

namespace
{

/// "41.7 s", or "166.3 hours".
std::string
SpanText(double seconds)
{
    constexpr double HOUR = 3600;
    return seconds < 2 * HOUR ? TrimmedNumber(seconds, 1) + " s"
                              : TrimmedNumber(seconds / HOUR, 1) + " hours";
}

/// The increase of a counter per second, of all members together.
double
TotalRate(const ClusterEvidence& evidence,
          const std::string& metric,
          const ScrapedPage::Labels& labels)
{
    double rate = 0;
    for (const auto& member : evidence.members)
    {
        rate += member.seconds > 0 ? member.during.Sum(metric, labels) / member.seconds : 0;
    }
    return rate;
}

/// Nearly all requests may go to one member.
void
PinClient(const ClusterEvidence& evidence, ImportedCluster& imported)
{
    const ScrapedPage::Labels requests = {{"grpc_service", "etcdserverpb.KV"}};
    const std::string metric = "grpc_server_handled_total";
    for (const auto& member : evidence.members)
    {
        constexpr double MOST = 0.9;
        if (member.seconds > 0 && member.during.Sum(metric, requests) / member.seconds >
                                      MOST * TotalRate(evidence, metric, requests))
        {
            imported.scenario["client"] = {{"balancer", "pinned"},
                                           {"pinned_endpoint", member.name}};
        }
    }
}

} // namespace

double
AddLoad(const ClusterEvidence& evidence, const ClusterMembers& members, ImportedCluster& imported)
{
    const auto handled = [&evidence](const char* method) {
        return TotalRate(
            evidence,
            "grpc_server_handled_total",
            {{"grpc_code", "OK"}, {"grpc_service", "etcdserverpb.KV"}, {"grpc_method", method}});
    };
    const std::vector<std::pair<std::string, double>> mix = {
        {"put", handled("Put")},
        {"txn", handled("Txn")},
        {"delete_range", handled("DeleteRange")},
        {"linearizable_range", handled("Range") + handled("RangeStream")}};
    double total = 0;
    for (const auto& [operation, rate] : mix)
    {
        total += rate;
    }
    const auto timed = std::ranges::find_if(evidence.members, [](const auto& member) {
        return member.seconds > 0 && member.now.Has("grpc_server_handled_total");
    });
    if (total == 0)
    {
        imported.answer += timed == evidence.members.end() ? "" : ", no client requests";
        return total;
    }
    auto& load = imported.scenario["workload"];
    for (const auto& [operation, rate] : mix)
    {
        if (rate > 0 || operation == "put") // whose default is not zero
        {
            load[operation] =
                std::max(std::round(rate / total * 1000) / 1000, rate > 0 ? 0.001 : 0);
        }
    }
    load["rate"] = (total < 0.1 ? ThreeDigits(total)
                                : TrimmedNumber(total,
                                                total < 10    ? 3
                                                : total < 100 ? 1
                                                              : 0)) +
                   "/s"; // 0/s would mean full speed
    constexpr double SPAN = 60;
    load["count"] = static_cast<std::uint64_t>(std::clamp(total * SPAN, 100.0, 20'000.0));
    const auto& first = *timed;
    const double puts = first.during.Sum("etcd_mvcc_put_total");
    const double bytes = first.during.Sum("etcd_debugging_mvcc_total_put_size_in_bytes");
    constexpr double KEY = 40;
    if (puts > 0 && bytes > 0)
    {
        load["value_size"] =
            Format(ByteSize{static_cast<std::uint64_t>(std::max(bytes / puts - KEY, 1.0))});
    }
    imported.answer += ", " + output::CountText(total, "request") + " per second";
    imported.taken.push_back("the workload's rate, mix and sizes, from " + SpanText(first.seconds) +
                             " of requests");
    for (const auto& member : evidence.members)
    {
        if (member.isByFileDate)
        {
            imported.assumed.push_back(
                fmt::format("an uptime of {1} for {0}, up to the modification time of its "
                            "metrics dump; if that file is a copy, use --seconds",
                            member.name,
                            SpanText(member.seconds)));
        }
        if (member.isAtLeast)
        {
            imported.assumed.push_back(fmt::format(
                "an uptime of {1} for {0}, up to its last garbage collection; it can be up to "
                "two minutes longer, which would lower the rate, so {2}",
                member.name,
                SpanText(member.seconds),
                OptionHint("use --seconds", "enter the time that the metrics cover")));
        }
    }
    imported.assumed.push_back(
        "linearizable reads and evenly spread requests, because the metrics show neither");
    if (!members.missing.empty())
    {
        imported.assumed.push_back("the members whose metrics dumps are missing added nothing "
                                   "to the total request rate");
        return total;
    }
    PinClient(evidence, imported);
    return total;
}

} // namespace etcdlab::real
