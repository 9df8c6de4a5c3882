// SPDX-License-Identifier: GPL-2.0-only
// The load of a KvClient: when it issues requests, how it records them, and when it stops.
#include "model/client/kv-client.h"
#include "model/client/lease-load.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

namespace etcdlab
{

namespace
{

/// Between two requests of a closed loop while the client's machine has no power, or its process is
/// down.
constexpr Duration DOWN_PAUSE = std::chrono::seconds(1);
/// When a client stops, a request is overdue if it has waited twice as long as the slowest success took,
/// within these bounds. The upper one exceeds etcd's own timeout (MemberConfig::RequestTimeout).
constexpr Duration OVERDUE_AT_LEAST = std::chrono::seconds(1);
constexpr Duration OVERDUE_AT_MOST = std::chrono::seconds(10);

} // namespace

void
KvClient::OnLoad(std::function<void()> handler)
{
    m_load = std::move(handler);
}

void
KvClient::OnBegun(std::function<void(const RequestRecord&)> handler)
{
    m_begun = std::move(handler);
}

void
KvClient::OnEnded(EndedHandler handler)
{
    m_ended = std::move(handler);
}

const std::vector<RequestRecord>&
KvClient::Records() const
{
    return m_records;
}

std::vector<RequestRecord>
KvClient::TakeRecords()
{
    return std::exchange(m_records, {});
}

std::uint64_t
KvClient::GetTotal() const
{
    const auto* script = m_workload ? m_workload->GetScript() : nullptr;
    return script ? script->preload + script->requests
                  : m_workloadConfig.warmup + m_workloadConfig.count;
}

std::uint64_t
KvClient::GetMeasuredSoFar() const
{
    return m_issued - std::min(m_issued, m_workloadConfig.warmup);
}

void
KvClient::Begin(std::function<void()> done)
{
    m_done = std::move(done);
    if (std::exchange(m_hasBegun, true) && m_setup.beginsItself)
    {
        return;
    }
    m_begin = Now();
    if (m_workloadConfig.duration > Duration{0} || m_leastCount)
    {
        m_workloadConfig.count = static_cast<std::uint64_t>(WorkloadConfig::MOST_REQUESTS);
    }
    else
    {
        // A program may ask for many more than it makes before its stop time.
        m_records.reserve(m_setup.beginsItself ? 0 : GetTotal());
    }
    if (m_workload->GetScript())
    {
        NextOfScript(0);
        return;
    }
    if (m_workloadConfig.rate > 0)
    {
        m_arrivals.emplace(m_workloadConfig,
                           [random = m_random] { return random->GetValue(0, 1); });
        if (!m_workloadConfig.staggered)
        {
            IssueAtRate();
            return;
        }
        // Multiples of the golden ratio spread any number of clients evenly over one interval.
        const double phase = std::fmod(std::numbers::phi * static_cast<double>(m_setup.number), 1);
        m_begin += Duration(std::llround(phase / m_workloadConfig.rate * 1e9));
        m_next.Set(m_begin);
        return;
    }
    for (std::uint64_t i = 0; i < std::min(m_workloadConfig.concurrency, GetTotal()); ++i)
    {
        Issue(NextNumber(), i);
    }
}

std::uint64_t
KvClient::NextNumber()
{
    if (m_issued == m_workloadConfig.warmup)
    {
        m_stageEnds(Stage::WARM_UP);
    }
    if (m_issued + 1 == GetTotal())
    {
        m_stageEnds(Stage::MEASURED);
    }
    return m_issued++;
}

void
KvClient::IssueAtRate()
{
    if (m_issued < GetTotal())
    {
        const auto number = NextNumber();
        Issue(number, number);
    }
    else
    {
        IssueFurther(m_issued + m_further++);
    }
    if (m_issued < GetTotal() || m_hasFurtherLoad)
    {
        m_next.Set(m_begin + m_arrivals->Next());
    }
}

void
KvClient::Issue(std::uint64_t number, std::uint64_t chain)
{
    if (number == m_workloadConfig.warmup)
    {
        m_measuredSince = Now();
        if (m_workloadConfig.duration > Duration{0})
        {
            MeasureFor(m_workloadConfig.duration);
        }
    }
    const bool warmup = number < m_workloadConfig.warmup;
    Send(m_workload->Next(), warmup ? Stage::WARM_UP : Stage::MEASURED, chain);
}

void
KvClient::IssueFurther(std::uint64_t chain)
{
    if (m_hasFurtherLoad)
    {
        Send(m_workload->Next(), Stage::FURTHER, chain);
    }
}

/// @param chain of a script, or of a closed loop. It keeps to one connection, unless that would leave some idle
void
KvClient::Send(Operation operation, Stage stage, std::uint64_t chain)
{
    if (m_overdue)
    {
        return;
    }
    if (stage == Stage::MEASURED && m_load)
    {
        std::exchange(m_load, nullptr)();
    }
    auto& sender = m_router ? m_router() : *this;
    if (sender.m_leases)
    {
        sender.m_leases->Attach(operation.request);
    }
    RequestRecord record;
    record.start = Now();
    record.operation = operation.name;
    record.client = sender.m_name;
    record.warmup = stage == Stage::WARM_UP;
    record.isFurther = stage == Stage::FURTHER;
    if (&sender != this)
    {
        record.movedFrom = static_cast<std::int16_t>(m_setup.number);
    }
    auto call = MakeCall(std::move(operation.request));
    record.requestBytes = call.bytes;
    record.method = call.method;
    record.call = call.body.get();
    if (m_begun)
    {
        m_begun(record);
    }
    auto ended = [this, &sender, record, body = call.body, chain](const RpcResult& result) {
        Ended(record, sender, static_cast<const KvCall&>(*body), result, chain);
    };
    if (!sender.IsRunning())
    {
        ns3::Simulator::ScheduleNow([ended] {
            RpcResult refused;
            refused.response.error = API_SERVER_DOWN;
            ended(refused);
        });
        return;
    }
    const bool repeatable = // clientv3/retry.go
        std::holds_alternative<RangeRequest>(static_cast<const KvCall&>(*call.body).request);
    const bool leavesConnectionsIdle = !m_workload->GetScript() && m_workloadConfig.rate == 0 &&
                                       m_workloadConfig.concurrency < m_connections.size();
    const auto turn = leavesConnectionsIdle ? m_turns++ : chain;
    sender.m_connections[turn % sender.m_connections.size()].interceptor->Call(
        std::move(call), repeatable, std::move(ended));
}

void
KvClient::Ended(RequestRecord record,
                const KvClient& sender,
                const KvCall& call,
                const RpcResult& result,
                std::uint64_t chain)
{
    record.end = m_abandoned.value_or(Now());
    record.responseBytes = result.response.bytes;
    const auto* reply = As<KvReply>(result.response.body);
    if (reply != nullptr)
    {
        record.member = reply->member;
        m_workload->OnResponse(call.request, reply->response);
    }
    else
    {
        record.member = call.sentTo;
        record.outcome = m_abandoned ? NEVER_COMPLETED
                         : result.response.error.empty()
                             ? std::string(GrpcCodeName(result.response.code))
                             : result.response.error;
    }
    NS_LOG_INFO(record.client << ": " << record.operation << " took "
                              << Milliseconds(record.end - record.start) << " ms, "
                              << record.outcome << (record.member.empty() ? "" : " via ")
                              << record.member);
    const bool isFurther = record.isFurther;
    const bool counts = !isFurther && (!m_overdue || record.start < *m_overdue);
    if (counts)
    {
        m_requestTrace(record);
    }
    if (m_ended)
    {
        m_ended(record, call.request, reply);
    }
    if (!sender.m_power && record.start < sender.m_powerSince)
    {
        record.end = sender.m_powerSince;
        record.outcome = "the API server lost power";
    }
    if (counts)
    {
        m_records.push_back(record);
    }
    if (!m_overdue)
    {
        GoOn(chain, isFurther);
    }
}

void
KvClient::GoOn(std::uint64_t chain, bool wasFurther)
{
    ++(wasFurther ? m_furtherEnded : m_completed);
    if (m_workload->GetScript())
    {
        if (m_completed < GetTotal())
        {
            NextOfScript(chain);
        }
        else
        {
            Finish();
        }
        return;
    }
    if (m_workloadConfig.rate == 0)
    {
        // A time without power or process must not use up all requests that there are to make.
        const auto pause = IsRunning() ? m_workloadConfig.thinkTime : DOWN_PAUSE;
        if (m_issued < GetTotal())
        {
            RunAfter(pause, [this, number = NextNumber(), chain] { Issue(number, chain); });
        }
        else if (m_hasFurtherLoad)
        {
            RunAfter(pause, [this, chain] { IssueFurther(chain); });
        }
    }
    if (!wasFurther && m_completed == GetTotal())
    {
        Finish();
    }
}

/// Makes the preload's requests one by one. After them, starts all chains, or the requests that
/// have logged times. Later makes the chain's next request.
void
KvClient::NextOfScript(std::uint64_t chain)
{
    const auto& script = *m_workload->GetScript();
    if (m_issued < script.preload)
    {
        ++m_issued;
        Send(m_workload->Next(), Stage::WARM_UP, 0);
        return;
    }
    if (m_completed == script.preload)
    {
        m_begin = Now();
        for (std::uint64_t i = 0; i < script.chains; ++i)
        {
            IssueOfChain(i);
        }
        if (script.chains == 0)
        {
            IssueAsLogged();
        }
    }
    else if (script.chains > 0 && m_workload->HasNext(chain))
    {
        ns3::Simulator::Schedule(
            ToTime(m_workloadConfig.thinkTime), &KvClient::IssueOfChain, this, chain);
    }
}

void
KvClient::IssueAsLogged()
{
    const auto wait = m_begin + m_workload->NextAt() - Now();
    if (wait > Duration(0))
    {
        m_next.Set(Now() + wait);
        return;
    }
    ++m_issued;
    Send(m_workload->Next(), Stage::MEASURED, 0);
    if (m_issued < GetTotal())
    {
        m_next.Set(Now());
    }
}

void
KvClient::IssueOfChain(std::uint64_t chain)
{
    ++m_issued;
    Send(m_workload->NextOf(chain), Stage::MEASURED, chain);
}

void
KvClient::EndAfter(std::uint64_t count)
{
    if (count >= m_workloadConfig.count)
    {
        return;
    }
    m_workloadConfig.count = count;
    if (m_issued == GetTotal() && !m_hasFurtherLoad)
    {
        m_next.Cancel();
    }
    if (m_completed == GetTotal())
    {
        Finish();
    }
}

void
KvClient::OnStageEnd(std::function<void(Stage)> handler)
{
    m_stageEnds = std::move(handler);
}

void
KvClient::Extend(Stage stage, std::uint64_t requests)
{
    (stage == Stage::WARM_UP ? m_workloadConfig.warmup : m_workloadConfig.count) = requests;
}

void
KvClient::SetFurtherLoad(bool on)
{
    m_hasFurtherLoad = on;
}

void
KvClient::MeasureOpenEnded(std::uint64_t leastCount)
{
    m_leastCount = leastCount;
}

void
KvClient::MeasureFor(Duration duration)
{
    const auto end = std::max(m_measuredSince.value_or(Duration{0}) + duration, Now());
    m_last = ns3::Simulator::Schedule(ToTime(end - Now()), [this] {
        m_stageEnds(Stage::MEASURED);
        EndAfter(std::max(GetMeasuredSoFar(), m_leastCount.value_or(0)));
    });
}

void
KvClient::SetRouter(std::function<KvClient&()> choose)
{
    m_router = std::move(choose);
}

void
KvClient::Abandon(Duration end)
{
    m_hasFurtherLoad = false;
    m_abandoned = end;
    EndAfter(GetMeasuredSoFar());
    EndProcess();
}

void
KvClient::Halt()
{
    if (m_overdue)
    {
        return;
    }
    Duration slowest{0};
    for (const auto& record : m_records)
    {
        slowest = record.outcome == "ok" ? std::max(slowest, record.end - record.start) : slowest;
    }
    m_overdue = Now() - std::clamp(2 * slowest, OVERDUE_AT_LEAST, OVERDUE_AT_MOST);
    m_abandoned = Now();
    m_next.Cancel();
    m_last.Cancel();
    EndProcess();
    Finish();
}

void
KvClient::Finish()
{
    if (m_hasFurtherLoad && m_workload->GetScript())
    {
        // Under a longer load, keepalive would go on, and find the dead connections.
        std::ranges::for_each(GetChannels(), &GrpcChannel::PingWithoutCalls);
    }
    if (m_done)
    {
        m_done();
    }
    if (!std::exchange(m_hasFinished, true))
    {
        m_finishedTrace();
    }
}

} // namespace etcdlab
