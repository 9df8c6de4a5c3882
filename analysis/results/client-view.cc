// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/client-view.h"

#include "analysis/results/downtime.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/statistics.h"
#include "analysis/results/summary-visitor.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

/// Adds up the bad requests, which it takes in the order of their starts.
class BadRequests
{
  public:
    BadRequests(const Scenario& scenario, const RunResult& result)
        : m_outcomes(result.facts.outcomes.value()),
          m_begin(result.facts.loadBegin.value_or(Duration{0})),
          m_step(BadTimeStep(result.facts)),
          m_rate(scenario.kubernetes ? 0 : scenario.workload.rate)
    {
        const auto& faults = result.facts.faults;
        m_view.deadline = scenario.deadline.value_or(DEFAULT_DEADLINE);
        m_healthyUntil = scenario.NetworkChanges() ? m_begin
                         : faults.empty()          ? Duration::max()
                                                   : faults.front().record.start;
    }

    void Add(std::string_view sender, Window time, bool succeeded)
    {
        if (time.start < m_begin)
        {
            return;
        }
        m_view.end = time.start;
        auto& open = m_open[sender];
        if (open)
        {
            Count(sender, {open->start, time.start});
        }
        const bool isBad = !succeeded || time.Length() > m_view.deadline;
        open = isBad ? std::optional(time) : std::nullopt;
        m_view.bad += isBad ? 1 : 0;
        m_view.badWhileHealthy +=
            isBad && std::min(time.end, time.start + m_view.deadline) < m_healthyUntil ? 1 : 0;
    }

    /// @param senders how many there are at least, because one that is down may have sent nothing
    /// @param withoutAny when none of them ran
    ClientView Finish(std::size_t senders, const std::vector<Window>& withoutAny = {})
    {
        for (const auto& [sender, open] : m_open)
        {
            if (open) // A longer load would have sent its next request at this time.
            {
                const auto interval =
                    m_rate > 0 ? Duration(std::llround(1e9 / m_rate)) : open->Length();
                Count(sender, {open->start, open->start + interval});
            }
        }
        const auto all =
            static_cast<std::int64_t>(std::max({senders, m_open.size(), std::size_t{1}}));
        for (const auto& time : withoutAny)
        {
            Spread(time, all);
        }
        auto& periods = m_view.periods;
        for (const auto& [start, bad] : m_steps)
        {
            m_view.badTime += bad;
            const double share = SixDecimals(ToSeconds(bad) / ToSeconds(all * m_step));
            if (periods.empty() || periods.back().time.end < start || periods.back().share != share)
            {
                periods.push_back({{start, start}, share});
            }
            periods.back().time.end += m_step;
        }
        m_view.badTime /= all;
        return m_view;
    }

  private:
    /// A request stands for no time after its API server has gone down.
    void Count(std::string_view sender, Window time)
    {
        if (const auto server = m_outcomes.apiServers.find(std::string(sender));
            server != m_outcomes.apiServers.end())
        {
            const auto down = Intersection({time}, server->second.down);
            time.end = down.empty() ? time.end : down.front().start;
        }
        Spread(time, 1);
    }

    void Spread(Window time, std::int64_t senders)
    {
        while (time.start < time.end)
        {
            const auto step = time.start - (time.start - m_begin) % m_step;
            m_steps[step] += senders * (std::min(time.end, step + m_step) - time.start);
            time.start = step + m_step;
        }
    }

    const Outcomes& m_outcomes;
    Duration m_begin;
    Duration m_step;
    double m_rate;
    Duration m_healthyUntil{0};
    std::map<std::string_view, std::optional<Window>>
        m_open;                           //!< Each sender's last request, if bad.
    std::map<Duration, Duration> m_steps; //!< The bad time of all senders, by the start of a step.
    ClientView m_view;
};

ClientView
ViewOfKubernetes(BadRequests bad, const KubernetesResult& cluster)
{
    constexpr int TOO_MANY_REQUESTS = 429;
    constexpr int SERVER_ERROR = 500;
    std::vector<const kube::ApiRequest*> requests;
    for (const auto& request : cluster.api)
    {
        if (request.component == kube::PROBE_COMPONENT || request.component.starts_with("kubelet/"))
        {
            requests.push_back(&request);
        }
    }
    std::ranges::stable_sort(requests, {}, &kube::ApiRequest::start);
    for (const auto* request : requests)
    {
        const int status = request->status; // 0 without a response
        bad.Add(request->component,
                {request->start, request->end},
                status > 0 && status < SERVER_ERROR && status != TOO_MANY_REQUESTS);
    }
    return bad.Finish(1);
}

} // namespace

ClientView
ViewOfClients(const Scenario& scenario, const RunResult& result)
{
    BadRequests bad(scenario, result);
    if (result.kubernetes)
    {
        return ViewOfKubernetes(std::move(bad), *result.kubernetes);
    }
    for (const auto& request : result.requests)
    {
        bad.Add(request.client, {request.start, request.end}, Succeeded(&request));
    }
    const auto& outcomes = result.facts.outcomes.value();
    const auto begin = result.facts.loadBegin.value_or(Duration{0});
    const auto duration = scenario.workload.duration;
    const Window load{begin,
                      duration > Duration{0} ? begin + duration : result.facts.simulatedTime};
    const auto allDown = Intersection({load}, outcomes.WithoutApiServer());
    const auto withoutAny = TotalLength(allDown);
    auto view = bad.Finish(outcomes.apiServers.size(), allDown);
    for (const auto& [name, server] : outcomes.apiServers)
    {
        view.unsentTime += (TotalLength(Intersection({load}, server.down)) - withoutAny) /
                           std::ssize(outcomes.apiServers);
    }
    view.bad +=
        static_cast<std::uint64_t>(std::llround(ToSeconds(withoutAny) * scenario.workload.rate *
                                                static_cast<double>(outcomes.apiServers.size())));
    return view;
}

void
Describe(SummaryVisitor& v, BadPeriod& p)
{
    Describe(v, p.time);
    v.Field({"share", "", "fraction of this time that counts as bad seconds"}, p.share);
}

void
Describe(SummaryVisitor& v, ClientView& c)
{
    v.Field({"deadline_ms", "ms", "the scenario's `deadline`"}, c.deadline);
    v.Field({"end_ms", "ms", "when the last request was sent, if one was measured"},
            c.end,
            OnlyIf(c.end > Duration{0}));
    v.Field({"bad_requests",
             "",
             "requests that did not succeed within the deadline, including those that were due "
             "while no API server ran"},
            c.bad);
    v.Field({"bad_while_healthy",
             "",
             "those of them that were bad before any fault, on a network that does not change"},
            c.badWhileHealthy);
    v.Field({"bad_s",
             "s",
             "bad seconds: the time that bad requests stand for, averaged over the senders"},
            c.badTime);
    v.Field({"unsent_s",
             "s",
             "time in which an API server was down while another one ran, averaged over all"},
            c.unsentTime);
    v.Field({"bad_periods",
             "",
             "when the bad seconds occurred, if there were any; in steps of 1 s, plus 1 s for each "
             "200 s of the run"},
            c.periods,
            OnlyIf(!c.periods.empty()));
}

} // namespace etcdlab
