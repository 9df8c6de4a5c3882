// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/unit-words.h"

#include <algorithm>
#include <cctype>

namespace etcdlab
{

namespace
{

constexpr std::uint64_t KILO = 1'000;
constexpr std::uint64_t MEGA = 1'000'000;
constexpr std::uint64_t GIGA = 1'000'000'000;
constexpr std::uint64_t TERA = 1'000'000'000'000;
constexpr std::uint64_t BITS_PER_BYTE = 8;
constexpr std::uint64_t SECONDS_PER_MINUTE = 60;
constexpr std::uint64_t SECONDS_PER_HOUR = 3600;

std::vector<SpelledUnit>
BinaryPrefixes()
{
    return {{"Ki", 1ULL << 10}, {"Mi", 1ULL << 20}, {"Gi", 1ULL << 30}, {"Ti", 1ULL << 40}};
}

/// "(k|M|G)"
std::string
GroupOfNames(const std::vector<SpelledUnit>& units)
{
    std::string group;
    for (const auto& unit : units)
    {
        group += (group.empty() ? "(" : "|") + unit.name;
    }
    return group + ")";
}

/// Of several readings, the first counts. So a heading in capitals, "RATE_MBPS", means bits.
std::optional<double>
SizeInAnyCase(std::string_view word, const UnitSpellings& spellings)
{
    if (const auto size = spellings.SizeOf(word))
    {
        return static_cast<double>(*size);
    }
    const auto readings = spellings.ReadingsOf(word);
    if (readings.empty())
    {
        return std::nullopt;
    }
    return static_cast<double>(readings.front().size);
}

} // namespace

UnitSpellings::UnitSpellings(const std::vector<Family>& families)
{
    for (const auto& [prefixes, stems] : families)
    {
        for (const auto& prefix : prefixes)
        {
            for (const auto& stem : stems)
            {
                m_units.push_back({prefix.name + stem.name, prefix.size * stem.size});
            }
        }
        m_pattern += (m_pattern.empty() ? "(" : "|") + GroupOfNames(prefixes) + GroupOfNames(stems);
    }
    m_pattern += ")";
}

std::optional<std::uint64_t>
UnitSpellings::SizeOf(std::string_view name) const
{
    const auto unit = std::ranges::find(m_units, name, &SpelledUnit::name);
    return unit == m_units.end() ? std::nullopt : std::optional(unit->size);
}

std::vector<SpelledUnit>
UnitSpellings::ReadingsOf(std::string_view name) const
{
    const auto lower = AsciiLower(name);
    const auto binary = BinaryPrefixes();
    std::vector<SpelledUnit> readings;
    for (const auto& unit : m_units)
    {
        const auto own = AsciiLower(unit.name);
        const bool isBinary = std::ranges::any_of(binary, [&unit](const SpelledUnit& prefix) {
            return unit.name.starts_with(prefix.name);
        });
        const bool matches = own == lower || (isBinary && own[0] + own.substr(2) == lower);
        if (matches && std::ranges::count(readings, unit.size, &SpelledUnit::size) == 0)
        {
            readings.push_back(unit);
        }
    }
    return readings;
}

const UnitSpellings&
TimeSpellings()
{
    // Go's time.ParseDuration takes both the micro sign and the Greek letter.
    static const UnitSpellings spellings(
        {{.prefixes =
              {{"n"}, {"u", KILO}, {"\u00b5", KILO}, {"\u03bc", KILO}, {"m", MEGA}, {"", GIGA}},
          .stems = {{"s"}, {"sec"}, {"secs"}}},
         {.prefixes = {{"nano"}, {"micro", KILO}, {"milli", MEGA}, {"", GIGA}},
          .stems = {{"second"}, {"seconds"}}},
         {.prefixes = {{"", GIGA * SECONDS_PER_MINUTE}},
          .stems = {{"m"}, {"min"}, {"mins"}, {"minute"}, {"minutes"}}},
         {.prefixes = {{"", GIGA * SECONDS_PER_HOUR}},
          .stems = {{"h"}, {"hr"}, {"hrs"}, {"hour"}, {"hours"}}}});
    return spellings;
}

const UnitSpellings&
RateSpellings()
{
    // "mb/s" is missing on purpose: people write it for both bits and bytes.
    static const UnitSpellings spellings(
        {{.prefixes = {{""}, {"k", KILO}, {"K", KILO}, {"M", MEGA}, {"G", GIGA}, {"T", TERA}},
          .stems = {{"b/s"}}},
         {.prefixes = {{""},
                       {"k", KILO},
                       {"K", KILO},
                       {"M", MEGA},
                       {"m", MEGA},
                       {"G", GIGA},
                       {"g", GIGA},
                       {"T", TERA},
                       {"t", TERA}},
          .stems = {{"bps"},
                    {"bit"},
                    {"bits"},
                    {"bit/s"},
                    {"bits/s"},
                    {"bits/sec"},
                    {"Bps", BITS_PER_BYTE},
                    {"B/s", BITS_PER_BYTE},
                    {"byte/s", BITS_PER_BYTE},
                    {"bytes/s", BITS_PER_BYTE}}},
         {.prefixes = BinaryPrefixes(), .stems = {{"B/s", BITS_PER_BYTE}}}});
    return spellings;
}

const UnitSpellings&
SizeSpellings()
{
    // Kubernetes writes a prefix alone.
    static const UnitSpellings spellings(
        {{.prefixes = {{""}}, .stems = {{"B"}, {"byte"}, {"bytes"}}},
         {.prefixes = {{"k", KILO}, {"M", MEGA}, {"G", GIGA}, {"T", TERA}}, .stems = {{"B"}, {""}}},
         {.prefixes = BinaryPrefixes(), .stems = {{"B"}, {""}}}});
    return spellings;
}

std::optional<double>
TimeUnitOf(std::string_view word)
{
    return SizeInAnyCase(word, TimeSpellings());
}

std::optional<double>
RateUnitOf(std::string_view word)
{
    return SizeInAnyCase(word, RateSpellings());
}

std::optional<double>
ShareUnitOf(std::string_view word)
{
    const auto lower = AsciiLower(word);
    if (lower == "%" || lower == "percent" || lower == "pct")
    {
        return 0.01;
    }
    return lower == "fraction" ? std::optional(1.0) : std::nullopt;
}

std::vector<std::string>
HeadingWords(std::string_view heading)
{
    std::vector<std::string> words(1);
    for (const char c : heading)
    {
        const bool separates =
            std::string_view(" \t_-.,:;()[]#*").find(c) != std::string_view::npos;
        if (separates || c == '%')
        {
            words.emplace_back();
        }
        words.back().append(separates ? 0 : 1, c);
    }
    std::erase(words, "");
    return words;
}

std::string
AsciiLower(std::string_view text)
{
    std::string lower(text);
    std::ranges::transform(lower, lower.begin(), [](unsigned char c) { return std::tolower(c); });
    return lower;
}

} // namespace etcdlab
