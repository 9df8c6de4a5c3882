// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/service/watch-service.h"

#include "model/etcd/server/cpu-stage.h"
#include "model/etcd/store/errors.h"
#include "model/simulator/clock.h"

#include <deque>
#include <utility>
#include <vector>

namespace etcdlab
{

namespace
{

// etcdserver/api/v3rpc/interceptor.go: maxNoLeaderCnt
constexpr int MAX_LEADERLESS_POLLS = 3;
// etcdserver/api/v3rpc/watch.go: GetProgressReportInterval adds up to a tenth
constexpr double PROGRESS_JITTER = 0.1;
// mvcc/watchable_store.go: chanBufLen. Once it has a core, sendLoop empties the channel.
constexpr std::size_t SENT_AT_ONCE = 128;

} // namespace

/// One stream (v3rpc/watch.go: serverWatchStream).
struct WatchService::Session
{
    struct Watch
    {
        bool previousKv = false;
        bool progressNotify = false;
        bool idle = true; //!< nothing was sent since progress was last due
    };

    Session(std::uint64_t n, GrpcServerStreamPtr s, std::function<void()> filled)
        : number(n),
          stream(std::move(s)),
          buffer(std::move(filled))
    {
    }

    std::uint64_t number;
    GrpcServerStreamPtr stream;
    std::map<WatchId, Watch> watches;
    std::deque<WatchResponse> control; //!< answers to requests; sent first
    WatchBuffer buffer;
    bool requireLeader = false;
    Duration opened = Now();
    Duration progressInterval{0}; //!< 0: nobody asked yet
    ns3::EventId progress;
    std::optional<CpuStage> sender; //!< sendLoop; unset if it costs no time
};

WatchService::WatchService(const MemberConfig& config, EtcdServer& server, Context context)
    : m_config(config),
      m_server(server),
      m_context(std::move(context)),
      m_costs(config.cpu),
      m_start(Now())
{
}

WatchService::~WatchService()
{
    Stop();
}

void
WatchService::Stop()
{
    m_life.End();
    m_sync.Cancel();
    m_retry.Cancel();
    m_poll.Cancel();
    Close();
}

void
WatchService::Close()
{
    for (const auto& [number, session] : std::exchange(m_sessions, {}))
    {
        Forget(*session);
    }
}

void
WatchService::Open(const GrpcServerStreamPtr& stream)
{
    const auto number = m_opened++;
    const auto session = std::make_shared<Session>(number, stream, [this, number] {
        const auto found = m_sessions.find(number);
        if (found != m_sessions.end())
        {
            Drain(*found->second);
        }
    });
    if (m_context.cpu != nullptr)
    {
        session->sender.emplace(*m_context.cpu, "watch");
    }
    m_sessions.emplace(number, session);
    const std::weak_ptr<Session> weak = session;
    stream->OnMessage(m_life.Guard([this, weak](const RpcMessage& message) {
        m_context.work(m_life.Guard([this, weak, body = message.body] {
            const auto self = weak.lock();
            if (self && self->stream->IsOpen())
            {
                Receive(self, static_cast<const WatchCall&>(*body));
            }
        }));
    }));
    stream->OnWritable(m_life.Guard([this, weak] {
        const auto self = weak.lock();
        if (self)
        {
            Drain(*self);
        }
    }));
    stream->OnEnd(m_life.Guard([this, weak] {
        const auto self = weak.lock();
        if (self)
        {
            m_sessions.erase(self->number);
            Forget(*self);
        }
    }));
}

void
WatchService::Receive(const SessionPtr& session, const WatchCall& call)
{
    if (call.requireLeader && !session->requireLeader)
    {
        session->requireLeader = true;
        if (m_server.Leader() == raft::NO_NODE)
        {
            End(session, ERROR_NO_LEADER);
            return;
        }
    }
    if (const auto* create = std::get_if<WatchCreateRequest>(&call.request))
    {
        Create(*session, *create);
    }
    else if (const auto* cancel = std::get_if<WatchCancelRequest>(&call.request))
    {
        Cancel(*session, *cancel);
    }
    else
    {
        TellProgress(*session);
    }
}

void
WatchService::Create(Session& session, const WatchCreateRequest& request)
{
    const auto present = m_server.Store().CurrentRevision();
    const auto id = m_server.Watchers().Watch(session.buffer,
                                              request.key,
                                              request.rangeEnd,
                                              request.start == 0 ? present + 1 : request.start);
    session.watches[id] = {request.previousKv, request.progressNotify, true};
    WatchResponse created;
    created.watch = id;
    created.revision = present;
    created.created = true;
    session.control.push_back(std::move(created));
    Drain(session);
    if (request.progressNotify && session.progressInterval == Duration(0))
    {
        // The ticker started when the stream was opened.
        const auto interval = m_config.watchProgressNotifyInterval;
        const auto jitter =
            PROGRESS_JITTER * m_context.random() * static_cast<double>(interval.count());
        session.progressInterval = interval + Duration(static_cast<std::int64_t>(jitter));
        const auto elapsed = (Now() - session.opened) % session.progressInterval;
        session.progress = ns3::Simulator::Schedule(ToTime(session.progressInterval - elapsed),
                                                    &WatchService::Progress,
                                                    this,
                                                    session.number);
    }
    OnStateChanged();
}

void
WatchService::Cancel(Session& session, const WatchCancelRequest& request)
{
    if (m_server.Watchers().Cancel(session.buffer, request.watch))
    {
        session.watches.erase(request.watch);
        WatchResponse canceled;
        canceled.watch = request.watch;
        canceled.revision = m_server.Store().CurrentRevision();
        canceled.canceled = true;
        session.control.push_back(std::move(canceled));
        Drain(session);
    }
}

// v3rpc/watch.go: recvLoop. 3.4.23 answers ahead of events that wait.
void
WatchService::TellProgress(Session& session)
{
    if (m_config.Version().progressWhenSynced)
    {
        m_server.Watchers().ProgressOfAll(session.buffer);
        return;
    }
    WatchResponse progress;
    progress.watch = ALL_WATCHES;
    progress.revision = m_server.Store().CurrentRevision();
    session.control.push_back(std::move(progress));
    Drain(session);
}

void
WatchService::End(const SessionPtr& session, const char* error)
{
    m_sessions.erase(session->number);
    Forget(*session);
    session->stream->End(GrpcCode::UNAVAILABLE, error);
}

void
WatchService::Forget(Session& session)
{
    session.progress.Cancel();
    session.sender.reset();
    m_server.Watchers().CancelAll(session.buffer);
}

void
WatchService::Drain(Session& session)
{
    while (session.stream->CanSend() &&
           (!session.sender || session.sender->Waiting() < SENT_AT_ONCE))
    {
        if (!session.control.empty())
        {
            auto response = std::move(session.control.front());
            session.control.pop_front();
            Send(session, std::move(response));
        }
        else if (!session.buffer.IsEmpty())
        {
            auto notification = session.buffer.Take();
            m_server.Counters().watchEvents += notification.events.size();
            Send(session, Respond(session, std::move(notification)));
        }
        else
        {
            return;
        }
    }
}

std::size_t
WatchService::PendingEvents() const
{
    std::size_t pending = 0;
    for (const auto& [number, session] : m_sessions)
    {
        pending += session->buffer.Events();
    }
    return pending;
}

void
WatchService::Send(Session& session, WatchResponse response)
{
    const auto bytes = WatchResponseBytes(response, m_context.header());
    const auto work = m_costs.WatchEvents(response.events.size(), bytes);
    RpcMessage message{static_cast<std::uint32_t>(bytes),
                       std::make_shared<WatchReply>(std::move(response), m_context.member)};
    if (!session.sender)
    {
        session.stream->Send(std::move(message));
        return;
    }
    session.sender->Add({}, work, [this, &session, message = std::move(message)] {
        session.stream->Send(message);
        Drain(session);
    });
}

WatchResponse
WatchService::Respond(Session& session, WatchNotification notification) const
{
    WatchResponse response;
    response.watch = notification.watch;
    response.revision = notification.revision;
    response.compactRevision = notification.compactRevision;
    response.canceled = notification.compactRevision != 0;
    if (response.watch == ALL_WATCHES)
    {
        return response;
    }
    auto& watch = session.watches[notification.watch];
    watch.idle = watch.idle && notification.events.empty();
    for (auto& change : notification.events)
    {
        Event event{std::move(change), {}};
        if (watch.previousKv && !event.IsCreate())
        {
            event.previous = m_server.Store().Get(event.kv.key, event.kv.modRevision - 1);
        }
        response.events.push_back(std::move(event));
    }
    if (response.canceled)
    {
        session.watches.erase(notification.watch);
    }
    return response;
}

void
WatchService::Progress(std::uint64_t number)
{
    auto& session = *m_sessions.at(number);
    for (auto& [id, watch] : session.watches)
    {
        if (watch.progressNotify && watch.idle)
        {
            m_server.Watchers().Progress(session.buffer, id);
        }
        watch.idle = true;
    }
    session.progress = ns3::Simulator::Schedule(
        ToTime(session.progressInterval), &WatchService::Progress, this, number);
}

void
WatchService::OnStateChanged()
{
    if (m_server.Watchers().Unsynced() > 0)
    {
        Arm(m_sync, WatchableStore::SYNC_INTERVAL, &WatchService::SyncWatchers);
    }
    if (m_server.Watchers().Victims() > 0)
    {
        Arm(m_retry, WatchableStore::VICTIM_INTERVAL, &WatchService::RetryVictims);
    }
    if (m_server.Leader() == raft::NO_NODE)
    {
        Arm(m_poll, m_config.electionTimeout, &WatchService::PollLeader);
    }
}

/// etcd's loops run from the process' start. Here they run only while there is work.
void
WatchService::Arm(ns3::EventId& event, Duration interval, void (WatchService::*loop)())
{
    if (event.IsExpired())
    {
        const auto elapsed = (Now() - m_start) % interval;
        event = ns3::Simulator::Schedule(ToTime(interval - elapsed), loop, this);
    }
}

void
WatchService::SyncWatchers()
{
    while (m_server.Watchers().SyncWatchers())
    {
    }
    OnStateChanged();
}

void
WatchService::RetryVictims()
{
    m_server.Watchers().RetryVictims();
    OnStateChanged();
}

// v3rpc/interceptor.go: monitorLeader
void
WatchService::PollLeader()
{
    if (m_server.Leader() != raft::NO_NODE)
    {
        m_leaderlessPolls = 0;
        return;
    }
    if (++m_leaderlessPolls >= MAX_LEADERLESS_POLLS)
    {
        std::vector<SessionPtr> ending;
        for (const auto& [number, session] : m_sessions)
        {
            if (session->requireLeader)
            {
                ending.push_back(session);
            }
        }
        for (const auto& session : ending)
        {
            End(session, ERROR_NO_LEADER);
        }
    }
    OnStateChanged();
}

} // namespace etcdlab
