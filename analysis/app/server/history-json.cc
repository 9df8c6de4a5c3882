// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/history-json.h"

#include "helper/message-names.h"
#include "model/etcd/kv-messages.h"
#include "model/etcd/proposal.h"
#include "model/etcd/wire/wire-size.h"
#include "model/fault/fault-traits.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>

namespace etcdlab::app
{

namespace
{

struct DumpKind
{
    const char* word = nullptr; //!< nullptr: the page is not told
    std::optional<raft::Index> n = {};
};

DumpKind
DumpKindOf(const raft::Message& message)
{
    using Type = raft::MessageType;
    switch (message.type)
    {
    case Type::PROP:
        return {"pass"};
    case Type::APP:
        return message.entries.empty() ? DumpKind{"safe", message.commit}
                                       : DumpKind{"copy", message.entries.back().index};
    case Type::APP_RESP:
        return {message.reject ? "lacks" : "has", message.index};
    case Type::SNAP:
        return {"snapshot", message.snapshot->index};
    case Type::VOTE:
        return {"ask"};
    case Type::VOTE_RESP:
        return {message.reject ? "no" : "yes"};
    case Type::PRE_VOTE:
        return {"pre-ask"};
    case Type::PRE_VOTE_RESP:
        return {message.reject ? "pre-no" : "pre-yes"};
    case Type::HEARTBEAT:
        return {message.context != 0 ? "confirm" : "beat"};
    case Type::HEARTBEAT_RESP:
        return {message.context != 0 ? "confirmed" : nullptr};
    case Type::READ_INDEX:
        return {"read-index"};
    case Type::READ_INDEX_RESP:
        return {"read-at", message.index};
    case Type::TIMEOUT_NOW:
        return {"over"};
    case Type::TRANSFER_LEADER:
        break;
    }
    return {};
}

class PageMessages
{
  public:
    PageMessages(JsonWriter& out, const study::LoggedRun& run)
        : m_out(out),
          m_course(run.course)
    {
        for (const auto& fate : run.requests)
        {
            m_writes[fate.record.number] = IsShownAsWrite(fate.record);
            for (const auto& call : fate.taken)
            {
                m_requests[call.id] = fate.record.number;
            }
        }
    }

    void Write(const LadderMessage& message)
    {
        if (message.snapshot)
        {
            WriteRaft(message, *message.snapshot, message.bytes);
        }
        else if (message.raft)
        {
            WriteBatch(message);
        }
        else if (message.call.request != 0 && InWindow(message))
        {
            WriteCall(message);
        }
    }

  private:
    bool InWindow(const LadderMessage& message) const
    {
        return message.sent <= m_course.window.end && message.received >= m_course.window.start;
    }

    /// Open a message's object, with the fields that all have.
    void Begin(const LadderMessage& message,
               const char* kind,
               const std::string& name,
               std::uint64_t bytes)
    {
        m_out.Open('{').Key("kind").Value(kind).Key("name").Value(name);
        m_out.Key("from").Value(message.from).Key("to").Value(message.to);
        m_out.Key("sent").Value(message.sent - m_course.begin);
        m_out.Key("arrives").Value(message.received - m_course.begin).Key("bytes").Value(bytes);
        if (message.lost)
        {
            m_out.Key("lost").Value(true);
        }
    }

    void WriteCall(const LadderMessage& message)
    {
        const char* kind = m_writes.at(message.call.request) ? "write" : "read";
        if (message.call.answer)
        {
            kind = message.name == "answer" ? "answer" : "error";
            if (!message.name.starts_with(kind))
            {
                return; // the client cancels its call
            }
        }
        Begin(message, kind, message.name, message.bytes);
        m_out.Key("request").Value(message.call.request).Close('}');
    }

    /// The messages share the bytes of their batch by their sizes.
    void WriteBatch(const LadderMessage& batch)
    {
        std::uint64_t sizes = 0;
        for (const auto& message : *batch.raft)
        {
            sizes += RaftMessageBytes(message, {});
        }
        std::uint64_t bytes = batch.bytes;
        for (const auto& message : *batch.raft)
        {
            const auto size = RaftMessageBytes(message, {});
            const auto share = size < sizes ? bytes * size / sizes : bytes;
            WriteRaft(batch, message, share);
            bytes -= share;
            sizes -= size;
        }
    }

    void WriteRaft(const LadderMessage& carrier, const raft::Message& message, std::uint64_t bytes)
    {
        const auto kind = DumpKindOf(message);
        if (kind.word == nullptr || !(InWindow(carrier) || IsLandmark(message)))
        {
            return;
        }
        Begin(carrier, kind.word, NameRaftMessage(message), bytes);
        if (message.term != 0)
        {
            m_out.Key("term").Value(message.term);
        }
        if (kind.n)
        {
            m_out.Key("n").Value(*kind.n);
        }
        if (message.type == raft::MessageType::PROP)
        {
            const auto* proposal =
                dynamic_cast<const Proposal*>(message.entries.at(0).payload.get());
            if (proposal != nullptr && m_requests.contains(proposal->id))
            {
                m_out.Key("request").Value(m_requests.at(proposal->id));
            }
        }
        m_out.Close('}');
    }

    JsonWriter& m_out;
    const RunCourse& m_course;
    std::unordered_map<std::uint64_t, bool> m_writes;            //!< by a request's number
    std::unordered_map<std::uint64_t, std::uint64_t> m_requests; //!< numbers, by a proposal's id
};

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
WriteRequestFates(JsonWriter& out, const study::LoggedRun& run)
{
    out.Open('[');
    for (const auto& fate : run.requests)
    {
        const auto& record = fate.record;
        out.Open('{').Key("id").Value(record.number).Key("client").Value(record.client);
        out.Key("write").Value(IsShownAsWrite(record)).Key("operation").Value(record.operation);
        out.Key("via").Value(record.member).Key("start").Value(record.start - run.course.begin);
        out.Key("end").Value(record.end - run.course.begin);
        out.Key("outcome").Value(record.outcome == NEVER_COMPLETED ? study::OUTCOME_WAITS
                                                                   : record.outcome.Text());
        if (fate.entry != 0)
        {
            out.Key("entry").Value(fate.entry);
        }
        out.Close('}');
    }
    out.Close(']');
}

void
WriteWalFsyncs(JsonWriter& out, const study::LoggedRun& run)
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
WriteFaultTraits(JsonWriter& out, const FaultTraits& traits)
{
    out.Key("effects").Open('[');
    for (const auto effect : traits.effects)
    {
        out.Value(NameOf(effect));
    }
    out.Close(']')
        .Key("lasts")
        .Value(!traits.ending.empty())
        .Key("narration")
        .Value(traits.narration);
}

void
WriteQuorums(JsonWriter& out, const RunCourse& course, bool ofElections)
{
    std::set<std::string_view> members;
    for (const auto& state : course.states)
    {
        members.insert(state.member);
    }
    out.Open('[');
    for (std::size_t voters = 0; voters <= members.size(); ++voters)
    {
        const auto& rule = course.quorum;
        const auto of = rule.IsFlexible() ? members.size() : voters;
        out.Value(std::uint64_t{ofElections ? rule.ToElect(of) : rule.ToCommit(of)});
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
        WriteFaultTraits(out, TraitsOf(record.type));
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

void
WriteHistoryMessages(JsonWriter& out, const study::LoggedRun& run)
{
    std::vector<const LadderMessage*> all;
    for (const auto* messages : {&run.messages, &run.missing})
    {
        for (const auto& message : *messages)
        {
            if (message.sent <= run.course.until)
            {
                all.push_back(&message);
            }
        }
    }
    // Those of one moment go by their ends, so that their order does not depend on their fate.
    std::stable_sort(all.begin(), all.end(), [](const auto* a, const auto* b) {
        return a->sent != b->sent ? a->sent < b->sent
                                  : std::tie(a->from, a->to) < std::tie(b->from, b->to);
    });
    PageMessages writer(out.Open('['), run);
    for (const auto* message : all)
    {
        writer.Write(*message);
    }
    out.Close(']');
}

bool
IsShownAsWrite(const RequestRecord& request)
{
    return request.method != STATUS_METHOD && request.method != MethodOf(RangeRequest{});
}

nlohmann::ordered_json
HistoryJson(const study::LoggedRun& run)
{
    const auto& course = run.course;
    JsonWriter out;
    out.Open('{').Key("begin").Value(course.begin).Key("until").Value(course.until - course.begin);
    out.Key("window").Open('[').Value(course.window.start - course.begin);
    out.Value(course.window.end - course.begin).Close(']');
    WriteQuorums(out.Key("quorums"), course, false);
    if (course.quorum.IsFlexible())
    {
        WriteQuorums(out.Key("election_quorums"), course, true);
    }
    WriteMemberChanges(out.Key("changes"), course);
    WriteHistoryMessages(out.Key("messages"), run);
    WriteRequestFates(out.Key("requests"), run);
    WriteWalFsyncs(out.Key("syncs"), run);
    WriteLoggedFaults(out.Key("faults"), course);
    return out.Close('}').Written();
}

} // namespace etcdlab::app
