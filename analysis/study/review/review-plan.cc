// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/review-plan.h"

#include "analysis/output/text.h"
#include "analysis/results/length/run-length.h"
#include "analysis/results/phases.h"
#include "analysis/study/leaders/symmetry.h"
#include "analysis/study/review/percentile.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/option-hint.h"
#include "model/base/regular-expression.h"
#include "model/workload/workload.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;
using Words = std::vector<std::string>;

constexpr std::size_t MOST_TRIALS = 50'000;
/// The fewest that have a 90th percentile. Each simulates several minutes.
constexpr std::size_t RUNS_OF_RECOVERY = 10;

// The requests behind a latency. They are our own conventions, and a p99 then rests on 20 of them.
constexpr double FOR_DEGRADED_MEAN = 50;
constexpr double FOR_HEALTHY_MEAN = 200;
constexpr double FOR_PERCENTILE = 2000;
/// An idle Kubernetes cluster writes about so often per second, mostly to renew leases.
constexpr double KUBERNETES_RATE = 3;
/// For the latency of requests that are rare.
constexpr Duration LONGEST_WINDOW = 10min;

/// The share of the reads or of the writes, whichever are fewer. It is 1 unless the load mixes both.
double
ShareOfRarerKind(const WorkloadConfig& workload)
{
    double writes = 0;
    double reads = 0;
    for (const auto& operation : MixedOperations(workload))
    {
        RequestRecord request;
        request.operation = operation;
        (IsWrite(request) ? writes : reads) +=
            CompleteSettings(EntryOf("workload", "mix"), workload.type.settings)
                .Get<double>(operation);
    }
    return writes > 0 && reads > 0 ? std::min(writes, reads) / (writes + reads) : 1;
}

Words
operator+(Words words, const Words& more)
{
    words.insert(words.end(), more.begin(), more.end());
    return words;
}

/// Whether a run fills the database depends on its length, which the review chooses.
Words
WithoutReachableQuotas(const Scenario& written)
{
    const auto added =
        static_cast<std::uint64_t>(MostRequestsOfStage(written)) * written.workload.valueSize.bytes;
    Words settings;
    const auto remove = [&](const std::string& path, const MemberConfig& member) {
        const auto quota = member.quotaBackendBytes.bytes;
        const auto size = member.databaseSize.bytes;
        if (!written.kubernetes && size < quota && size + added > quota)
        {
            settings.push_back(path + ".quota_backend_bytes=0B");
        }
    };
    remove("member", written.member);
    for (const auto& [name, member] : written.memberOverrides)
    {
        remove("member_overrides." + name, member);
    }
    return settings;
}

/// The user's settings, and those that remove what a review replaces.
Words
SettingsForReview(const ReviewInput& input, const Scenario& written)
{
    auto settings = input.settings;
    const auto keyOf = [](const std::string& setting) {
        return setting.substr(0, setting.find('='));
    };
    std::erase_if(settings, [&](const auto& each) {
        return Contains({"name", "workload.count", "workload.duration", "kubernetes.duration"},
                        keyOf(each));
    });
    for (const auto& [applies, setting] :
         {std::pair{!written.faults.empty(), "faults=[]"},
          {written.randomFaults.has_value(), "random_faults=null"},
          {written.until.has_value(), "until=null"},
          {written.accounting != Accounting::ETCD, "accounting=etcd"}})
    {
        settings.insert(settings.end(), applies ? 1 : 0, setting);
    }
    return settings + WithoutReachableQuotas(written);
}

/// The scenario of one group of trials.
struct TrialSetup
{
    Words settings;
    Scenario scenario;

    TrialSetup(const ScenarioReader& read, const Words& given)
        : settings(given + OpenLoopSettings(read(given))),
          scenario(read(settings))
    {
    }
};

class LayoutPlanner
{
  public:
    LayoutPlanner(ReviewedLayout& layout, const Review& review)
        : m_layout(layout),
          m_review(review),
          m_symmetry(layout.scenario)
    {
    }

    void Plan(const ReviewOptions& options)
    {
        const auto& pairs = options.pairs;
        const auto& read = m_layout.input.read;
        auto settings = SettingsForReview(m_layout.input, m_layout.written);
        AddTrials(m_layout.healthy, {read, settings});
        if (const auto& cluster = m_layout.scenario.kubernetes; cluster && cluster->profile)
        {
            settings = settings + Words{"kubernetes.profile=null",
                                        "kubernetes.parameters=null",
                                        "kubernetes.releases=null"};
        }
        const TrialSetup singles(read, settings);
        const auto doubles = WithoutKubernetes(singles);
        for (const auto& kind : FailureKinds())
        {
            const bool isSingle = kind.parts.size() == 1;
            auto& row = m_layout.cases.emplace_back();
            if (options.only && kind.parts != std::vector{*options.only})
            {
                continue;
            }
            for (const auto& failures : m_layout.failures.OfKind(kind))
            {
                const bool hasExample = !std::ranges::all_of(row, &FailureCase::keepsQuorum);
                row.push_back({failures, m_layout.failures.KeepsQuorum(failures)});
                if (pairs == "all" ||
                    ((isSingle || pairs != "none") && (row.back().keepsQuorum || !hasExample)))
                {
                    AddTrials(row.back(), isSingle ? singles : doubles);
                }
            }
        }
        if (!options.only)
        {
            AddRepairs(doubles);
        }
    }

  private:
    /// Double failures and repairs are about etcd, and Kubernetes would take ten times as long.
    TrialSetup WithoutKubernetes(const TrialSetup& setup) const
    {
        const auto sites = OccupiedSites(setup.scenario);
        const bool needsWorkers = std::ranges::any_of(
            sites, [](const auto& site) { return site.second.front() == WorkersNode(site.first); });
        return !setup.scenario.kubernetes || needsWorkers
                   ? setup
                   : TrialSetup(m_layout.input.read,
                                setup.settings + Words{"kubernetes=null", "topology.workers=null"});
    }

    /// Those of the nodes that the failures affect, or else all.
    Words Affected(const Words& nodes, const FailureSet& failures) const
    {
        auto affected = nodes;
        std::erase_if(affected, [&](const auto& node) {
            return std::ranges::none_of(
                failures, [&](auto i) { return Contains(m_layout.failures.All()[i].nodes, node); });
        });
        return affected.empty() ? nodes : affected;
    }

    void AddTrials(FailureCase& each, const TrialSetup& setup)
    {
        const auto& scenario = setup.scenario;
        std::vector<LayoutSymmetry::Mark> failures;
        for (const auto i : each.failures)
        {
            // The loss of a region is that of a site, if it has no other.
            const auto& failure = m_layout.failures.All()[i];
            failures.push_back({std::min(failure.kind, FailureKind::SITE_LOSS), failure.nodes});
        }
        auto leaders = failures.size() > 1 ? Affected(scenario.topology.members, each.failures)
                                           : scenario.topology.members;
        // Without a majority, the leader makes no difference.
        leaders.resize(each.keepsQuorum || scenario.Quorum().IsFlexible() ? leaders.size() : 1);
        for (const auto& leader : leaders)
        {
            for (const auto& holder :
                 scenario.kubernetes ? Affected(scenario.ClientNodes(), each.failures) : Words{""})
            {
                const auto [known, isNew] = m_firstTrials.try_emplace(
                    {m_symmetry.ClassOf(failures, leader, holder), each.keepsQuorum},
                    m_layout.trials.size());
                for (std::size_t r = 0; r < m_review.replications; ++r)
                {
                    each.trials.push_back(known->second + r);
                    if (isNew)
                    {
                        m_layout.trials.push_back(TrialOf(setup, each.failures, leader, holder, r));
                    }
                }
            }
        }
        if (m_layout.trials.size() > MOST_TRIALS)
        {
            throw InputError(
                m_layout.input.file,
                fmt::format("its review needs more than {} runs{}",
                            MOST_TRIALS,
                            OptionHint(": use fewer --replications, or --pairs none")));
        }
    }

    /// Each cut link and site, with each leader that it affects. They take turns until there are enough runs.
    void AddRepairs(const TrialSetup& setup)
    {
        std::map<std::size_t, std::pair<std::size_t, std::string>> cuts; // by class
        const auto& all = m_layout.failures.All();
        for (std::size_t i = 0; i < all.size(); ++i)
        {
            const auto kind = all[i].kind;
            if (kind != FailureKind::LINK_CUT && kind != FailureKind::SITE_CUT)
            {
                continue;
            }
            for (const auto& leader : Affected(setup.scenario.topology.members, {i}))
            {
                cuts.try_emplace(m_symmetry.ClassOf({{kind, all[i].nodes}}, leader, ""), i, leader);
            }
        }
        const bool hasObjective = std::ranges::any_of(m_review.objectives, [](const auto& each) {
            return each.metric.source == MetricSource::RECOVERY;
        });
        const auto runs = hasObjective ? MIN_RUNS_OF_OBJECTIVE * cuts.size() : RUNS_OF_RECOVERY;
        for (std::size_t seed = 0; !cuts.empty() && seed < runs;)
        {
            for (const auto& [number, cut] : cuts)
            {
                m_layout.trials.push_back(
                    TrialOf(setup, {cut.first}, cut.second, "", seed++, true));
            }
        }
    }

    ReviewTrial TrialOf(const TrialSetup& setup,
                        const FailureSet& failures,
                        const std::string& leader,
                        const std::string& holder,
                        std::size_t replication,
                        bool isRepaired = false) const
    {
        Words own = {"leader=" + leader};
        own.insert(
            own.end(), holder.empty() ? 0 : 1, "kubernetes.leader_election.holder=" + holder);
        own.insert(own.end(),
                   replication == 0 ? 0 : 1,
                   fmt::format("seed={}", setup.scenario.seed + replication));
        const auto time = "@" + Format(FailureTime(setup.scenario)) +
                          (isRepaired ? "+" + Format(Duration(CUT_BEFORE_REPAIR)) : "");
        Words faults;
        for (const auto i : failures)
        {
            const auto& failure = m_layout.failures.All()[i];
            for (const auto& fault : Words{failure.fault} + failure.furtherFaults)
            {
                faults.push_back(fault + time);
            }
        }
        const auto option = [](const std::string& name, const Words& values) {
            return output::Join(
                values, "", [&name](const auto& value) { return name + ShellWord(value); });
        };
        return {replication,
                failures,
                leader,
                setup.settings + own + Words{FaultsSetting(faults)},
                option(" --set ", setup.settings + own) + option(" --fault ", faults),
                failures.size() > 1 || isRepaired ? 0s : WindowFor(setup.scenario, faults.empty()),
                isRepaired};
    }

    /// Long enough for the scores and the objectives.
    Duration WindowFor(const Scenario& scenario, bool isHealthy) const
    {
        const double rate = scenario.kubernetes
                                ? KUBERNETES_RATE
                                : ShareOfRarerKind(scenario.workload) * scenario.workload.rate *
                                      static_cast<double>(scenario.ClientNodes().size());
        // With Kubernetes, latency is measured while its leases expire.
        double requests = isHealthy             ? FOR_HEALTHY_MEAN
                          : scenario.kubernetes ? 0
                                                : FOR_DEGRADED_MEAN;
        for (const auto& [metric, bound, isStrict, isImplied] : m_review.objectives)
        {
            if (IsOfHealthyCluster(metric) == isHealthy && metric.path.ends_with("/p99"))
            {
                requests = FOR_PERCENTILE;
            }
        }
        return std::chrono::ceil<std::chrono::milliseconds>(
            1s * std::clamp(requests / rate, 2.0, ToSeconds(LONGEST_WINDOW)));
    }

    ReviewedLayout& m_layout;
    const Review& m_review;
    LayoutSymmetry m_symmetry;
    std::map<std::pair<std::size_t, bool>, std::size_t> m_firstTrials; //!< By class and quorum.
};

/// The scenario reader checks them, as it checks those of a file.
std::map<std::string, FailureRate>
RatesOfOptions(const Words& options)
{
    static const RegularExpression syntax(
        R"(\s*([\w-]+)\s*=\s*([\d.]+)(?:/yr|/year)?\s*,\s*([^\s,]+?)(?:in)?\s*)");
    std::map<std::string, FailureRate> rates;
    for (const auto& option : options)
    {
        const auto match = syntax.Match(option);
        if (!match)
        {
            throw InputError(
                "failure rate",
                Mismatch("KIND=PER_YEAR,REPAIR, as in site-loss=0.2,4h", Quoted(option)));
        }
        const auto& parts = *match;
        const auto key = "failure_rates." + parts[1];
        try
        {
            rates[parts[1]] =
                ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})",
                                 "rates.json",
                                 {key + ".per_year=" + parts[2], key + ".repair=" + parts[3]})
                    .failureRates.at(parts[1]);
        }
        catch (const InputError& error)
        {
            throw InputError("failure rate " + option, error.Problem());
        }
    }
    return rates;
}

/// A layout must not look better because it lacks a rate that another one has.
std::map<std::string, FailureRate>
MissingRates(const std::map<std::string, FailureRate>& own,
             const std::vector<Scenario>& all,
             const std::string& file)
{
    std::map<std::string, FailureRate> missing;
    for (const auto& other : all)
    {
        for (const auto& [kind, rate] : other.failureRates)
        {
            if (!own.contains(kind) && missing.emplace(kind, rate).first->second != rate)
            {
                throw InputError(file,
                                 "expected a failure rate for " + kind +
                                     ", because those of the other variants differ");
            }
        }
    }
    return missing;
}

/// Bounds cover only the failures that are survived, so on their own they would reward a lost quorum.
void
AddImpliedSurvival(std::vector<Objective>& objectives)
{
    const auto isOfFailures = [](const MetricInfo& metric) {
        return !IsDowntime(metric) && !IsOfHealthyCluster(metric);
    };
    if (std::ranges::none_of(objectives, IsSurvival, &Objective::metric) &&
        std::ranges::any_of(objectives, isOfFailures, &Objective::metric))
    {
        objectives.push_back({ReviewMetric(SINGLES_SURVIVED), FailureKind::SINGLES});
        objectives.back().isImplied = true;
    }
}

} // namespace

bool
ReviewedLayout::Survives(const FailureCase& failure) const
{
    const auto fatal =
        failure.failures.size() == 1 ? FailureEffect::OVERLOADED : FailureEffect::NO_LEADER;
    return failure.keepsQuorum && std::ranges::all_of(failure.trials, [&](auto i) {
               return trials[i].effect.outcome < fatal;
           });
}

std::vector<std::size_t>
ReviewedLayout::FailoversOf(std::size_t kind) const
{
    std::set<std::size_t> found(repetitions.at(kind).begin(), repetitions.at(kind).end());
    for (const auto& each : cases[kind])
    {
        for (const auto i : Survives(each) ? each.trials : std::vector<std::size_t>())
        {
            if (trials[i].effect.HadFailover())
            {
                found.insert(i);
            }
        }
    }
    return {found.begin(), found.end()};
}

void
ReviewedLayout::RepeatFailovers(std::size_t kind, std::size_t runs)
{
    auto& repeated = repetitions.at(kind);
    auto originals = FailoversOf(kind);
    const auto seeds = trials[healthy.trials.back()].replication + 1;
    std::erase_if(originals, [&](auto i) { return trials[i].replication >= seeds; });
    for (; runs > 0; --runs)
    {
        auto trial = trials[originals.at(repeated.size() % originals.size())];
        trial.replication = seeds + repeated.size();
        const auto seed = fmt::format("seed={}", scenario.seed + trial.replication);
        trial.settings.push_back(seed);
        trial.options += " --set " + seed;
        trial.window = 0s;
        repeated.push_back(trials.size());
        trials.push_back(trial);
    }
}

bool
IsOfHealthyCluster(const MetricInfo& metric)
{
    return Contains(Keys(metric.path.starts_with('/') ? metric.path : ""), HEALTHY_PHASE) ||
           metric.scope == MetricScope::NO_FAULTS || metric.scope == MetricScope::TIMED ||
           (metric.group &
            (metric_group::THROUGHPUT | metric_group::INSTALL | metric_group::OTHER)) != 0;
}

Review
PlanReview(const std::vector<ReviewInput>& inputs, const ReviewOptions& options)
{
    std::vector<Scenario> written;
    std::ranges::transform(inputs, std::back_inserter(written), [](const auto& input) {
        return input.read(input.settings);
    });
    Review review{{}, ObjectivesOf(written, options.objectives), options.replications};
    AddImpliedSurvival(review.objectives);
    for (std::size_t i = 0; i < inputs.size(); ++i)
    {
        if (written[i].workload.type.name == "replay")
        {
            throw InputError(
                inputs[i].file,
                "a review cannot replay a request trace: give the scenario a workload with a rate");
        }
        auto scenario =
            TrialSetup(inputs[i].read, SettingsForReview(inputs[i], written[i])).scenario;
        auto& rates = scenario.failureRates = RatesOfOptions(options.failureRates);
        rates.insert(written[i].failureRates.begin(), written[i].failureRates.end());
        rates.merge(MissingRates(rates, written, inputs[i].file));
        review.layouts.push_back({inputs[i], written[i], scenario, LayoutFailures(scenario)});
        LayoutPlanner(review.layouts.back(), review).Plan(options);
    }
    review.judges = std::ranges::any_of(review.objectives, [](const Objective& each) {
        return each.metric.group == metric_group::SAFETY;
    });
    return review;
}

} // namespace etcdlab::study
