// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/client-view.h"

#include "analysis/results/measured-requests.h"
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
    ClientView Finish(std::size_t senders)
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
        m_view.badTime /=
            static_cast<std::int64_t>(std::max({senders, m_open.size(), std::size_t{1}}));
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
        m_view.badTime += time.Length();
    }

    const Outcomes& m_outcomes;
    Duration m_begin;
    double m_rate;
    Duration m_healthyUntil{0};
    std::map<std::string_view, std::optional<Window>>
        m_open; //!< Each sender's last request, if bad.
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
    auto view = bad.Finish(outcomes.apiServers.size());

    const auto begin = result.facts.loadBegin.value_or(Duration{0});
    const auto duration = scenario.workload.duration;
    const Window load{begin,
                      duration > Duration{0} ? begin + duration : result.facts.simulatedTime};
    const auto withoutAny = TotalLength(Intersection({load}, outcomes.WithoutApiServer()));
    for (const auto& [name, server] : outcomes.apiServers)
    {
        view.unsentTime += (TotalLength(Intersection({load}, server.down)) - withoutAny) /
                           std::ssize(outcomes.apiServers);
    }
    view.badTime += withoutAny;
    view.bad +=
        static_cast<std::uint64_t>(std::llround(ToSeconds(withoutAny) * scenario.workload.rate *
                                                static_cast<double>(outcomes.apiServers.size())));
    return view;
}

void
Describe(SummaryVisitor& v, ClientView& c)
{
    v.Field({"deadline_ms", "ms", "the scenario's `deadline`"}, c.deadline);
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
}

} // namespace etcdlab
