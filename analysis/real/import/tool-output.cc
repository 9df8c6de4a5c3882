// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/tool-output.h"

#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/storage/sync-times.h"

#include <algorithm>
#include <cmath>
#include <regex>
#include <sstream>

namespace etcdlab::real
{

namespace
{

using Json = nlohmann::json;

using Quantiles = std::vector<std::pair<double, Duration>>;

/// Those that say something of a disk, out of fio's seventeen.
bool
IsWanted(double share)
{
    constexpr double LEAST = 0.5;
    constexpr double MOST = 0.9999;
    return share >= LEAST && share <= MOST;
}

/// Fio's JSON, which may stand between other lines: fio's own notes, or a script's.
Json
FindJson(const std::string& text)
{
    for (auto at = text.find('{'); at != std::string::npos; at = text.find("\n{", at))
    {
        at += text[at] == '\n' ? 1 : 0;
        std::istringstream rest(text.substr(at));
        try
        {
            Json json;
            rest >> json; // reads to its end, whatever follows
            if (json.contains("jobs"))
            {
                return json;
            }
        }
        catch (const Json::exception&)
        {
            continue; // no JSON begins here
        }
    }
    return {};
}

/// Of the first job that synced.
Quantiles
FromJson(const Json& fio)
{
    Quantiles quantiles;
    const Json::json_pointer at("/sync/lat_ns/percentile");
    for (const auto& job : fio.is_object() ? fio.at("jobs") : Json::array())
    {
        if (quantiles.empty() && job.contains(at))
        {
            for (const auto& [percent, ns] : job.at(at).items())
            {
                if (const double share = std::stod(percent) / 100; IsWanted(share))
                {
                    quantiles.emplace_back(share, Duration(ns.get<std::int64_t>()));
                }
            }
        }
    }
    return quantiles;
}

Quantiles
FromText(const std::string& text)
{
    Quantiles quantiles;
    std::smatch head;
    if (!std::regex_search(text, head, std::regex(R"(sync percentiles \((n|u|m)sec\):)")))
    {
        return quantiles;
    }
    const double unit = head[1] == "n" ? 1 : head[1] == "u" ? 1e3 : 1e6;
    auto rest = text.substr(static_cast<std::size_t>(head.position() + head.length()));
    const std::regex quantile(R"(^[\s|,]*([0-9.]+)th=\[\s*([0-9]+)\])");
    for (std::smatch match; std::regex_search(rest, match, quantile); rest = match.suffix())
    {
        if (const double share = std::stod(match[1]) / 100; IsWanted(share))
        {
            quantiles.emplace_back(share, Duration(std::llround(std::stod(match[2]) * unit)));
        }
    }
    return quantiles;
}

const std::string NUMBER = R"((\d+(?:[.,]\d+)?))";

/// Decimals behind a point or a comma, as the language has it.
double
PingNumber(const std::string& text)
{
    return std::stod(output::WithDecimalPoint(text));
}

Duration
PingDuration(const std::string& text)
{
    constexpr double NS_PER_MS = 1e6;
    return Duration(std::llround(PingNumber(text) * NS_PER_MS));
}

/// Least, mean and greatest time. In other languages only the words differ.
/// @return where they stand in the text; nothing if they are not there
std::optional<std::size_t>
ReadTimes(const std::string& text, PingResult& result)
{
    std::smatch times;
    // Linux, BusyBox, macOS: "rtt min/avg/max/mdev = 19.8/21.3/30.2/1.0 ms"
    const std::string slash = R"(\s*/\s*)";
    if (std::regex_search(text,
                          times,
                          std::regex(R"([=:]\s*)" + NUMBER + slash + NUMBER + slash + NUMBER +
                                     "(?:" + slash + NUMBER + ")?\\s*ms")))
    {
        result.least = PingDuration(times[1]);
        result.rtt = PingDuration(times[2]);
        result.greatest = PingDuration(times[3]);
        result.deviation = times[4].matched ? PingDuration(times[4]) : Duration{0};
        return times.position();
    }
    // Windows: "Minimum = 20ms, Maximum = 22ms, Average = 21ms"
    const std::string equals = R"(=\s*(\d+)\s*ms)";
    if (std::regex_search(
            text, times, std::regex(fmt::format("{}[^=\n]*{}[^=\n]*{}", equals, equals, equals))))
    {
        result.least = PingDuration(times[1]);
        result.greatest = PingDuration(times[2]);
        result.rtt = PingDuration(times[3]);
        return times.position();
    }
    return std::nullopt;
}

/// The last line with one percentage, which is the summary's in every language.
std::optional<double>
ReadLoss(const std::string& text)
{
    const std::regex percentage(NUMBER + R"(\s*%|%\s*)" + NUMBER); // Turkish has "%2,5"
    std::optional<double> loss;
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);)
    {
        std::sregex_iterator found(line.begin(), line.end(), percentage);
        if (std::distance(found, std::sregex_iterator()) == 1)
        {
            loss = PingNumber((*found)[(*found)[1].matched ? 1 : 2]) / 100;
        }
    }
    return loss;
}

double
ToSecondsOf(Duration duration)
{
    constexpr double NS = 1e9;
    return static_cast<double>(duration.count()) / NS;
}

} // namespace

std::string
SyncTimesOfFio(std::string_view text, const std::string& origin)
{
    const std::string all(text);
    auto quantiles = FromJson(FindJson(all));
    quantiles = quantiles.empty() ? FromText(all) : std::move(quantiles);
    if (quantiles.empty())
    {
        throw InputError(
            origin,
            Mismatch(
                "fio's output with \"sync percentiles\", as with --ioengine=sync --fdatasync=1",
                "none"));
    }
    return SyncTimesText(quantiles);
}

PingResult
ReadPing(std::string_view text, const std::string& origin)
{
    const std::string all(text);
    PingResult result;
    const auto times = ReadTimes(all, result);
    if (!times)
    {
        throw InputError(
            origin, Mismatch("ping's output, which ends in \"rtt min/avg/max/mdev = …\"", "none"));
    }
    result.loss = ReadLoss(all.substr(0, *times));
    if (result.loss > 1)
    {
        throw InputError(origin,
                         Mismatch("a packet loss of at most 100%", Format(Share{*result.loss})));
    }
    return result;
}

nlohmann::ordered_json
LinkOfPing(const PingResult& ping)
{
    const double mean = ToSecondsOf(ping.rtt);
    const double jitter = std::min({3 * ToSecondsOf(ping.deviation),
                                    0.75 * (mean - ToSecondsOf(ping.least)),
                                    1.5 * (ToSecondsOf(ping.greatest) - mean)});
    nlohmann::ordered_json link;
    if (constexpr double SEEN = 1e-6; jitter >= SEEN)
    {
        link = {{"rtt", RoundedTime(mean - jitter * 4 / 3)}, {"jitter", RoundedTime(jitter)}};
    }
    else
    {
        link = {{"rtt", RoundedTime(mean)}};
    }
    if (const double loss = ping.loss.value_or(0); loss > 0)
    {
        constexpr double DIGITS = 1e4; // 0.01 %
        link["loss"] = Format(Share{std::round((1 - std::sqrt(1 - loss)) * DIGITS) / DIGITS});
    }
    return link;
}

std::string
RoundedTime(double seconds)
{
    constexpr double LONGEST = 3600;
    seconds = std::min(std::max(0.0, seconds), LONGEST);
    constexpr double NS = 1e9;
    std::int64_t step = 1000;
    constexpr std::int64_t STEPS = 1000;
    while (seconds * NS >= static_cast<double>(step * STEPS))
    {
        step *= 10;
    }
    const auto steps = std::llround(seconds * NS / static_cast<double>(step));
    return Format(Duration(std::max(steps, 1LL) * step));
}

} // namespace etcdlab::real
