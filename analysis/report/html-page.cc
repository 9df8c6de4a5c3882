// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/html-page.h"

#include "analysis/report/report-assets.h"
#include "analysis/results/html.h"

namespace etcdlab
{

std::string
PageFrame(const std::string& title,
          std::string_view style,
          const std::string& body,
          const std::vector<std::string_view>& scripts)
{
    std::string html = "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n"
                       "<meta name=\"viewport\" content=\"width=device-width\">\n<title>" +
                       EscapedHtml(title) + "</title>\n<style>\n";
    html += style;
    html += "</style></head><body>\n" + body;
    for (const auto script : scripts)
    {
        html += (&script == &scripts.front() ? "<script>" : "\n<script>");
        html += script;
        html += "</script>";
    }
    return html + "</body></html>\n";
}

std::string
HtmlPage(const std::string& title, const std::string& body)
{
    std::vector<std::string_view> scripts = {ChartLibrary(), ReportScript()};
    if (body.find("class=\"film\"") != std::string::npos)
    {
        scripts.push_back(FilmScript());
    }
    return PageFrame(
        title,
        ReportStyle(),
        "<h1>" + EscapedHtml(title) +
            "</h1>\n"
            "<noscript><p>The tables and charts of this page need JavaScript. The files of "
            "the results have the same figures.</p></noscript>\n"
            "<p class=\"hint\">Drag across a chart to zoom, double-click to see all again; with "
            "the keyboard: Tab to a chart, + and -, arrows, 0. A click on a name in a legend hides "
            "it; so does its number on the keyboard, 1 to 9.</p>\n" +
            body,
        scripts);
}

std::string
Section(const std::string& heading, const std::string& body)
{
    return "<section>" + (heading.empty() ? "" : "<h2>" + EscapedHtml(heading) + "</h2>") + "\n" +
           body + "</section>\n";
}

std::string
Paragraph(const std::string& text)
{
    return "<p>" + EscapedHtml(text) + "</p>\n";
}

std::string
JsonInPage(const nlohmann::ordered_json& data)
{
    std::string text;
    for (const char c : data.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace))
    {
        text += c == '<' ? "\\u003c" : std::string(1, c);
    }
    return text;
}

std::string
DrawnElement(const std::string& kind, const nlohmann::ordered_json& data)
{
    return "<div><script type=\"application/json\" class=\"" + kind + "\">" + JsonInPage(data) +
           "</script></div>\n";
}

std::string
TableElement(const nlohmann::ordered_json& rows,
             const std::string& caption,
             nlohmann::ordered_json more)
{
    more["caption"] = caption;
    more["rows"] = rows;
    return DrawnElement("table", more);
}

} // namespace etcdlab
