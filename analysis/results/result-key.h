// SPDX-License-Identifier: GPL-2.0-only
// What is said of a figure of summary.json or a column of a table, and the lists of them all.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

struct ResultKey
{
    std::string_view name;
    std::string_view unit = {};    //!< a Duration is written in it: "s" or "ms"
    std::string_view meaning = {}; //!< for the manual; empty: the keys below it say everything
    std::string_view kind = {};    //!< of a column of names: what they name, as "<node>"
};

/// The kind of names that has ALL_MEMBERS beside the members.
inline constexpr std::string_view MEMBER_OR_ALL = "<member or all>";

/// A key that some result has.
struct ListedKey
{
    /// "0" stands for any place in a list, and a kind, as "<node>", for any name of that kind.
    std::vector<std::string> path;
    std::string_view unit;
    std::string_view meaning;
    std::string_view kind = {};
    bool isText = false; //!< of a column
};

struct ListedTable
{
    std::string file;
    std::vector<ListedKey> columns;
};

/// All keys of summary.json in their order, each ahead of those below it.
std::vector<ListedKey> SummaryKeys();

/// All tables that a run can have.
std::vector<ListedTable> ResultTables();

/// The tables of keys and columns in docs/reference/result-keys.md.
std::string FiguresPage();

} // namespace etcdlab
