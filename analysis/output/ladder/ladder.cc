// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/ladder.h"

#include "analysis/closed-form/explain.h"
#include "analysis/output/html.h"
#include "analysis/output/ladder/request-path.h"
#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

namespace etcdlab::output
{

namespace
{

/// A message or sync, for both drawings.
struct Rung
{
    std::size_t from = 0; //!< lanes
    std::size_t to = 0;   //!< equal to `from` for a sync, or a message to the same node
    Duration begin{0};    //!< since the request's start
    Duration end{0};
    std::string label;
    bool sync = false;
};

std::size_t
LaneOf(const Ladder& ladder, const std::string& node)
{
    return static_cast<std::size_t>(std::find(ladder.lanes.begin(), ladder.lanes.end(), node) -
                                    ladder.lanes.begin());
}

const char*
SyncName(const LoggedSync& sync)
{
    return sync.isCommit ? BACKEND_COMMIT : "disk sync";
}

std::vector<Rung>
Rungs(const Ladder& ladder)
{
    std::vector<Rung> rungs;
    const auto start = ladder.request.start;
    for (const auto& message : ladder.messages)
    {
        rungs.push_back(
            {LaneOf(ladder, message.from),
             LaneOf(ladder, message.to),
             message.sent - start,
             message.received - start,
             DisplayName(message.name) + ", " + std::to_string(message.bytes) + " bytes"});
    }
    for (const auto& sync : ladder.syncs)
    {
        const auto lane = LaneOf(ladder, sync.node);
        rungs.push_back({lane,
                         lane,
                         std::max(sync.begin, start) - start,
                         sync.end - start,
                         DisplayName(SyncName(sync)),
                         true});
    }
    std::stable_sort(rungs.begin(), rungs.end(), [](const auto& a, const auto& b) {
        return std::pair(a.begin, a.end) < std::pair(b.begin, b.end);
    });
    return rungs;
}

std::string
LadderTitle(const Ladder& ladder)
{
    const auto& request = ladder.request;
    return RequestName(request) + ": " + FixedNumber(Milliseconds(request.end - request.start), 3) +
           " ms" + (request.outcome == "ok" ? "" : ", " + request.outcome.Text());
}

std::string
OthersText(const Ladder& ladder)
{
    return ladder.others == 0
               ? ""
               : fmt::format("{} other {} in flight at the same time; {} messages are {}",
                             ladder.others,
                             ladder.others == 1 ? "request was" : "requests were",
                             ladder.others == 1 ? "its" : "their",
                             ladder.all ? "included" : "not shown");
}

/// Round to microseconds, so that the printed hops still add up.
std::vector<Hop>
RoundedHops(std::vector<Hop> hops)
{
    Duration exact{0};
    Duration rounded{0};
    for (auto& hop : hops)
    {
        exact += hop.duration;
        hop.duration = std::chrono::round<std::chrono::microseconds>(exact) - rounded;
        rounded += hop.duration;
    }
    std::erase_if(hops, [](const Hop& hop) { return hop.duration == Duration{0}; });
    return hops;
}

std::string
Pixels(double value)
{
    return TrimmedNumber(value, 1);
}

std::string
LadderLabel(double x, double y, const std::string& text, const char* anchor)
{
    return "<text x=\"" + Pixels(x) + "\" y=\"" + Pixels(y) + "\" text-anchor=\"" + anchor + "\">" +
           EscapedHtml(text) + "</text>";
}

/// The distance between lanes. It leaves room for the longest label.
double
LaneWidth(const std::vector<Rung>& rungs)
{
    constexpr double LEAST = 260;
    constexpr double CHARACTER = 7; // for text of 12 px, with some room
    std::size_t longest = 0;
    for (const auto& rung : rungs)
    {
        longest = std::max(longest, rung.label.size());
    }
    return std::max(LEAST, CHARACTER * static_cast<double>(longest));
}

/// A label along an arrow, half a lane before its tip: arrows with the same start are apart there.
std::string
ArrowLabel(double x1, double y1, double x2, double y2, double lane, const std::string& text)
{
    const double degrees = std::atan2(y2 - y1, x2 - x1) * 180 / std::numbers::pi;
    const double upright = degrees > 90 ? degrees - 180 : degrees < -90 ? degrees + 180 : degrees;
    const double back = lane / 2 / std::abs(x2 - x1);
    return "<text transform=\"translate(" + Pixels(x2 - (x2 - x1) * back) + " " +
           Pixels(y2 - (y2 - y1) * back) + ") rotate(" + Pixels(upright) +
           ")\" y=\"-4\" text-anchor=\"middle\" stroke=\"#fff\" stroke-width=\"3\" "
           "paint-order=\"stroke\">" +
           EscapedHtml(text) + "</text>";
}

} // namespace

std::string
RequestName(const RequestRecord& request)
{
    return request.operation.Text() + " number " + std::to_string(request.number) + " from " +
           request.client.Text() +
           (request.member.empty() ? "" : " through " + request.member.Text());
}

Ladder
MakeLadder(const RequestRecord& request,
           const std::vector<RequestRecord>& requests,
           const std::vector<std::string>& lanes,
           const std::vector<LadderMessage>& messages,
           const std::vector<LoggedSync>& syncs,
           bool all,
           const QuorumRule& quorum)
{
    Ladder ladder;
    ladder.request = request;
    ladder.all = all;
    for (const auto& other : requests)
    {
        const bool meanwhile = other.start < request.end && other.end > request.start;
        ladder.others += meanwhile && other.number != request.number ? 1 : 0;
    }
    const auto within = [&request](Duration time) {
        return time >= request.start && time < request.end;
    };
    std::set<std::string> seen = {request.client};
    const auto draw = [&](const LadderMessage& message) {
        // Not for messages on one machine, e.g. between a stacked API server and its member.
        if (within(message.sent) && message.from != message.to)
        {
            ladder.messages.push_back(message);
            seen.insert({message.from, message.to});
        }
    };
    const auto path = MessagesFor(request, messages, quorum);
    if (all)
    {
        std::for_each(messages.begin(), messages.end(), draw);
    }
    else
    {
        std::for_each(path.begin(), path.end(), [&draw](const auto& one) { draw(*one.message); });
    }
    ladder.hops = RoundedHops(TimeOf(request, path, syncs));
    const auto waitedFor = [&ladder](const LoggedSync& commit) {
        return std::any_of(ladder.hops.begin(), ladder.hops.end(), [&commit](const Hop& hop) {
            return hop.name == BACKEND_COMMIT && hop.node == commit.node;
        });
    };
    for (const auto& sync : syncs)
    {
        if (sync.isCommit ? within(sync.end) && (all || waitedFor(sync))
                          : within(sync.begin) && (all || IsSyncFor(path, sync)))
        {
            ladder.syncs.push_back(sync);
            seen.insert(sync.node);
        }
    }
    std::copy_if(lanes.begin(),
                 lanes.end(),
                 std::back_inserter(ladder.lanes),
                 [&seen](const auto& lane) { return seen.count(lane) > 0; });
    return ladder;
}

std::string
LadderText(const Ladder& ladder)
{
    std::size_t lane = 10;
    for (const auto& name : ladder.lanes)
    {
        lane = std::max(lane, name.size() + 2);
    }
    const auto width = lane * ladder.lanes.size();
    std::string heads;
    for (const auto& name : ladder.lanes)
    {
        heads += Padded(name, lane);
    }
    std::vector<std::vector<std::string>> rows = {{"sent, ms", "arrived"}};
    std::vector<std::string> drawings = {heads};
    for (const auto& rung : Rungs(ladder))
    {
        rows.push_back(
            {FixedNumber(Milliseconds(rung.begin), 3), FixedNumber(Milliseconds(rung.end), 3)});
        std::string drawing(width, ' ');
        for (std::size_t i = 0; i < ladder.lanes.size(); ++i)
        {
            drawing[i * lane] = '|';
        }
        const auto from = rung.from * lane;
        const auto to = rung.to * lane;
        for (auto at = std::min(from, to); at < std::max(from, to); ++at)
        {
            drawing[at] = '-';
        }
        drawing[from] = rung.sync ? '#' : 'o';
        if (from != to)
        {
            drawing[to] = from < to ? '>' : '<';
        }
        drawings.push_back(drawing + " " + rung.label);
    }
    const auto widths = ColumnWidths(rows);
    std::string text = LadderTitle(ladder) + "\n\n";
    for (std::size_t row = 0; row < rows.size(); ++row)
    {
        for (std::size_t column = 0; column < 2; ++column)
        {
            text += std::string(widths[column] - rows[row][column].size(), ' ') +
                    rows[row][column] + "  ";
        }
        auto drawing = drawings[row];
        drawing.erase(drawing.find_last_not_of(' ') + 1);
        text += "  " + drawing + "\n";
    }
    if (!ladder.hops.empty())
    {
        Duration total{0};
        for (const auto& hop : ladder.hops)
        {
            total += hop.duration;
        }
        text += "\n" + FixedNumber(Milliseconds(total), 3) + HopsText(ladder.hops) + "\n";
    }
    const auto others = OthersText(ladder);
    return others.empty() ? text : text + "\n" + others + ".\n";
}

nlohmann::ordered_json
LadderJson(const Ladder& ladder)
{
    const auto& request = ladder.request;
    const auto since = [&request](Duration time) { return Milliseconds(time - request.start); };
    nlohmann::ordered_json json = {{"request",
                                    {{"number", request.number},
                                     {"operation", request.operation},
                                     {"client", request.client},
                                     {"member", request.member},
                                     {"outcome", request.outcome},
                                     {"latency_ms", since(request.end)}}},
                                   {"messages", nlohmann::ordered_json::array()},
                                   {"syncs", nlohmann::ordered_json::array()},
                                   {"hops", HopsJson(ladder.hops)},
                                   {"other_requests", ladder.others}};
    for (const auto& message : ladder.messages)
    {
        json["messages"].push_back({{"name", message.name},
                                    {"from", message.from},
                                    {"to", message.to},
                                    {"bytes", message.bytes},
                                    {"sent_ms", since(message.sent)},
                                    {"arrived_ms", since(message.received)}});
    }
    for (const auto& sync : ladder.syncs)
    {
        json["syncs"].push_back({{"name", SyncName(sync)},
                                 {"node", sync.node},
                                 {"begin_ms", since(sync.begin)},
                                 {"end_ms", since(sync.end)}});
    }
    return json;
}

std::string
LadderSvg(const Ladder& ladder)
{
    constexpr double LEFT = 90;
    constexpr double TOP = 70;
    constexpr double LEAST_HEIGHT = 640;
    constexpr double EACH = 30; // keeps labels apart
    const auto rungs = Rungs(ladder);
    const auto width = LaneWidth(rungs);
    const auto height = std::max(LEAST_HEIGHT, EACH * static_cast<double>(rungs.size()));
    double last = Milliseconds(ladder.request.end - ladder.request.start);
    for (const auto& rung : rungs)
    {
        last = std::max(last, Milliseconds(rung.end));
    }
    const auto x = [&](std::size_t lane) { return LEFT + width * static_cast<double>(lane); };
    const auto y = [&](Duration time) {
        return TOP + (last > 0 ? height * Milliseconds(time) / last : 0);
    };
    const auto whole = x(ladder.lanes.size() - 1) + LEFT;
    std::string svg =
        "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" class=\"ladder\" width=\"" +
        Pixels(whole) + "\" viewBox=\"0 0 " + Pixels(whole) + " " + Pixels(TOP + height + 40) +
        "\" font-family=\"system-ui, sans-serif\" font-size=\"12\">\n<title>" +
        EscapedHtml(LadderTitle(ladder)) +
        "</title>\n<defs><marker id=\"tip\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" "
        "markerWidth=\"7\" "
        "markerHeight=\"7\" orient=\"auto\"><path d=\"M0 0L8 4L0 8z\" "
        "fill=\"#2f6fb0\"/></marker></defs>\n"
        "<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n" +
        LadderLabel(12, 20, LadderTitle(ladder), "start") +
        LadderLabel(12, 38, OthersText(ladder), "start") + "\n";
    for (std::size_t lane = 0; lane < ladder.lanes.size(); ++lane)
    {
        svg += "<path d=\"M" + Pixels(x(lane)) + " " + Pixels(TOP) + "v" + Pixels(height) +
               "\" stroke=\"#9aa5b1\"/>" +
               LadderLabel(x(lane), TOP - 8, ladder.lanes[lane], "middle") + "\n";
    }
    for (const auto& rung : rungs)
    {
        const auto title = "<title>" + EscapedHtml(rung.label) + ": " +
                           FixedNumber(Milliseconds(rung.begin), 3) + " to " +
                           FixedNumber(Milliseconds(rung.end), 3) + " ms</title>";
        const auto x1 = x(rung.from);
        const auto y1 = y(rung.begin);
        const auto x2 = x(rung.to);
        const auto y2 = y(rung.end);
        if (rung.sync)
        {
            svg += "<g class=\"sync\">" + title + "<rect x=\"" + Pixels(x1 - 5) + "\" y=\"" +
                   Pixels(y1) + "\" width=\"10\" height=\"" + Pixels(std::max(y2 - y1, 3.0)) +
                   "\" fill=\"#c2571a\"/></g>\n";
            continue;
        }
        svg += "<g class=\"message\">" + title + "<path d=\"M" + Pixels(x1) + " " + Pixels(y1) +
               "L" + Pixels(x2) + " " + Pixels(y2) +
               "\" stroke=\"#2f6fb0\" marker-end=\"url(#tip)\"/>" +
               ArrowLabel(x1, y1, x2, y2, width, rung.label) +
               LadderLabel(x2 + (x1 < x2 ? 6 : -6),
                           y2 + 4,
                           TrimmedNumber(Milliseconds(rung.end), 1),
                           x1 < x2 ? "start" : "end") +
               "</g>\n";
    }
    return svg + "</svg>\n";
}

} // namespace etcdlab::output
