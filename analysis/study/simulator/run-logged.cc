// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/simulator/run-logged.h"

#include "analysis/output/text.h"
#include "helper/message-names.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/from-chars.h"
#include "model/etcd/kv-messages.h"
#include "model/etcd/peers/peer-stream-writer.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

namespace etcdlab::study
{

namespace
{

/// About one for each pixel of a time line.
constexpr std::size_t MOST_OUTSIDE_WINDOW = 1000;

/// Which requests are told. See RequestFates.
std::vector<bool>
ShownRequests(const std::vector<const RequestRecord*>& all, const Window& window)
{
    std::vector<bool> told(all.size(), true);
    std::vector<std::size_t> outside;
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        if (all[i]->start > window.end || all[i]->end < window.start)
        {
            outside.push_back(i);
        }
    }
    if (outside.size() <= MOST_OUTSIDE_WINDOW)
    {
        return told;
    }
    const auto took = [&all](std::size_t i) { return all[i]->end - all[i]->start; };
    const auto stretch = 2 * outside.size() / MOST_OUTSIDE_WINDOW + 1;
    for (std::size_t first = 0; first < outside.size(); first += stretch)
    {
        auto slowest = outside[first];
        auto other = outside[first];
        for (auto at = first; at < std::min(first + stretch, outside.size()); ++at)
        {
            const auto i = outside[at];
            told[i] = false;
            slowest = took(i) >= took(slowest) ? i : slowest;
            other = all[i]->outcome != "ok" ? i : other;
        }
        told[slowest] = true;
        told[other] = true;
    }
    return told;
}

/// Combines the frames in a log into messages, and finds the request that each belongs to.
class LogReader
{
  public:
    LogReader(const RunLog& log, RequestFates& requests)
        : m_log(log),
          m_requests(requests)
    {
    }

    /// @param entry the next one of the log @return nothing if the message has more frames
    std::optional<LadderMessage> Read(const LoggedMessage& entry)
    {
        const auto name = NameMessage(entry.message.get());
        LadderMessage message{m_log.nodes.at(entry.from),
                              m_log.nodes.at(entry.to),
                              name.name,
                              entry.bytes,
                              entry.sent,
                              entry.received,
                              name.background};
        if (const auto* batch = RaftBatchIn(entry.message.get()))
        {
            message.raft = {entry.message, &batch->messages};
        }
        else if (const auto* snapshot = SnapshotIn(entry.message))
        {
            message.snapshot = {entry.message, snapshot};
        }
        else if (name.frame.stream != 0)
        {
            const auto key = std::tuple(entry.connection, name.frame.stream, entry.from);
            const auto part = m_parts.try_emplace(key, Part{entry.sent}).first;
            part->second.bytes += entry.bytes;
            if (name.frame.more)
            {
                return std::nullopt;
            }
            message.sent = part->second.sent;
            message.bytes = part->second.bytes;
            m_parts.erase(part);
            Attribute(message, {entry.connection, name.frame.stream}, name.frame.request);
        }
        return message;
    }

  private:
    using Stream = std::pair<std::uint32_t, std::uint32_t>; //!< connection, HTTP/2 stream

    /// The frames of an incomplete message so far.
    struct Part
    {
        Duration sent;
        std::uint32_t bytes = 0;
    };

    struct Call
    {
        bool background;
        std::uint64_t request = 0; //!< its number; 0: no client's request
    };

    /// Assign a message to its call. A stream's first message is the request, the others answer.
    void Attribute(LadderMessage& message, const Stream& stream, const Message* request)
    {
        const auto [call, first] = m_calls.try_emplace(stream, Call{message.background});
        if (!first)
        {
            message.background = call->second.background;
            message.call.request = call->second.request;
            message.call.answer = true;
            return;
        }
        const auto* fate = m_requests.Find(request, message.sent);
        if (fate == nullptr)
        {
            return;
        }
        message.call.request = call->second.request = fate->record.number;
        auto& next = m_taken[fate];
        if (next < fate->taken.size() && m_log.nodes[fate->taken[next].to] == message.to)
        {
            message.call.id = fate->taken[next++].id;
            const auto* kv = dynamic_cast<const KvCall*>(request);
            message.call.linearizable = kv != nullptr && IsReadOnly(kv->request);
        }
    }

    const RunLog& m_log;
    RequestFates& m_requests;
    std::map<const RequestFate*, std::size_t> m_taken; //!< how many of its `taken` were read
    std::map<Stream, Call> m_calls;
    std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, Part>
        m_parts; //!< by stream and sender
};

} // namespace

RequestFates::RequestFates(const RunLog& log, const std::vector<RequestRecord>& ended)
    : m_limited(log.limit.has_value())
{
    Choose(log, ended);
    FollowCalls(log);
    FindEntries(log);
}

void
RequestFates::Choose(const RunLog& log, const std::vector<RequestRecord>& ended)
{
    std::vector<const RequestRecord*> all;
    for (const auto& record : ended)
    {
        all.push_back(&record);
    }
    auto waiting = log.waiting;
    for (auto& record : waiting)
    {
        record.end = log.course.until;
        record.outcome = OUTCOME_WAITS;
        all.push_back(&record);
    }
    std::inplace_merge(all.begin(),
                       all.begin() + std::ssize(ended),
                       all.end(),
                       [](auto* a, auto* b) { return a->start < b->start; });
    const auto told = ShownRequests(all, log.course.window);
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        if (told[i])
        {
            m_byCall[all[i]->call].push_back(m_fates.size());
            m_fates.push_back({*all[i]});
            m_fates.back().record.number = i + 1;
        }
    }
}

RequestFate*
RequestFates::Find(const Message* body, Duration sent)
{
    const auto known = m_byCall.find(body);
    if (body == nullptr || known == m_byCall.end())
    {
        return nullptr;
    }
    // A call's memory may be reused after it. So the last request with this address counts.
    const auto& places = known->second;
    const auto after = std::partition_point(places.begin(), places.end(), [&](auto place) {
        return m_fates[place].record.start <= sent;
    });
    if (after == places.begin())
    {
        return nullptr;
    }
    // If that one had ended, the call may be of a request that is not told.
    auto& fate = m_fates[*(after - 1)];
    return !m_limited || sent < fate.record.end || sent == fate.record.start ? &fate : nullptr;
}

void
RequestFates::FollowCalls(const RunLog& log)
{
    for (const auto& call : log.calls)
    {
        if (auto* fate = call.taken ? Find(call.body, call.sent) : nullptr)
        {
            fate->taken.push_back(call);
        }
    }
}

void
RequestFates::FindEntries(const RunLog& log)
{
    std::unordered_map<std::uint64_t, RequestFate*> byId;
    for (auto& fate : m_fates)
    {
        for (const auto& call : fate.taken)
        {
            byId[call.id] = &fate;
        }
    }
    for (const auto& [id, index] : log.entries)
    {
        if (const auto found = byId.find(id); found != byId.end())
        {
            found->second->entry = index;
        }
    }
}

std::vector<RequestFate>
RequestFates::Take()
{
    m_byCall.clear();
    return std::exchange(m_fates, {});
}

LoggedRun
ReadRunLog(const RunLog& log, RunResult result)
{
    RequestFates requests(log, result.requests);
    LoggedRun run{std::move(result), {}, log.syncs, log.work, {}, {}, log.course};
    run.messages.reserve(log.messages.size());
    LogReader reader(log, requests);
    for (const auto& entry : log.messages)
    {
        if (auto message = reader.Read(entry))
        {
            run.messages.push_back(std::move(*message));
        }
    }
    for (const auto& [entry, lost] : log.missing)
    {
        if (auto message = reader.Read(entry))
        {
            message->lost = lost;
            run.missing.push_back(std::move(*message));
        }
    }
    run.requests = requests.Take();
    return run;
}

LoggedRun
RunLogged(const Scenario& scenario, const std::function<void(const RunSoFar&)>& look)
{
    RunLog log;
    auto result = RunScenario(scenario, {.log = &log, .look = look});
    return ReadRunLog(log, std::move(result));
}

std::string
CheckRequest(const std::string& text)
{
    const bool isNumber = NumberFromText<std::uint64_t>(text).value_or(0) > 0;
    return isNumber || text == "first" || text == "slowest"
               ? ""
               : "expected first, slowest or a request number, found \"" + text + "\"";
}

const RequestRecord&
ChooseRequest(const std::vector<RequestRecord>& requests,
              const std::string& which,
              const std::string& option)
{
    const auto measured = [](const RequestRecord& request) { return !request.warmup; };
    if (which == "first" || which == "slowest")
    {
        auto chosen = std::find_if(requests.begin(), requests.end(), measured);
        if (chosen == requests.end())
        {
            throw RunError("no request was measured");
        }
        for (auto one = chosen; which == "slowest" && one != requests.end(); ++one)
        {
            if (measured(*one) && one->end - one->start > chosen->end - chosen->start)
            {
                chosen = one;
            }
        }
        return *chosen;
    }
    const auto found =
        std::find_if(requests.begin(), requests.end(), [&which](const auto& request) {
            return std::to_string(request.number) == which;
        });
    if (found == requests.end())
    {
        throw InputError(
            option,
            fmt::format("there is no request {}: the run has {} requests", which, requests.size()));
    }
    return *found;
}

} // namespace etcdlab::study
