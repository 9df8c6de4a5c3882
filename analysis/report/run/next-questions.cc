// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/next-questions.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/output/text.h"
#include "analysis/report/run/course.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/installs.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/load-begin.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/sweep/run-row.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

/// Each question is a method. It returns nothing if the run does not raise it.
class QuestionBuilder
{
  public:
    using Question = std::optional<NextQuestion>;

    QuestionBuilder(const ReportedRun& run, const study::Simulator& simulator)
        : m_run(run),
          m_scenario(study::AsSingleRun(*run.scenario, run.summary.facts)),
          m_single(run.source + study::SingleRunOptions(*run.scenario, run.summary.facts)),
          m_simulator(simulator),
          m_outcomes(run.summary.facts.outcomes.value_or(Outcomes{})),
          m_subject(study::MainSubject({run.summary}))
    {
    }

    Question LongestPhase() const
    {
        const auto& cluster = m_run.summary.kubernetes;
        if (!cluster || cluster->releases.empty())
        {
            return {};
        }
        const auto& last = *std::max_element(
            cluster->releases.begin(), cluster->releases.end(), [](const auto& a, const auto& b) {
                return std::pair(!a.error.empty(), a.end) < std::pair(!b.error.empty(), b.end);
            });
        if (!last.error.empty())
        {
            return {{"Why did " + last.release + " fail?", last.error}};
        }
        auto steps = StepsOf(last);
        std::ranges::stable_sort(steps, {}, [](const auto& step) { return -step.second.Length(); });
        std::vector<std::string> phases;
        for (std::size_t i = 0; i < std::min<std::size_t>(3, steps.size()); ++i)
        {
            phases.push_back(steps[i].first + " (" + SpokenTime(steps[i].second.Length()) + ")");
        }
        return {{"Why did " + last.release + " take " + SpokenTime(last.end - last.start) + "?",
                 fmt::format("Its longest {} {}.",
                             phases.size() == 1 ? "phase was" : "phases were",
                             SpokenList(phases)),
                 "etcdlab run " + m_run.source}};
    }

    /// Of a failed request, or of one that took much longer than most.
    Question SlowestRequest() const
    {
        const auto rank = [](const RequestRecord& request) {
            return std::tuple(
                !request.warmup, request.outcome != "ok", request.end - request.start);
        };
        const auto slowest =
            std::max_element(m_run.requests.begin(),
                             m_run.requests.end(),
                             [&rank](const auto& a, const auto& b) { return rank(a) < rank(b); });
        if (slowest == m_run.requests.end())
        {
            return {};
        }
        const bool failed = slowest->outcome != "ok";
        const auto took = slowest->end - slowest->start;
        if (!failed && Milliseconds(took) < 5 * m_subject.Mean(m_run.summary).value_or(0))
        {
            return {};
        }
        const auto noun = study::SubjectOf({*slowest}).Noun();
        Headline told{
            failed ? fmt::format("Why did a {} fail after {}?", noun, SpokenTime(took))
                   : fmt::format("Why did the slowest {} take {}?", noun, SpokenTime(took)),
            fmt::format("It was sent {}at {}.",
                        slowest->member.empty() ? "" : "to " + slowest->member.Text() + " ",
                        OnTheClock(slowest->start))};
        told.Add(Circumstances(*slowest));
        told.Add(!failed ? ""
                 : slowest->outcome.Text().starts_with("etcdserver: request timed out")
                     ? "etcd does not retry it: the member waits until the request times out."
                     : "It failed with \"" + slowest->outcome.Text() + "\".");
        return {{told.sentence,
                 told.why,
                 fmt::format("etcdlab ladder {} --request {}", m_single, slowest->number)}};
    }

    Question PreVote() const
    {
        const auto tried = m_outcomes.leaderChanges > 1 && !m_scenario.member.PreVote() &&
                                   Outage(m_run.summary) > 0
                               ? Try("member.pre_vote=true")
                               : std::nullopt;
        if (!tried || tried->summary.facts.outcomes->leaderChanges >= m_outcomes.leaderChanges)
        {
            return {};
        }
        return {{"Would PreVote avoid an election?",
                 "Yes. With PreVote, a member checks that it can win before it disrupts the "
                 "leader. This was simulated: " +
                     tried->sentence,
                 tried->command}};
    }

    Question ShorterOutage() const
    {
        const auto timeout = m_scenario.member.electionTimeout;
        const auto tried = m_outcomes.leaderChanges > 0 && Outage(m_run.summary) > 0
                               ? Try("member.election_timeout=" + InWholeMs(timeout / 2))
                               : std::nullopt;
        if (!tried || tried->summary.facts.outcomes->leaderless > 0.8 * m_outcomes.leaderless)
        {
            return {};
        }
        return {{"Can failover be faster?",
                 fmt::format("With an election timeout of {}, this run has no leader for {} "
                             "instead of {}. However, a short timeout risks spurious elections.",
                             SpokenTime(timeout / 2),
                             SpokenTime(tried->summary.facts.outcomes->leaderless),
                             SpokenTime(m_outcomes.leaderless)),
                 "etcdlab advise " + m_run.source + " --timers"}};
    }

    Question IdleMember() const
    {
        const auto returns = IdleReturnsOf(m_run);
        if (returns.empty())
        {
            return {};
        }
        return {{fmt::format("Why did {} receive no {}s for {}?",
                             returns[0].member,
                             m_subject.Noun(),
                             SpokenTime(returns[0].time.Length())),
                 "The member was running again, but the API server's gRPC client reconnects with "
                 "exponential backoff."}};
    }

    Question Ambiguous() const
    {
        if (!m_outcomes.followed || m_outcomes.ambiguous == 0)
        {
            return {};
        }
        return {{"Did failed writes take effect?",
                 "The client cannot know the outcome of " +
                     SpokenCount(m_outcomes.ambiguous, "request") + ". " +
                     (m_outcomes.surfaced == 0
                          ? "No put or transaction among them was applied."
                          : fmt::format("etcd applied {} of them.", m_outcomes.surfaced))}};
    }

    Question OtherLeader() const
    {
        const bool formulaApplies = m_scenario.background.empty() && !m_scenario.NetworkChanges() &&
                                    m_run.summary.facts.congestedLine.empty();
        if (!IsCalm() || !formulaApplies || m_scenario.leaderPolicy ||
            m_scenario.topology.members.size() < 2 ||
            MainOperation(m_run.summary, m_subject) == "serializable_range")
        {
            return {};
        }
        const auto* operation =
            m_subject.kind == study::Subject::READS ? "linearizable_range" : "put";
        std::vector<std::pair<double, std::string>> means;
        for (const auto& member : m_scenario.topology.members)
        {
            means.emplace_back(
                MakeScenarioForm(m_scenario, {.leader = member, .operation = operation})
                    .MeanMilliseconds(operation),
                member);
        }
        std::sort(means.begin(), means.end());
        if (means.back().first < 1.05 * means.front().first)
        {
            return {};
        }
        const auto& other = means.front().second == m_run.summary.facts.leader
                                ? means.back().second
                                : means.front().second;
        return {{"What if another member is the leader?",
                 fmt::format("The formula gives a mean {} latency of {} with {} as leader, and {} "
                             "with {}. etcd can elect any member.",
                             m_subject.Noun(),
                             SpokenMs(means.front().first),
                             means.front().second,
                             SpokenMs(means.back().first),
                             means.back().second),
                 fmt::format("etcdlab explain {} --leader {}", m_run.source, ShellWord(other))}};
    }

    Question OtherClient() const
    {
        const bool proxy = m_scenario.proxy.has_value();
        if (!IsCalm() || m_scenario.topology.members.size() < 2 ||
            m_scenario.client.endpoints != "auto")
        {
            return {};
        }
        const auto tried =
            proxy ? Try("proxy=null", "client.balancer=leader-aware") : Try("proxy={}");
        const auto mean = tried ? m_subject.Mean(tried->summary) : std::nullopt;
        const auto own = m_subject.Mean(m_run.summary);
        if (!mean || !own)
        {
            return {};
        }
        const bool yes = proxy ? *own < 0.95 * *mean : *mean < 0.95 * *own;
        return {{proxy ? "Is the proxy needed?" : "Would a proxy help?",
                 std::string(yes ? "Yes. " : "Not for latency. ") +
                     (proxy ? "With a leader-aware client, mean "
                            : "With a proxy that forwards to the leader, mean ") +
                     m_subject.Noun() + " latency is " + SpokenMs(*mean) +
                     (SpokenMs(*mean) == SpokenMs(*own) ? " as well."
                                                        : " instead of " + SpokenMs(*own) + "."),
                 tried->command}};
    }

    Question LeaderDies() const
    {
        const auto first = FirstMeasured(m_run.requests);
        if (!IsCalm() || first == m_run.requests.end() || m_scenario.topology.members.size() < 3)
        {
            return {};
        }
        const auto at = std::min<Duration>(std::chrono::seconds(5),
                                           (m_run.summary.facts.simulatedTime - first->start) / 3);
        const auto tried = Try(R"(faults=[{"at": ")" + InWholeMs(at) +
                               R"(", "type": "crash", "target": "leader"}])");
        const auto next = tried ? tried->summary.facts.leader : "";
        return next.empty()
                   ? Question{}
                   : NextQuestion{
                         "What happens if the leader crashes?",
                         fmt::format("This was simulated: {} At the end, {} was the leader.",
                                     tried->sentence,
                                     next),
                         tried->command};
    }

    Question BusiestOrigin() const
    {
        const auto& cluster = m_run.summary.kubernetes;
        std::pair<std::uint64_t, std::string> most;
        std::uint64_t all = 0;
        for (const auto& [origin, traffic] :
             cluster ? cluster->origins : decltype(cluster->origins){})
        {
            most = std::max(most, {traffic.writes, origin});
            all += traffic.writes;
        }
        return all == 0 ? Question{}
                        : NextQuestion{"Which component writes the most?",
                                       fmt::format("{} caused {} of {}.",
                                                   most.second,
                                                   most.first,
                                                   SpokenCount(all, "write"))};
    }

  private:
    struct Tried
    {
        Summary summary;
        std::string sentence;
        std::string command;
    };

    static std::string InWholeMs(Duration time)
    {
        return std::to_string(time / std::chrono::milliseconds(1)) + "ms";
    }

    static double Outage(const Summary& run)
    {
        return Milliseconds(OutagesOf(run).Total());
    }

    bool IsCalm() const
    {
        return !m_scenario.HasFaults() && !m_scenario.NetworkChanges() && m_run.summary.failed == 0;
    }

    std::string OnTheClock(Duration time) const
    {
        return SpokenTime(time - m_run.Zero());
    }

    /// The faults that lasted while a request waited.
    std::string Circumstances(const RequestRecord& request) const
    {
        auto faults = EffectiveFaults(m_run.summary);
        std::erase_if(faults, [&](const auto& fault) {
            return !IsInEffect(m_run.summary, fault, {request.start, request.end});
        });
        constexpr std::ptrdiff_t MOST_FAULTS = 3; // the latest ones
        faults.erase(faults.begin(), faults.end() - std::min(std::ssize(faults), MOST_FAULTS));
        return output::Join(faults, " ", [this](const LoggedFault& fault) {
            return fmt::format(
                "{} at {}.", FaultsClause(m_run.summary, {fault}), OnTheClock(fault.record.start));
        });
    }

    template <class... Settings>
    std::optional<Tried> Try(const Settings&... settings) const
    {
        constexpr std::size_t MOST_REQUESTS = 20'000;
        if (!m_run.WhyNotRepeatable().empty() || m_scenario.kubernetes ||
            m_run.summary.ok + m_run.summary.failed > MOST_REQUESTS)
        {
            return {};
        }
        const auto result = m_simulator.run(
            ReadScenarioText(EffectiveScenario(m_scenario), "what-if", {std::string(settings)...}));
        const auto summary = MakeSummary(result);
        return {{summary,
                 RunHeadline(summary, result.requests).sentence,
                 "etcdlab run " + m_single + (... + (" --set " + ShellWord(settings))) +
                     " --out what-if"}};
    }

    const ReportedRun& m_run;
    Scenario m_scenario;
    std::string m_single; //!< The arguments of a command for this run, without the other leaders.
    const study::Simulator& m_simulator;
    Outcomes m_outcomes;
    study::Subject m_subject;
};

} // namespace

std::vector<NextQuestion>
NextQuestions(const ReportedRun& run, const study::Simulator& simulator)
{
    std::vector<NextQuestion> questions;
    for (const auto ask : {&QuestionBuilder::LongestPhase,
                           &QuestionBuilder::SlowestRequest,
                           &QuestionBuilder::PreVote,
                           &QuestionBuilder::ShorterOutage,
                           &QuestionBuilder::IdleMember,
                           &QuestionBuilder::Ambiguous,
                           &QuestionBuilder::OtherLeader,
                           &QuestionBuilder::OtherClient,
                           &QuestionBuilder::LeaderDies,
                           &QuestionBuilder::BusiestOrigin})
    {
        if (!run.scenario || questions.size() == Document::MOST_QUESTIONS)
        {
            break;
        }
        try
        {
            if (auto question = (QuestionBuilder(run, simulator).*ask)())
            {
                question->command = ForThisProgram(question->command);
                questions.push_back(std::move(*question));
            }
        }
        catch (const Violation& violation)
        {
            throw Violation(fmt::format("a what-if run of {}: {}", run.source, violation.what()),
                            violation.Evidence());
        }
        catch (const std::invalid_argument&)
        {
            continue; // the scenario has no closed form
        }
        catch (const std::runtime_error&)
        {
            continue; // it does not take the change, or comes to no result with it
        }
    }
    return questions;
}

} // namespace etcdlab::report
