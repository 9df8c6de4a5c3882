// SPDX-License-Identifier: GPL-2.0-only
// The messages of a history: one for each call, each answer, and each message of Raft.
#include "analysis/app/server/history-json.h"
#include "helper/message-names.h"
#include "model/etcd/proposal.h"
#include "model/etcd/wire/wire-size.h"

#include <algorithm>
#include <optional>
#include <unordered_map>

namespace etcdlab
{

namespace
{

struct PageKind
{
    const char* word = nullptr; //!< nullptr: the page is not told
    std::optional<raft::Index> n = {};
};

PageKind
PageKindOf(const raft::Message& message)
{
    using Type = raft::MessageType;
    switch (message.type)
    {
    case Type::PROP:
        return {"pass"};
    case Type::APP:
        return message.entries.empty() ? PageKind{"safe", message.commit}
                                       : PageKind{"copy", message.entries.back().index};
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
    PageMessages(JsonWriter& out, const LoggedRun& run)
        : m_out(out),
          m_course(run.course)
    {
        for (const auto& fate : run.requests)
        {
            m_writes[fate.record.number] = ToldAsWrite(fate.record);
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
        const auto kind = PageKindOf(message);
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

} // namespace

void
WriteHistoryMessages(JsonWriter& out, const LoggedRun& run)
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

} // namespace etcdlab
