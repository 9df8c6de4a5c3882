// SPDX-License-Identifier: GPL-2.0-only
// etcdlab list: lists everything that can be run, and the names for use in scenarios.
#include "analysis/app/cli/commands.h"
#include "analysis/input/plan-reader.h"
#include "analysis/metric/metric.h"
#include "analysis/output/text.h"
#include "analysis/study/metrics/metric-table.h"
#include "analysis/study/review/objectives.h"
#include "helper/scenario/shipped.h"
#include "helper/topology/topology.h"
#include "model/base/cpu-profile.h"
#include "model/distribution/distribution.h"
#include "model/fault/fault-type.h"
#include "model/leader-policy/leader-policy.h"
#include "model/proxy/target-policy/target-policy.h"
#include "model/storage/disk-profile.h"
#include "model/transport/balancer/balancer.h"
#include "model/transport/transport.h"
#include "model/workload/workload.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <functional>
#include <iostream>
#include <memory>
#include <unistd.h>

namespace etcdlab::app
{

namespace
{

/// Names with descriptions.
using Entries = std::vector<std::pair<std::string, std::string>>;

struct Section
{
    std::string name;
    std::string title;                //!< with the place where names are used
    std::function<Entries()> entries; //!< may read files
};

/// The description in a shipped file.
std::string
DescriptionOf(const std::filesystem::path& path)
{
    const auto text = ReadInputFile(path);
    return path.extension() == ".csv"
               ? text.substr(2, text.find('\n') - 2) // after "# "
               : ParseDocument(text, path.string()).value.value("description", "");
}

Section
ShippedSection(const std::string& kind, std::string title)
{
    return {kind + "s", std::move(title), [kind] {
                Entries entries;
                for (const auto& [name, path] : ShippedFiles(kind))
                {
                    entries.emplace_back(name, DescriptionOf(path));
                }
                return entries;
            }};
}

template <class AnyRegistry>
Section
SectionOf(std::string name, std::string title)
{
    return {std::move(name), std::move(title), [] {
                Entries entries;
                for (const auto& [entry, what] : AnyRegistry::All())
                {
                    entries.emplace_back(entry, what.summary);
                }
                return entries;
            }};
}

template <class Profiles>
Entries
EntriesOf(const Profiles& profiles)
{
    Entries entries;
    for (const auto& profile : profiles)
    {
        entries.emplace_back(profile.name, profile.summary);
    }
    return entries;
}

std::vector<Section>
Sections()
{
    return {
        ShippedSection("scenario", "built-in scenarios (etcdlab run NAME)"),
        ShippedSection("plan", "built-in plans (etcdlab sweep, advise, fit, sensitivity NAME)"),
        ShippedSection("profile", "built-in workload profiles (kubernetes.profile)"),
        SectionOf<TopologyRegistry>("topologies", "topologies (topology.type)"),
        SectionOf<TransportRegistry>("transports", "transports (transport)"),
        SectionOf<BalancerRegistry>("balancers", "client balancers (client.balancer)"),
        SectionOf<TargetPolicyRegistry>("target-policies",
                                        "proxy target policies (proxy.target_policy)"),
        SectionOf<LeaderPolicyRegistry>("leader-policies", "leader policies (leader_policy.type)"),
        SectionOf<WorkloadRegistry>("workloads", "workloads (workload.type)"),
        SectionOf<DistributionRegistry>(
            "distributions",
            "distributions (workload.value_distribution, a link's jitter_distribution)"),
        {"disks", "disk profiles (member.disk)", [] { return EntriesOf(DiskProfiles()); }},
        {"cpus", "CPU profiles (member.cpu)", [] { return EntriesOf(CpuProfiles()); }},
        SectionOf<FaultRegistry>("faults", "faults (faults, random_faults.types)"),
        SectionOf<MetricRegistry>("metrics", "additional metrics of a run (metrics)")};
}

nlohmann::ordered_json
MetricTableJson()
{
    nlohmann::ordered_json table;
    for (const auto& metric : study::MetricTable())
    {
        table.push_back({{"name", metric.name},
                         {"label", metric.label},
                         {"unit", metric.unit},
                         {"path", metric.path},
                         {"better", metric.moreIsBetter ? "more" : "less"},
                         {"primary", metric.use == study::MetricUse::PRIMARY},
                         {"least_amount", metric.least.amount},
                         {"least_share", metric.least.share}});
    }
    return table;
}

output::Part
MetricTablePart()
{
    constexpr std::array SCOPES = {"always",
                                   "with faults",
                                   "without faults",
                                   "after operations",
                                   "with faults and one duration",
                                   "mixed load",
                                   "at full load"};
    output::Rows rows = {{"name", "label", "better", "primary", "matters above"}};
    for (const auto& metric : study::MetricTable())
    {
        const auto& [amount, share] = metric.least;
        rows.push_back({metric.name,
                        metric.label,
                        metric.moreIsBetter ? "more" : "less",
                        metric.use == study::MetricUse::PRIMARY
                            ? SCOPES.at(static_cast<std::size_t>(metric.scope))
                            : "-",
                        (amount > 0 ? fmt::format("{} {}, ", amount, metric.unit) : "") +
                            (share > 0 ? ThreeDigits(100 * share) + " %" : "0")});
    }
    return output::Indented(output::ColumnsPart(rows, rows[0].size()));
}

struct ListOptions
{
    std::string kind; //!< empty: all
    bool json = false;
};

void
ListAsJson(const std::vector<Section>& sections)
{
    nlohmann::ordered_json json;
    for (const auto& section : sections)
    {
        auto& list = json[section.name] = nlohmann::ordered_json::array();
        for (const auto& [name, summary] : section.entries())
        {
            list.push_back({{"name", name}, {"summary", summary}});
        }
    }
    if (json.contains("metrics"))
    {
        json["result_metrics"] = MetricTableJson();
    }
    PrintJson(json);
}

void
List(const ListOptions& options)
{
    auto sections = Sections();
    std::erase_if(sections, [&options](const Section& section) {
        return !options.kind.empty() && options.kind != section.name;
    });
    if (options.json)
    {
        ListAsJson(sections);
        return;
    }
    for (const auto& section : sections)
    {
        if (section.name == "metrics")
        {
            std::cout << "metrics of a result (--by, plot, a plan's metrics)\n";
            Print({.parts = {MetricTablePart()}});
            std::cout << "metrics of a review (--objective)\n";
            output::Rows rows;
            for (const auto* name : {study::SINGLES_SURVIVED,
                                     study::DOUBLES_SURVIVED,
                                     study::DOWNTIME,
                                     study::ETCD_DOWNTIME})
            {
                rows.push_back({name, study::ReviewMetric(name).label});
            }
            Print({.parts = {output::Indented(output::ColumnsPart(rows, 2))}});
        }
        const auto entries = section.entries();
        std::size_t width = 14;
        for (const auto& [name, summary] : entries)
        {
            width = std::max(width, name.size());
        }
        std::cout << section.title << "\n";
        for (const auto& [name, summary] : entries)
        {
            std::cout << output::Wrapped(fmt::format("  {:{}}{}", name, width + 2, summary),
                                         StyleOf(STDOUT_FILENO).width,
                                         width + 4)
                      << "\n";
        }
    }
}

} // namespace

void
AddListCommand(CLI::App& app)
{
    auto options = std::make_shared<ListOptions>();
    auto* command = AddCommand(app,
                               {"list",
                                "List the built-in scenarios, plans, disks, faults and more",
                                {{"", "etcdlab list scenarios"},
                                 {"", "etcdlab list faults"},
                                 {"", "etcdlab list metrics"}}});
    std::vector<std::string> names;
    for (const auto& section : Sections())
    {
        names.push_back(section.name);
    }
    Choices(command->add_option(
                "kind", options->kind, "One of " + output::Join(names, ", ") + " [all]"),
            names);
    AddJsonOption(*command, options->json);
    command->callback([options] { List(*options); });
}

} // namespace etcdlab::app
