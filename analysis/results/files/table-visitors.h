// SPDX-License-Identifier: GPL-2.0-only
// Writes, reads and lists the columns that a table describes.
//
// A description takes a visitor and a row. It calls Field for each column that is a field of the
// row, and Derived for one that follows from others. A file may lack the column of an optional field.
#pragma once

#include "analysis/results/result-key.h"
#include "model/base/csv-rows.h"
#include "model/base/file.h"
#include "model/base/from-chars.h"
#include "model/base/symbol.h"
#include "model/base/table-numbers.h"
#include "model/base/table.h"

#include <cmath>
#include <limits>
#include <type_traits>
#include <utility>

namespace etcdlab
{

struct ColumnLister
{
    std::vector<ListedKey> columns;
    std::vector<std::string> read;   //!< the names of fields
    std::vector<std::string> needed; //!< those that are not optional

    template <class T>
    void Field(const ResultKey& key, const T& field)
    {
        Field(key, std::optional(field));
        needed.emplace_back(key.name);
    }

    template <class T>
    void Field(const ResultKey& key, const std::optional<T>&)
    {
        Derived(key, T{});
        read.emplace_back(key.name);
    }

    template <class T>
    void Derived(const ResultKey& key, const T&)
    {
        const bool isText = std::is_convertible_v<T, std::string_view>;
        columns.push_back({{std::string(key.name)}, key.unit, key.meaning, key.kind, isText});
    }
};

struct ColumnWriter
{
    CsvRows rows;

    template <class T>
    void Field(const ResultKey& key, const T& field)
    {
        if constexpr (std::is_same_v<T, Duration>)
        {
            key.unit == "s" ? rows.AddSeconds(field) : rows.Add(field);
        }
        else if constexpr (std::is_same_v<T, bool>)
        {
            rows.Add(field ? 1 : 0);
        }
        else
        {
            rows.Add(field);
        }
    }

    template <class T>
    void Field(const ResultKey& key, const std::optional<T>& field)
    {
        field ? Field(key, *field) : Field(key, std::string_view(""));
    }

    void Derived(const ResultKey& key, const auto& value)
    {
        Field(key, value);
    }
};

/// Reads one row.
struct ColumnReader
{
    const TableRow& row; //!< has a cell for each field
    TableDecimals& decimals;
    const std::filesystem::path& origin;
    std::size_t place = 0; //!< of the next field's cell

    void Field(const ResultKey&, std::string& field)
    {
        field = row.At(place++);
    }

    void Field(const ResultKey&, Symbol& field)
    {
        field = row.At(place++);
    }

    void Field(const ResultKey& key, Duration& field)
    {
        const double nanoseconds = key.unit == "s" ? 1e9 : 1e6;
        constexpr double LONGEST = 4e18; // the difference of two times fits a Duration, too
        const auto& cell = row.At(place++);
        const auto time = decimals.Read(cell, row.line);
        if (!time || std::abs(*time) > LONGEST / nanoseconds)
        {
            Fail(key, "a time", cell);
        }
        field = Duration(std::llround(*time * nanoseconds));
    }

    void Field(const ResultKey& key, bool& field)
    {
        field = Count(key, 1U, "0 or 1") == 1;
    }

    template <std::integral T>
    void Field(const ResultKey& key, T& field)
    {
        field = Count(key, std::numeric_limits<T>::max(), "a count");
    }

    template <class T>
    void Field(const ResultKey& key, std::optional<T>& field)
    {
        if (row.At(place).empty())
        {
            ++place;
            return;
        }
        Field(key, field.emplace());
    }

    void Derived(const ResultKey&, const auto&) {}

    template <class T>
    T Count(const ResultKey& key, T most, const char* expected)
    {
        const auto& cell = row.At(place++);
        auto value = NumberFromText<std::uint64_t>(cell); // exact beyond 2^53, too
        if (!value)
        {
            const auto whole = WholeNumberOfCell(cell).value_or(-1);
            if (whole < 0)
            {
                Fail(key, expected, cell);
            }
            value = static_cast<std::uint64_t>(whole);
        }
        if (std::cmp_greater(*value, most))
        {
            Fail(key, expected, cell);
        }
        return static_cast<T>(*value);
    }

    [[noreturn]] void Fail(const ResultKey& key,
                           const char* expected,
                           const std::string& cell) const
    {
        throw FileError(origin.string() + ":" + std::to_string(row.line),
                        std::string(key.name) + ": expected " + expected + ", " +
                            FoundForNumber(cell));
    }
};

template <class Record>
ColumnLister
ListColumns(const auto& describe)
{
    ColumnLister lister;
    const Record record{};
    describe(lister, record);
    return lister;
}

/// A writer that has written the header.
template <class Record>
ColumnWriter
BeginColumns(const auto& describe)
{
    std::string header;
    for (const auto& column : ListColumns<Record>(describe).columns)
    {
        header += (header.empty() ? "" : ",") + column.path.front();
    }
    return {CsvRows(header)};
}

template <class Record>
std::string
WriteColumns(const auto& describe, const std::vector<Record>& records)
{
    auto writer = BeginColumns<Record>(describe);
    for (const auto& record : records)
    {
        describe(writer, record);
        writer.rows.EndRow();
    }
    return writer.rows.Take();
}

} // namespace etcdlab
