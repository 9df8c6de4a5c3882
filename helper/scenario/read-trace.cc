// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-trace.h"

#include "helper/scenario/document.h"
#include "model/base/table-numbers.h"
#include "model/base/table.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <map>
#include <optional>

namespace etcdlab
{

namespace
{

/// More than a day at one row per second. A scenario and its results contain the whole trace.
constexpr std::size_t MOST_TRACE_ROWS = 100'000;
/// In nanoseconds. A later time in the first row is a Unix timestamp.
constexpr double LONGEST_TRACE = 30 * 86400e9;

enum TraceQuantity : std::uint8_t
{
    TRACE_TIME,
    TRACE_RTT,
    TRACE_LOSS,
    TRACE_RATE
};

struct QuantityOfTrace
{
    std::vector<std::string> names;      //!< Of its column. The first is the usual one.
    std::map<std::string, double> units; //!< In nanoseconds, as a fraction, or in bit/s.
    const char* unit;                    //!< An example.
    double most;                         //!< As for a link's own settings.
    const char* range;
};

const std::array<QuantityOfTrace, 4>&
QuantitiesOfTrace()
{
    static const std::map<std::string, double> times = {{"ns", 1},
                                                        {"us", 1e3},
                                                        {"µs", 1e3},
                                                        {"ms", 1e6},
                                                        {"s", 1e9},
                                                        {"sec", 1e9},
                                                        {"m", 60e9},
                                                        {"min", 60e9},
                                                        {"h", 3600e9}};
    static const std::map<std::string, double> rates = {{"bps", 1},
                                                        {"kbps", 1e3},
                                                        {"mbps", 1e6},
                                                        {"gbps", 1e9},
                                                        {"tbps", 1e12},
                                                        {"bit/s", 1},
                                                        {"kbit/s", 1e3},
                                                        {"mbit/s", 1e6},
                                                        {"gbit/s", 1e9}};
    static const std::array<QuantityOfTrace, 4> all = {
        {{{"time", "t", "timestamp"}, times, "s", 1e19, "0 s or more"},
         {{"rtt"}, times, "ms", 120e9, "0 to 120 s"},
         {{"loss"}, {{"%", 0.01}, {"percent", 0.01}, {"pct", 0.01}}, "percent", 1, "0 to 100 %"},
         {{"rate", "bandwidth"}, rates, "Mbps", 1e13, "0, or 1 kbit/s to 10 Tbit/s"}}};
    return all;
}

/// In lower case, and without blanks, underscores and brackets around it.
std::string
BareWord(std::string text)
{
    constexpr const char* AROUND = " _()[]";
    text.erase(text.find_last_not_of(AROUND) + 1);
    text.erase(0, text.find_first_not_of(AROUND));
    std::ranges::transform(text, text.begin(), [](unsigned char c) { return std::tolower(c); });
    return text;
}

/// A spreadsheet's error, such as #N/A or #DIV/0!, is no comment.
bool
IsComment(const std::string& firstCell)
{
    return firstCell.starts_with('#') && firstCell != "#N/A" &&
           (firstCell.find(' ') != std::string::npos ||
            !(firstCell.ends_with('!') || firstCell.ends_with('?')));
}

class TraceReader
{
  public:
    explicit TraceReader(std::string label)
        : m_label(std::move(label))
    {
    }

    LinkTrace Read(std::string_view text)
    {
        for (const auto& row : ReadTable(text, m_label))
        {
            m_line = row.line;
            const bool isTitle =
                m_header.empty() && std::ranges::count(row.cells, "") + 1 >= std::ssize(row.cells);
            if (!isTitle && !IsComment(row.At(0)) && row.cells != m_header)
            {
                m_header.empty() ? ReadHeader(row) : ReadStep(row);
            }
        }
        m_decimals.CheckDoubts(m_label);
        if (m_trace.empty())
        {
            throw InputError(m_label,
                             Mismatch("a header such as time_s,rtt_ms,loss_percent,rate_mbps and "
                                      "rows below it",
                                      m_header.empty() ? "no header" : "no rows"));
        }
        return std::move(m_trace);
    }

  private:
    struct Column
    {
        std::size_t place;
        std::string unit; //!< From the header; may be empty.
    };

    void ReadHeader(const TableRow& row)
    {
        m_header = row.cells;
        const auto& all = QuantitiesOfTrace();
        for (std::size_t place = 0; place < m_header.size(); ++place)
        {
            const auto cell = BareWord(m_header[place]);
            const auto name = cell.substr(0, cell.find_first_of(" _([%"));
            const auto* quantity = std::ranges::find_if(all, [&name](const auto& each) {
                return std::ranges::count(each.names, name) > 0;
            });
            if (cell.empty())
            {
                continue; // the index of a data frame, or a separator at the end
            }
            if (quantity == all.end())
            {
                m_otherColumns.push_back(place);
                continue;
            }
            auto& column = m_columns.at(static_cast<std::size_t>(quantity - all.begin()));
            if (column)
            {
                Fail("the column " + quantity->names.front() + " is given twice");
            }
            column = Column{place, BareWord(cell.substr(name.size()))};
        }
        if (!m_columns[TRACE_TIME])
        {
            Fail(Mismatch("a column time, such as time_s", "none"));
        }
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
        const auto digits = cell.substr(0, cell.find_last_of("0123456789") + 1);
        const auto number = m_decimals.Read(digits, m_line);
        if (!number)
        {
            Fail(name + ": expected a number, " + FoundForNumber(cell));
        }
        const auto own = BareWord(cell.substr(digits.size()));
        const auto& unit = own.empty() ? column->unit : own;
        const auto factor = quantity.units.find(unit);
        if (factor == quantity.units.end() && *number != 0)
        {
            Fail(Mismatch("a unit in the header or the cell, as in " + name + "_" + quantity.unit,
                          unit.empty() ? Quoted(cell) + " without one"
                                       : "the unit " + Quoted(unit)));
        }
        const double value = *number == 0 ? 0 : *number * factor->second;
        if (!(value >= 0 && value <= quantity.most) ||
            (which == TRACE_RATE && value > 0 && value < 1e3))
        {
            Fail(name + ": " + Mismatch(quantity.range, Quoted(cell)).reason);
        }
        return value;
    }

    void ReadStep(const TableRow& row)
    {
        const auto filled = [](const std::string& cell) { return !cell.empty(); };
        if (row.cells.size() > m_header.size() &&
            std::any_of(row.cells.begin() + std::ssize(m_header), row.cells.end(), filled))
        {
            Fail(Mismatch(std::to_string(m_header.size()) + " cells",
                          std::to_string(row.cells.size())));
        }
        // Remarks are harmless, but a column of numbers may be a misspelled quantity.
        for (const auto place : m_otherColumns)
        {
            if (std::isdigit(static_cast<unsigned char>(row.At(place)[0])) != 0)
            {
                Fail(Mismatch("numbers only in the columns time, rtt, loss and rate",
                              "one in " + Quoted(m_header[place])));
            }
        }
        if (m_trace.size() == MOST_TRACE_ROWS)
        {
            Fail(Mismatch("at most " + std::to_string(MOST_TRACE_ROWS) + " rows", "more"));
        }
        const auto at = TimeOf(row);
        if (const auto rtt = ValueOf(TRACE_RTT, row))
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
            if (m_isOut && !m_change.loss)
            {
                m_change.loss = Share{0}; // which ends the outage
            }
        }
        m_trace.push_back({at, m_change});
        m_trace.back().change.loss = m_isOut ? Share{1} : m_change.loss;
    }

    Duration TimeOf(const TableRow& row)
    {
        const auto time = ValueOf(TRACE_TIME, row);
        const auto found = Quoted(row.At(m_columns[TRACE_TIME].value_or(Column()).place));
        if (!time)
        {
            Fail(Mismatch("a time", "an empty cell"));
        }
        if (m_trace.empty() && *time > LONGEST_TRACE)
        {
            m_origin = *time;
        }
        if (std::abs(*time - m_origin) > LONGEST_TRACE)
        {
            Fail(Mismatch("a time within 30 days of the trace's start", found));
        }
        const auto at = std::chrono::microseconds(std::llround((*time - m_origin) / 1e3));
        if (!m_trace.empty() && at <= m_trace.back().at)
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
    std::size_t m_line = 0;
    std::vector<std::string> m_header;
    std::array<std::optional<Column>, 4> m_columns; //!< By TraceQuantity.
    std::vector<std::size_t> m_otherColumns;
    TableDecimals m_decimals;
    double m_origin = 0;
    LinkChange m_change; //!< The last value of each column.
    bool m_isOut = false;
    LinkTrace m_trace;
};

} // namespace

LinkTrace
ReadTrace(std::string_view text, const std::string& label)
{
    return TraceReader(label).Read(text);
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
