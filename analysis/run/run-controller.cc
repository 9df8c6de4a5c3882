// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-controller.h"

#include "analysis/results/length/run-length.h"
#include "analysis/results/measured-requests.h"
#include "analysis/run/run-collector.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// A backlog is looked at again after so many times as long, which is before it can double.
constexpr double BETWEEN_LOOKS = 1.25;
/// A measurement grows by a factor within these, so that few looks can favour an interval that is narrow by chance.
constexpr double LEAST_GROWTH = 2;
constexpr double MOST_GROWTH = 8;
/// On a disk that is busy for this share of the time, batches can keep their size for half a minute, and
/// then settle at another one.
constexpr double BUSY_DISK = 0.5;
constexpr Duration WARM_UP_OF_BUSY_DISK = std::chrono::minutes(1);
constexpr Duration FINISH_STEP = std::chrono::milliseconds(100);

} // namespace

RunController::RunController(World& world,
                             const TimelineObserver& timelines,
                             const CatchUpMonitor* catchUp,
                             bool isOverloaded)
    : m_world(world),
      m_timelines(timelines),
      m_scenario(world.GetScenario()),
      m_automatic(m_scenario.AutomaticLengths()),
      m_load(world, timelines),
      m_stalls(
          world, timelines, [this] { return m_settler ? m_settler->IsDone() : !m_watchesBacklog; }),
      m_trend(isOverloaded ? Trend::OVERLOADED : Trend::STEADY)
{
    if (m_scenario.HasScheduledEvents() || m_scenario.kubernetes)
    {
        m_settler.emplace(world, m_load, timelines, catchUp);
    }
    if (m_scenario.until && !m_scenario.HasFaults()) // A study may have added faults.
    {
        m_until.emplace(world, [this](std::uint64_t measured) {
            const auto needed = m_scenario.automatic ? NeededCount(measured) : measured;
            if (needed == measured)
            {
                EndMeasurement();
            }
            return needed;
        });
    }
    world.OnBegin([this] {
        for (const auto& client : m_world.GetClients())
        {
            client->OnStageEnd([this](KvClient::Stage stage) {
                stage == KvClient::Stage::WARM_UP ? EndWarmUp() : EndMeasurement();
            });
        }
    });
}

void
RunController::Extend(KvClient::Stage stage, std::uint64_t requests)
{
    auto& load = m_scenario.workload;
    (stage == KvClient::Stage::WARM_UP ? load.warmup : load.count) = requests;
    for (const auto& client : m_world.GetClients())
    {
        client->Extend(stage, requests);
    }
    for (const auto& member : m_world.GetMembers())
    {
        member->AllowBeyondQuota(std::nullopt);
    }
}

void
RunController::EndWarmUp()
{
    const auto& members = m_world.GetMembers();
    if (m_automatic.warmup && !IsWarmedUp())
    {
        for (auto i = m_bytesBefore.size(); i < members.size(); ++i)
        {
            m_bytesBefore.push_back(members[i]->GetStore().FileBytes());
        }
        const auto longer = BETWEEN_LOOKS * static_cast<double>(m_scenario.workload.warmup);
        Extend(KvClient::Stage::WARM_UP, InWholeRounds(m_scenario, longer));
        return;
    }
    if (IsOverloaded() && !m_bytesBefore.empty())
    {
        throw OverloadedWarmUp{FromEmptyQueues()};
    }
    m_automatic.warmup = false;
    for (std::size_t i = 0; i < m_bytesBefore.size(); ++i)
    {
        members[i]->AllowBeyondQuota(members[i]->GetStore().FileBytes() - m_bytesBefore[i]);
    }
    m_bytesBefore.clear();
    if (!m_settler && !m_scenario.HasOpenLoop())
    {
        m_load.Close();
    }
}

bool
RunController::IsWarmedUp()
{
    const auto& requests = m_load.Requests();
    JudgeBacklog();
    if (IsOverloaded() || IsAtLimit())
    {
        return true;
    }
    if (m_trend == Trend::RISING || (HasBusyDisk() && SoFar().Length() < WARM_UP_OF_BUSY_DISK))
    {
        return false;
    }
    return IsLightLoad(m_scenario, requests, SoFar()) ||
           (m_trend == Trend::STEADY && HasSteadyLatency(requests, SecondHalf(SoFar())) &&
            (!m_scenario.HasOpenLoop() || SoFar().Length() >= 2 * ShortestStretch(m_scenario)));
}

/// An open count is at least that with which the backlog is half as long as now.
Scenario
RunController::FromEmptyQueues() const
{
    auto scenario = m_world.GetScenario();
    scenario.automatic->warmup = false;
    if (m_automatic.count && !m_settler)
    {
        scenario.workload.count =
            std::max(scenario.workload.count,
                     InWholeRounds(scenario, static_cast<double>(m_scenario.workload.warmup) / 2));
        scenario.automatic.reset();
    }
    return scenario;
}

bool
RunController::HasBusyDisk() const
{
    return m_scenario.HasOpenLoop() &&
           std::ranges::any_of(m_world.GetMembers(), [this](const auto& member) {
               return member->HasStarted() &&
                      member->GetDiskTransferSeconds() > BUSY_DISK * ToSeconds(SoFar().Length());
           });
}

void
RunController::EndMeasurement()
{
    if (m_settler || m_hasMeasured)
    {
        return;
    }
    const auto count = m_scenario.workload.count;
    JudgeBacklog();
    if (const auto needed = m_automatic.count ? NeededCount(count) : count; needed > count)
    {
        Extend(KvClient::Stage::MEASURED, needed);
        return;
    }
    m_hasMeasured = true;
    WatchBacklog();
}

/// @return the requests that each API server must have measured. They are at least those so far
std::uint64_t
RunController::NeededCount(std::uint64_t measured)
{
    if (IsOverloaded())
    {
        return measured;
    }
    auto soFar = m_scenario;
    soFar.workload.count = measured;
    const auto seconds = ToSeconds(Now() - m_world.GetLoadBegin().value_or(Now()));
    const auto window = ToSeconds(m_scenario.automatic->window.value_or(Duration{0}));
    const double factor = std::max({MissingFactor(soFar, CollectSoFar(m_world)),
                                    m_trend == Trend::STEADY ? 0 : LEAST_GROWTH,
                                    window > seconds ? window / seconds : 0});
    const auto now = static_cast<double>(measured);
    const double most =
        std::min(MostRequestsOfStage(m_scenario) / static_cast<double>(m_world.GetClients().size()),
                 now * ToSeconds(LONGEST_STAGE) / seconds);
    const double next = std::min(most, now * std::clamp(factor, LEAST_GROWTH, MOST_GROWTH));
    return factor > 1 && next > BETWEEN_LOOKS * now ? InWholeRounds(m_scenario, next) : measured;
}

/// Keeps the load on while a backlog may or may not level off.
void
RunController::WatchBacklog()
{
    JudgeBacklog();
    m_watchesBacklog = m_trend != Trend::STEADY && !IsOverloaded() && !IsAtLimit();
    for (const auto& client : m_world.GetClients())
    {
        client->SetFurtherLoad(m_watchesBacklog);
    }
    if (m_watchesBacklog)
    {
        for (const auto& member : m_world.GetMembers())
        {
            member->AllowBeyondQuota(std::nullopt);
        }
        m_timer.Set(SoFar().start + std::chrono::ceil<Duration>(BETWEEN_LOOKS * SoFar().Length()) +
                    Duration{1});
    }
}

void
RunController::JudgeBacklog()
{
    if (!m_scenario.HasOpenLoop() || IsOverloaded())
    {
        return;
    }
    // A full database rejects writes at once, so a backlog drains.
    auto until = Now();
    for (const auto& client : m_world.GetClients())
    {
        until = std::min(until, DatabaseFullAt(client->Records()).value_or(until));
    }
    if (WasOverloadedBetweenLooks(until))
    {
        m_trend = Trend::OVERLOADED;
        return;
    }
    m_trend = m_load.TrendIn(SecondHalf({SoFar().start, until}));
    if (m_trend == Trend::CHANGING && IsLightLoad(m_scenario, m_load.Requests(), SoFar()) &&
        m_scenario.workload.watchers == 0)
    {
        m_trend = Trend::STEADY;
    }
    if (m_trend == Trend::STEADY && HasKeptSlowingDown(m_load.Requests(), SoFar()))
    {
        m_trend = Trend::CHANGING;
    }
    if (until < Now() || IsAtLimit())
    {
        m_trend = m_trend >= Trend::RISING ? Trend::OVERLOADED : Trend::STEADY;
    }
}

/// A measurement can be much longer than the time between two looks.
bool
RunController::WasOverloadedBetweenLooks(Duration until)
{
    const auto start = SoFar().start;
    auto length = std::exchange(m_judgedFor, until - start);
    while (length > Duration{0})
    {
        length = std::chrono::ceil<Duration>(BETWEEN_LOOKS * length);
        if (length >= m_judgedFor)
        {
            break;
        }
        if (m_load.TrendIn(SecondHalf({start, start + length})) == Trend::OVERLOADED)
        {
            return true;
        }
    }
    return false;
}

bool
RunController::IsAtLimit() const
{
    return static_cast<double>(m_load.Requests().size()) >= MostRequestsOfStage(m_scenario) ||
           SoFar().Length() >= LONGEST_STAGE;
}

Window
RunController::SoFar() const
{
    return {m_world.GetBegin().value(), Now()};
}

std::optional<UntilFacts>
RunController::GetUntil() const
{
    return m_until ? std::optional(m_until->Facts()) : std::nullopt;
}

void
RunController::Finish()
{
    if (m_settler)
    {
        m_settler->Finish();
        return;
    }
    while (m_watchesBacklog)
    {
        m_world.RunOn(FINISH_STEP);
    }
    // A healthy cluster may be in the middle of an election. That needs no load to end.
    const auto limit = Now() + Horizon(m_scenario, {});
    while (m_timelines.MayRecover() && Now() < limit)
    {
        m_world.RunOn(FINISH_STEP);
    }
}

} // namespace etcdlab
