// SPDX-License-Identifier: GPL-2.0-only
// etcdlab export: prints results in other tools' formats.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/output/openmetrics-clock.h"
#include "analysis/real/emulate/real-proxies.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-latex.h"
#include "analysis/results/files/result-tables.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/stored/saved-scenario.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/sweep/stored-sweep.h"
#include "analysis/study/sweep/sweep-plot.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "analysis/study/sweep/sweep.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "model/monitoring/exposition/host-port.h"

#include <iostream>
#include <map>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct PrometheusOptions
{
    std::string result;
    std::string start = "2026-01-01T00:00:00Z";
};

/// Add the exact length of each log, which etcd's own metrics do not have. A long run has few
/// samples: each is repeated at the scrape interval, because Prometheus looks no further back.
std::string
WithLogs(std::string openMetrics, const std::filesystem::path& result)
{
    const auto path = result / "members.csv";
    const auto scenario = ReadSavedScenario(result / "scenario.json").scenario.value_or(Scenario());
    std::map<std::string, std::string> lines;
    std::map<std::string, MemberSample> latest;
    const auto interval = scenario.prometheus.value_or(PrometheusConfig()).scrapeInterval;
    for (const auto& sample : ParseMembers(ReadFile(path), path))
    {
        const auto port = scenario.Member(sample.member).metricsPort;
        const ScrapeTarget target{"etcd", HostPort(sample.member, port)};
        const auto add = [&](const MemberSample& shown) {
            lines[shown.member] += "etcdlab_wal_bytes{" + target.Labels() + "} " +
                                   std::to_string(shown.walBytes) + " " +
                                   FixedNumber(ToSeconds(shown.time), 3) + "\n";
        };
        auto& last = latest.try_emplace(sample.member, sample).first->second;
        while (sample.time - last.time > interval + std::chrono::milliseconds(1))
        {
            last.time += interval;
            add(last);
        }
        last = sample;
        add(sample);
    }
    std::string family = "# TYPE etcdlab_wal_bytes gauge\n"
                         "# HELP etcdlab_wal_bytes Bytes written to the log, each counted once.\n";
    for (const auto& [member, series] : lines)
    {
        family += series;
    }
    return openMetrics.insert(openMetrics.rfind("# EOF"), family);
}

void
ExportPrometheus(const PrometheusOptions& options)
{
    const auto path = std::filesystem::path(options.result) / "metrics.om";
    if (!std::filesystem::exists(path))
    {
        throw InputError(
            options.result,
            "no metrics.om: expected the results of a scenario with Prometheus, such as "
            "one run with --set prometheus.node=api");
    }
    std::cout << WithLaterTimestamps(
        WithLogs(ReadFile(path), options.result), ParseUtcSeconds(options.start), path);
}

std::string
StoredText(const std::string& file, const std::string& key)
{
    const auto text = study::SweepMetadata(study::OpenSweep(file), key);
    if (text.empty())
    {
        throw InputError(
            file,
            "expected a sweep of etcdlab 0.5.0 or later, which contains its plan and scenario");
    }
    return text + (text.ends_with('\n') ? "" : "\n");
}

std::string
ScenarioOfPoint(const std::string& file, std::size_t point)
{
    const auto plan = study::StoredPlan(study::OpenSweep(file));
    if (!plan || point >= plan->points.size())
    {
        throw InputError(
            "--point",
            plan ? fmt::format("expected 0 to {}, found {}", plan->points.size() - 1, point)
                 : "this version cannot read the plan in " + file);
    }
    return ShortScenario(study::Sweep{*plan, StoredText(file, "base")}.ScenarioOf({point, 0}));
}

struct LatexOptions
{
    report::LatexChoice choice;
    std::string compare;
};

void
ExportLatex(const std::string& file, const LatexOptions& options)
{
    auto sweep = study::WithColumnsFor(study::InWrittenOrder(study::ReadReportedSweep(file)),
                                       {.metrics = options.choice.metrics});
    sweep.compare = options.compare.empty() ? sweep.compare : options.compare;
    std::cout << report::SweepLatex(sweep, options.choice);
    std::ranges::for_each(report::SweepCaveats(sweep), PrintWarning);
    for (const auto& [code, message] : report::WarningsOfRuns(sweep, options.choice.metrics))
    {
        PrintWarning(fmt::format("{} [{}]", message, code));
    }
}

nlohmann::ordered_json
SweepStatus(const study::ReportedSweep& sweep)
{
    const auto tally = report::TallyOfSweep(sweep);
    return {
        {"points", sweep.points.size()},
        {"planned_points", std::max(sweep.planned, sweep.points.size())},
        {"runs", tally.runs},
        {"failed_runs", tally.failed},
        {"missing_runs", sweep.missingRuns + sweep.outdatedRuns},
        {"warnings",
         report::SweepWarningsJson(report::SweepCaveats(sweep), report::WarningsOfRuns(sweep))}};
}

struct HaproxyOptions
{
    std::string scenario;
    std::vector<std::string> settings;
};

void
ExportHaproxy(const HaproxyOptions& options)
{
    const auto scenario = ReadScenarioFile(options.scenario, options.settings);
    if (!scenario.proxy)
    {
        throw InputError(options.scenario,
                         Mismatch("a scenario with a proxy, such as \"optimised\"", "none"));
    }
    for (const auto& member : scenario.topology.members)
    {
        if (std::any_of(member.begin(), member.end(), [](unsigned char c) { return c >= 0x80; }))
        {
            throw InputError(options.scenario,
                             "HAProxy reaches members by their names: "
                             "expected an ASCII host name, found \"" +
                                 member + "\"");
        }
    }
    std::cout << real::HaproxyConfig(scenario,
                                     scenario.proxy->OnApiServers() ? "127.0.0.1" : "*",
                                     [](const auto& member) { return member; });
}

/// A check for CLI11. @return the problem with the text; empty: none
std::string
CheckMoment(const std::string& text)
{
    try
    {
        ParseUtcSeconds(text);
        return "";
    }
    catch (const std::invalid_argument& error)
    {
        return error.what();
    }
}

} // namespace

void
AddExportCommand(CLI::App& app)
{
    auto* command =
        AddCommand(app,
                   {"export",
                    "Print a sweep as CSV or LaTeX, or files for Prometheus and HAProxy",
                    {{"", "etcdlab export csv results/lan.db > runs.csv"},
                     {"", "etcdlab export haproxy optimised > haproxy.cfg"}}});
    command->require_subcommand(1);

    auto file = std::make_shared<std::string>();
    const auto addOfSweep = [&](const std::string& name, const char* summary) {
        auto* sub = AddCommand(
            *command, {name, summary, {{"", "etcdlab export " + name + " results/lan.db"}}});
        sub->add_option("file", *file, "The results of a sweep")->type_name("FILE")->required();
        return sub;
    };
    addOfSweep("csv", "Print a sweep's runs as CSV, with a row for each")->callback([file] {
        std::cout << study::SweepCsv(study::OpenSweep(*file));
        std::ranges::for_each(report::SweepCaveats(study::ReadReportedSweep(*file)), PrintWarning);
    });
    addOfSweep("status", "Print as JSON whether a sweep has all runs of its plan")
        ->callback([file] { PrintJson(SweepStatus(study::ReadReportedSweep(*file))); });
    addOfSweep("plan", "Print the plan of a sweep, as it was written")->callback([file] {
        std::cout << StoredText(*file, "plan");
    });
    auto point = std::make_shared<std::optional<std::size_t>>();
    addOfSweep("scenario", "Print the scenario that a sweep varies, or that of one of its points")
        ->callback([file, point] {
            std::cout << (*point ? ScenarioOfPoint(*file, **point) : StoredText(*file, "base"));
        })
        ->add_option("--point", *point, "The number of a point, as in the column `point`")
        ->type_name("N");
    auto table = std::make_shared<LatexOptions>();
    auto* latex = addOfSweep("latex", "Print a sweep's means and intervals as a LaTeX table")
                      ->callback([file, table] { ExportLatex(*file, *table); });
    latex
        ->add_option("--y",
                     table->choice.metrics,
                     "Columns or names from `etcdlab list metrics` [all columns]")
        ->type_name("COLUMN,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    latex
        ->add_option(
            "--rows",
            table->choice.rows,
            "A row for each combination of these columns [all but the sampled and generated ones]")
        ->type_name("COLUMN,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    AddCompareOption(*latex, table->compare);

    auto options = std::make_shared<PrometheusOptions>();
    auto* prometheus = AddCommand(
        *command,
        {"prometheus",
         "Print what a run's Prometheus recorded, as OpenMetrics with timestamps",
         {{"", "etcdlab run monitoring"},
          {"", "etcdlab export prometheus results/monitoring > monitoring.om"}},
         "`promtool tsdb create-blocks-from openmetrics` loads it into a real Prometheus. The "
         "script prometheus.sh, in scenarios/ or share/etcdlab/, does all steps."});
    prometheus
        ->add_option(
            "result", options->result, "The results directory of a scenario with Prometheus")
        ->type_name("DIR")
        ->required();
    prometheus
        ->add_option("--start",
                     options->start,
                     "The time at which the simulation begins, in UTC [2026-01-01T00:00:00Z]")
        ->type_name("TIME")
        ->check(CheckMoment);
    prometheus->callback([options] { ExportPrometheus(*options); });

    auto proxy = std::make_shared<HaproxyOptions>();
    auto* haproxy =
        AddCommand(*command,
                   {"haproxy",
                    "Print a scenario's proxy as a configuration for HAProxy",
                    {{"", "etcdlab export haproxy optimised > haproxy.cfg"},
                     {"", "haproxy -db -f haproxy.cfg"}},
                    "The members' names in the scenario are used as their host names."});
    AddScenarioArgument(*haproxy, proxy->scenario);
    AddSetOption(*haproxy, proxy->settings);
    haproxy->callback([proxy] { ExportHaproxy(*proxy); });
}

} // namespace etcdlab::app
