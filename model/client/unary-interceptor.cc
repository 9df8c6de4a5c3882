// SPDX-License-Identifier: GPL-2.0-only
#include "model/client/unary-interceptor.h"

#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

UnaryInterceptor::UnaryInterceptor(GrpcChannel& channel,
                                   std::optional<RetryPolicy> retry,
                                   Duration timeout)
    : m_channel(channel),
      m_retry(std::move(retry)),
      m_timeout(timeout)
{
}

UnaryInterceptor::~UnaryInterceptor()
{
    Abort();
}

void
UnaryInterceptor::Call(RpcRequest request, bool repeatable, GrpcChannel::Done done)
{
    if (!m_retry && m_timeout == Duration::zero())
    {
        m_channel.Call(std::move(request), std::move(done));
        return;
    }
    const auto call = m_next++;
    auto& pending = m_calls[call];
    pending.request = std::move(request);
    pending.repeatable = repeatable;
    pending.done = std::move(done);
    if (m_timeout > Duration::zero())
    {
        pending.request.deadline = true;
        pending.deadline =
            ns3::Simulator::Schedule(ToTime(m_timeout), &UnaryInterceptor::Expire, this, call);
    }
    Try(call);
}

void
UnaryInterceptor::Abort()
{
    for (auto& [call, pending] : m_calls)
    {
        pending.deadline.Cancel();
        pending.wait.Cancel();
    }
    m_calls.clear();
}

void
UnaryInterceptor::Try(std::uint64_t call)
{
    auto& pending = m_calls.at(call);
    ++pending.attempts;
    pending.attempt = m_channel.Call(
        pending.request, [this, call](const RpcResult& result) { Ended(call, result); });
}

void
UnaryInterceptor::Ended(std::uint64_t call, const RpcResult& result)
{
    auto& pending = m_calls.at(call);
    if (m_retry && !result.Ok())
    {
        const auto& response = result.response;
        const auto wait =
            m_retry->Next(pending.attempts, pending.repeatable, response.code, response.error);
        if (wait)
        {
            pending.wait =
                ns3::Simulator::Schedule(ToTime(*wait), &UnaryInterceptor::Try, this, call);
            return;
        }
    }
    pending.deadline.Cancel();
    const auto done = std::move(pending.done);
    m_calls.erase(call);
    done(result);
}

void
UnaryInterceptor::Expire(std::uint64_t call)
{
    // A real timeout starts a moment after its call was due, so it ends after a call that is due now.
    // The order matters if the timeout is a multiple of the interval between calls: each call would
    // otherwise meet the balancer's reaction to a failure, however brief that is.
    m_calls.at(call).deadline = ns3::Simulator::ScheduleNow(
        [this, call] { GiveUp(call, GrpcCode::DEADLINE_EXCEEDED, "context deadline exceeded"); });
}

void
UnaryInterceptor::Shutdown()
{
    while (!m_calls.empty())
    {
        GiveUp(
            m_calls.begin()->first, GrpcCode::CANCELLED, "grpc: the client connection is closing");
    }
}

void
UnaryInterceptor::GiveUp(std::uint64_t call, GrpcCode code, const std::string& error)
{
    auto& pending = m_calls.at(call);
    pending.deadline.Cancel();
    pending.wait.Cancel();
    m_channel.Cancel(pending.attempt);
    const auto done = std::move(pending.done);
    m_calls.erase(call);
    done(RpcResult{{.code = code, .error = error, .bytes = 0, .body = {}},
                   m_channel.Endpoints().size()});
}

} // namespace etcdlab
