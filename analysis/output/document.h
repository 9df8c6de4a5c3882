// SPDX-License-Identifier: GPL-2.0-only
// An answer for people, as data. renderers.h writes it for a terminal, as Markdown or as HTML.
#pragma once

#include "analysis/results/numbers/headline.h"

#include <nlohmann/json.hpp>

#include <string>
#include <variant>
#include <vector>

namespace etcdlab::output
{

using Rows = std::vector<std::vector<std::string>>;

/// One or more lines. A terminal wraps each, except those that are indented by four spaces.
struct Paragraph
{
    std::string text;
    bool preformatted = false; //!< Whether it is laid out already, and must not be wrapped.
};

/// A command for the reader to type.
struct Command
{
    std::string text;
};

struct Field
{
    std::string label; //!< Empty: the text continues the field above.
    std::string text;
};

/// Labelled results. A terminal indents them and aligns their texts.
struct Fields
{
    std::vector<Field> lines;
};

struct Table
{
    /// The first row names the columns. A cell is a text, a number with all its digits, or null.
    nlohmann::ordered_json rows;
    std::size_t left = 1;     //!< How many columns a terminal aligns to the left.
    std::string caption = {}; //!< Of a searchable table: what its rows are called.
    std::string notes = {};   //!< Lines directly below the table.

    // Only HTML shows the rest.
    nlohmann::ordered_json heat = {}; //!< For each cell below the first row: 0 (light) to 1 (dark).
    bool searchable = false;          //!< Whether the reader can sort and filter it.

    std::size_t indent = 0; //!< Of the rows, in a terminal.
};

/// A chart, a drawing or an animation, as app/web/report/report.ts describes it. Only HTML shows it.
struct Picture
{
    nlohmann::ordered_json data;
};

struct Part
{
    /// A part without content is left out.
    std::variant<std::monostate, Paragraph, Command, Fields, Table, Picture> content = {};
    bool screenOnly = false; //!< Whether a printed HTML page leaves it out.

    bool IsEmpty() const
    {
        return std::holds_alternative<std::monostate>(content);
    }
};

/// In HTML it is folded until the reader opens it, and left out if it has no parts.
struct Section
{
    std::string title;
    std::string gist = {}; //!< A few words beside the folded title.
    std::vector<Part> parts = {};
    bool subsection = false; //!< Whether Markdown puts it below the section before it.
};

struct NextQuestion
{
    std::string question;
    std::string answer;
    std::string command = {}; //!< Shows more; empty: none.
};

struct Document
{
    static constexpr std::size_t MOST_QUESTIONS = 3;

    Headline headline = {};
    std::vector<std::string> remarks = {}; //!< Lines that the headline must not be read without.
    std::vector<std::string> warnings =
        {}; //!< They follow the parts, and a terminal highlights them.
    std::vector<Part> parts = {};
    std::vector<Section> sections = {};
    std::string foot = {};

    // Only HTML shows the rest.
    std::string about = {};              //!< "leader-crash, one run"
    std::vector<NextQuestion> next = {}; //!< The most pressing first.
    std::string nextOf = {};             //!< Which of several runs they are about.

    void Add(const std::vector<Part>& more)
    {
        parts.insert(parts.end(), more.begin(), more.end());
    }
};

// A part is empty if its text is, or if its table has no row below the header.
Part TextPart(const std::string& text);
Part PreformattedPart(const std::string& text);
Part CommandPart(const std::string& command);
Part DrawingPart(const std::string& svg);
Part TablePart(const nlohmann::ordered_json& rows, const std::string& caption = "");

/// A table of formatted cells. @param left, notes see Table
Part ColumnsPart(const Rows& rows, std::size_t left = 1, const std::string& notes = "");

/// Fields without a text are left out.
Part FieldsPart(std::vector<Field> fields);

Part ScreenOnly(Part part);

/// Indent a table in a terminal, so that it lines up with fields.
Part Indented(Part part);

} // namespace etcdlab::output
