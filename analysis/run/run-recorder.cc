// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-recorder.h"

#include "analysis/results/outages/fault-table.h"
#include "analysis/run/logged-faults.h"
#include "helper/message-names.h"
#include "model/etcd/wire/wire-size.h"
#include "model/simulator/clock.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// A run without an end is told for so long after the last request began or fault struck. That is
/// more than the 7 s after which etcd gives a request up (MemberConfig::RequestTimeout).
constexpr Duration AFTERMATH = std::chrono::seconds(10);
/// A message counts as lost if it is this late when the log ends (rafthttp: ConnReadTimeout).
constexpr Duration HOPELESSLY_LATE = std::chrono::seconds(5);

bool
IsMoreThanEcho(const raft::Message& message)
{
    return message.type != raft::MessageType::HEARTBEAT_RESP || message.context != 0;
}

bool
HasLandmark(const MessagePtr& message)
{
    const auto* batch = RaftBatchIn(message.get());
    return batch != nullptr
               ? std::any_of(batch->messages.begin(), batch->messages.end(), IsLandmark)
               : SnapshotIn(message) != nullptr;
}

FrameFacts
FrameIn(const LoggedMessage& entry)
{
    return entry.message ? GrpcConnection::Describe(*entry.message) : FrameFacts();
}

} // namespace

RunRecorder::RunRecorder(World& world, RunLog& log)
    : m_world(world),
      m_log(log),
      m_members(world, log)
{
    for (const auto& name : world.GetScenario().Nodes())
    {
        const auto number = world.GetWan().GetNode(name)->GetId();
        log.nodes.resize(std::max<std::size_t>(log.nodes.size(), number + 1));
        log.nodes[number] = name;
    }
    world.GetLogging()->Filter([this](const auto& entry) { return Arrives(entry); });
    FollowWork();
    FollowRequests();
    for (const auto& member : world.GetMembers())
    {
        FollowDrops(*member);
    }
    world.OnJoined([this](const auto& member) { FollowDrops(*member); });
    world.OnFault([this](const auto&) { m_lastCause = Now(); });
    if (!log.limit)
    {
        OpenWindow();
        return;
    }
    world.OnLoad([this, from = log.limit->from] {
        m_window.start = Now() + from;
        RunAt(m_window.start, [this] { OpenWindow(); });
    });
}

RunRecorder::~RunRecorder()
{
    m_world.GetLogging()->Filter({});
}

void
RunRecorder::FollowWork()
{
    m_world.OnSync([this](const auto& member, Duration takes, const auto& entries) {
        if (InWindow(Now(), Now() + takes))
        {
            m_log.syncs.push_back({member, Now(), Now() + takes, entries});
        }
    });
    if (m_log.limit)
    {
        return;
    }
    m_world.OnCommit([this](const auto& member, Duration took) {
        m_log.syncs.push_back({member, Now() - took, Now(), {}, true});
    });
    m_world.OnCpuWork([this](const std::string& node) {
        return [this, node](const CpuWork& work) { m_log.work.push_back({node, work}); };
    });
}

void
RunRecorder::FollowRequests()
{
    m_world.OnRequestBegun([this](const RequestRecord& record) {
        if (record.isFurther)
        {
            return;
        }
        m_waiting.insert_or_assign(record.call, record).first->second.number = ++m_begun;
        m_lastCause = Now();
        Count(1); // requests that reach nobody fill the window, too
    });
    m_world.OnRequestEnded([this](auto, const RequestRecord& record, const auto&, const auto*) {
        m_waiting.erase(record.call);
        m_lastEnd = Now();
    });
    m_world.OnTaken([this](const auto&, const MessagePtr& body, std::uint64_t id) {
        if (const auto call = m_untaken.extract(body.get()))
        {
            call.mapped()->taken = true;
            call.mapped()->id = id;
        }
    });
}

void
RunRecorder::FollowDrops(EtcdMember& member)
{
    const auto dropped = [this, &member](const raft::Message& message) {
        if (m_ended || !(InWindow(Now(), Duration::max()) || IsLandmark(message)))
        {
            return;
        }
        const auto batch = std::make_shared<RaftBatch>();
        batch->messages = {message};
        LoggedMessage entry;
        entry.from = member.GetNode()->GetId();
        entry.to = m_world.GetWan().GetNode(m_members.NameOf(message.to))->GetId();
        entry.bytes = static_cast<std::uint32_t>(
            RaftMessageBytes(message, member.GetConfig().Version().raftCoding));
        entry.sent = Now();
        entry.received = DueAt(entry);
        entry.message = batch;
        if (KeepsRaft(entry))
        {
            m_dropped.push_back({entry, true});
        }
    };
    member.TraceConnectWithoutContext("Dropped",
                                      ns3::Callback<void, const raft::Message&>(dropped));
}

void
RunRecorder::OpenWindow()
{
    m_window.start = Now();
    m_members.SetRoutine(true);
    auto& messages = m_log.messages;
    for (const auto& [stream, call] : std::exchange(m_unanswered, {}))
    {
        messages.push_back(call);
    }
    std::stable_sort(messages.begin(), messages.end(), [](const auto& a, const auto& b) {
        return a.received < b.received;
    });
}

void
RunRecorder::Count(std::size_t messages)
{
    if (!m_log.limit || Now() < m_window.start || Now() >= m_window.end)
    {
        return;
    }
    m_counted += messages;
    if (m_counted >= m_log.limit->messages)
    {
        m_window.end = Now();
        m_members.SetRoutine(false);
    }
}

bool
RunRecorder::InWindow(Duration start, Duration end) const
{
    return start <= m_window.end && end >= m_window.start;
}

bool
RunRecorder::Arrives(const LoggedMessage& entry)
{
    if (RaftBatchIn(entry.message.get()) != nullptr || SnapshotIn(entry.message) != nullptr)
    {
        return KeepsRaft(entry);
    }
    const auto frame = FrameIn(entry);
    if (frame.request != nullptr)
    {
        m_log.calls.push_back({frame.request, entry.sent, entry.to});
        m_untaken[frame.request] = &m_log.calls.back();
    }
    if (!m_log.limit || frame.stream == 0)
    {
        return !m_log.limit;
    }
    if (frame.name == "stream message")
    {
        return false; // the events of many watches would fill the window
    }
    if (Now() >= m_window.start)
    {
        Count(frame.more ? 0 : 1);
    }
    else if (frame.request != nullptr)
    {
        m_unanswered[{entry.connection, frame.stream}] = entry;
    }
    else if (!frame.more)
    {
        m_unanswered.erase({entry.connection, frame.stream});
    }
    return InWindow(entry.sent, entry.received);
}

bool
RunRecorder::KeepsRaft(const LoggedMessage& entry)
{
    if (!m_log.limit)
    {
        return true;
    }
    const auto most = m_log.limit->messages;
    if (!InWindow(entry.sent, entry.received))
    {
        return HasLandmark(entry.message) && ++m_landmarks <= most;
    }
    const auto* batch = RaftBatchIn(entry.message.get());
    const auto count =
        batch == nullptr
            ? 1
            : std::count_if(batch->messages.begin(), batch->messages.end(), IsMoreThanEcho);
    Count(static_cast<std::size_t>(count));
    return count > 0;
}

Duration
RunRecorder::DueAt(const LoggedMessage& entry) const
{
    const auto delay = m_members.GetRoutes().Delay(m_log.nodes[entry.from], m_log.nodes[entry.to]);
    return entry.sent + delay.value_or(Duration{0});
}

void
RunRecorder::EndLoad()
{
    m_ended = true;
    if (m_log.limit)
    {
        m_window.end = std::min(m_window.end, Now());
        m_members.Stop();
        m_world.GetLogging()->Stop();
    }
}

void
RunRecorder::Update()
{
    auto& course = m_log.course;
    course.quorum = m_world.GetScenario().Quorum();
    course.begin = m_world.GetLoadBegin().value_or(Duration{0});
    course.until = m_ended ? m_world.GetEnd() : Now();
    if (!m_ended && (!m_waiting.empty() || !m_world.GetBegin()))
    {
        course.until = std::min(Now(), std::max(m_lastCause + AFTERMATH, m_lastEnd));
    }
    course.window = {std::min(m_window.start, course.until), std::min(m_window.end, course.until)};
    course.faults = LoggedFaults(m_world.GetScenario(), m_world.GetFaults());
    m_log.waiting.clear();
    for (const auto& [call, record] : m_waiting)
    {
        // The client keeps a call's body until the request ends.
        m_log.waiting.emplace_back(record).member =
            static_cast<const CallBody*>(static_cast<const Message*>(call))->sentTo;
    }
    std::sort(m_log.waiting.begin(), m_log.waiting.end(), [](const auto& a, const auto& b) {
        return a.number < b.number;
    });
    UpdateMissing();
}

void
RunRecorder::UpdateMissing()
{
    m_log.missing = m_dropped;
    for (auto entry : m_world.GetLogging()->UnderWay())
    {
        const auto due = DueAt(entry);
        const bool lost = Now() > due + HOPELESSLY_LATE ||
                          m_members.IsCut(m_log.nodes[entry.from], m_log.nodes[entry.to]);
        entry.received = lost ? due : std::max(due, Now());
        if (InWindow(entry.sent, entry.received) || HasLandmark(entry.message))
        {
            m_log.missing.push_back({std::move(entry), lost});
        }
    }
}

} // namespace etcdlab
