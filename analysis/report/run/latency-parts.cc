// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/latency-parts.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/output/text.h"
#include "analysis/study/compare/figures.h"

#include <algorithm>
#include <stdexcept>

namespace etcdlab::report
{

namespace
{

/// The closed form covers neither faults, Kubernetes, background traffic nor link traces.
std::optional<ScenarioForm>
FormOf(const ReportedRun& run)
{
    const auto& scenario = run.scenario;
    if (!scenario || scenario->kubernetes || !scenario->faults.empty() || scenario->randomFaults ||
        !scenario->background.empty() || scenario->NetworkChanges())
    {
        return std::nullopt;
    }
    try
    {
        return MakeScenarioForm(*scenario, {.leader = run.summary.facts.leader});
    }
    catch (const std::invalid_argument&)
    {
        return std::nullopt;
    }
}

/// The hops through a member, or through ALL_MEMBERS, on average over the clients' calls.
ClosedForm
MeanForm(const ScenarioForm& form, const std::string& operation, const std::string& member)
{
    const auto share = [&](const ClosedForm& one) {
        return one.operation == operation && (member == ALL_MEMBERS || one.member == member)
                   ? form.Share(one.client, one.member, operation)
                   : 0;
    };
    double all = 0;
    for (const auto& one : form.forms)
    {
        all += share(one);
    }
    ClosedForm mean;
    for (const auto& one : form.forms)
    {
        auto next = mean.hops.begin();
        for (const auto& hop : share(one) > 0 ? one.hops : std::vector<Hop>{})
        {
            auto same = std::find_if(
                next, mean.hops.end(), [&hop](const Hop& each) { return each.name == hop.name; });
            same = same != mean.hops.end() ? same : mean.hops.insert(next, {hop.name, Duration{0}});
            same->duration += std::chrono::round<Duration>(hop.duration * (share(one) / all));
            next = same + 1;
        }
    }
    return mean;
}

std::string
BalancingText(const Scenario& scenario)
{
    const auto& balancer = scenario.client.balancer.name;
    if (scenario.Endpoints() == "proxy")
    {
        return scenario.proxy->targetPolicy.name == "leader" ? "A proxy forwards to the leader"
                                                             : "A proxy chooses the member";
    }
    return (scenario.ClientNodes().size() > 1 ? "Each API server " : "The API server ") +
           (scenario.Endpoints() == "local" ? "uses its local member"
            : balancer == "round-robin"     ? "uses round robin over all members"
                                            : "uses the " + balancer + " balancer");
}

/// The share of samples up to each one. Of many samples it takes an even choice, with both ends.
std::vector<std::pair<double, double>>
Shares(std::vector<Duration> samples)
{
    constexpr std::size_t MOST_STEPS = 300;
    std::sort(samples.begin(), samples.end());
    std::vector<std::pair<double, double>> points = {{Milliseconds(samples.front()), 0}};
    const auto n = samples.size();
    const auto steps = std::min(n, MOST_STEPS);
    for (std::size_t step = 1; step <= steps; ++step)
    {
        const auto count = step * n / steps;
        points.emplace_back(Milliseconds(samples[count - 1]),
                            static_cast<double>(count) / static_cast<double>(n));
    }
    return points;
}

Part
LatencyTable(const ReportedRun& run)
{
    const auto form = FormOf(run);
    const auto operations = study::OperationsOf({run.summary});
    auto rows = nlohmann::ordered_json::array(
        {{"latency in ms, by member", "requests", "mean", "p50", "p90", "p99", "max"}});
    if (form)
    {
        rows[0].push_back("formula");
    }
    for (const auto& operation : operations)
    {
        const auto prefix = operations.size() > 1 ? operation + ", " : "";
        const auto add = [&](const std::string& member, const LatencyStatistics& s) {
            rows.push_back({prefix + member, s.count, s.mean, s.p50, s.p90, s.p99, s.max});
            if (form)
            {
                const auto mean = MeanForm(*form, operation, member);
                rows.back().push_back(mean.hops.empty()
                                          ? nlohmann::ordered_json()
                                          : nlohmann::ordered_json(Milliseconds(mean.Total())));
            }
        };
        for (const auto& member : study::MembersOf({run.summary}, operation))
        {
            add(member, run.summary.latency.at(operation).at(member));
        }
        if (const auto* whole = study::TimeoutsOf(run.summary, operation))
        {
            add("all, with timeouts", *whole);
        }
    }
    return TablePart(rows);
}

} // namespace

BarGroup
BarsByMember(const ReportedRun& run, const std::string& name, const study::Subject& subject)
{
    BarGroup group{
        name, run.scenario ? BalancingText(*run.scenario) : "", {}, subject.WholeMean(run.summary)};
    if (const auto failed = run.summary.failed; failed > 0)
    {
        group.says += output::Grouped(fmt::format("{}{} of {} requests failed, which the bars omit",
                                                  group.says.empty() ? "" : "; ",
                                                  failed,
                                                  failed + run.summary.ok));
    }
    const auto form = FormOf(run);
    const auto operation = MainOperation(run.summary, subject);
    for (const auto& member : run.summary.facts.members)
    {
        if (const auto mean = subject.Mean(run.summary, member.name))
        {
            group.bars.push_back(
                {"through " + member.name,
                 *mean,
                 {},
                 form ? MeanForm(*form, operation, member.name).hops : std::vector<Hop>{},
                 member.name});
        }
    }
    return group;
}

Chart
LatencyDistribution(const ReportedRun& run, const study::Subject& subject)
{
    std::map<std::string, std::vector<Duration>> latencies;
    for (const auto& request : run.requests)
    {
        if (!request.warmup && request.outcome == "ok" && subject.Has(request.operation))
        {
            latencies[request.member].push_back(request.end - request.start);
        }
    }
    Chart chart;
    chart.title = "Cumulative distribution of " + subject.Noun() + " latency";
    chart.kind = Chart::Kind::STEPS;
    chart.x = "ms";
    chart.y = "fraction";
    for (const auto& [member, samples] : latencies)
    {
        chart.series.push_back({member, Shares(samples)});
    }
    return chart;
}

Section
LatencyDetail(const ReportedRun& run)
{
    const auto& summary = run.summary;
    const auto subject = study::MainSubject({summary});
    Section detail{
        Capitalized(study::SubjectOf(run.requests).Noun()) + " latency",
        "",
        {LatencyTable(run),
         TextPart("Throughput was " + output::Grouped(ThreeDigits(summary.throughputPerSecond)) +
                  "/s." + (summary.failed > 0 ? " Failed: " + FailuresText(summary) + "." : ""))}};
    if (const auto operation = MainOperation(summary, subject); !operation.empty())
    {
        const auto& all = summary.latency.at(operation).at(ALL_MEMBERS);
        detail.gist = fmt::format("{}p50 {}, p99 {}",
                                  summary.latency.size() > 1 ? operation + ": " : "",
                                  SpokenMs(all.p50),
                                  SpokenMs(all.p99));
    }
    for (const auto& each :
         {study::Subject{study::Subject::WRITES}, study::Subject{study::Subject::READS}})
    {
        if (FormOf(run))
        {
            detail.parts.push_back(ScreenOnly(BarsPart(
                {"ms", "", {BarsByMember(run, Capitalized(each.Noun()) + " latency", each)}})));
        }
        detail.parts.push_back(ScreenOnly(ChartPart(LatencyDistribution(run, each))));
    }
    return detail;
}

std::string
MainOperation(const Summary& run, const study::Subject& subject)
{
    std::pair<std::uint64_t, std::string> most;
    for (const auto& [operation, byMember] : run.latency)
    {
        if (subject.Has(operation) && byMember.contains(ALL_MEMBERS))
        {
            most = std::max(most, {byMember.at(ALL_MEMBERS).count, operation});
        }
    }
    return most.second;
}

} // namespace etcdlab::report
