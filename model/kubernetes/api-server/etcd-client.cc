// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/etcd-client.h"

#include "model/etcd/store/errors.h"
#include "model/simulator/timer.h"

#include <algorithm>
#include <utility>

namespace etcdlab::kube
{

namespace
{

/// "/etcdserverpb.KV/Range" -> "Range"
std::string_view
ShortName(std::string_view method)
{
    return method.substr(method.rfind('/') + 1);
}

std::int64_t
KeysIn(const Response& response)
{
    if (const auto* range = std::get_if<RangeResponse>(&response))
    {
        return range->count;
    }
    if (const auto* txn = std::get_if<TxnResponse>(&response))
    {
        std::int64_t count = 0;
        for (const auto& each : txn->responses)
        {
            const auto* inner = std::get_if<RangeResponse>(&each);
            count += inner != nullptr ? inner->count : 0;
        }
        return count;
    }
    return 0;
}

} // namespace

/// A call under way.
struct EtcdClient::Pending
{
    RpcRequest request;
    EtcdRequest record;
    Done done;
    std::uint32_t attempts = 0;
    std::uint32_t repetitions = 0; //!< Those for EtcdAccess::retries.
    GrpcChannel::CallId call = 0;  //!< the last attempt
    std::optional<Timer> deadline;
};

EtcdClient::EtcdClient(const EtcdAccess& access, std::string_view resource)
    : m_access(access),
      m_resource(Symbol(resource)),
      m_channel(*access.network,
                access.node,
                access.endpoints,
                MakeBalancer(access.config, access.endpoints),
                OptionsOf(access.config))
{
    if (access.version->retriesReads)
    {
        m_retry.emplace(access.endpoints.size(), access.random);
    }
    m_channel.AssignStreams(access.newStream());
}

EtcdClient::~EtcdClient()
{
    m_life.End();
    m_channel.Abort();
}

void
EtcdClient::Start()
{
    m_channel.Start();
}

bool
EtcdClient::IsConnected() const
{
    for (std::size_t i = 0; i < m_channel.Endpoints().size(); ++i)
    {
        if (m_channel.IsReady(i))
        {
            return true;
        }
    }
    return false;
}

Later<bool>
EtcdClient::Connected()
{
    return Later<bool>([this](Later<bool>::Callback done) {
        m_channel.OnChange([this, done = std::move(done)]() mutable {
            if (done && IsConnected())
            {
                std::exchange(done, nullptr)(true);
            }
        });
    });
}

Later<EtcdClient::Result>
EtcdClient::Ask(Request request, std::string_view kind, const Context& context)
{
    return Later<Result>([this, request = std::move(request), kind, context](Done done) {
        Call(request, kind, context, std::move(done));
    });
}

void
EtcdClient::Call(Request request, std::string_view kind, const Context& context, Done done)
{
    auto call = MakeCall(std::move(request));
    call.deadline = context.deadline > Duration(0);
    const auto pending = std::make_shared<Pending>();
    pending->done = std::move(done);
    auto& record = pending->record;
    record.start = Now();
    record.rpc = ShortName(call.method);
    record.kind = kind;
    record.resource = m_resource;
    record.origin = context.origin;
    record.requestBytes = call.bytes;
    record.method = call.method;
    record.call = call.body.get();
    if (call.deadline)
    {
        const auto left = std::max(context.deadline - Now(), Duration(0));
        const auto expired = m_life.Guard([this, weak = std::weak_ptr(pending)] {
            const auto overdue = weak.lock(); // It owns the timer, and its end may release it.
            m_channel.Cancel(overdue->call);
            RpcResult result;
            result.response.code = GrpcCode::DEADLINE_EXCEEDED;
            result.response.error = "context deadline exceeded";
            Ended(*overdue, result);
        });
        pending->deadline.emplace(expired).Set(Now() + left);
    }
    pending->request = std::move(call);
    Try(pending);
}

void
EtcdClient::Try(const std::shared_ptr<Pending>& pending)
{
    ++pending->attempts;
    pending->call =
        m_channel.Call(pending->request, m_life.Guard([this, pending](const RpcResult& result) {
            if (!pending->done)
            {
                return;
            }
            if (const auto wait = RetryDelay(*pending, result))
            {
                RunAfter(*wait, m_life.Guard([this, pending] {
                    if (pending->done)
                    {
                        Try(pending);
                    }
                }));
                return;
            }
            pending->deadline.reset();
            Ended(*pending, result);
        }));
}

/// Unset if the result is final.
std::optional<Duration>
EtcdClient::RetryDelay(Pending& pending, const RpcResult& result)
{
    constexpr Duration FIRST_DELAY = std::chrono::milliseconds(300); // etcd3retry: DefaultRetry
    if (result.Ok())
    {
        return std::nullopt;
    }
    const auto& response = result.response;
    const bool isRead = pending.record.rpc == "Range";
    if (const auto delay =
            m_retry ? m_retry->Next(pending.attempts, isRead, response.code, response.error)
                    : std::nullopt)
    {
        return delay;
    }
    const bool hadNoEffect =
        response.error == ERROR_NO_LEADER || response.error == ERROR_LEADER_CHANGED ||
        response.error == ERROR_DROPPED || (isRead && response.code == GrpcCode::UNAVAILABLE);
    if (!hadNoEffect || pending.repetitions == m_access.retries)
    {
        return std::nullopt;
    }
    return FIRST_DELAY * (1 << pending.repetitions++);
}

void
EtcdClient::Ended(Pending& pending, const RpcResult& result)
{
    auto& record = pending.record;
    record.end = Now();
    Result answer;
    answer.code = result.response.code;
    answer.error = result.response.error;
    record.responseBytes = result.response.bytes;
    record.outcome = "ok";
    const auto* reply = As<KvReply>(result.response.body);
    const auto& call = static_cast<const KvCall&>(*pending.request.body);
    if (reply != nullptr)
    {
        answer.response = &reply->response;
        record.member = reply->member;
        record.count = KeysIn(reply->response);
    }
    else
    {
        record.member = Symbol(call.sentTo);
        record.outcome = Symbol(answer.error.empty() ? GrpcCodeName(answer.code)
                                                     : std::string_view(answer.error));
    }
    m_access.log->Add(record);
    if (m_access.onWrite && std::holds_alternative<TxnRequest>(call.request))
    {
        m_access.onWrite(record, call.request, reply);
    }
    const auto done = std::exchange(pending.done, nullptr);
    done(answer);
}

} // namespace etcdlab::kube
