// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/plan-value.h"

#include "analysis/input/setting-step.h"
#include "analysis/study/batch/shorthand.h"
#include "analysis/study/sweep/axes.h"
#include "model/base/json-text.h"
#include "model/base/units.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <fmt/core.h>
#include <limits>
#include <optional>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

using Kind = PlanValue::Kind;

constexpr std::string_view RATE_UNIT = "/s";
constexpr std::string_view PACKET_UNIT = "p";

template <class Parse>
std::optional<decltype(std::declval<Parse>()(std::string_view()))>
Try(Parse parse, std::string_view text)
{
    try
    {
        return parse(text);
    }
    catch (const std::invalid_argument&)
    {
        return {};
    }
}

/// The shortest text for a rounded number.
std::string
NumberText(double number)
{
    return fmt::format("{:.9g}", number);
}

double
Rounded(double number)
{
    return std::stod(NumberText(number));
}

PlanValue
End(const PlanReader& range, const std::string& key)
{
    const auto value = ValueOf(range.Get(key));
    if (!value.IsQuantity())
    {
        range.Fail(key, Mismatch("a number or a quantity with its unit", Found(range.Get(key))));
    }
    return value;
}

std::vector<PlanValue>
ListedValues(const PlanReader& reader, const std::string& key)
{
    const auto& list = reader.Get(key);
    if (list.empty())
    {
        reader.Fail(key, Mismatch("at least one value", "an empty list"));
    }
    std::vector<PlanValue> values;
    for (const auto& value : list)
    {
        values.push_back(ValueOf(value));
    }
    return values;
}

} // namespace

PlanValue
ValueOfSetting(const std::string& text)
{
    return ValueOf(SettingJson(text));
}

PlanValue
ValueOfText(std::string_view text)
{
    const std::string copy(text);
    if (const auto duration = Try(ParseDuration, text))
    {
        return {Kind::DURATION, static_cast<double>(duration->count()), copy};
    }
    if (const auto rate = Try(ParseDataRate, text))
    {
        return {Kind::DATA_RATE, static_cast<double>(rate->bitsPerSecond), copy};
    }
    // "10G" may be a label, such as that of a link.
    if (const auto size = Try(ParseByteSize, text);
        size && (text.ends_with('B') || text.ends_with('i')))
    {
        return {Kind::BYTE_SIZE, static_cast<double>(size->bytes), copy};
    }
    const auto perSecond = [](std::string_view t) { return ParseNumber(t, RATE_UNIT); };
    if (const auto rate = Try(perSecond, text))
    {
        return {Kind::RATE, *rate, copy};
    }
    const auto packets = [](std::string_view t) { return ParseCount(t, PACKET_UNIT); };
    if (const auto count = Try(packets, text))
    {
        return {Kind::PACKETS, static_cast<double>(*count), copy};
    }
    if (const auto share = Try(ParseShare, text))
    {
        return {Kind::SHARE, share->value, copy};
    }
    return {Kind::TEXT, 0, copy};
}

PlanValue
ValueOf(const nlohmann::json& json)
{
    if (json.is_string())
    {
        return ValueOfText(json.get<std::string>());
    }
    if (json.is_boolean())
    {
        return {Kind::TRUTH, json.get<bool>() ? 1.0 : 0.0, EncodeJson(json)};
    }
    if (json.is_number())
    {
        return {Kind::NUMBER, json.get<double>(), EncodeJson(json)};
    }
    return {Kind::STRUCTURE, 0, EncodeJson(json)};
}

PlanValue
MakeQuantity(Kind kind, double number, double step)
{
    const bool whole = kind == Kind::DURATION || kind == Kind::DATA_RATE ||
                       kind == Kind::BYTE_SIZE || kind == Kind::PACKETS;
    constexpr double MILLISECOND = 1e6;
    if (kind == Kind::DURATION && number >= MILLISECOND)
    {
        step = std::max(step, MILLISECOND / 1000);
    }
    number = step > 0 ? std::round(number / step) * step : number;
    const bool most = whole && std::abs(number) > 9e18;
    if (!std::isfinite(number) || most || (kind != Kind::NUMBER && number < 0) ||
        (kind == Kind::SHARE && number > 1))
    {
        throw std::invalid_argument("the value " + NumberText(number) + " is out of range for " +
                                    KindName(kind) +
                                    (kind == Kind::DURATION ? " (in nanoseconds)" : ""));
    }
    const auto count = whole ? std::llround(number) : 0;
    switch (kind)
    {
    case Kind::DURATION:
        return {kind, static_cast<double>(count), Format(Duration(count))};
    case Kind::DATA_RATE:
        return {
            kind, static_cast<double>(count), Format(DataRate{static_cast<std::uint64_t>(count)})};
    case Kind::BYTE_SIZE:
        return {
            kind, static_cast<double>(count), Format(ByteSize{static_cast<std::uint64_t>(count)})};
    case Kind::PACKETS:
        return {kind, static_cast<double>(count), std::to_string(count).append(PACKET_UNIT)};
    case Kind::RATE:
        return {kind, Rounded(number), FormatNumber(Rounded(number), RATE_UNIT)};
    case Kind::SHARE:
        return {kind, Rounded(number), Format(Share{Rounded(number)})};
    default:
        return {Kind::NUMBER, Rounded(number), NumberText(number)};
    }
}

std::string
KindName(Kind kind)
{
    switch (kind)
    {
    case Kind::NUMBER:
        return "a number";
    case Kind::DURATION:
        return "a duration";
    case Kind::DATA_RATE:
        return "a data rate";
    case Kind::BYTE_SIZE:
        return "a size";
    case Kind::RATE:
        return "a rate";
    case Kind::PACKETS:
        return "a number of packets";
    case Kind::SHARE:
        return "a percentage";
    case Kind::TRUTH:
        return "true or false";
    case Kind::TEXT:
        return "a string";
    default:
        return "a list or an object";
    }
}

nlohmann::json
CellOf(const PlanValue& value)
{
    constexpr double LARGEST_WHOLE = 9007199254740992; // 2^53
    if (!value.IsQuantity())
    {
        return value.text;
    }
    const double number = value.kind == Kind::DURATION ? value.number / 1e6 : value.number;
    if (number == std::floor(number) && std::abs(number) < LARGEST_WHOLE)
    {
        return static_cast<std::int64_t>(number);
    }
    return number;
}

std::string
ColumnName(std::string_view parameter, Kind kind)
{
    std::string name;
    for (const char c : parameter)
    {
        const auto byte = static_cast<unsigned char>(c);
        const bool plain = std::isalnum(byte) != 0 || byte >= 0x80; // letters of any script
        if (plain || !name.empty())
        {
            name += plain ? c : '_';
        }
    }
    if (name.empty() || std::isdigit(static_cast<unsigned char>(name[0])) != 0)
    {
        name.insert(0, "_");
    }
    return name + (kind == Kind::DURATION    ? "_ms"
                   : kind == Kind::DATA_RATE ? "_bps"
                   : kind == Kind::BYTE_SIZE ? "_bytes"
                   : kind == Kind::RATE      ? "_per_s"
                   : kind == Kind::PACKETS   ? "_packets"
                                             : "");
}

PlanValue
PlanRange::At(double u) const
{
    if (!values.empty())
    {
        return values[static_cast<std::size_t>(u * static_cast<double>(values.size()))];
    }
    if (whole) // see PlanRange::whole
    {
        const double span = high.number - low.number + 1;
        return MakeQuantity(low.kind, std::min(high.number, low.number + std::floor(u * span)));
    }
    return MakeQuantity(low.kind,
                        logarithmic ? low.number * std::pow(high.number / low.number, u)
                                    : low.number + u * (high.number - low.number),
                        step);
}

std::vector<PlanValue>
PlanRange::Spread(std::uint64_t count) const
{
    std::vector<PlanValue> all;
    for (std::uint64_t i = 0; i < count; ++i)
    {
        all.push_back(At(static_cast<double>(i) / static_cast<double>(count - 1)));
    }
    all.front() = low; // exactly as they were written
    all.back() = high;
    return all;
}

PlanRange
ReadRangeEnds(const PlanReader& reader, const std::string& key)
{
    PlanRange range;
    range.step = SettingStep(key);
    range.low = End(reader, "from");
    range.high = End(reader, "to");
    if (range.low.kind != range.high.kind)
    {
        reader.Fail("to",
                    "expected " + KindName(range.low.kind) + " as in \"from\", found " +
                        KindName(range.high.kind) + ": " + Found(reader.Get("to")));
    }
    if (!(range.low.number < range.high.number))
    {
        reader.Fail("to",
                    Mismatch("more than \"from\", which is " + range.low.text, range.high.text));
    }
    if (reader.Has("scale"))
    {
        const auto scale = reader.Text("scale");
        if (scale != "log" && scale != "linear")
        {
            reader.Fail("scale", Unknown("scale", scale, {"linear", "log"}));
        }
        range.logarithmic = scale == "log";
        if (range.logarithmic && range.low.number <= 0)
        {
            reader.Fail("from", Mismatch("more than 0 on a logarithmic scale", range.low.text));
        }
    }
    return range;
}

std::vector<PlanValue>
ReadValues(const PlanReader& reader, const std::string& key)
{
    const auto& json = reader.Get(key);
    if (json.is_array())
    {
        return ListedValues(reader, key);
    }
    if (!json.is_object())
    {
        reader.Fail(key,
                    Mismatch("a list of values, or {\"from\", \"to\", \"count\"}", Found(json)));
    }
    const auto object = reader.Object(key);
    object.Known({"from", "to", "count", "scale"});
    const auto range = ReadRangeEnds(object, key);
    return range.Spread(object.Count("count", 2, MOST_POINTS));
}

PlanRange
ReadRange(const PlanReader& reader, const std::string& key)
{
    const auto& json = reader.Get(key);
    if (json.is_array())
    {
        PlanRange range;
        range.values = ListedValues(reader, key);
        return range;
    }
    if (!json.is_object())
    {
        reader.Fail(key, Mismatch("{\"from\", \"to\"}, or a list of values", Found(json)));
    }
    const auto object = reader.Object(key);
    object.Known({"from", "to", "scale", "whole"});
    auto range = ReadRangeEnds(object, key);
    const bool canBeWhole = !range.logarithmic && range.low.kind == PlanValue::Kind::NUMBER &&
                            range.low.number == std::floor(range.low.number) &&
                            range.high.number == std::floor(range.high.number);
    range.whole = object.Has("whole") ? object.Truth("whole") : range.step == 1 && canBeWhole;
    if (range.whole && !canBeWhole)
    {
        object.Fail("whole", "expected whole numbers for \"from\" and \"to\", and a linear scale");
    }
    return range;
}

} // namespace etcdlab::study
