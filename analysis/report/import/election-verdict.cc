// SPDX-License-Identifier: GPL-2.0-only
// The verdict on a real cluster's elections, in words.
#include "analysis/output/text.h"
#include "analysis/real/import/identify-members.h"
#include "analysis/report/import/import-report.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace etcdlab::report
{

namespace
{

using Cause = real::ElectionCause;

constexpr const char* MEASURE_NETWORK =
    "run `mtr --report --report-cycles 1000 PEER` between the members while it happens";
constexpr const char* CHECK_QUORUM =
    "check that a quorum of members runs and that they reach each other's peer port";
constexpr const char* MEASURE_CPU =
    "check the leader for CPU throttling, steal time, swapping and VM pauses";

/// The reasons that etcd's log output states itself.
struct StatedReason
{
    Cause cause;
    const char* sentence; //!< With the members, and the elections.
    const char* advice;
};

constexpr auto STATED_REASONS = std::to_array<StatedReason>(
    {{Cause::REMOVED,
      "The leader {} was removed from the cluster, which explains {}.",
      "Run `etcdctl move-leader` before you remove a leader."},
     {Cause::HIGHER_TERM,
      "The member {} returned with a higher term and deposed the leader, which explains {}.",
      "It had started elections while it was away. Enable PreVote with --pre-vote on all members, "
      "which is the default since etcd 3.5."},
     {Cause::LOST_QUORUM,
      "The leader {} was cut off from its quorum and stepped down, which explains {}.",
      "Its log does not show whether the network failed, or the other members were down or "
      "stalled."}});

/// It asks only for logs that were not given.
std::string
AskForLogs(const real::ClusterEvidence& evidence)
{
    if (evidence.logs.empty())
    {
        return "Next, import the unfiltered logs of all members from the time of the problem.";
    }
    if (evidence.logs.size() < evidence.listed.size())
    {
        return "Next, add the logs of the other members from the same time.";
    }
    return std::ranges::all_of(evidence.logs, &real::ImportedLog::hasOtherLines)
               ? fmt::format("Next, {}, and {}.", MEASURE_CPU, MEASURE_NETWORK)
               : "Some logs have only Raft's lines, so a filter may have removed the cause.";
}

class ElectionWords
{
  public:
    ElectionWords(const real::ClusterEvidence& evidence, const real::Diagnosis& diagnosis)
        : m_evidence(evidence),
          m_found(diagnosis),
          m_onlyFailed(diagnosis.isAboutFailed)
    {
    }

    Headline Write()
    {
        using Verdict = real::Diagnosis::Verdict;
        switch (m_found.verdict)
        {
        case Verdict::EXPLAINED:
            m_found.attributed.empty() ? ExplainedByCounts() : ExplainedByLogs();
            break;
        case Verdict::NOT_EXPLAINED:
            NotExplained();
            break;
        case Verdict::TOO_LITTLE_EVIDENCE:
            TooLittle();
            break;
        case Verdict::NO_ELECTIONS:
            NoElections();
            break;
        }
        AddSurpluses();
        if (const auto& member = m_found.counted.unconfirmed;
            !member.empty() && m_found.logged.won.empty())
        {
            m_text.Add(fmt::format("Only the counter of {0} covers the whole period, so it is "
                                   "equally possible that {0} alone lost the leader.",
                                   member));
        }
        const auto inLogs =
            static_cast<double>(m_found.logged.won.size() + m_found.logged.failed.size());
        if (!m_found.logged.won.empty() && !m_found.logged.failed.empty())
        {
            m_text.Add("The logs also show " +
                       SpokenCount(m_found.logged.failed.size(), "election") +
                       " that no candidate won.");
        }
        if (inLogs > 0 && m_found.counted.ofCluster > 2 * inLogs + 1)
        {
            m_text.Add(
                "The counter shows many more leader changes, so the logs cover only some of them.");
        }
        if (const auto& members = m_found.logged.leaderless; !members.empty())
        {
            m_text.Add(
                fmt::format("The log of {} ends without a leader. If there still is none, {}.",
                            SpokenList(members),
                            CHECK_QUORUM));
        }
        return m_text;
    }

  private:
    std::string Period() const
    {
        return m_found.seconds < 1 ? "" : " in " + output::LongTimeText(m_found.seconds, 0);
    }

    /// "the election", "all 4 elections in 3 min", "3 of the 4 elections"; without `part`: "the 4 …"
    std::string Subject(std::optional<double> part = {}) const
    {
        const std::string noun = m_onlyFailed ? "failed election" : "election";
        const auto all = output::Grouped(output::CountText(m_found.Elections(), noun));
        return (m_found.Elections() == 1 ? (Period().empty() ? "the " : "the one ") + noun
                : !part                  ? "the " + all
                : part == m_found.Elections()
                    ? (m_found.Elections() == 2 ? "both " + noun + "s" : "all " + all)
                    : TrimmedNumber(*part, 0) + " of the " + all) +
               Period();
    }

    double Attributed() const
    {
        return static_cast<double>(m_found.attributed.size());
    }

    /// The members that the attributed elections name. @param inAll only those that nearly all name
    std::vector<std::string> Culprits(bool inAll = false) const
    {
        std::map<std::uint64_t, std::size_t> counts;
        for (const auto& election : m_found.attributed)
        {
            for (const auto id : std::set(election.members.begin(), election.members.end()))
            {
                ++counts[id];
            }
        }
        std::set<std::string> names;
        for (const auto& [id, count] : counts)
        {
            if (id != 0 && (!inAll || 5 * count >= 4 * m_found.attributed.size()))
            {
                names.insert(real::NameOfMember(m_evidence, id));
            }
        }
        return {names.begin(), names.end()};
    }

    std::string On() const
    {
        return Culprits().empty() ? "" : " on " + SpokenList(Culprits());
    }

    std::string Lengths() const
    {
        const auto [least, most] =
            std::ranges::minmax(m_found.attributed, {}, &real::LoggedElection::seconds);
        return output::SpanText(FixedNumber(least.seconds, 1), FixedNumber(most.seconds, 1)) + " s";
    }

    static std::string Expected(const real::ElectionForecast& forecast)
    {
        return (forecast.elections < 0.05
                    ? "no election"
                    : output::Grouped(output::CountText(std::round(10 * forecast.elections) / 10,
                                                        "election"))) +
               (forecast.isMonthly ? " per month" : "");
    }

    std::string DiskCure() const
    {
        const auto cure = m_found.disks.value_or(real::ElectionForecast()).cure;
        const auto disk = fmt::format("a disk whose slowest fsync takes less than {}",
                                      SpokenTime(m_found.election - m_found.heartbeat));
        return cure == Duration{0}
                   ? "No election timeout of up to 10 s outlasts the slowest fsync, so you need " +
                         disk + "."
                   : fmt::format(
                         "To stop them, use {}, or set --heartbeat-interval={} "
                         "--election-timeout={} on all members. That outlasts every fsync in the "
                         "evidence, but a failover then takes {} to {} s.",
                         disk,
                         Milliseconds(cure) / 10,
                         Milliseconds(cure),
                         ToSeconds(cure),
                         2 * ToSeconds(cure));
    }

    std::string LinkCure() const
    {
        const auto& links = m_found.links;
        if (!links)
        {
            return fmt::format(
                "To confirm it and to get an election timeout that outlasts the loss, {}, "
                "and import its output too.",
                MEASURE_NETWORK);
        }
        return fmt::format("The model expects {} from the measured packet loss. ",
                           Expected(*links)) +
               (links->elections < 0.1 * m_found.Elections() || links->isMonthly
                    ? "The network may have been worse at the time than when it was measured."
                : links->cure == Duration{0}
                    ? "No election timeout of up to 10 s stops them, so repair the link."
                    : fmt::format(
                          "To stop them, repair the link, or set --election-timeout={} on all "
                          "members, which slows a failover to {} to {} s.",
                          Milliseconds(links->cure),
                          ToSeconds(links->cure),
                          2 * ToSeconds(links->cure)));
    }

    std::string Network() const
    {
        const auto common = Culprits(true);
        return common.size() == 2   ? "The network between " + SpokenList(common)
               : common.size() == 1 ? "The network to and from " + common[0]
                                    : "The network between the members";
    }

    void NoElections()
    {
        const auto period = m_evidence.logs.empty() ? Period() : "";
        m_text.sentence = m_found.counted.HasOwnProblem()
                              ? "The cluster kept its leader" + period + ", but " + Losses() + "."
                              : "The evidence shows no leader change" + period + ".";
        m_text.Add(Risks());
        m_text.Add(m_found.disks && m_found.disks->elections >= 2
                       ? "There is no election if the followers stall at the same time, as on "
                         "shared storage, but writes still stop."
                       : "");
    }

    /// "pi alone lost the leader 23 times", of each member with a problem of its own.
    std::string Losses() const
    {
        return output::Join(m_found.counted.surpluses, ", and ", [](const auto& surplus) {
            return surplus.isOwnProblem
                       ? fmt::format("{} alone lost the leader {} times",
                                     surplus.member,
                                     output::Grouped(TrimmedNumber(surplus.changes, 0)))
                       : "";
        });
    }

    /// What members counted beyond the changes of the cluster.
    void AddSurpluses()
    {
        if (m_found.counted.HasOwnProblem())
        {
            m_text.Add(m_found.verdict == real::Diagnosis::Verdict::NO_ELECTIONS
                           ? ""
                           : "In addition, " + Losses() + ".");
            m_text.Add("A member that keeps losing the leader has a problem of its own: check its "
                       "network connection, its CPU and its log.");
        }
        for (const auto& surplus : m_found.counted.surpluses)
        {
            if (!surplus.isOwnProblem)
            {
                m_text.Add(fmt::format("The counter of {} has {} that the other members do not "
                                       "confirm. It may have lost the leader, or run for longer.",
                                       surplus.member,
                                       output::CountText(surplus.changes, "change")));
            }
        }
    }

    void ExplainedByLogs()
    {
        const auto subject = Subject(Attributed());
        if (const auto* stated =
                std::ranges::find(STATED_REASONS, m_found.cause, &StatedReason::cause);
            stated != STATED_REASONS.end())
        {
            m_text.sentence = fmt::format(
                fmt::runtime(stated->sentence), output::Join(Culprits(), " or "), subject);
            m_text.Add(stated->advice);
        }
        else if (m_found.cause == Cause::DISK)
        {
            m_text.sentence = fmt::format("Slow fsyncs{} explain {}.", On(), subject);
            m_text.Add(fmt::format("They took {}, and the election timeout is {}. The model "
                                   "expects {} from the slow fsyncs in the logs.",
                                   Lengths(),
                                   SpokenTime(m_found.election),
                                   Expected(m_found.disks.value_or(real::ElectionForecast()))));
            m_text.Add(DiskCure());
        }
        else if (m_found.cause == Cause::NETWORK)
        {
            m_text.sentence = fmt::format("{} explains {}.", Network(), subject);
            m_text.Add(
                "The leader was running, but a follower did not hear it, and no log shows a stall "
                "at those times.");
            m_text.Add(m_onlyFailed ? "The leader stayed, because the other members still heard it."
                                    : "");
            m_text.Add(LinkCure());
        }
        else if (m_found.cause == Cause::RESTART)
        {
            m_text.sentence =
                fmt::format("Crashes or restarts of the leader{} explain {}.", On(), subject);
            m_text.Add(
                "No timer prevents these. Find out why the process ended: look for out-of-memory "
                "kills, failed liveness probes and reboots.");
        }
        else
        {
            m_text.sentence = fmt::format("Leadership transfers explain {}.", subject);
            m_text.Add(
                "A leader hands over on `etcdctl move-leader` and before a graceful shutdown, so "
                "neither the disk nor the network is the cause.");
        }
        m_text.Add(Others(true));
    }

    void ExplainedByCounts()
    {
        const auto disks = m_found.disks.value_or(real::ElectionForecast());
        if (m_found.cause == Cause::DISK)
        {
            m_text.sentence = fmt::format(
                "Slow fsyncs, above all on {}, can explain {}.", disks.culprit, Subject());
            m_text.Add(fmt::format("The model expects {} from them.", Expected(disks)));
            m_text.Add(DiskCure());
            m_text.Add("Counters have no timestamps, so import the members' logs to confirm it.");
            return;
        }
        m_text.sentence = fmt::format("Packet loss on the link {} can explain {}.",
                                      m_found.links.value_or(real::ElectionForecast()).culprit,
                                      Subject());
        m_text.Add(LinkCure());
        m_text.Add("This assumes that the loss was the same all the time.");
    }

    /// @param isNamed whether the most frequent cause has been named already
    std::string Others(bool isNamed) const
    {
        const auto& all = m_onlyFailed ? m_found.logged.failed : m_found.logged.won;

        std::vector<std::string> parts;
        for (const auto& [cause, words] : {std::pair{Cause::DISK, "a slow fsync"},
                                           {Cause::NETWORK, "the network"},
                                           {Cause::RESTART, "a crash or restart"},
                                           {Cause::TRANSFER, "a leadership transfer"},
                                           {Cause::STALL, "a stall of the whole process"},
                                           {Cause::REMOVED, "the removal of the leader"},
                                           {Cause::HIGHER_TERM, "a member with a higher term"},
                                           {Cause::LOST_QUORUM, "a leader without a quorum"},
                                           {Cause::UNKNOWN, "no cause"}})
        {
            const auto count = std::ranges::count(all, cause, &real::LoggedElection::cause);
            if (count > 0 && count < std::ssize(all) && !(isNamed && cause == m_found.cause))
            {
                parts.push_back(fmt::format("{} for {}", words, count));
            }
        }
        return parts.empty() ? ""
                             : fmt::format("{} logs show {}.",
                                           isNamed ? "Of the others, the" : "The",
                                           SpokenList(parts));
    }

    /// What the measured disks and links would cause.
    std::string Forecasts() const
    {
        std::vector<std::string> parts;
        if (m_found.disks)
        {
            const auto& disks = *m_found.disks;
            parts.push_back(Expected(disks) + " from the fsyncs in the evidence" +
                            (disks.atMost >= disks.elections + 1
                                 ? fmt::format(" (if each member leads equally often; up to {:.0f} "
                                               "if the slow ones were all the leader's)",
                                               disks.atMost)
                                 : ""));
        }
        if (m_found.links)
        {
            parts.push_back(Expected(*m_found.links) + " from the measured packet loss");
        }
        return parts.empty() ? "" : "The model expects " + SpokenList(parts) + ".";
    }

    std::string Risks() const
    {
        const auto matters = [](const std::optional<real::ElectionForecast>& forecast) {
            return forecast && forecast->elections >= 0.05;
        };
        return matters(m_found.disks) || matters(m_found.links) ? Forecasts() : "";
    }

    void NotExplained()
    {
        m_text.sentence = "The evidence does not explain " + Subject() + ".";
        const bool isStall = m_found.cause == Cause::STALL;
        if (isStall)
        {
            m_text.Add(fmt::format("Before {} of them, the leader's process stood still for {}, "
                                   "and was not just waiting for its disk.",
                                   Attributed(),
                                   Lengths()));
        }
        m_text.Add(Others(isStall));
        m_text.Add(Forecasts());
        m_text.Add(m_found.election < std::chrono::seconds(1) && !m_found.logged.won.empty()
                       ? "Logs omit fsyncs below 1 s, which can exceed this election timeout."
                       : "");
        m_text.Add(m_found.logged.won.empty() ? ""
                                              : "This assumes that the logs are unfiltered, and "
                                                "continue for a while after each election.");
        m_text.Add(m_evidence.logs.empty()
                       ? "Next, import the logs of all members from the time of an election. They "
                         "also show restarts and leadership transfers, which the counter includes."
                       : fmt::format("Next, {}, and {}.", MEASURE_CPU, MEASURE_NETWORK));
    }

    void TooLittle()
    {
        if (m_found.Elections() == 0)
        {
            m_text.sentence =
                "There is too little evidence to tell whether the leader changed, or why.";
            m_text.Add(Risks());
            m_text.Add(AskForLogs(m_evidence));
            return;
        }
        m_text.sentence = "There is too little evidence to explain " + Subject() + ".";
        std::set<std::string> missing;
        for (const auto& election : m_found.logged.won)
        {
            if (std::ranges::count(m_evidence.logs, election.former, &real::ImportedLog::id) == 0 &&
                election.former != 0 && missing.size() < 9)
            {
                missing.insert(real::NameOfMember(m_evidence, election.former));
            }
        }
        m_text.Add(Others(false));
        m_text.Add(m_found.logged.won.empty() ? Forecasts() : Risks());
        m_text.Add(m_found.hasUnassignedFsyncs
                       ? "Some lines with slow fsyncs do not show their member, so give each "
                         "member's log as a file of its own."
                       : "");
        m_text.Add(missing.empty()
                       ? ""
                       : "The cause shows in the log of the leader that was replaced (" +
                             SpokenList({missing.begin(), missing.end()}) + ").");
        m_text.Add(AskForLogs(m_evidence));
    }

    const real::ClusterEvidence& m_evidence;
    const real::Diagnosis& m_found;
    bool m_onlyFailed; //!< Whether the verdict is about elections that no candidate won.
    Headline m_text;
};

Headline
StatusVerdict(const real::ClusterEvidence& evidence)
{
    // Our own convention. Each restart of a leader takes a term or two, so years of upgrades stay below it.
    constexpr std::uint64_t HIGH_TERM = 1000;
    const auto& status = evidence.status;
    const auto term = status.term < HIGH_TERM
                          ? ""
                          : fmt::format("The Raft term is {}, so about as many elections were "
                                        "started since the cluster was created.",
                                        output::Grouped(std::to_string(status.term)));
    if (status.leaders > 1)
    {
        Headline verdict{
            fmt::format("{} members call themselves the leader.", status.leaders),
            "Either the leader changed while the command ran, or they are in different clusters: "
            "compare their cluster IDs with `endpoint status -w json`."};
        verdict.Add(term);
        return verdict;
    }
    if (status.lacksLeader)
    {
        return {"A member has no leader" +
                    (status.silent > 0
                         ? ", and " + SpokenCount(status.silent, "endpoint") + " did not respond."
                         : std::string(".")),
                fmt::format("First, {}. {}", CHECK_QUORUM, AskForLogs(evidence))};
    }
    if (status.termRise > 0)
    {
        return {fmt::format(
                    "The Raft term rose by {}, but there is too little evidence to explain why.",
                    status.termRise),
                fmt::format("Each term begins with an election. {}", AskForLogs(evidence))};
    }
    return status.silent > 0
               ? Headline{SpokenCount(status.silent, "endpoint") + " did not respond.", term}
               : Headline{term, AskForLogs(evidence)};
}

} // namespace

Headline
ElectionVerdict(const real::ClusterEvidence& evidence, const real::Diagnosis& diagnosis)
{
    const auto matters = [](const std::optional<real::ElectionForecast>& forecast) {
        return forecast && forecast->elections >= 1;
    };
    if (evidence.status.leaders > 1)
    {
        return StatusVerdict(evidence);
    }
    return evidence.logs.empty() && !diagnosis.counted.ofCluster && !matters(diagnosis.disks) &&
                   !matters(diagnosis.links)
               ? StatusVerdict(evidence)
               : ElectionWords(evidence, diagnosis).Write();
}

} // namespace etcdlab::report
