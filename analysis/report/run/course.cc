// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/course.h"

#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/kubernetes-timeline.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/run-clock.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/report/run/timeline-picture.h"
#include "analysis/results/phases.h"
#include "analysis/study/compare/figures.h"
#include "model/fault/fault-traits.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

std::size_t
DotStride(std::size_t requests)
{
    constexpr std::size_t MOST_DOTS = 4000;
    return std::max<std::size_t>(1, (requests + MOST_DOTS - 1) / MOST_DOTS);
}

/// Of each stride one request, and the slowest if it took twice as long. The one moves through the stride: else it might always be the same member's.
nlohmann::ordered_json
DotsOf(const std::vector<Window>& requests)
{
    auto dots = nlohmann::ordered_json::array();
    const auto stride = DotStride(requests.size());
    for (std::size_t first = 0; first < requests.size(); first += stride)
    {
        const auto size = std::min(stride, requests.size() - first);
        const auto* begin = &requests[first];
        const auto* chosen = begin + first / stride % size;
        const auto* slowest =
            std::max_element(begin, begin + size, [](const auto& a, const auto& b) {
                return a.Length() < b.Length();
            });
        for (const auto* each = begin; each != begin + size; ++each)
        {
            if (each == chosen || (each == slowest && each->Length() > 2 * chosen->Length()))
            {
                dots.push_back({ChartMs(each->start), ChartMs(each->Length())});
            }
        }
    }
    return dots;
}

class CourseLanes
{
  public:
    /// @param zero the simulated time at which the axis begins
    explicit CourseLanes(Duration zero)
        : m_zero(zero)
    {
    }

    nlohmann::ordered_json& Lane(std::string_view name)
    {
        const auto found = std::find_if(m_lanes.begin(), m_lanes.end(), [name](const auto& lane) {
            return lane["name"] == std::string(name);
        });
        return found != m_lanes.end() ? *found
                                      : m_lanes.emplace_back(nlohmann::ordered_json{
                                            {"name", name},
                                            {"spans", nlohmann::ordered_json::array()},
                                            {"marks", nlohmann::ordered_json::array()}});
    }

    void Span(std::string_view lane, Window time, std::string_view is, std::string_view says = "")
    {
        if (time.end >= m_zero)
        {
            Lane(lane)["spans"].push_back({{"from", ChartMs(time.start - m_zero)},
                                           {"to", ChartMs(time.end - m_zero)},
                                           {"is", is},
                                           {"says", says}});
        }
    }

    void Mark(std::string_view lane, Duration at, std::string_view is, std::string_view says)
    {
        Lane(lane)["marks"].push_back({{"at", ChartMs(at - m_zero)}, {"is", is}, {"says", says}});
    }

    nlohmann::ordered_json Json() const
    {
        return m_lanes;
    }

  private:
    Duration m_zero;
    std::vector<nlohmann::ordered_json> m_lanes;
};

void
DrawFault(CourseLanes& lanes,
          const std::string& lane,
          const LoggedFault& fault,
          const RunFacts& facts)
{
    const auto& record = fault.record;
    const auto traits = TraitsOf(record.type);
    if (WasRefused(fault))
    {
        lanes.Mark(lane, record.start, "fault", record.type + " refused");
        return;
    }
    lanes.Mark(lane, record.start, traits.ending.empty() ? "note" : "fault", traits.mark);
    if (!traits.ending.empty())
    {
        lanes.Span(lane,
                   {record.start, std::min(TimeInEffect(fault, facts).end, ClockEnd(facts))},
                   TakesMembersAway(fault) ? "away" : "ails");
        if (record.end)
        {
            lanes.Mark(lane, *record.end, "heals", traits.ending);
        }
    }
    else if (record.end && HasEffect(record.type, {FaultEffect::ADDS_MEMBER}))
    {
        lanes.Span(lane, {Duration{0}, *record.end}, "away");
    }
    else if (record.end && HasEffect(record.type, {FaultEffect::REMOVES_MEMBER}))
    {
        lanes.Span(lane, {*record.end, ClockEnd(facts)}, "away");
    }
}

void
DrawKubernetes(CourseLanes& lanes, const Summary& run)
{
    const auto begin = KubernetesBegin(run);
    for (const auto& [lane, start, end, text] : KubernetesTimeline(run))
    {
        if (end == start)
        {
            lanes.Mark(lane, begin + start, "note", text);
            continue;
        }
        lanes.Span(
            lane, {begin + start, end ? begin + *end : run.facts.simulatedTime}, "ails", text);
    }
    for (const auto& lease : run.kubernetes ? std::vector<ExpiredLease>() : run.facts.expiredLeases)
    {
        lanes.Mark("leases", lease.time, "note", "expired");
    }
}

nlohmann::ordered_json
CourseLanesOf(const ReportedRun& run, const std::string& noun)
{
    constexpr std::size_t MOST_RELEASES = 6;
    const auto& facts = run.summary.facts;
    CourseLanes lanes(run.Zero());
    for (const auto& member : facts.members)
    {
        lanes.Lane(member.name);
    }
    for (const auto& reign : facts.outcomes ? facts.outcomes->reigns : std::vector<Reign>{})
    {
        lanes.Span(reign.leader, reign.time, "leads", "leader");
    }
    const auto& cluster = run.summary.kubernetes;
    for (std::size_t i = 0; cluster && i < std::min(MOST_RELEASES, cluster->releases.size()); ++i)
    {
        for (const auto& phase : cluster->releases[i].phases)
        {
            lanes.Span(cluster->releases[i].release,
                       {run.Begin() + phase.start, run.Begin() + phase.end},
                       "phase",
                       phase.name);
        }
    }
    for (const auto& fault : InjectedFaults(run.summary))
    {
        for (const auto& lane :
             fault.members.empty() ? std::vector{fault.record.target} : fault.members)
        {
            DrawFault(lanes, lane, fault, facts);
        }
    }
    for (const auto& [member, time] : IdleReturnsOf(run))
    {
        lanes.Mark(member, time.end, "note", "receives " + noun + "s again");
    }
    DrawKubernetes(lanes, run.summary);
    return lanes.Json();
}

nlohmann::ordered_json
CourseOfRun(const ReportedRun& run, const std::string& name, const study::Subject& subject)
{
    const auto noun = subject.Noun();
    const auto zero = run.Zero();
    std::vector<Window> answered;
    std::vector<Window> failed;
    for (const auto& request : run.requests)
    {
        if (request.start >= zero && (request.outcome != "ok" || subject.Has(request.operation)))
        {
            (request.outcome == "ok" ? answered : failed)
                .push_back({request.start - zero, request.end - zero});
        }
    }
    auto outages = nlohmann::ordered_json::array();
    const auto unavailable = OutagesOf(run.summary);
    for (const auto& outage : unavailable.windows)
    {
        const bool ends = unavailable.recovered || outage != unavailable.windows.back();
        outages.push_back(
            {{"from", ChartMs(outage.start - zero)},
             {"to", ChartMs(outage.end - zero)},
             {"says", ends ? SpokenTime(outage.Length()) + " outage" : "Outage until the end"}});
    }
    return {{"name", name},
            {"until", ChartMs(ClockEnd(run.summary.facts) - zero)},
            {"every", DotStride(answered.size())},
            {"answered", DotsOf(answered)},
            {"failed", DotsOf(failed)},
            {"outages", outages},
            {"lanes", CourseLanesOf(run, noun)}};
}

} // namespace

Part
CoursePart(const NamedRuns& runs, const study::Subject& subject)
{
    nlohmann::ordered_json course = {{"kind", "course"}, {"noun", subject.Noun()}};
    for (const auto& [name, run] : runs)
    {
        if (!run->requests.empty())
        {
            course["runs"].push_back(CourseOfRun(*run, name, subject));
        }
    }
    return course.contains("runs") ? Part{output::Picture{std::move(course)}} : Part();
}

Part
TimelinesPart(const NamedRuns& runs)
{
    nlohmann::ordered_json part = {{"kind", "timelines"}};
    bool anyDisturbed = false;
    for (const auto& [name, run] : runs)
    {
        if (!run->summary.facts.clients) // Without their view, a run would look undisturbed.
        {
            return {};
        }
        part["runs"].push_back(TimelineJson(run->summary, name));
        anyDisturbed = anyDisturbed || WasDisturbed(run->summary);
    }
    return anyDisturbed ? Part{output::Picture{std::move(part)}} : Part();
}

std::vector<IdleReturn>
IdleReturnsOf(const ReportedRun& run)
{
    constexpr std::ptrdiff_t ENOUGH_OTHERS = 20;
    std::vector<IdleReturn> returns;
    if (!run.scenario || run.scenario->Endpoints() != "all" ||
        run.scenario->client.balancer.name != "round-robin")
    {
        return returns;
    }
    const auto& requests = run.requests;
    const auto faults = EffectiveFaults(run.summary);
    for (const auto& fault : faults)
    {
        if (!fault.record.end || !TakesMembersAway(fault) || fault.members.size() != 1)
        {
            continue;
        }
        const auto back = *fault.record.end;
        const auto next =
            std::partition_point(requests.begin(), requests.end(), [back](const auto& request) {
                return request.start < back;
            });
        const auto own = std::find_if(next, requests.end(), [&fault](const auto& request) {
            return request.member == fault.members.front();
        });
        if (own != requests.end() && own - next >= ENOUGH_OTHERS &&
            own->start - back >= std::chrono::seconds(1) &&
            std::ranges::count_if(faults, [&](const auto& each) {
                return IsInEffect(run.summary, each, {back, own->start});
            }) == 1)
        {
            returns.push_back({own->member, {back, own->start}});
        }
    }
    return returns;
}

} // namespace etcdlab::report
