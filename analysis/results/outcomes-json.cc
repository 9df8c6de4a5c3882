// SPDX-License-Identifier: GPL-2.0-only
// The part of summary.json about what clients and leaders went through.
#include "analysis/results/summary-visitor.h"

namespace etcdlab
{

void
Describe(SummaryVisitor& v, Window& w)
{
    v.Field({"start_ms", "ms", "start time"}, w.start);
    v.Field({"end_ms", "ms", "end time"}, w.end);
}

void
Describe(SummaryVisitor& v, Unavailability& u)
{
    v.Field({"threshold_ms", "ms", "the scenario's `deadline`"}, u.threshold);
    v.Derived({"longest_ms", "ms", "the longest outage"}, u.Longest());
    v.Derived({"total_ms", "ms", "the total length of all outages"}, u.Total());
    v.Field({"windows", "", "the [outages](../concepts/faults.md#outages)"}, u.windows);
    v.Field({"recovered", "", "present and false if the last outage did not end"},
            u.recovered,
            OnlyIf(!u.recovered));
    v.Field({"lower_bound",
             "",
             "present and true if the load of a run without timelines ended during an outage"},
            u.lowerBound,
            OnlyIf(u.lowerBound));
}

void
Describe(SummaryVisitor& v, Silence& s)
{
    v.Field(
        {"all",
         "ms",
         "the longest gap between responses during the load, whether or not a request was waiting"},
        s.all);
    v.Field({"writes", "ms", "the longest gap between responses to writes"}, s.writes);
}

void
Describe(SummaryVisitor& v, Reign& r)
{
    v.Field({"leader", "", "the member that a quorum, including itself, recognized as the leader"},
            r.leader);
    Describe(v, r.time);
}

void
Describe(SummaryVisitor& v, Outage& o)
{
    Describe(v, o.time);
    v.Derived({"length_ms", "ms", "length of the outage"}, o.time.Length());
    v.Field({"recovered", "", "false if the outage did not end"}, o.recovered);
    v.Field({"lower_bound",
             "",
             "present and true if the load of a run without timelines ended during this outage or "
             "a later one"},
            o.lowerBound,
            OnlyIf(o.lowerBound));
    v.Field({"leaderless_ms", "ms", "time during the outage in which the cluster had no leader"},
            o.leaderless);
    v.Field({"reason",
             "",
             "`no-leader`, `dead-endpoint`, `partition` or `other`; before 0.7.0 also "
             "`client-timeout` and `etcd-timeout`"},
            o.reason);
}

void
Describe(SummaryVisitor& v, ApiServerOutcome& a)
{
    v.Field({"ok", "", "measured requests of this API server that succeeded"}, a.ok);
    v.Field({"failed", "", "measured requests of this API server that failed"}, a.failed);
    v.Derived({"longest_outage_ms", "ms", "length of its longest outage; 0 if it had none"},
              a.longestOutage ? a.longestOutage->time.Length() : Duration{0});
    v.Field(
        {"longest_outage", "", "the longest period in which it ran and could not reach the leader"},
        a.longestOutage);
    v.Field(
        {"total_outage_ms", "ms", "the total length of its outages"}, a.totalOutage, InFile::NEWER);
    v.Field({"down", "", "periods in which it had no power or was restarting, if there were any"},
            a.down,
            OnlyIf(!a.down.empty()));
}

void
Describe(SummaryVisitor& v, Election& e)
{
    v.Field({"time_ms", "ms", "time at which the election was won"}, e.time);
    v.Field({"leader", "", "the elected member"}, e.leader);
    v.Field({"term", "", "the Raft term"}, e.term);
}

void
Describe(SummaryVisitor& v, Staleness& s)
{
    v.Field({"answered", "", "serializable reads that succeeded"}, s.reads);
    v.Field(
        {"stale", "", "reads that missed a write that had been acknowledged before they started"},
        s.stale);
    v.Field({"oldest_ms", "ms", "the longest time since a missed write had been acknowledged"},
            s.oldest);
    v.Field({"revisions", "", "the largest number of revisions by which a response was behind"},
            s.revisions);
}

void
Describe(SummaryVisitor& v, MemberChange& c)
{
    v.Field({"change", "", "the fault type"}, c.change);
    v.Field({"member", "", "the affected member"}, c.member);
    v.Field({"start_ms", "ms", "time at which the change was requested"}, c.start);
    v.Field({"end_ms", "ms", "time at which the change was completed or abandoned, if it was"},
            c.end);
    v.Field({"result", "", "`ok` or etcd's last error; empty if there is no result yet"}, c.result);
}

namespace
{

void
DescribeJudgement(SummaryVisitor& v, Outcomes& o)
{
    if (!v.Field({"verdict",
                  "",
                  "`ok` or `undecided`; this key and the following ones are present only in runs "
                  "with faults"},
                 o.verdict,
                 OnlyIf(!o.verdict.empty())))
    {
        return;
    }
    v.Field({"undecided_keys", "", "keys on which the linearizability check gave up"}, o.undecided);
    o.followed = v.Field(
        {"ambiguous_puts_in_effect", "", "ambiguous puts and transactions that took effect"},
        o.surfaced,
        OnlyIf(o.followed));
    if (o.followed)
    {
        v.Field({"writes_acknowledged", "", "acknowledged writes that changed the database"},
                o.acknowledged);
        v.Field({"writes_lost",
                 "",
                 "acknowledged writes that are not stored on a quorum of the members"},
                o.lost);
        v.Field({"writes_duplicated", "", "writes that were applied more than once"}, o.duplicated);
    }
    v.Field({"member_changes", "", "requested membership changes, if there were any"},
            o.memberChanges,
            OnlyIf(!o.memberChanges.empty()));
}

} // namespace

void
Describe(SummaryVisitor& v, Outcomes& o)
{
    v.Field({"requests_without_effect",
             "",
             "failed requests that certainly had no effect, because etcd rejected them"},
            o.failed);
    v.Field({"requests_ambiguous",
             "",
             "failed requests that may have taken effect or may still do so, such as timeouts and "
             "broken connections"},
            o.ambiguous);
    v.Group({"unavailable"}, InFile::ALWAYS, [&] {
        v.Field({"all", "", "the periods of `writes` in which no read succeeded either"}, o.all);
        v.Field({"writes",
                 "",
                 "periods in which no leader could commit, or no API server could reach it"},
                o.writes);
    });
    v.Map("without_answer_ms",
          {"<node>", "", "gaps between responses for this API server"},
          o.silences,
          InFile::NEWER);
    v.Field({"leaders", "", "the leaders and the period in which each was the leader"},
            o.reigns,
            InFile::NEWER);
    v.Field({"elections", "", "elections that were won since the start of the run"}, o.elections);
    v.Field({"leader_changes",
             "",
             "how often a leader was established after the first request, including the same one "
             "again"},
            o.leaderChanges,
            InFile::NEWER);
    v.Field({"leaderless_ms",
             "ms",
             "time between the first and the last request in which no leader had a quorum"},
            o.leaderless);
    v.Derived(
        {"failover_ms", "ms", "failover time: the longest period without a leader; 0 without one"},
        o.failover.value_or(Window{}).Length());
    v.Field({"failover", "", "start and end of that period"}, o.failover);
    v.Map("api_servers",
          {"<node>", "", "requests and outages of this API server"},
          o.apiServers,
          OnlyIf(!o.apiServers.empty()));
    v.Derived({"longest_outage_ms", "ms", "the longest outage of any API server or of the cluster"},
              o.LongestOutage());
    v.Map("serializable_reads", {MEMBER_OR_ALL}, o.serializable, OnlyIf(!o.serializable.empty()));
    DescribeJudgement(v, o);
}

} // namespace etcdlab
