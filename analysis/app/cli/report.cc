// SPDX-License-Identifier: GPL-2.0-only
// etcdlab report: writes results as an HTML page.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/app/server/report-film.h"
#include "analysis/output/charts.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/renderers.h"
#include "analysis/output/text.h"
#include "analysis/report/compare/measured-report.h"
#include "analysis/report/review/review-report.h"
#include "analysis/report/run/run-report.h"
#include "analysis/report/sweep/sweep-report.h"
#include "analysis/results/files/result-files.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/simulator/run-logged.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/trust/observe.h"
#include "helper/scenario/document.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

namespace fs = std::filesystem;

struct ReportOptions
{
    std::vector<std::string> results;
    std::string file = "report.html";
    std::string ladder;
    std::string compare;
};

/// Results do not contain messages, so the run is repeated.
output::Section
LadderDetail(const report::ReportedRun& run, const std::string& which)
{
    const auto refusal = run.summary.facts.scenario + ": --ladder must repeat the run, but ";
    if (!run.WhyNotRepeatable().empty())
    {
        throw InputError(refusal + run.WhyNotRepeatable());
    }
    const auto logged = study::RunLogged(*run.scenario);
    if (MakeSummary(logged.result).latency != run.summary.latency)
    {
        throw InputError(refusal +
                         "its scenario.json gives a different result from its summary.json");
    }
    const auto& requests = logged.result.requests;
    const auto request = study::ChooseRequest(requests, which, "--ladder");
    const auto ladder = output::MakeLadder(request,
                                           requests,
                                           run.scenario->Nodes(),
                                           logged.messages,
                                           logged.syncs,
                                           false,
                                           run.scenario->Quorum());
    const output::Bar hops{"all hops", Milliseconds(request.end - request.start), {}, ladder.hops};
    return {"Sequence diagram of a request",
            output::RequestName(request),
            {output::DrawingPart(output::LadderSvg(ladder)),
             output::BarsPart({"ms", "", {{"", "", {hops}}}})}};
}

/// The film, or a word on why there is none.
output::Section
FilmOrWord(const report::ReportedRun& run, const std::string& which)
{
    auto why = run.WhyNotRepeatable();
    if (why.empty())
    {
        const auto chosen =
            which.empty() || run.requests.empty()
                ? std::nullopt
                : std::optional(study::ChooseRequest(run.requests, which, "--ladder"));
        if (auto film = AnimationDetail(*run.scenario, run.summary, run.requests, chosen))
        {
            return *film;
        }
        why = "scenario.json does not reproduce these results";
    }
    return {"No animation",
            why,
            {output::ScreenOnly(output::TextPart("Results contain no messages, so an animation "
                                                 "needs an exact repetition of the run."))}};
}

output::Document
ReportOfRuns(const ReportOptions& options)
{
    constexpr std::size_t MOST_FILMS = 4;
    std::vector<report::ReportedRun> runs;
    std::transform(options.results.begin(),
                   options.results.end(),
                   std::back_inserter(runs),
                   report::ReadReportedRun);
    runs = report::JoinReplications(runs);
    for (auto& run : runs)
    {
        if (!options.ladder.empty())
        {
            run.replays.push_back(LadderDetail(run, options.ladder));
        }
        if (!options.ladder.empty() || runs.size() <= MOST_FILMS)
        {
            run.replays.push_back(FilmOrWord(run, options.ladder));
        }
    }
    return report::RunsReport(runs, study::Ns3Simulator());
}

/// Whether a file is a sweep's database instead of a run's results.
bool
IsSweep(const fs::path& result)
{
    return fs::is_regular_file(result) && output::SWEEP_DATABASE(result);
}

bool
IsReview(const fs::path& result)
{
    return result.filename() == report::REVIEW_FILE || fs::exists(result / report::REVIEW_FILE);
}

output::Document
ReportOfReview(const fs::path& result)
{
    const auto file = fs::is_directory(result) ? result / report::REVIEW_FILE : result;
    try
    {
        return report::ReviewReport(DecodeOrderedJson(ReadFile(file)));
    }
    catch (const nlohmann::json::exception& error)
    {
        throw FileError(file, std::string("is not a complete review: ") + error.what());
    }
}

output::Document
ReportOfSweep(const fs::path& file, const std::string& compare)
{
    auto sweep = study::ReadReportedSweep(file);
    sweep.compare = compare.empty() ? sweep.compare : compare;
    return report::SweepReport(sweep, report::PathForOthers(file).string());
}

output::Document
ReportOf(const ReportOptions& options)
{
    const auto& files = options.results;
    if (!options.compare.empty() && !IsSweep(files.front()))
    {
        throw InputError("--compare", Mismatch("the results of a sweep", Quoted(files.front())));
    }
    const auto other = std::find_if(files.begin(), files.end(), [](const auto& file) {
        return IsSweep(file) || IsReview(file) || file.ends_with(".measured.json");
    });
    if (other == files.end())
    {
        return ReportOfRuns(options);
    }
    const std::string kind = IsSweep(*other)    ? "sweep"
                             : IsReview(*other) ? "review"
                                                : "measured cluster";
    if (files.size() > 1)
    {
        throw InputError(
            fmt::format("a report shows either one {} or runs, but these {} results include a {}",
                        kind,
                        files.size(),
                        kind));
    }
    if (!options.ladder.empty())
    {
        throw InputError("--ladder", Mismatch("results of runs", "a " + kind));
    }
    if (IsReview(*other))
    {
        return ReportOfReview(*other);
    }
    return IsSweep(*other)
               ? ReportOfSweep(*other, options.compare)
               : report::MeasuredReport(study::SimulateMeasured(*other, study::Ns3Simulator()));
}

/// A directory, or a summary.json in it, stands for all files of a review or of a run and its seeds.
void
ProtectWholeResult(const fs::path& result)
{
    const auto directory =
        result.filename() == "summary.json" ? fs::absolute(result).parent_path() : result;
    ProtectInput(directory / report::REVIEW_FILE);
    ProtectResults(directory);
    std::error_code noDirectory;
    for (const auto& entry : fs::directory_iterator(directory, noDirectory))
    {
        ProtectResults(entry.path());
    }
}

void
WriteReport(const ReportOptions& options)
{
    std::ranges::for_each(options.results, ProtectWholeResult);
    const OutputFile page{options.file, output::HTML_PAGE};
    CheckOutputs({page});
    const auto report = ReportOf(options);
    PrintThenWrite([&] { Print({.headline = {report.headline.sentence}}); },
                   [&] { WriteOutput(page, output::HtmlPage(report)); });
    std::cout << "Report: " << options.file << "\n";
}

} // namespace

void
AddReportCommand(CLI::App& app)
{
    auto options = std::make_shared<ReportOptions>();
    auto* command =
        AddCommand(app,
                   {"report",
                    "Write results as one HTML file that works offline",
                    {{"One run", "etcdlab report results/cluster"},
                     {"A comparison",
                      "etcdlab report results/baseline results/optimised --out comparison.html"},
                     {"A sweep", "etcdlab report results/leader-or-proxy.db"}}});
    command
        ->add_option("results",
                     options->results,
                     "Results directories or their summary.json, or one sweep or review, or one "
                     "CLUSTER.measured.json")
        ->type_name("FILE")
        ->required()
        ->check(CLI::ExistingPath)
        ->expected(1, 100);
    AddOutputOption(
        *command, "-o,--out", options->file, "The report to write [report.html]", "FILE");
    AddForceOption(*command);
    command
        ->add_option(
            "--ladder", options->ladder, "Add a sequence diagram of this request of each run")
        ->type_name("first|slowest|N")
        ->check(study::CheckRequest);
    AddCompareOption(*command, options->compare);
    command->callback([options] { WriteReport(*options); });
}

} // namespace etcdlab::app
