// SPDX-License-Identifier: GPL-2.0-only
// Finds the times in which requests waited and none was answered.
#include "analysis/results/outcomes.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// TCP sends a lost packet again after 200 ms. One that is lost interrupts nobody.
constexpr Duration SHORTEST = 500ms;
constexpr int TIMES_MEDIAN = 3;
constexpr int TIMES_FASTEST = 10 * TIMES_MEDIAN;
constexpr Duration REQUEST_TIMEOUT = 7s; //!< etcd's, with the default election timeout.
/// So many requests of one client in a row do not all go to the connections that hang. So many answers tell how long a member's
/// way is.
constexpr std::size_t ENOUGH = 6;
/// Two round trips to the other side of the earth: a follower there asks its leader here.
constexpr Duration FARTHEST = 750ms;
/// What HTTP/2 sends at first without an acknowledgement (RFC 9113, 6.9.2).
constexpr std::uint64_t WINDOW_BYTES = 65'536;

using Requests = std::vector<const RequestRecord*>;

bool
IsAnswered(const RequestRecord* request)
{
    return request->outcome == "ok";
}

Duration
LatencyOf(const RequestRecord* request)
{
    return request->end - request->start;
}

std::uint64_t
SizeOf(const RequestRecord* request)
{
    return std::uint64_t{request->requestBytes} + request->responseBytes;
}

/// The one in the middle; of an even number, the lower one of the two.
template <class Value>
Value
LowerMedian(std::vector<Value> values)
{
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>((values.size() - 1) / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

/// What requests ordinarily take. FindUnavailability has the rule.
class Ordinary
{
  public:
    /// @param isDisrupted whether the run had a fault or a time without a leader
    Ordinary(const Requests& requests, bool isDisrupted)
    {
        std::vector<Duration> latencies;
        std::vector<std::uint64_t> sizes;
        std::map<std::string, std::pair<std::size_t, Duration>> members; // answers, the quickest
        for (const auto* request : requests)
        {
            if (IsAnswered(request))
            {
                latencies.push_back(LatencyOf(request));
                sizes.push_back(SizeOf(request));
                auto& [answers, quickest] =
                    members.try_emplace(request->member, 0, Duration::max()).first->second;
                ++answers;
                quickest = std::min(quickest, LatencyOf(request));
            }
        }
        if (latencies.empty())
        {
            return;
        }
        // Requests that piled up in a long outage can be the majority, and must not hide it.
        const auto most =
            isDisrupted ? std::max(REQUEST_TIMEOUT, TIMES_FASTEST * std::ranges::min(latencies))
                        : Duration::max();
        m_medians = std::min(TIMES_MEDIAN * LowerMedian(std::move(latencies)), most);
        m_size = LowerMedian(std::move(sizes));
        m_threshold = std::max(m_threshold, m_medians);
        for (const auto& [member, way] : members)
        {
            m_threshold =
                way.first >= ENOUGH ? std::max(m_threshold, way.second * 3 / 2) : m_threshold;
        }
        for (const auto& [member, way] : members)
        {
            if (way.second > m_threshold)
            {
                m_far.insert(member);
            }
        }
    }

    Duration Threshold() const
    {
        return m_threshold;
    }

    /// Three times the median answer.
    Duration Medians() const
    {
        return m_medians;
    }

    /// Whether a request failed, or took longer than one of its size through its member may.
    bool IsLate(const RequestRecord* request) const
    {
        return !IsAnswered(request) || IsLong(request);
    }

    bool IsLong(const RequestRecord* request) const
    {
        const auto most = IsAnswered(request) && m_far.contains(request->member)
                              ? std::max(m_threshold, FARTHEST + m_medians)
                              : m_threshold;
        const auto size = SizeOf(request);
        const auto windows = size > m_size ? (size - m_size) / WINDOW_BYTES : 0;
        return LatencyOf(request) > most + static_cast<std::int64_t>(windows) * m_medians;
    }

  private:
    Duration m_medians{0};
    Duration m_threshold{SHORTEST}; //!< for most requests
    std::uint64_t m_size = 0;       //!< of the median request, with its answer
    std::set<std::string> m_far;    //!< members that answered nothing within the threshold
};

/// The ends of all answers, with the first start before them and the last end after them.
std::vector<Duration>
AnswerTimes(const Requests& requests)
{
    auto first = Duration::max();
    Duration last{0};
    std::vector<Duration> times;
    for (const auto* request : requests)
    {
        first = std::min(first, request->start);
        last = std::max(last, request->end);
        if (IsAnswered(request))
        {
            times.push_back(request->end);
        }
    }
    times.insert(times.end(), {first, last});
    std::sort(times.begin(), times.end());
    return times;
}

/// How a gap between responses ends.
enum class Ending
{
    RESPONSE,
    SILENCE,    //!< The run ends, and no request has been overtaken.
    STRAGGLERS, //!< The run ends with requests that hung while later ones succeeded.
};

/// Of the gap after the last response.
Ending
EndingOfRun(const Requests& requests, const Window& gap, Duration threshold)
{
    std::map<std::string_view, Duration> newest; // by client, the last start of one that succeeded
    for (const auto* request : requests)
    {
        if (IsAnswered(request) && request->end == gap.end)
        {
            return Ending::RESPONSE;
        }
        auto& own = newest[request->client];
        own = IsAnswered(request) ? std::max(own, request->start) : own;
    }
    return std::ranges::any_of(requests,
                               [&](const auto* request) {
                                   return request->end > gap.start &&
                                          request->start + threshold < newest.at(request->client);
                               })
               ? Ending::STRAGGLERS
               : Ending::SILENCE;
}

/// Whether requests that waited in a gap between answers show that nobody was served. The last
/// step at FindUnavailability has the reasons.
bool
ShowInterruption(const Requests& waiting, Duration gapEnd, const Ordinary& ordinary, Ending ending)
{
    std::map<std::string, std::size_t> byClient;
    return std::any_of(waiting.begin(), waiting.end(), [&](const RequestRecord* late) {
        const bool over = ending == Ending::RESPONSE
                              ? late->end < gapEnd || (IsAnswered(late) && late->end == gapEnd)
                              : ending == Ending::SILENCE;
        return (over && ordinary.IsLong(late)) || ++byClient[late->client] >= ENOUGH;
    });
}

/// Those of the late requests that waited in a gap. What was made long before it hangs by itself:
/// others were answered meanwhile.
/// @param before how long before it an ordinary request may have begun
Requests
WaitingIn(const Window& gap, const Requests& late, Duration before)
{
    const auto startsBefore = [](const RequestRecord* request, Duration time) {
        return request->start < time;
    };
    const auto first = std::lower_bound(late.begin(), late.end(), gap.start - before, startsBefore);
    const auto last = std::lower_bound(first, late.end(), gap.end, startsBefore);
    Requests waiting;
    std::copy_if(first, last, std::back_inserter(waiting), [&gap](const RequestRecord* request) {
        return request->start >= gap.start || request->end > gap.start;
    });
    return waiting;
}

/// The longest time between neighbours of AnswerTimes.
Duration
LongestGap(const Requests& requests)
{
    Duration longest{0};
    if (!requests.empty())
    {
        const auto times = AnswerTimes(requests);
        for (std::size_t i = 1; i < times.size(); ++i)
        {
            longest = std::max(longest, times[i] - times[i - 1]);
        }
    }
    return longest;
}

/// By member, the p10 of its latencies. An outage may have delayed most of the others.
std::map<std::string, Duration>
UsualLatencies(const Requests& requests)
{
    std::map<std::string, std::vector<Duration>> latencies;
    for (const auto* request : requests)
    {
        if (IsAnswered(request))
        {
            latencies[request->member].push_back(LatencyOf(request));
        }
    }
    std::map<std::string, Duration> usualByMember;
    for (auto& [member, all] : latencies)
    {
        std::ranges::sort(all);
        usualByMember[member] = all[all.size() / 10];
    }
    return usualByMember;
}

/// The outage that a cause explains, if there is one. @param times see AnswerTimes
std::optional<Window>
OutageBy(Window cause,
         bool leaderless,
         const Requests& requests,
         const std::vector<Duration>& times,
         const std::map<std::string, Duration>& usualByMember)
{
    const auto after = std::upper_bound(times.begin(), times.end(), cause.end);
    if (after == times.begin() || after == times.end() ||
        *after - *(after - 1) < cause.Length() / 2)
    {
        return std::nullopt;
    }
    const Window gap{*(after - 1), *after};
    std::optional<Duration> first;
    for (const auto* request : requests)
    {
        if (request->start >= cause.end || request->end <= std::max(gap.start, cause.start))
        {
            continue;
        }
        // Without a leader no write can succeed. Of another fault, only a doubled latency shows that.
        const auto usual = IsAnswered(request) ? usualByMember.at(request->member) : Duration{0};
        const auto delay = LatencyOf(request) - usual;
        if (IsAnswered(request)
                ? delay > (leaderless ? (cause.end - std::max(cause.start, request->start)) / 2
                                      : std::max(cause.Length() / 2, usual))
                : leaderless)
        {
            first = std::min(first.value_or(cause.start), request->start);
        }
    }
    return first ? std::optional(Window{std::max(gap.start, *first), gap.end}) : std::nullopt;
}

Unavailability
FindGaps(const std::vector<RequestRecord>& requests,
         const std::function<bool(const RequestRecord&)>& counts,
         bool isDisrupted,
         std::optional<Duration> thinkTime)
{
    Requests late;
    for (const auto& request : requests)
    {
        if (counts(request))
        {
            late.push_back(&request);
        }
    }
    const Ordinary ordinary(late, isDisrupted);
    const auto threshold = ordinary.Threshold();
    const auto times = AnswerTimes(late);
    const auto ending = EndingOfRun(late, {times[times.size() - 2], times.back()}, threshold);
    std::erase_if(late, [&ordinary](const auto* request) { return !ordinary.IsLate(request); });
    std::sort(
        late.begin(), late.end(), [](const auto* a, const auto* b) { return a->start < b->start; });
    Unavailability result{threshold, {}};
    for (std::size_t i = 1; i < times.size(); ++i)
    {
        const Window gap{times[i - 1], times[i]};
        if (late.empty() || gap.Length() <= threshold)
        {
            continue;
        }
        const auto waiting = WaitingIn(gap, late, ordinary.Medians());
        if (waiting.empty())
        {
            continue;
        }
        const Window window{std::max(gap.start, waiting.front()->start), gap.end};
        const bool blocksLoop =
            thinkTime && gap.Length() > threshold + *thinkTime &&
            std::ranges::any_of(waiting, [&](const auto* each) { return ordinary.IsLong(each); });
        if (window.Length() > threshold &&
            (blocksLoop ||
             ShowInterruption(
                 waiting, gap.end, ordinary, i + 1 == times.size() ? ending : Ending::RESPONSE)))
        {
            result.windows.push_back(window);
        }
    }
    return result;
}

} // namespace

Duration
Unavailability::Longest() const
{
    Duration longest{0};
    for (const auto& window : windows)
    {
        longest = std::max(longest, window.Length());
    }
    return longest;
}

Duration
Unavailability::Total() const
{
    Duration total{0};
    for (const auto& window : windows)
    {
        total += window.Length();
    }
    return total;
}

Unavailability
FindUnavailability(const std::vector<RequestRecord>& requests,
                   const std::function<bool(const RequestRecord&)>& counts)
{
    return FindGaps(requests, counts, false, {});
}

Unavailability
FindOutages(const std::vector<RequestRecord>& requests,
            const std::function<bool(const RequestRecord&)>& counts,
            const std::vector<Window>& leaderless,
            const std::vector<Window>& faults,
            std::optional<Duration> thinkTime)
{
    auto outages = FindGaps(requests, counts, leaderless.size() + faults.size() > 0, thinkTime);
    Requests all;
    for (const auto& request : requests)
    {
        if (leaderless.size() + faults.size() > 0 && counts(request))
        {
            all.push_back(&request);
        }
    }
    if (all.empty())
    {
        return outages;
    }
    const auto times = AnswerTimes(all);
    const auto usualByMember = UsualLatencies(all);
    auto& windows = outages.windows;
    for (const auto* causes : {&leaderless, &faults})
    {
        for (const auto& cause : *causes)
        {
            const auto outage = OutageBy(cause, causes == &leaderless, all, times, usualByMember);
            if (outage && std::ranges::find(windows, outage->end, &Window::end) == windows.end())
            {
                windows.push_back(*outage);
            }
        }
    }
    std::ranges::sort(windows, {}, &Window::start);
    return outages;
}

std::map<std::string, Silence>
FindSilences(const std::vector<RequestRecord>& requests)
{
    std::map<std::string, std::pair<Requests, Requests>> byClient; // all, and the writes
    for (const auto& request : requests)
    {
        auto& [all, writes] = byClient[request.client];
        all.push_back(&request);
        if (IsWrite(request))
        {
            writes.push_back(&request);
        }
    }
    std::map<std::string, Silence> silences;
    for (const auto& [client, made] : byClient)
    {
        silences[client] = {LongestGap(made.first), LongestGap(made.second)};
    }
    return silences;
}

} // namespace etcdlab
