// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/settler.h"

#include "analysis/results/length/run-length.h"
#include "helper/kubernetes-helper.h"
#include "helper/scenario/checks.h"
#include "model/client/kv-client.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

constexpr Duration LOOK_INTERVAL = std::chrono::seconds(1);
/// The horizons after its last progress at which a run ends that keeps changing.
constexpr int MOST_HORIZONS = 5;
/// The share of the bad requests is steady if it differs by less than this between the halves of a stretch.
/// Their common mean is then within 5 % of the later one.
constexpr double SHARES_ALIKE = 0.1;
/// Likewise for latency. Half of it is the smallest difference that matters in a comparison.
constexpr double LATENCIES_ALIKE = 0.04;

bool
LosesPackets(const Scenario& scenario, const FaultLog& faults)
{
    const auto changesLinks = [](const FaultRecord& fault) {
        return !fault.end && HasEffect(fault.type, {FaultEffect::CHANGES_LINKS});
    };
    return scenario.HasLossyLink() || std::ranges::any_of(faults, changesLinks);
}

} // namespace

Settler::Settler(World& world,
                 LoadLog& load,
                 const TimelineObserver& timelines,
                 const CatchUpMonitor* catchUp)
    : m_world(world),
      m_scenario(world.GetScenario()),
      m_timelines(timelines),
      m_catchUp(catchUp),
      m_load(load)
{
    world.OnBegin([this] { Begin(); });
    world.OnFault([this](const auto&) { m_lastFault = Now(); });
    world.OnLoad([this] {
        m_lastProgress = Now() + m_scenario.LastScheduledEvent();
        m_timer.Set(Now() + LOOK_INTERVAL);
    });
}

void
Settler::Begin()
{
    m_isMeasuringOn = m_scenario.AutomaticLengths().count;
    if (m_isMeasuringOn && m_scenario.kubernetes)
    {
        m_endKubernetes = m_world.GetKubernetes()->HoldOpen();
    }
    for (const auto& client : m_world.GetClients())
    {
        client->SetFurtherLoad(true);
        if (m_isMeasuringOn)
        {
            client->MeasureOpenEnded(m_scenario.automatic->window ? 1 : m_scenario.workload.count);
        }
    }
}

void
Settler::Look()
{
    m_load.Update();
    if (IsUsersLoadOver()) // What is added to it must not fill the database.
    {
        for (const auto& member : m_world.GetMembers())
        {
            member->AllowBeyondQuota(std::nullopt);
        }
    }
    if (MustSettle())
    {
        NoteChanges();
        // After the measurement, settling ends the load. What follows is only its draining.
        const bool isLoadOn = m_scenario.kubernetes ||
                              std::ranges::all_of(m_world.GetClients(), [](const auto& client) {
                                  return client->IsMeasuring();
                              });
        if (m_settling && isLoadOn && HasChangedSinceSettling())
        {
            m_settling.reset();
            m_hasSettledBefore = true;
            m_lastProgress = m_lastChange = std::max(m_lastChange, Now());
        }
        if (!m_settling)
        {
            m_settling = TrySettling();
        }
    }
    if (m_isMeasuringOn && IsDone() && HasMeasuredEnough())
    {
        EndMeasurement();
    }
    for (const auto& client : m_world.GetClients())
    {
        client->SetFurtherLoad(!IsDone());
    }
    m_timer.Set(Now() + LOOK_INTERVAL);
}

void
Settler::NoteChanges()
{
    const bool hasOpenSteps = m_world.GetFaults() != nullptr && m_world.GetFaults()->HasOpenSteps();
    if (hasOpenSteps)
    {
        m_lastProgress = std::max(m_lastProgress, Now());
    }
    if (hasOpenSteps || Now() <= m_world.GetLoadBegin().value() + m_scenario.LastScheduledEvent())
    {
        m_requestsAtLastEvent = RequestsSoFar();
    }
    m_settlingRequests = RequestsSoFar() - m_requestsAtLastEvent;
    const auto ofCatchUp = m_catchUp != nullptr ? m_catchUp->LastProgress() : Duration{0};
    m_lastProgress = std::max({m_lastProgress, m_lastFault, ofCatchUp});
    if (m_scenario.kubernetes)
    {
        NoteKubernetes();
    }
    m_lastChange = std::max({m_lastChange, m_lastProgress, m_timelines.LastChange()});
    if (const auto& faults = m_world.GetFaultLog(); !faults.empty())
    {
        // Once everything is up, a connection that comes back can only change the latency.
        const bool mayChange = MeasuresLatency() || m_scenario.kubernetes || !m_timelines.IsAllUp();
        const auto last = std::max(m_lastFault, m_timelines.LastChange());
        m_timers.failingFor = mayChange ? last - faults.front().start : Duration{0};
    }
    m_timers.losesPackets = LosesPackets(m_scenario, m_world.GetFaultLog());
    m_timers.hasDeadConnection = m_timelines.MayRecover();
}

void
Settler::NoteKubernetes()
{
    const auto& cluster = *m_world.GetKubernetes()->GetCluster();
    const auto history = cluster.History();
    // An API server that waits for its restart may succeed if anything has changed since it last tried.
    const auto tried = m_world.GetKubernetes()->FirstFailedStart();
    if (tried < m_lastFault)
    {
        m_lastProgress = std::max(m_lastProgress, Now());
    }
    if (tried < m_timelines.LastChange())
    {
        m_lastChange = std::max(m_lastChange, Now());
    }
    for (const auto& term : history.leaseTerms)
    {
        const auto last = term.end.value_or(term.working.value_or(term.acquired));
        m_lastChange = std::max(m_lastChange, last);
    }
    std::uint64_t notReady = 0;
    for (const auto& outage : history.notReady)
    {
        m_lastChange = std::max(m_lastChange, outage.end.value_or(outage.start));
        notReady += outage.end ? 0 : 1;
    }
    for (const auto& eviction : history.evictions)
    {
        m_lastProgress = std::max(m_lastProgress, eviction.time);
    }
    if (const auto& phases = cluster.Phases().Rows(); !phases.empty())
    {
        m_lastChange = std::max(m_lastChange, phases.back().time);
    }
    m_timers.workersToEvict = history.strandedPods > 0 ? notReady : 0;
    m_timers.isThrottled = !history.throttledZones.empty();
}

/// Kubernetes reacts for minutes to an outage, even if no event has caused it.
bool
Settler::MustSettle() const
{
    return m_scenario.HasScheduledEvents() ||
           (m_scenario.kubernetes && m_timelines.LastChange() > Duration{0});
}

bool
Settler::MeasuresLatency() const
{
    return !m_scenario.automatic || m_scenario.automatic->window != Duration{0};
}

bool
Settler::IsDone() const
{
    return !IsUnsettled() || static_cast<double>(m_settlingRequests) > MAX_RUN_REQUESTS;
}

std::uint64_t
Settler::RequestsSoFar() const
{
    const auto* kubernetes = m_world.GetKubernetes();
    return kubernetes != nullptr ? kubernetes->RequestsEnded() : m_load.Requests().size();
}

bool
Settler::HasChangedSinceSettling() const
{
    const auto& [lastHorizon, keepsChanging, isOverloaded] = m_settling.value();
    if (keepsChanging)
    {
        return m_lastProgress > lastHorizon.start;
    }
    const auto known = m_load.KnownUntil();
    return m_lastChange > lastHorizon.start ||
           (m_load.HasBadRequest({known - LOOK_INTERVAL, known}) &&
            !m_load.HasBadRequest(lastHorizon));
}

std::optional<Settling>
Settler::TrySettling() const
{
    const auto horizon = Horizon(m_scenario, m_timers);
    const auto end = m_load.KnownUntil();
    const auto badShareIn = [this](Window half) {
        return BadShare(m_scenario, m_load.Requests(), half);
    };
    const Window last{end - horizon, end};
    // The probe of the API sees the end of an outage only with its next response.
    const auto lag = m_scenario.kubernetes
                         ? kube::PROBE_INTERVAL + m_scenario.deadline.value_or(DEFAULT_DEADLINE)
                         : Duration{0};
    const bool isQuiet =
        last.start >= m_lastChange + lag && HalvesAreAlike(last, SHARES_ALIKE, badShareIn);
    if (const auto settling = isQuiet ? SettlingIn(last) : std::nullopt)
    {
        return settling;
    }
    if (end < m_lastProgress + MOST_HORIZONS * horizon)
    {
        return std::nullopt;
    }
    return SettlingIn(
        {std::min(end - (MOST_HORIZONS - 1) * horizon, SecondHalf({m_lastProgress, end}).start),
         end});
}

/// Unset if a backlog is on its way up or down. A closed loop has none.
std::optional<Settling>
Settler::SettlingIn(Window stretch) const
{
    const auto trend =
        m_scenario.kubernetes || m_scenario.HasOpenLoop() ? m_load.TrendIn(stretch) : Trend::STEADY;
    if (trend == Trend::CHANGING || trend == Trend::RISING)
    {
        return std::nullopt;
    }
    return Settling{stretch, m_lastChange > stretch.start, trend == Trend::OVERLOADED};
}

/// The successful requests since the last change are the sample of the last phase's latency.
bool
Settler::HasMeasuredEnough() const
{
    if (!MeasuresLatency() || !m_settling || m_settling->keepsChanging || m_settling->isOverloaded)
    {
        return true;
    }
    const auto& load = m_scenario.workload;
    const double seconds =
        load.rate > 0 && !m_scenario.kubernetes ? static_cast<double>(load.count) / load.rate : 0;
    const Window sample{m_lastChange, m_load.KnownUntil()};
    if (sample.Length() <
        m_scenario.automatic->window.value_or(Duration(std::llround(1e9 * seconds))))
    {
        return false;
    }
    const auto sent = m_load.SentIn(sample);
    if (static_cast<double>(sent.size()) <
            std::min(RequestsForPercentile(m_scenario), MostRequestsOfStage(m_scenario)) &&
        sample.Length() < LONGEST_STAGE)
    {
        return false;
    }
    std::vector<SentRequest> served;
    std::ranges::copy_if(sent, std::back_inserter(served), &SentRequest::succeeded);
    return sample.Length() >= MOST_HORIZONS * m_settling->lastHorizon.Length() ||
           HalvesAreAlike(
               sample, LATENCIES_ALIKE, [&](Window half) { return MeanLatencyMs(served, half); });
}

/// It ends after whole seconds, so that a `duration` measures the same requests.
void
Settler::EndMeasurement()
{
    m_isMeasuringOn = false;
    for (const auto& client : m_world.GetClients())
    {
        client->MeasureFor(Now() + LOOK_INTERVAL - m_world.GetLoadBegin().value());
    }
    if (m_endKubernetes)
    {
        m_endKubernetes();
    }
}

/// Whether the load that the scenario states is over. A script has no other.
bool
Settler::IsUsersLoadOver() const
{
    const auto elapsed = Now() - m_world.GetLoadBegin().value();
    if (const auto* kubernetes = m_world.GetKubernetes())
    {
        return elapsed >= m_scenario.kubernetes->duration &&
               std::ranges::all_of(kubernetes->Releases(), &kube::ReleaseResult::ended);
    }
    const auto& load = m_scenario.workload;
    if (load.duration > Duration{0})
    {
        return elapsed >= load.duration;
    }
    return load.type.name != "replay" &&
           std::ranges::all_of(m_world.GetClients(), [&load](const auto& client) {
               return client->GetMeasuredSoFar() >= load.count;
           });
}

void
Settler::Finish()
{
    while (!IsDone())
    {
        m_world.RunOn(LOOK_INTERVAL);
    }
    m_load.Finish();
    m_timer.Cancel();
}

} // namespace etcdlab
