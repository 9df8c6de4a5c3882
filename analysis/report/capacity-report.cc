// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/capacity-report.h"

#include "analysis/output/text.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/warnings/warnings.h"

namespace etcdlab::report
{
namespace
{

/// docs/explanation/validation-data.md has the measurements.
constexpr const char* VALIDATION =
    "Validation: published clusters saturated at 30 to 70 % of the rate of the default "
    "CPU, so calibrate a CPU bottleneck with `etcdlab import`. Saturation of a link has been "
    "checked against one measurement, and that of a disk or a flow-control window against none. "
    "The runs start their full load at once, and assume that the database never reaches its quota.";

/// A target can also be missed because of RTTs or slow fsyncs alone.
bool
HasBottleneck(const study::Capacity& capacity)
{
    return capacity.limit && (capacity.limit->IsOverloaded() || capacity.bottleneck.share >= 0.5);
}

/// Why a rate is beyond the capacity.
std::string
LimitClause(const study::LoadPoint& limit)
{
    if (limit.sustained)
    {
        return "p99 is " + SpokenMs(limit.latency.p99);
    }
    return limit.IsOverloaded() ? "it is overloaded" : "requests fail with \"" + limit.error + '"';
}

/// Empty unless another leader sustains clearly more.
std::string
LeadersOfCapacity(const study::Capacity& capacity)
{
    const auto& rates = capacity.byLeader;
    if (rates.empty() ||
        rates.back().first <= rates.front().first * (1 + 2 * study::CAPACITY_WITHIN))
    {
        return "";
    }
    return fmt::format("That is with {} as the leader, and it sustains {}/s if {} leads.",
                       rates.front().second,
                       ThreeDigits(rates.back().first),
                       rates.back().second);
}

Headline
CapacityHeadline(const study::Capacity& capacity)
{
    const auto& [scenario,
                 servers,
                 target,
                 curve,
                 best,
                 limit,
                 confirmed,
                 bottleneck,
                 free,
                 transport,
                 byLeader] = capacity;
    const auto within = target ? " with p99 at most " + SpokenTime(*target) : "";
    if (!best)
    {
        return {limit->sustained
                    ? fmt::format(
                          "{} does not meet the target at any rate: at {}/s, p99 is already {}.",
                          scenario,
                          ThreeDigits(limit->offered),
                          SpokenMs(limit->latency.p99))
                    : fmt::format("{} does not sustain any rate that was tried: even at {}/s, {}.",
                                  scenario,
                                  ThreeDigits(limit->offered),
                                  LimitClause(*limit)),
                LeadersOfCapacity(capacity)};
    }
    Headline headline{fmt::format(
        "{} sustains {}{} requests per second{}{}.",
        scenario,
        limit && limit->offered <= best->offered * (1 + study::CAPACITY_WITHIN) ? "" : "at least ",
        ThreeDigits(best->offered),
        servers > 1 ? fmt::format(" from {} API servers together", servers) : "",
        within)};
    headline.Add(LeadersOfCapacity(capacity));
    headline.Add(fmt::format("In a run of {} at that rate, mean latency is {} and p99 is {}.",
                             SpokenMs(1000 * best->seconds),
                             SpokenMs(best->latency.mean),
                             SpokenMs(best->latency.p99)));
    if (!limit)
    {
        headline.Add("The search ended before it found a rate that fails.");
    }
    else if (!limit->IsOverloaded())
    {
        headline.Add(fmt::format("At {}/s, {}.", ThreeDigits(limit->offered), LimitClause(*limit)));
        headline.Add(HasBottleneck(capacity)
                         ? "The closest limit is then " +
                               BottleneckText(bottleneck, limit->leader) + "."
                         : "Even then, no CPU, disk or link is close to saturation.");
    }
    else
    {
        headline.Add(fmt::format("At {}/s it is overloaded, and the bottleneck is {}.",
                                 ThreeDigits(limit->offered),
                                 BottleneckText(bottleneck, limit->leader)));
        headline.Add("A longer run can saturate at a slightly lower rate, so leave a margin.");
    }
    return headline;
}

std::vector<Warning>
CapacityWarnings(const study::Capacity& capacity)
{
    std::vector<Warning> warnings;
    if (capacity.best && capacity.limit && !capacity.confirmed)
    {
        warnings.push_back({"too-short",
                            "the search ended before it could confirm this rate in a long run, so "
                            "the capacity may be lower"});
    }
    for (const auto& point : {capacity.best, capacity.limit})
    {
        if (point && point->sustained && !point->settled)
        {
            warnings.push_back({"drift",
                                "latency had not settled at " + ThreeDigits(point->offered) +
                                    "/s, so its mean and p99 are rough; `etcdlab run` gives "
                                    "confidence intervals"});
        }
    }
    // The other warnings of a run are about its length, which the search chose.
    std::ranges::copy_if((capacity.best ? capacity.best : capacity.limit)->warnings,
                         std::back_inserter(warnings),
                         [](const Warning& each) {
                             return each.code == "assumed-disk-tail" ||
                                    each.code == "lagging-member" || each.code == "needs-packets" ||
                                    each.code == "loss-limited" || each.code == "default-queue" ||
                                    each.code == "deep-queue-loss";
                         });
    if (!capacity.freeOfCharge.empty())
    {
        warnings.push_back({"ideal-resources",
                            IdealPartsClause(capacity.freeOfCharge) +
                                ", so a real cluster saturates "
                                "earlier (--set member.cpu=server --set member.disk=ssd)"});
    }
    return warnings;
}

Part
CurveChart(const study::Capacity& capacity)
{
    Chart chart{.title = "Latency against throughput",
                .x = "requests per second",
                .y = "ms",
                .series = {},
                .text = "The chart shows only the rates that the cluster sustained."};
    for (const auto& point : capacity.curve)
    {
        if (point.sustained)
        {
            chart.Series("mean").points.emplace_back(point.throughput, point.latency.mean);
            chart.Series("p99").points.emplace_back(point.throughput, point.latency.p99);
        }
    }
    return ChartPart(chart);
}

std::string
BusiestCell(const Utilization& busiest)
{
    const auto& [resource, at, share] = busiest;
    return at.empty() ? "disk or " + resource
                      : fmt::format("{} {} {} %", resource, at, FixedNumber(100 * share, 0));
}

const char*
StatusCell(const study::LoadPoint& point)
{
    if (!point.sustained)
    {
        return point.IsOverloaded() ? "overloaded" : "requests fail";
    }
    if (!point.meetsTarget)
    {
        return "misses target";
    }
    return point.settled ? "" : "not settled";
}

Part
CurveTable(const study::Capacity& capacity)
{
    Rows rows = {{"offered/s", "completed/s", "mean ms", "p99 ms", "busiest", ""}};
    for (const auto& point : capacity.curve)
    {
        rows.push_back({ThreeDigits(point.offered),
                        ThreeDigits(point.throughput),
                        point.sustained ? ThreeDigits(point.latency.mean) : "-",
                        point.sustained ? ThreeDigits(point.latency.p99) : "-",
                        BusiestCell(point.busiest),
                        StatusCell(point)});
    }
    return ColumnsPart(rows, 0);
}

nlohmann::ordered_json
UtilizationJson(const Utilization& utilization)
{
    return {{"resource", utilization.resource},
            {"at", utilization.at},
            {"utilization", utilization.share}};
}

} // namespace

Document
CapacityDocument(const study::Capacity& capacity, const std::string& assumptions)
{
    return {.headline = CapacityHeadline(capacity),
            .warnings = {WarningLines(CapacityWarnings(capacity))},
            .parts = {CurveChart(capacity), CurveTable(capacity)},
            .foot = fmt::format("Assumed: {}\n{}", assumptions, VALIDATION),
            .about = capacity.scenario + ", capacity"};
}

nlohmann::ordered_json
CapacityJson(const study::Capacity& capacity)
{
    using Json = nlohmann::ordered_json;
    auto curve = Json::array();
    for (const auto& point : capacity.curve)
    {
        curve.push_back({{"offered_per_s", point.offered},
                         {"throughput_per_s", SixDecimals(point.throughput)},
                         {"mean_ms", SixDecimals(point.latency.mean)},
                         {"p99_ms", SixDecimals(point.latency.p99)},
                         {"sustained", point.sustained},
                         {"meets_target", point.meetsTarget},
                         {"settled", point.settled},
                         {"busiest", UtilizationJson(point.busiest)}});
    }
    auto warnings = Json::array();
    for (const auto& [code, message] : CapacityWarnings(capacity))
    {
        warnings.push_back({{"code", code}, {"message", message}});
    }
    auto byLeader = Json::object();
    for (const auto& [rate, leader] : capacity.byLeader)
    {
        byLeader[leader] = rate;
    }
    return {{"scenario", capacity.scenario},
            {"answer", CapacityHeadline(capacity).sentence},
            {"target_p99_ms", capacity.target ? Json(Milliseconds(*capacity.target)) : Json()},
            {"capacity_per_s", capacity.best ? Json(capacity.best->offered) : Json()},
            {"limit_per_s", capacity.limit ? Json(capacity.limit->offered) : Json()},
            {"bottleneck", HasBottleneck(capacity) ? UtilizationJson(capacity.bottleneck) : Json()},
            {"capacity_by_leader", byLeader},
            {"transport", capacity.transport},
            {"free_of_charge", capacity.freeOfCharge},
            {"warnings", warnings},
            {"curve", curve}};
}

} // namespace etcdlab::report
