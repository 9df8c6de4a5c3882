// SPDX-License-Identifier: GPL-2.0-only
// The frame of a report's page, and the data from which its script (report.js) draws tables and charts.
#pragma once

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// A page with its style sheet and its scripts in it.
std::string PageFrame(const std::string& title,
                      std::string_view style,
                      const std::string& body,
                      const std::vector<std::string_view>& scripts);

/// A report's page, which needs no network.
/// @param title a text
/// @param body HTML
std::string HtmlPage(const std::string& title, const std::string& body);

/// A part of a page.
/// @param heading a text; empty: none
/// @param body HTML
std::string Section(const std::string& heading, const std::string& body);

std::string Paragraph(const std::string& text);

/// The text of a script element with JSON. No text in the data can end the element.
std::string JsonInPage(const nlohmann::ordered_json& data);

/// Data that the page's script replaces by a drawing.
/// @param kind "table", "chart" or "film"
std::string DrawnElement(const std::string& kind, const nlohmann::ordered_json& data);

/**
 * A table. The first row names the columns; the first cell of every other row names the row.
 *
 * @param rows texts, numbers, null for a cell without a value
 * @param caption empty: none
 * @param more "heat": for each row but the first, and each cell, how dark it is, 0 to 1.
 *             "searchable": true lets the reader sort and filter; the caption is then what the rows are called.
 */
std::string TableElement(const nlohmann::ordered_json& rows,
                         const std::string& caption = "",
                         nlohmann::ordered_json more = nlohmann::ordered_json::object());

} // namespace etcdlab
