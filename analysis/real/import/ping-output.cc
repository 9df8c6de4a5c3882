// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/tool-output.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <cmath>
#include <regex>
#include <sstream>

namespace etcdlab
{

namespace
{

const std::string NUMBER = R"((\d+(?:[.,]\d+)?))";

/// Decimals behind a point or a comma, as the language has it.
double
PingNumber(std::string text)
{
    std::replace(text.begin(), text.end(), ',', '.');
    return std::stod(text);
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
            text, times, std::regex(equals + "[^=\n]*" + equals + "[^=\n]*" + equals)))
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

} // namespace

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
        throw InputError(
            origin, Mismatch("a share of lost packets up to 100%", Format(Share{*result.loss})));
    }
    return result;
}

} // namespace etcdlab
