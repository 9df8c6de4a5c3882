// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/rtt/rtt-text.h"

#include "analysis/input/name-key.h"
#include "analysis/input/rtt/rtt-cells.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/regular-expression.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <set>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// What a text says about the direction of times.
struct DirectionWords
{
    bool roundTrip = false;
    bool oneWay = false;
    bool delay = false; //!< It could be either.
};

DirectionWords
DirectionWordsIn(const std::string& text)
{
    auto words = NameKey(text);
    std::erase_if(words, [](char c) { return c == ' ' || c == '_' || c == '-'; });
    const auto has = [&words](const char* word) { return words.find(word) != words.npos; };
    return {has("round") || has("rtt"),
            has("oneway") || has("1way") || words.starts_with("owd"),
            has("delay")};
}

/// Whether a heading is only the name of a count: "samples", "packets_sent".
bool
NamesCount(const std::string& heading)
{
    static const std::vector<std::string> counts = {"n",
                                                    "num",
                                                    "number",
                                                    "of",
                                                    "count",
                                                    "sample",
                                                    "samples",
                                                    "packet",
                                                    "packets",
                                                    "probes",
                                                    "sent",
                                                    "received"};
    const auto words = HeadingWords(NameKey(heading));
    return !words.empty() &&
           std::ranges::all_of(words, [](const auto& word) { return Contains(counts, word); });
}

/// What a title is about: "Egress cost" in "Egress cost (USD per TB)".
std::string
SubjectOfTitle(std::string title)
{
    for (const char* end : {"(", "[", " in ", " per ", " between "})
    {
        title.resize(std::min(title.size(), AsciiLower(title).find(end)));
    }
    return title;
}

/// Remove the lines up to a number from the front of `lines`, and return them.
std::span<const TableRow>
TakeLinesUpTo(std::span<const TableRow>& lines, std::size_t line)
{
    const std::span taken(lines.begin(),
                          std::ranges::upper_bound(lines, line, {}, &TableRow::line));
    lines = lines.subspan(taken.size());
    return taken;
}

/// What a header says about the times in a column. Above a list, a title with commas looks like a
/// header. So unless it has "from" and "to", all cells count that head no other values.
std::string
HeadingOfTimes(const RttPart& part, std::size_t column)
{
    if (!part.IsList() || !ColumnsOfPairs(part.header).empty())
    {
        return part.header.At(column);
    }
    std::vector<std::string> cells;
    for (std::size_t i = 0; i < part.header.cells.size(); ++i)
    {
        const auto& cell = part.header.cells[i];
        const auto hasValue = [i](const auto& row) { return IsTime(row.At(i)); };
        if (i == column || !(NamesOtherQuantity(cell) || std::ranges::any_of(part.rows, hasValue)))
        {
            cells.push_back(cell);
        }
    }
    return output::Join(cells, ", ");
}

std::vector<std::string>
WordsOfRttText(const std::string& text)
{
    auto key = NameKey(text);
    std::ranges::replace_if(
        key, [](char c) { return c == '|' || c == '>' || c == '='; }, ' ');
    return HeadingWords(key);
}

/// Whether a line has a site, a few numbers, and at most one other word, which may be a new site.
bool
HasSiteAndTime(const TableRow& row, const std::set<std::string>& siteWords)
{
    // More are no typing mistake: Azure's page repeats its tables as CSV, with 50 times in a line.
    constexpr std::size_t MAX_NUMBERS = 30;
    bool hasSite = false;
    std::size_t numbers = 0;
    std::size_t others = 0;
    for (const auto& word : WordsOfRttText(output::Join(row.cells, " ")))
    {
        if (siteWords.contains(word))
        {
            hasSite = hasSite || !IsTime(word);
        }
        else if (IsYear(word))
        {
            return false;
        }
        else if (IsTime(word))
        {
            ++numbers;
        }
        else if (!IsRttUnit(word))
        {
            ++others;
        }
    }
    return hasSite && numbers > 0 && numbers <= MAX_NUMBERS && others <= 1;
}

} // namespace

RttText::RttText(const RttLayout& layout, std::string label)
    : m_label(std::move(label)),
      m_notes(layout.text)
{
    std::size_t lastLine = 0;
    for (const auto& part : layout.parts)
    {
        for (const auto& row : part.rows)
        {
            lastLine = std::max(lastLine, row.line);
        }
    }
    m_unread = TakeLinesUpTo(m_notes, lastLine);
    m_noteUnit = UnitInLines(m_notes, 0);
    m_unit = m_noteUnit;
}

bool
RttText::ReadAbove(const RttPart& part, const TableRow& row, std::size_t column)
{
    const auto titles = TakeLinesUpTo(m_unread, row.line);
    if (titles.empty() && &row != &part.rows.front())
    {
        return false;
    }
    CheckQuantity(titles, part.header, column);
    ReadUnit(titles, part, column);
    CheckWords(part.header.line, HeadingOfTimes(part, column));
    for (const auto& title : titles)
    {
        CheckWords(title.line, output::Join(title.cells, ", "));
        std::ranges::for_each(title.cells, [this](const auto& cell) { ReadWords(cell); });
    }
    ReadWords(HeadingOfTimes(part, column));
    for (const auto& note : m_notes)
    {
        CheckWords(note.line, output::Join(note.cells, ", "));
        const auto words = DirectionWordsIn(output::Join(note.cells, " "));
        if (words.oneWay && !words.roundTrip && !m_isOneWay)
        {
            Fail(note.line,
                 "it is not clear whether the table has one-way delays: if it does, move this note "
                 "above it; otherwise remove the note");
        }
    }
    m_isFirstRow = false;
    return !std::ranges::all_of(titles, &TableRow::IsComment);
}

Duration
RttText::Unit() const
{
    return m_unit ? m_unit->unit : 1ms;
}

bool
RttText::IsOneWay() const
{
    return m_isOneWay;
}

const std::vector<std::string>&
RttText::Doubts() const
{
    return m_doubts;
}

void
RttText::Fail(std::size_t line, const std::string& message) const
{
    throw InputError(fmt::format("{}:{}", m_label, line), message);
}

void
RttText::CheckAgreement(const NamedUnit& first, const NamedUnit& second) const
{
    if (first.unit != second.unit)
    {
        Fail(second.line,
             fmt::format("expected one unit for the times, found {} here and {} in line {}",
                         Format(second.unit).substr(1),
                         Format(first.unit).substr(1),
                         first.line));
    }
}

std::optional<RttText::NamedUnit>
RttText::UnitInLines(std::span<const TableRow> lines, std::size_t column) const
{
    std::optional<NamedUnit> found;
    for (const auto& line : lines)
    {
        // In a row of units, the other columns of a list have their own.
        const bool isByColumn = HasOnlyUnits(line) && IsRttUnit(line.At(column));
        auto texts = line.cells;
        texts.push_back(output::Join(line.cells, ", ")); // Commas divide a sentence into cells.
        for (const auto& text : isByColumn ? std::vector{line.At(column)} : texts)
        {
            if (const auto unit = UnitIn(text))
            {
                const NamedUnit named{*unit, line.line};
                CheckAgreement(found.value_or(named), named);
                found = named;
            }
        }
    }
    return found;
}

void
RttText::CheckQuantity(std::span<const TableRow> titles,
                       const TableRow& header,
                       std::size_t column) const
{
    if (NamesOtherQuantity(header.At(column)) || NamesCount(header.At(column)))
    {
        throw RttCellError(
            m_label, header, column, "expected RTTs, found " + Quoted(header.At(column)));
    }
    // Text further above may be about anything.
    const auto nearest = std::find_if_not(titles.rbegin(), titles.rend(), HasOnlyUnits);
    if (nearest != titles.rend() &&
        (IsOtherQuantity(nearest->cells[0]) || IsOtherQuantity(SubjectOfTitle(nearest->cells[0]))))
    {
        Fail(nearest->line,
             "expected only RTTs, found a table of " + Quoted(nearest->cells[0]) + ": remove it");
    }
}

void
RttText::ReadUnit(std::span<const TableRow> titles, const RttPart& part, std::size_t column)
{
    const auto& heading = part.header.At(column);
    if (const auto unit = UnitIn(UnitIn(heading) ? heading : HeadingOfTimes(part, column)))
    {
        m_unit = {*unit, part.header.line};
    }
    else if (const auto titled = UnitInLines(titles, column))
    {
        if (!m_isFirstRow && !m_unit && titled->unit != Unit())
        {
            Fail(titled->line,
                 "it is not clear whether this unit applies to the rows above it or below it: name "
                 "the unit above each table");
        }
        m_unit = titled;
    }
    if (m_unit && m_noteUnit)
    {
        CheckAgreement(*m_unit, *m_noteUnit);
    }
}

void
RttText::CheckWords(std::size_t line, const std::string& text) const
{
    // Units in other scripts are not read. Brackets usually hold one.
    static const RegularExpression foreignUnit(
        R"([(\[][^ -~]{2}[^a-z]|мкс|секунд|, (нс|с|сек)$|秒|마이크로초)");
    static const RegularExpression milliseconds(R"([ (\[]мс|миллисек|毫秒|ミリ秒)");
    static const RegularExpression half(
        "(rtt|trip|time|latency|ping) ?/ ?2($|[^0-9])|(half|1/2|1\u20442)[ _-]?(of )?(the "
        ")?(rtt|round)");
    const auto key = NameKey(text);
    if (!m_unit && foreignUnit.Search(key) && !milliseconds.Search(key))
    {
        Fail(line, "expected a unit such as (ms) or (us), found " + Quoted(text));
    }
    if (half.Search(key))
    {
        Fail(line,
             "expected RTTs, found " + Quoted(text) +
                 ": if the times are half of an RTT, write \"one-way\" instead");
    }
}

void
RttText::ReadWords(const std::string& text)
{
    const auto doubt = [this](const std::string& message) {
        if (std::ranges::count(m_doubts, message) == 0)
        {
            m_doubts.push_back(message);
        }
    };
    if (const auto folded = UnitIn(NameKey(text)); folded && folded != UnitIn(text))
    {
        doubt("US in " + Quoted(text) + " is read as a country; for microseconds, write us");
    }
    const auto words = DirectionWordsIn(text);
    m_isOneWay = !words.roundTrip && (m_isOneWay || words.oneWay);
    if (m_isOneWay && words.oneWay)
    {
        doubt(Quoted(text) + " has one-way delays, so the RTTs are twice as long");
    }
    else if (words.oneWay || (words.delay && !words.roundTrip && !m_isOneWay))
    {
        doubt(Quoted(text) + " is read as RTTs; if these are one-way delays, call it one_way_ms");
    }
}

void
CheckTextHasNoRtts(const std::vector<TableRow>& text,
                   const std::vector<std::string>& sites,
                   const std::string& label)
{
    std::set<std::string> keys;
    std::set<std::string> words;
    for (const auto& site : sites)
    {
        keys.insert(NameKey(site));
        std::ranges::copy(WordsOfRttText(site), std::inserter(words, words.end()));
    }
    for (const auto& row : text)
    {
        const bool isPair = keys.contains(NameKey(row.At(0))) && keys.contains(NameKey(row.At(1)));
        if (!row.IsComment() && (isPair || HasSiteAndTime(row, words)))
        {
            throw InputError(
                fmt::format("{}:{}", label, row.line),
                Quoted(output::Join(row.cells, ",")) +
                    " looks like an RTT, but cannot be read: write it like the others, "
                    "or put # before it");
        }
    }
}

} // namespace etcdlab
