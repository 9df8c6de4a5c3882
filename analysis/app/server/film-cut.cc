// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/film-cut.h"

#include "analysis/app/server/history-json.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab
{

namespace
{

/// A report with four films still fits into a mail.
constexpr std::size_t MOST_FILM_BYTES = 140'000;

/// Makes `time` the whole run. Of the states before it, each member keeps its last one.
void
CutRunTo(LoggedRun& run, Window time)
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
ThinFilmStates(std::vector<LoggedState>& states, raft::Index entry)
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
ThinFilmMessages(nlohmann::ordered_json::array_t& messages, const RequestFate& request)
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
        return reads.contains(kind) && ToldAsWrite(request.record);
    });
}

nlohmann::ordered_json
FilmHistory(const LoggedRun& run, const RequestFate& request, bool alone)
{
    using List = nlohmann::ordered_json::array_t;
    auto history = std::move(
        nlohmann::ordered_json::parse(AnswerText({{"history", HistoryJson(run)}}))["history"]);
    const auto until = history["until"];
    auto& requests = history["requests"].get_ref<List&>();
    std::erase_if(requests, [&](auto& each) { return each["end"] < 0 || each["start"] > until; });
    bool thinned = false;
    if (alone)
    {
        thinned = std::erase_if(requests, [&](auto& each) {
                      return each["id"] != request.record.number;
                  }) > 0;
        ThinFilmMessages(history["messages"].get_ref<List&>(), request);
    }
    for (auto& each : requests)
    {
        if (each["end"] > until)
        {
            each.update({{"end", until}, {"outcome", OUTCOME_WAITS}});
        }
    }
    return {{"thinned", thinned}, {"history", std::move(history)}};
}

} // namespace

nlohmann::ordered_json
CutFilm(LoggedRun run, Window time, const RequestFate& request, bool alone)
{
    while (true)
    {
        CutRunTo(run, time);
        if (alone)
        {
            ThinFilmStates(run.course.states, request.entry);
        }
        auto film = FilmHistory(run, request, alone);
        if (film.dump().size() <= MOST_FILM_BYTES || time.Length() < std::chrono::milliseconds(1))
        {
            return film;
        }
        if (std::exchange(alone, true))
        {
            time.start += time.Length() / 2;
        }
    }
}

} // namespace etcdlab
