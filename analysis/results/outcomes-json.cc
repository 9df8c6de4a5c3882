// SPDX-License-Identifier: GPL-2.0-only
// The part of summary.json about what clients and leaders went through.
#include "analysis/results/summary-visitor.h"

namespace etcdlab
{

void
Describe(SummaryVisitor& v, Window& w)
{
    v.Field({"start_ms", "ms", "from when"}, w.start);
    v.Field({"end_ms", "ms", "until when"}, w.end);
}

void
Describe(SummaryVisitor& v, Unavailability& u)
{
    v.Field({"threshold_ms", "ms", "what takes no longer is ordinary"}, u.threshold);
    v.Derived({"longest_ms", "ms", "the longest interruption"}, u.Longest());
    v.Derived({"total_ms", "ms", "all interruptions together"}, u.Total());
    v.Field({"windows", "", "the [interruptions](README.md#interruptions-and-leaders)"}, u.windows);
}

void
Describe(SummaryVisitor& v, Silence& s)
{
    v.Field({"all", "ms", "its longest time without an answer, whether it asked or not"}, s.all);
    v.Field({"writes", "ms", "the same without an answer to a write"}, s.writes);
}

void
Describe(SummaryVisitor& v, Reign& r)
{
    v.Field({"leader", "", "a majority of the members, with itself, knew that it led"}, r.leader);
    Describe(v, r.time);
}

void
Describe(SummaryVisitor& v, Outage& o)
{
    Describe(v, o.time);
    v.Derived({"length_ms", "ms", "how long it lasted"}, o.time.Length());
    v.Field({"recovered", "", "false if it lasted to the end of the run"}, o.recovered);
    v.Field({"leaderless_ms", "ms", "how much of it the cluster had no leader"}, o.leaderless);
    v.Field(
        {"reason",
         "",
         "`no-leader`, `client-timeout`, `etcd-timeout`, `dead-endpoint`, `partition` or `other`"},
        o.reason);
}

void
Describe(SummaryVisitor& v, ApiServerOutcome& a)
{
    v.Field({"ok", "", "its measured requests that succeeded"}, a.ok);
    v.Field({"failed", "", "those that failed"}, a.failed);
    v.Derived({"longest_outage_ms", "ms", "its longest outage; 0 if it had none"},
              a.longestOutage ? a.longestOutage->time.Length() : Duration{0});
    v.Field({"longest_outage", "", "of its writes, or of all its requests"}, a.longestOutage);
}

void
Describe(SummaryVisitor& v, Election& e)
{
    v.Field({"time_ms", "ms", "when it was won"}, e.time);
    v.Field({"leader", "", "who won"}, e.leader);
    v.Field({"term", "", "of Raft"}, e.term);
}

void
Describe(SummaryVisitor& v, Staleness& s)
{
    v.Field({"answered", "", "serializable reads"}, s.reads);
    v.Field({"stale", "", "those that lacked a write acknowledged before they were made"}, s.stale);
    v.Field({"oldest_ms", "ms", "the most time since a missing write was acknowledged"}, s.oldest);
    v.Field({"revisions", "", "the most revisions that an answer was behind"}, s.revisions);
}

void
Describe(SummaryVisitor& v, MemberChange& c)
{
    v.Field({"change", "", "the fault's type"}, c.change);
    v.Field({"member", "", "whom it concerns"}, c.member);
    v.Field({"start_ms", "ms", "when it was asked for"}, c.start);
    v.Field({"end_ms", "ms", "when it was made or given up, if it was"}, c.end);
    v.Field({"result", "", "`ok`, or etcd's last error; empty: none yet"}, c.result);
}

namespace
{

void
DescribeJudgement(SummaryVisitor& v, Outcomes& o)
{
    if (!v.Field({"verdict", "", "`ok` or `undecided`; this and the rest only of runs with faults"},
                 o.verdict,
                 OnlyIf(!o.verdict.empty())))
    {
        return;
    }
    v.Field({"undecided_keys", "", "the search for an order gave up on these"}, o.undecided);
    o.followed = v.Field(
        {"ambiguous_puts_in_effect", "", "ambiguous puts and transactions that were carried out"},
        o.surfaced,
        OnlyIf(o.followed));
    if (o.followed)
    {
        v.Field({"writes_acknowledged", "", "as far as they changed something"}, o.acknowledged);
        v.Field({"writes_lost", "", "those of them not in a majority of the stores"}, o.lost);
        v.Field({"writes_duplicated", "", "writes carried out more than once"}, o.duplicated);
    }
    v.Field({"member_changes", "", "requested changes of the cluster's members, if any"},
            o.memberChanges,
            OnlyIf(!o.memberChanges.empty()));
}

} // namespace

void
Describe(SummaryVisitor& v, Outcomes& o)
{
    v.Field({"requests_without_effect",
             "",
             "failed, and certainly not carried out: etcd refused them ahead of the log"},
            o.failed);
    v.Field({"requests_ambiguous",
             "",
             "failed, and may have been carried out, or may be yet: timeouts, broken connections"},
            o.ambiguous);
    v.Group({"unavailable"}, InFile::ALWAYS, [&] {
        v.Field({"all", "", "spans in which requests waited and none was answered"}, o.all);
        v.Field({"writes", "", "the same of writes alone"}, o.writes);
    });
    v.Map("without_answer_ms", {"<node>", "", "of an API server"}, o.silences, InFile::NEWER);
    v.Field({"leaders", "", "who led when"}, o.reigns, InFile::NEWER);
    v.Field({"elections", "", "those that were won, from the start of the run"}, o.elections);
    v.Field({"leader_changes",
             "",
             "how often a leader was followed again, or another one, after the first request"},
            o.leaderChanges,
            InFile::NEWER);
    v.Field({"leaderless_ms",
             "ms",
             "from the first request to the last, how long no leader was followed by a majority"},
            o.leaderless);
    v.Derived({"failover_ms", "ms", "the longest time without a leader"},
              o.failover.value_or(Window{}).Length());
    v.Field({"failover", "", "when that was"}, o.failover);
    v.Map("api_servers",
          {"<node>", "", "what each API server went through"},
          o.apiServers,
          OnlyIf(!o.apiServers.empty()));
    v.Map("serializable_reads", {MEMBER_OR_ALL}, o.serializable, OnlyIf(!o.serializable.empty()));
    DescribeJudgement(v, o);
}

} // namespace etcdlab
