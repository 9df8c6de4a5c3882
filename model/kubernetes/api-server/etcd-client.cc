// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/etcd-client.h"

#include "model/simulator/clock.h"

#include <ns3/event-id.h>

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
    GrpcChannel::CallId call = 0; //!< the last attempt
    ns3::EventId deadline;
};

EtcdClient::EtcdClient(const EtcdAccess& access, std::string_view resource)
    : m_access(access),
      m_resource(RequestLog::Name(resource)),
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

Later<bool>
EtcdClient::Connected()
{
    return Later<bool>([this](Later<bool>::Callback done) {
        m_channel.OnChange([this, done = std::move(done)]() mutable {
            bool ready = false;
            for (std::size_t i = 0; i < m_channel.Endpoints().size(); ++i)
            {
                ready = ready || m_channel.IsReady(i);
            }
            if (ready && done)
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
        // The event holds the call weakly, because the call holds the event.
        pending->deadline = ns3::Simulator::Schedule(
            ToTime(left), m_life.Guard([this, weak = std::weak_ptr(pending)] {
                if (const auto overdue = weak.lock())
                {
                    m_channel.Cancel(overdue->call);
                    RpcResult result;
                    result.response.code = GrpcCode::DEADLINE_EXCEEDED;
                    result.response.error = "context deadline exceeded";
                    Ended(*overdue, result);
                }
            }));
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
            const auto& response = result.response;
            const bool repeatable = pending->record.rpc == "Range";
            const auto wait =
                m_retry && !result.Ok()
                    ? m_retry->Next(pending->attempts, repeatable, response.code, response.error)
                    : std::nullopt;
            if (wait)
            {
                ns3::Simulator::Schedule(ToTime(*wait), m_life.Guard([this, pending] {
                    if (pending->done)
                    {
                        Try(pending);
                    }
                }));
                return;
            }
            pending->deadline.Cancel();
            Ended(*pending, result);
        }));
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
    if (const auto* reply = dynamic_cast<const KvReply*>(result.response.body.get()))
    {
        answer.response = &reply->response;
        record.member = RequestLog::Name(reply->member);
        record.count = KeysIn(reply->response);
    }
    else
    {
        record.member = RequestLog::Name(static_cast<const KvCall&>(*pending.request.body).sentTo);
        record.outcome = RequestLog::Name(answer.error.empty() ? GrpcCodeName(answer.code)
                                                               : std::string_view(answer.error));
    }
    m_access.log->Add(record);
    const auto done = std::exchange(pending.done, nullptr);
    done(answer);
}

} // namespace etcdlab::kube
