// SPDX-License-Identifier: GPL-2.0-only
// What a channel does for its balancer.
#include "model/simulator/clock.h"
#include "model/transport/grpc/grpc-channel-impl.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

std::optional<std::size_t>
GrpcChannel::Impl::Pick(bool isWrite)
{
    const auto i = isWrite ? balancer->PickForWrite() : balancer->Pick();
    writes += isWrite ? 1 : 0;
    if (observesPicks && isWrite == (writes > 0))
    {
        latestPick = {i ? &endpoints.at(*i) : nullptr, Now()};
        if (onChoices)
        {
            onChoices();
        }
    }
    return i;
}

bool
GrpcChannel::Impl::Cancel(CallId call)
{
    const auto isCall = [call](const Pending& pending) {
        return !pending.stream && pending.call == call;
    };
    auto unsent = std::erase_if(waiting, isCall);
    for (SubConn& subConn : subConns)
    {
        unsent += std::erase_if(subConn.questions, isCall);
    }
    if (unsent > 0)
    {
        return true;
    }
    for (const SessionPtr& session : Transports())
    {
        const auto found =
            std::find_if(session->calls.begin(), session->calls.end(), [call](const auto& each) {
                return each.second.call == call;
            });
        if (found != session->calls.end())
        {
            const auto ended = session->calls.extract(found);
            session->connection->SendReset(ended.key());
            CloseIfDrained(*session);
            Report(session->endpoint,
                   ended.mapped().request,
                   {.code = GrpcCode::DEADLINE_EXCEEDED, .error = "", .bytes = 0, .body = {}});
            return true;
        }
    }
    return false;
}

void
GrpcChannel::Impl::Report(std::size_t i, const RpcRequest& request, const RpcResponse& response)
{
    CallEnd end{i, request.write};
    end.failed =
        response.code == GrpcCode::UNAVAILABLE || response.code == GrpcCode::DEADLINE_EXCEEDED;
    const auto* answer =
        request.write ? dynamic_cast<const MemberAnswer*>(response.body.get()) : nullptr;
    if (answer != nullptr && !answer->leader.empty())
    {
        end.byLeader = answer->leader == answer->member;
    }
    balancer->OnEnd(end);
    CheckChoices();
}

void
GrpcChannel::Impl::CheckChoices()
{
    if (onChoices && balancer->Choices(states) != choices)
    {
        choices = balancer->Choices(states);
        onChoices();
    }
}

void
GrpcChannel::Impl::Ask(std::size_t i,
                       Duration timeout,
                       std::function<void(const EndpointStatus&)> done)
{
    const CallId call = nextCall++;
    const auto hear = [this, done, asked = Now()](const RpcResult& result) {
        const auto* answer = dynamic_cast<const MemberAnswer*>(result.response.body.get());
        done(answer == nullptr ? EndpointStatus{}
                               : EndpointStatus{answer->member, answer->leader, Now() - asked});
        CheckChoices();
    };
    subConns[i].questions.push_back({options.question, hear, nullptr, call});
    if (states[i] == SubConnState::READY)
    {
        SendQuestions(i);
    }
    Schedule(timeout, [this, call, done] {
        if (Cancel(call))
        {
            done({});
            CheckChoices();
        }
    });
}

void
GrpcChannel::Impl::SendQuestions(std::size_t i)
{
    for (Pending& question : std::exchange(subConns[i].questions, {}))
    {
        Send(i, std::move(question));
    }
}

void
GrpcChannel::Impl::Schedule(Duration delay, std::function<void()> what)
{
    RunAfter(delay, [weak = weak_from_this(), what = std::move(what)] {
        const auto self = weak.lock();
        if (self && !self->closed)
        {
            what();
        }
    });
}

double
GrpcChannel::Impl::Random()
{
    return jitter->GetValue(0, 1);
}

} // namespace etcdlab
