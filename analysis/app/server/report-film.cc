// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/report-film.h"

#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/history-json.h"
#include "analysis/report/run/load-begin.h"
#include "analysis/report/run/run-clock.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/simulator/run-logged.h"
#include "model/base/json-text.h"
#include "model/simulator/clock.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace etcdlab::app
{

namespace
{

/// A report with four films still fits into a mail.
constexpr std::size_t MOST_FILM_BYTES = 140'000;

/// Makes `time` the whole run. Of the states before it, each member keeps its last one.
void
CutRunTo(study::LoggedRun& run, Window time)
{
    const auto outside = [&](Duration from, Duration to) {
        return from > time.end || to < time.start;
    };
    for (auto* messages : {&run.messages, &run.missing})
    {
        std::erase_if(*messages, [&](auto& each) { return outside(each.sent, each.received); });
    }
    std::erase_if(run.syncs, [&](auto& each) { return outside(each.begin, each.end); });
    auto& course = run.course;
    std::erase_if(course.faults, [&](auto& each) {
        return outside(each.record.start, each.record.end.value_or(time.end));
    });
    std::map<std::string, Duration> first;
    for (const auto& state : course.states)
    {
        if (state.time < time.start)
        {
            first[state.member] = state.time;
        }
    }
    std::erase_if(course.states, [&](auto& each) { return each.time < first[each.member]; });
    course.begin = time.start;
    course.until = time.end;
}

/// Leaves out the states in which only a log has grown, but not the one in which `entry` is safe.
void
ThinAnimationStates(std::vector<LoggedState>& states, raft::Index entry)
{
    std::map<std::string, std::size_t> last;
    std::set<std::size_t> needed;
    for (std::size_t i = 0; i < states.size(); ++i)
    {
        const auto& now = states[i];
        const auto& was = states[std::exchange(last.try_emplace(now.member, i).first->second, i)];
        if (&was == &now || now.standing != was.standing)
        {
            for (const auto& [member, place] : last) // sentences compare the logs at such moments
            {
                needed.insert(place);
            }
        }
        else if (now.routine.due != was.routine.due ||
                 (was.routine.commit < entry && now.routine.commit >= entry))
        {
            needed.insert(i);
        }
    }
    std::vector<LoggedState> kept;
    for (const auto place : needed)
    {
        kept.push_back(std::move(states[place]));
    }
    states = std::move(kept);
}

/// Leaves out the messages that only serve other requests. Of those that spread the request's
/// entry, the first of each kind stays on each way.
void
ThinAnimationMessages(nlohmann::ordered_json::array_t& messages, const study::RequestFate& request)
{
    const std::set<std::string> calls = {"write", "read", "answer", "error", "pass"};
    const std::set<std::string> entries = {"copy", "has", "lacks", "safe"};
    const std::set<std::string> reads = {"read-index", "confirm", "confirmed", "read-at"};
    std::set<std::vector<std::string>> seen;
    std::erase_if(messages, [&](const nlohmann::ordered_json& message) {
        const auto kind = message.value("kind", "");
        if (calls.contains(kind))
        {
            return !message.contains("request") || message["request"] != request.record.number;
        }
        if (entries.contains(kind))
        {
            return request.entry == 0 || message["n"] < request.entry ||
                   !seen.insert({kind, message.value("from", ""), message.value("to", "")}).second;
        }
        return reads.contains(kind) && IsShownAsWrite(request.record);
    });
}

nlohmann::ordered_json
AnimationHistory(const study::LoggedRun& run, const study::RequestFate& request, bool alone)
{
    using List = nlohmann::ordered_json::array_t;
    auto history =
        std::move(DecodeOrderedJson(AnswerText({{"history", HistoryJson(run)}}))["history"]);
    const auto until = history["until"];
    auto& requests = history["requests"].get_ref<List&>();
    std::erase_if(requests, [&](auto& each) { return each["end"] < 0 || each["start"] > until; });
    bool thinned = false;
    if (alone)
    {
        thinned = std::erase_if(requests, [&](auto& each) {
                      return each["id"] != request.record.number;
                  }) > 0;
        ThinAnimationMessages(history["messages"].get_ref<List&>(), request);
    }
    for (auto& each : requests)
    {
        if (each["end"] > until)
        {
            each.update({{"end", until}, {"outcome", study::OUTCOME_WAITS}});
        }
    }
    return {{"thinned", thinned}, {"history", std::move(history)}};
}

/**
 * `history` and `thinned` of a Film (report/page/film.ts). A history of more than 140 kB loses the
 * messages of other requests, and then its beginning.
 *
 * @param request the one that the film follows; number 0: none
 * @param alone whether to leave the other requests out in any case
 */
nlohmann::ordered_json
CutAnimation(study::LoggedRun run, Window time, const study::RequestFate& request, bool alone)
{
    while (true)
    {
        CutRunTo(run, time);
        if (alone)
        {
            ThinAnimationStates(run.course.states, request.entry);
        }
        auto film = AnimationHistory(run, request, alone);
        if (EncodeJson(film).size() <= MOST_FILM_BYTES ||
            time.Length() < std::chrono::milliseconds(1))
        {
            return film;
        }
        if (std::exchange(alone, true))
        {
            time.start += time.Length() / 2;
        }
    }
}

/// An ordinary request is the median of so many. They are the first, so the simulation is short.
constexpr std::size_t FILM_CANDIDATES = 15;
/// The simulation goes on so long after the film, so that its last messages arrive.
constexpr Duration AFTER_FILM = std::chrono::seconds(1);
/// Enough for an election under some thousand requests a second.
constexpr std::size_t FILM_LOG_MESSAGES = 100'000;

struct AnimationSubject
{
    Window time;
    Duration before;                      //!< the film begins so much earlier
    std::optional<RequestRecord> request; //!< ends the film
    std::optional<Election> election = {};
};

AnimationSubject
RequestSubject(const RequestRecord& request)
{
    const Window time{request.start, request.end};
    return {time, std::max(time.Length() / 20, Duration(std::chrono::microseconds(10))), request};
}

RequestRecord
OrdinaryToAnimate(const std::vector<RequestRecord>& requests)
{
    const auto merit = [](const RequestRecord& each) {
        return std::tuple(!each.warmup, each.outcome == "ok", IsWrite(each));
    };
    auto best = merit(requests.front());
    for (const auto& each : requests)
    {
        best = std::max(best, merit(each));
    }
    std::vector<RequestRecord> first;
    std::copy_if(requests.begin(), requests.end(), std::back_inserter(first), [&](auto& each) {
        return first.size() < FILM_CANDIDATES && merit(each) == best;
    });
    std::stable_sort(first.begin(), first.end(), [](const auto& a, const auto& b) {
        return a.end - a.start < b.end - b.start;
    });
    return first[(first.size() - 1) / 2];
}

std::optional<RequestRecord>
FirstWriteAcknowledgedIn(const std::vector<RequestRecord>& requests, Window time)
{
    std::optional<RequestRecord> first;
    for (const auto& each : requests)
    {
        if (IsWrite(each) && each.outcome == "ok" && each.end > time.start && each.end <= time.end)
        {
            first = each;
            time.end = each.end;
        }
    }
    return first;
}

AnimationSubject
ElectionOrOrdinary(const MemberConfig& member,
                   const Outcomes& outcomes,
                   const std::vector<RequestRecord>& requests)
{
    const auto& elections = outcomes.elections;
    for (std::size_t i = 1; i < outcomes.reigns.size(); ++i)
    {
        const auto lost = outcomes.reigns[i - 1].time.end;
        const auto led = outcomes.reigns[i].time.start;
        const auto won = std::find_if(elections.rbegin(), elections.rend(), [&](const auto& each) {
            return each.time >= lost && each.time <= led;
        });
        if (won != elections.rend() && won->time > requests.front().start)
        {
            const auto write =
                FirstWriteAcknowledgedIn(requests, {led, led + member.RequestTimeout()});
            const auto margin = 3 * member.heartbeatInterval;
            return {{lost, write ? write->end : led + margin}, margin, write, *won};
        }
    }
    return RequestSubject(OrdinaryToAnimate(requests));
}

study::LoggedRun
RunLoggedUntil(const Scenario& scenario, const std::optional<LogLimit>& limit, Duration stop)
{
    struct Stopped : std::exception
    {
    };

    RunLog log;
    log.limit = limit;
    RunResult result;
    bool planned = false;
    // When a run is looked at depends on the machine. The film must not, so it has its own event.
    const auto look = [&](const RunSoFar& run) {
        if (!std::exchange(planned, true))
        {
            RunAt(std::max(stop, run.time), [&result, soFar = run.result] {
                result = soFar();
                throw Stopped();
            });
        }
    };
    try
    {
        return study::ReadRunLog(log, RunScenario(scenario, {.log = &log, .look = look}));
    }
    catch (const Stopped&)
    {
        return study::ReadRunLog(log, std::move(result));
    }
}

/// Identifies a request in both runs. Its number does not: a run that was stopped lacks some.
auto
AnimationKeyOf(const RequestRecord& request)
{
    return std::tuple(
        request.start, request.end, request.client, request.operation, request.outcome);
}

auto
AnimationKeysBefore(const std::vector<RequestRecord>& requests, Duration stop)
{
    std::vector<decltype(AnimationKeyOf({}))> keys;
    for (const auto& each : requests)
    {
        if (each.end < stop)
        {
            keys.push_back(AnimationKeyOf(each));
        }
    }
    std::sort(keys.begin(), keys.end());
    return keys;
}

/// @param request the subject's, as the log has it
output::Section
AnimationHeading(const AnimationSubject& subject, const RequestRecord& request)
{
    if (const auto& won = subject.election)
    {
        return {"Animation of the leader election",
                won->leader + " is elected after " + SpokenTime(won->time - subject.time.start),
                {}};
    }
    return {IsShownAsWrite(request) ? "Animation of a write" : "Animation of a read",
            (request.outcome == "ok" ? request.member.Text() + " responds" : "the request fails") +
                " after " + SpokenTime(subject.time.Length()),
            {}};
}

std::optional<output::Section>
AnimationOfSubject(const Scenario& scenario,
                   const std::vector<RequestRecord>& requests,
                   const AnimationSubject& subject,
                   Duration clockZero)
{
    const Window time{std::max(subject.time.start - subject.before, Duration{0}), subject.time.end};
    const auto stop = time.end + AFTER_FILM;
    std::optional<LogLimit> limit; // its window can't begin in the warm-up
    if (const auto load = FirstMeasured(requests);
        load != requests.end() && load->start <= subject.time.start)
    {
        // Kubernetes' first requests are under way when its load begins.
        const auto begun = scenario.kubernetes ? load->end : load->start;
        limit = {std::max(time.start - begun, Duration{0}), FILM_LOG_MESSAGES};
    }
    auto run = RunLoggedUntil(scenario, limit, stop);
    if (AnimationKeysBefore(run.result.requests, stop) != AnimationKeysBefore(requests, stop))
    {
        return std::nullopt;
    }
    const auto found = std::find_if(run.requests.begin(), run.requests.end(), [&](auto& each) {
        return subject.request && AnimationKeyOf(each.record) == AnimationKeyOf(*subject.request);
    });
    const auto request = found == run.requests.end() ? study::RequestFate{} : *found;
    nlohmann::ordered_json film = {{"kind", "film"},
                                   {"of", subject.election ? "election" : "request"},
                                   {"request", request.record.number},
                                   {"zero", Milliseconds(subject.time.start)},
                                   {"at", Milliseconds(subject.time.start - clockZero)},
                                   {"cluster", ClusterForPage(scenario)}};
    film.update(CutAnimation(std::move(run), time, request, !subject.election));
    auto detail = AnimationHeading(subject, request.record);
    detail.parts.push_back(output::ScreenOnly({output::Picture{std::move(film)}}));
    return detail;
}

} // namespace

std::optional<output::Section>
AnimationDetail(const Scenario& written,
                const Summary& saved,
                const std::vector<RequestRecord>& requests,
                const std::optional<RequestRecord>& chosen)
{
    const auto scenario = study::AsSingleRun(written, saved.facts);
    try
    {
        if (requests.empty())
        {
            const auto whole = RunScenario(scenario);
            if (MakeSummary(whole).latency != saved.latency)
            {
                return std::nullopt;
            }
            return whole.requests.empty()
                       ? output::Section{}
                       : AnimationDetail(scenario, saved, whole.requests, chosen);
        }
        const auto outcomes = saved.facts.outcomes.value_or(Outcomes{});
        return AnimationOfSubject(scenario,
                                  requests,
                                  chosen ? RequestSubject(*chosen)
                                         : ElectionOrOrdinary(scenario.member, outcomes, requests),
                                  report::ClockZero(saved.facts, requests));
    }
    catch (const RunError&)
    {
        return std::nullopt; // the saved run did not fail
    }
}

} // namespace etcdlab::app
