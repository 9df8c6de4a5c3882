// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/history-json.h"

#include "model/etcd/kv-messages.h"

#include <array>
#include <map>

namespace etcdlab
{

namespace
{

/// In the orders of Seat and raft::Role.
constexpr std::array SEAT_WORDS = {"none", "learner", "voter"};
constexpr std::array ROLE_WORDS = {"follower", "pre-candidate", "candidate", "leader"};

/// @param all whether to write the fields that have not changed, too
void
WriteStanding(JsonWriter& out, const MemberStanding& now, const MemberStanding& was, bool all)
{
    const auto field = [&](const char* key, const auto& value, const auto& before) {
        if (all || value != before)
        {
            out.Key(key).Value(value);
        }
    };
    const auto word = [](const auto& words, auto of) {
        return words.at(static_cast<std::size_t>(of));
    };
    field("up", now.up, was.up);
    field("seat", word(SEAT_WORDS, now.seat), word(SEAT_WORDS, was.seat));
    field("role", word(ROLE_WORDS, now.role), word(ROLE_WORDS, was.role));
    field("term", now.term, was.term);
    field("vote", now.vote, was.vote);
    field("leader", now.leader, was.leader);
    field("paused", now.paused, was.paused);
    field("slow", now.slow, was.slow);
    field("stuck", now.stuck, was.stuck);
    field("apart", now.apart, was.apart);
    field("snapshot", now.snapshot, was.snapshot);
    if (all || now.terms != was.terms)
    {
        out.Key("terms").Open('[');
        for (const auto& [first, term] : now.terms)
        {
            out.Open('[').Value(first).Value(term).Close(']');
        }
        out.Close(']');
    }
}

void
WriteMemberChanges(JsonWriter& out, const RunCourse& course)
{
    std::map<std::string, const LoggedState*> last;
    out.Open('[');
    for (const auto& now : course.states)
    {
        const auto* before = std::exchange(last[now.member], &now);
        const auto& was = before != nullptr ? *before : now;
        const bool whole = before == nullptr || now.time == course.window.start;
        if (now.time > course.until ||
            (!whole && now.routine == was.routine && now.standing == was.standing))
        {
            continue;
        }
        const auto field = [&](const char* key, auto value, auto old) {
            if (whole || value != old)
            {
                out.Key(key).Value(value);
            }
        };
        out.Open('[').Value(now.time - course.begin).Value(now.member).Open('{');
        WriteStanding(out, now.standing, was.standing, before == nullptr);
        field("last", now.routine.last, was.routine.last);
        field("commit", now.routine.commit, was.routine.commit);
        field("patience", now.routine.patience, was.routine.patience);
        field("due", now.routine.due - course.begin, was.routine.due - course.begin);
        out.Close('}').Close(']');
    }
    out.Close(']');
}

void
WriteRequestFates(JsonWriter& out, const LoggedRun& run)
{
    out.Open('[');
    for (const auto& fate : run.requests)
    {
        const auto& record = fate.record;
        out.Open('{').Key("id").Value(record.number).Key("client").Value(record.client);
        out.Key("write").Value(ToldAsWrite(record)).Key("operation").Value(record.operation);
        out.Key("via").Value(record.member).Key("start").Value(record.start - run.course.begin);
        out.Key("end").Value(record.end - run.course.begin).Key("outcome").Value(record.outcome);
        if (fate.entry != 0)
        {
            out.Key("entry").Value(fate.entry);
        }
        out.Close('}');
    }
    out.Close(']');
}

void
WriteLogSyncs(JsonWriter& out, const LoggedRun& run)
{
    out.Open('[');
    for (const auto& sync : run.syncs)
    {
        if (!sync.isCommit && sync.end > sync.begin && sync.begin <= run.course.window.end)
        {
            out.Open('[').Value(sync.node).Value(sync.begin - run.course.begin);
            out.Value(sync.end - run.course.begin).Close(']');
        }
    }
    out.Close(']');
}

void
WriteLoggedFaults(JsonWriter& out, const RunCourse& course)
{
    out.Open('[');
    for (const auto& fault : course.faults)
    {
        const auto& record = fault.record;
        out.Open('{');
        if (fault.index)
        {
            out.Key("index").Value(std::uint64_t{*fault.index});
        }
        out.Key("type").Value(record.type).Key("target").Value(record.target);
        out.Key("members").Value(fault.members).Key("start").Value(record.start - course.begin);
        if (record.end)
        {
            out.Key("end").Value(*record.end - course.begin);
        }
        if (!record.result.empty())
        {
            out.Key("result").Value(record.result);
        }
        out.Close('}');
    }
    out.Close(']');
}

} // namespace

bool
ToldAsWrite(const RequestRecord& request)
{
    return request.method != STATUS_METHOD && request.method != MethodOf(RangeRequest{});
}

nlohmann::ordered_json
HistoryJson(const LoggedRun& run)
{
    const auto& course = run.course;
    JsonWriter out;
    out.Open('{').Key("begin").Value(course.begin).Key("until").Value(course.until - course.begin);
    out.Key("window").Open('[').Value(course.window.start - course.begin);
    out.Value(course.window.end - course.begin).Close(']');
    WriteMemberChanges(out.Key("changes"), course);
    WriteHistoryMessages(out.Key("messages"), run);
    WriteRequestFates(out.Key("requests"), run);
    WriteLogSyncs(out.Key("syncs"), run);
    WriteLoggedFaults(out.Key("faults"), course);
    return out.Close('}').Written();
}

} // namespace etcdlab
