// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-trace.h"

#include "helper/scenario/document.h"
#include "helper/scenario/trace-cells.h"
#include "model/base/contains.h"
#include "model/base/table-numbers.h"
#include "model/base/table.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <optional>
#include <set>
#include <sstream>

namespace etcdlab
{

namespace
{

/// More than a day at one row per second. A scenario and its results contain the whole trace.
constexpr std::size_t MOST_TRACE_ROWS = 100'000;
/// In nanoseconds. A later time in the first row is a Unix timestamp.
constexpr double LONGEST_TRACE = 30 * 86400e9;

constexpr const char* HOW_TO_CHOOSE =
    R"(; the link's trace_columns chooses columns by name or number, and their units, as in "time=1 s, rtt=ping ms")";

enum TraceQuantity : std::uint8_t
{
    TRACE_TIME,
    TRACE_RTT,
    TRACE_LOSS,
    TRACE_RATE
};

struct QuantityOfTrace
{
    std::vector<std::string> names; //!< Of its column. The first is the usual one.
    std::optional<double> (*unitOf)(
        std::string_view); //!< In nanoseconds, as a fraction, or in bit/s.
    const char* unit;      //!< An example.
    double most;           //!< As for a link's own settings.
    const char* range;
};

const std::array<QuantityOfTrace, 4>&
QuantitiesOfTrace()
{
    static const std::array<QuantityOfTrace, 4> all = {
        {{{"time", "t", "timestamp", "ts", "datetime"}, TimeUnitOf, "s", 1e19, "0 s or more"},
         {{"rtt"}, TimeUnitOf, "ms", 120e9, "0 to 120 s"},
         {{"loss", "lost"}, ShareUnitOf, "percent", 1, "0 to 100 %"},
         {{"rate", "bandwidth"}, RateUnitOf, "Mbps", 1e13, "0, or 1 kbit/s to 10 Tbit/s"}}};
    return all;
}

/// Without blanks, underscores and brackets around it.
std::string
BareWord(std::string text)
{
    constexpr const char* AROUND = " _()[]";
    text.erase(text.find_last_not_of(AROUND) + 1);
    text.erase(0, text.find_first_not_of(AROUND));
    return text;
}

/// Whether a heading names only its quantity and a unit, unlike "rtt_stddev_ms" or "rtt_min".
bool
NamesOnly(const QuantityOfTrace& quantity, const std::string& heading)
{
    static const std::vector<std::string> neutral = {
        "avg",      "average", "mean",   "median",   "p50",     "in",      "value",
        "measured", "link",    "ping",   "packet",   "packets", "rate",    "ratio",
        "up",       "down",    "uplink", "downlink", "upload",  "download"};
    return std::ranges::all_of(HeadingWords(AsciiLower(heading)), [&quantity](const auto& word) {
        const bool isUnit = word != "min" && quantity.unitOf(word);
        return isUnit || Contains(quantity.names, word) || Contains(neutral, word);
    });
}

/// Whether a row is a single cell that is no value.
bool
IsTraceTitle(const TableRow& row)
{
    const auto& first = row.At(0);
    return std::ranges::count(row.cells, "") + 1 >= std::ssize(row.cells) &&
           !TableDecimals().Read(first, row.line) && !DateAndTimeIn(first) && !ClockTimeIn(first);
}

/// Whether a title or a comment says that times are in another unit than milliseconds.
bool
NamesOtherTimeUnit(const TableRow& row)
{
    const auto words = HeadingWords(Joined(row.cells));
    bool namesOther = false;
    for (std::size_t i = 1; i < words.size(); ++i)
    {
        const auto unit = TimeUnitOf(words[i]);
        if (unit == TimeUnitOf("ms"))
        {
            return false;
        }
        namesOther = namesOther || (unit && words[i] != "US" &&
                                    Contains({"in", "rtt"}, AsciiLower(words[i - 1])));
    }
    return namesOther;
}

class TraceReader
{
  public:
    TraceReader(std::string label, std::string chosen)
        : m_label(std::move(label)),
          m_chosen(std::move(chosen))
    {
    }

    LinkTrace Read(std::string_view text)
    {
        std::optional<std::size_t> otherUnitLine;
        for (const auto& row : ReadTable(text, m_label))
        {
            m_line = row.line;
            if (row.IsComment() || (m_header.empty() && IsTraceTitle(row)))
            {
                if (NamesOtherTimeUnit(row))
                {
                    otherUnitLine = row.line;
                }
            }
            else if (row.cells != m_header)
            {
                m_header.empty() ? ReadHeader(row) : ReadStep(row);
            }
        }
        if (m_isRttUnitImplied && otherUnitLine)
        {
            m_line = *otherUnitLine;
            Fail("this line names a unit, but the column rtt has none: put the unit in "
                 "the header, as in rtt_us");
        }
        m_decimals.CheckDoubts(m_label, SeparatorOfTable(text, m_label));
        if (m_trace.empty())
        {
            throw InputError(m_label,
                             Mismatch("a header such as time_s,rtt_ms,loss_percent,rate_mbps and "
                                      "rows below it",
                                      m_header.empty() ? "no header" : "no rows"));
        }
        return std::move(m_trace);
    }

    const std::set<std::string>& Notes() const
    {
        return m_notes;
    }

  private:
    struct Column
    {
        std::size_t place;
        std::string unit; //!< From the header; may be empty.
    };

    /// The last word of a heading, if it has several.
    static std::string LastWordOf(const std::string& heading)
    {
        const auto words = HeadingWords(heading);
        return words.size() > 1 ? words.back() : "";
    }

    /// @param choice "rtt=ping avg" or "rtt=ping avg ms". A column's number may stand for its name
    void Choose(const std::string& choice)
    {
        const auto& all = QuantitiesOfTrace();
        const auto equals = choice.find('=');
        const auto* quantity =
            std::ranges::find(all, BareWord(choice.substr(0, equals)), [](const auto& each) {
                return each.names.front();
            });
        const auto given = BareWord(choice.substr(equals + 1));
        for (const auto end : {given.size(), std::min(given.rfind(' '), given.size())})
        {
            for (std::size_t place = 0; place < m_header.size() && quantity != all.end(); ++place)
            {
                if (Contains({BareWord(m_header[place]), std::to_string(place + 1)},
                             BareWord(given.substr(0, end))))
                {
                    const auto named = LastWordOf(m_header[place]);
                    m_columns.at(quantity - all.begin()) =
                        Column{place,
                               end == given.size() && quantity->unitOf(named)
                                   ? named
                                   : BareWord(given.substr(end))};
                    return;
                }
            }
        }
        Fail("trace_columns: " +
             Mismatch("time, rtt, loss or rate, \"=\", and one of the columns " + Joined(m_header),
                      Quoted(choice))
                 .reason);
    }

    bool IsUsed(std::size_t place) const
    {
        return std::ranges::any_of(
            m_columns, [place](const auto& each) { return each && each->place == place; });
    }

    /// Find the column of a quantity by its heading.
    void Find(const QuantityOfTrace& quantity, std::optional<Column>& column) const
    {
        const auto& name = quantity.names.front();
        std::string unclear;
        for (std::size_t place = 0; place < m_header.size(); ++place)
        {
            const auto words = HeadingWords(AsciiLower(m_header[place]));
            if (words.empty() || !Contains(quantity.names, words.front()) || IsUsed(place))
            {
                continue;
            }
            // Times must ascend, so a wrong column of times does not go unnoticed.
            if (name != "time" && !NamesOnly(quantity, m_header[place]))
            {
                unclear = m_header[place];
                continue;
            }
            if (column)
            {
                Fail("the column " + name + " is given twice" + HOW_TO_CHOOSE);
            }
            column = Column{place, LastWordOf(m_header[place])};
        }
        if (!column && !unclear.empty())
        {
            Fail(Mismatch("a heading such as " + name + "_" + quantity.unit,
                          Quoted(unclear) + ", which may be another quantity" + HOW_TO_CHOOSE));
        }
    }

    void ReadHeader(const TableRow& row)
    {
        m_header = row.cells;
        std::istringstream choices(m_chosen);
        for (std::string choice; std::getline(choices, choice, ',');)
        {
            Choose(choice);
        }
        for (std::size_t i = 0; i < m_columns.size(); ++i)
        {
            if (!m_columns.at(i))
            {
                Find(QuantitiesOfTrace().at(i), m_columns.at(i));
            }
        }
        if (!m_columns[TRACE_TIME])
        {
            Fail(Mismatch("a column time, such as time_s", std::string("none") + HOW_TO_CHOOSE));
        }
        std::vector<std::string> unused;
        for (std::size_t place = 0; place < m_header.size(); ++place)
        {
            // An empty heading is the index of a data frame, or follows a separator at the end.
            unused.insert(
                unused.end(), IsUsed(place) || m_header[place].empty() ? 0 : 1, m_header[place]);
        }
        if (!unused.empty() && !m_columns[TRACE_RTT] && !m_columns[TRACE_LOSS] &&
            !m_columns[TRACE_RATE])
        {
            Fail(Mismatch("a column rtt, loss or rate", Joined(unused) + HOW_TO_CHOOSE));
        }
        if (std::isdigit(static_cast<unsigned char>(CellOf(TRACE_TIME, row)[0])) != 0)
        {
            ReadStep(row); // there is no header, and the columns were chosen by number
        }
        else if (!unused.empty())
        {
            m_notes.insert("these columns are not used: " + Joined(unused));
        }
    }

    std::string CellOf(TraceQuantity which, const TableRow& row) const
    {
        const auto& column = m_columns.at(which);
        return column ? row.At(column->place) : "";
    }

    /// For a number that has no unit, neither in its cell nor in its heading.
    std::optional<double> ImpliedUnit(TraceQuantity which, double number)
    {
        if (which == TRACE_RTT)
        {
            m_isRttUnitImplied = true;
            m_notes.insert("rtt has no unit, and is read as milliseconds (see trace_columns)");
            return TimeUnitOf("ms");
        }
        return which == TRACE_TIME ? UnitOfUnixTime(number) : std::nullopt;
    }

    /// In the base unit. Nothing for an empty cell or a missing column.
    std::optional<double> ValueOf(TraceQuantity which, const TableRow& row)
    {
        const auto& column = m_columns.at(which);
        if (!column || row.At(column->place).empty())
        {
            return std::nullopt;
        }
        const auto& quantity = QuantitiesOfTrace().at(which);
        const auto& name = quantity.names.front();
        const auto& cell = row.At(column->place);
        if (which != TRACE_TIME && IsUnmeasured(cell))
        {
            m_notes.insert("where " + name + " is " + cell + ", the previous value is kept");
            return std::nullopt;
        }
        // irtt has "true_up" and "true_down" too.
        if (const auto word = AsciiLower(cell);
            which == TRACE_LOSS && (word.starts_with("true") || word == "false"))
        {
            return word == "false" ? 0 : 1;
        }
        const auto digits = cell.substr(0, cell.find_last_of("0123456789") + 1);
        const auto number = m_decimals.Read(digits, m_line);
        if (!number)
        {
            Fail(name + ": expected a number, " + FoundForNumber(cell) +
                 (which == TRACE_TIME
                      ? " (a date must begin with its year, and a clock time is hh:mm:ss)"
                      : ""));
        }
        const auto own = BareWord(cell.substr(digits.size()));
        const auto& unit = own.empty() ? column->unit : own;
        const auto factor =
            unit.empty() && *number != 0 ? ImpliedUnit(which, *number) : quantity.unitOf(unit);
        if (!factor && *number != 0)
        {
            Fail(Mismatch(
                "a unit in the header or the cell, as in " + name + "_" + quantity.unit,
                (unit.empty() ? Quoted(cell) + " without one" : "the unit " + Quoted(unit)) +
                    HOW_TO_CHOOSE));
        }
        const double value = *number * factor.value_or(0);
        if (!(value >= 0 && value <= quantity.most) ||
            (which == TRACE_RATE && value > 0 && value < 1e3))
        {
            Fail(name + ": " + Mismatch(quantity.range, Quoted(cell)).reason);
        }
        return value;
    }

    /// Only the first column may have values without a heading: the row numbers of a data frame.
    void CheckHeadings(const TableRow& row) const
    {
        for (std::size_t place = 1; place < row.cells.size(); ++place)
        {
            if (row.cells[place].empty() || IsUsed(place))
            {
                continue;
            }
            if (place >= m_header.size())
            {
                Fail(Mismatch(std::to_string(m_header.size()) + " cells",
                              std::to_string(row.cells.size())));
            }
            if (m_header[place].empty())
            {
                Fail(Mismatch("a heading above " + Quoted(row.cells[place]), "none"));
            }
        }
    }

    void ReadStep(const TableRow& row)
    {
        CheckHeadings(row);
        if (m_trace.size() == MOST_TRACE_ROWS)
        {
            Fail(Mismatch("at most " + std::to_string(MOST_TRACE_ROWS) + " rows", "more"));
        }
        const auto at = TimeOf(row);
        const bool isLost = IsLostProbe(CellOf(TRACE_RTT, row));
        if (isLost)
        {
            m_notes.insert("a lost probe is an outage until the next row");
        }
        else if (const auto rtt = ValueOf(TRACE_RTT, row))
        {
            m_change.delay = Duration(std::llround(*rtt / 2));
        }
        if (const auto loss = ValueOf(TRACE_LOSS, row))
        {
            m_change.loss = Share{std::round(*loss * 1e9) / 1e9};
        }
        if (const auto rate = ValueOf(TRACE_RATE, row))
        {
            m_isOut = *rate == 0;
            m_change.rate =
                m_isOut ? m_change.rate : DataRate{static_cast<std::uint64_t>(std::llround(*rate))};
        }
        if ((m_isOut || isLost) && !m_change.loss)
        {
            m_change.loss = Share{0}; // which ends the outage
        }
        if (!m_trace.empty() && at == m_trace.back().at)
        {
            m_notes.insert("of rows with the same time, only the last is used");
            m_trace.pop_back();
        }
        m_trace.push_back({at, m_change});
        m_trace.back().change.loss = m_isOut || isLost ? Share{1} : m_change.loss;
    }

    /// A clock time that is more than half a day before the previous one is after midnight.
    double WithDays(double clockTime) const
    {
        constexpr double DAY_NS = 86400e9;
        if (m_trace.empty())
        {
            return clockTime;
        }
        const double previous = m_origin + static_cast<double>(m_trace.back().at.count());
        const double days = std::ceil((previous - DAY_NS / 2 - clockTime) / DAY_NS);
        return clockTime + std::max(days, 0.0) * DAY_NS;
    }

    Duration TimeOf(const TableRow& row)
    {
        const auto clockTime = ClockTimeIn(CellOf(TRACE_TIME, row));
        const auto date = clockTime ? WithDays(*clockTime) : DateAndTimeIn(CellOf(TRACE_TIME, row));
        const auto time = date ? date : ValueOf(TRACE_TIME, row);
        const auto found = Quoted(CellOf(TRACE_TIME, row));
        if (!time)
        {
            Fail(Mismatch("a time", "an empty cell"));
        }
        if (m_trace.empty() && (clockTime || *time > LONGEST_TRACE))
        {
            m_origin = *time;
        }
        if (std::abs(*time - m_origin) > LONGEST_TRACE)
        {
            Fail(Mismatch("a time within 30 days of the trace's start", found));
        }
        const auto at = std::chrono::microseconds(std::llround((*time - m_origin) / 1e3));
        if (!m_trace.empty() && at < m_trace.back().at)
        {
            Fail(Mismatch("a later time than in the previous row", found));
        }
        return at;
    }

    [[noreturn]] void Fail(const InputProblem& problem) const
    {
        throw InputError(m_label + ":" + std::to_string(m_line), problem);
    }

    std::string m_label;
    std::string m_chosen; //!< `trace_columns`
    std::set<std::string> m_notes;
    std::size_t m_line = 0;
    std::vector<std::string> m_header;
    std::array<std::optional<Column>, 4> m_columns; //!< By TraceQuantity.
    TableDecimals m_decimals;
    bool m_isRttUnitImplied = false;
    double m_origin = 0;
    LinkChange m_change; //!< The last value of each column.
    bool m_isOut = false;
    LinkTrace m_trace;
};

} // namespace

LinkTrace
ReadTrace(std::string_view text, const std::string& label)
{
    return TraceReader(label, "").Read(text);
}

LinkTrace
ReadTraceColumns(std::string_view text,
                 const std::string& label,
                 const std::string& columns,
                 std::set<std::string>& notes)
{
    TraceReader reader(label, columns);
    auto trace = reader.Read(text);
    notes = reader.Notes();
    return trace;
}

std::string
TraceText(const LinkTrace& trace)
{
    std::string text = "time,rtt,loss,rate\n";
    for (const auto& [at, change] : trace)
    {
        text += Format(at) + "," + (change.delay ? Format(2 * *change.delay) : "") + "," +
                (change.loss ? Format(*change.loss) : "") + "," +
                (change.rate ? Format(*change.rate) : "") + "\n";
    }
    return text;
}

} // namespace etcdlab
