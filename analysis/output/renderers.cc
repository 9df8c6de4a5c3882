// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/renderers.h"

#include "analysis/output/html-page.h"
#include "analysis/output/report-assets.h"
#include "analysis/output/text.h"
#include "analysis/results/html.h"

#include <array>

namespace etcdlab::output
{
namespace
{

/// With a line break at the end, unless it is empty.
std::string
Lines(const std::string& text)
{
    return text.empty() || text.ends_with('\n') ? text : text + "\n";
}

Rows
CellTexts(const Table& table)
{
    Rows rows;
    for (const auto& cells : table.rows)
    {
        auto& row = rows.emplace_back();
        for (const auto& cell : cells)
        {
            row.push_back(cell.is_string()   ? cell.get<std::string>()
                          : cell.is_number() ? ThreeDigits(cell.get<double>())
                                             : "-");
        }
    }
    return rows;
}

enum class Markup
{
    NONE,
    MARKDOWN
};

std::string
PartsText(const std::vector<Part>& parts, Markup markup)
{
    return Join(parts, "\n", [markup](const Part& part) -> std::string {
        if (const auto* table = std::get_if<Table>(&part.content))
        {
            const auto cells = CellTexts(*table);
            const bool plain = markup == Markup::NONE;
            return Join(
                std::array{Lines(table->caption),
                           plain ? AlignedColumns(cells, table->left) : MarkdownTable(cells),
                           Lines(table->notes)},
                plain ? "" : "\n"); // Markdown takes a line next to a table for a row
        }
        if (const auto* command = std::get_if<Command>(&part.content))
        {
            return "    " + Lines(command->text);
        }
        const auto* paragraph = std::get_if<Paragraph>(&part.content);
        return paragraph == nullptr ? "" : Lines(paragraph->text);
    });
}

std::string
DocumentText(const Document& document, Markup markup)
{
    const bool markdown = markup == Markup::MARKDOWN;
    const auto& [sentence, why] = document.headline;
    std::vector<std::string> blocks = {(markdown && !sentence.empty() ? "# " : "") +
                                           Lines(sentence) + Lines(why) +
                                           Join(document.remarks, "", Lines),
                                       PartsText(document.parts, markup)};
    for (const auto& section : document.sections)
    {
        const auto title = !markdown ? section.title + "\n\n"
                                     : (section.subsection ? "### " : "## ") + section.title + "\n";
        blocks.push_back(title + PartsText(section.parts, markup));
    }
    blocks.push_back(Lines(document.foot));
    return Join(blocks, "\n");
}

nlohmann::ordered_json
TableJson(const Table& table)
{
    nlohmann::ordered_json json = {
        {"kind", "table"}, {"rows", table.rows}, {"caption", table.caption}};
    if (!table.heat.is_null())
    {
        json["heat"] = table.heat;
    }
    if (table.searchable)
    {
        json["searchable"] = true;
    }
    return json;
}

nlohmann::ordered_json
PartsJson(const std::vector<Part>& parts)
{
    auto json = nlohmann::ordered_json::array();
    for (const auto& part : parts)
    {
        if (!part.IsEmpty())
        {
            json.push_back(PartJson(part));
        }
        if (const auto* table = std::get_if<Table>(&part.content);
            table != nullptr && !table->notes.empty())
        {
            json.push_back(PartJson({Paragraph{table->notes}, part.screenOnly}));
        }
    }
    return json;
}

nlohmann::ordered_json
DocumentJson(const Document& document)
{
    const auto none = nlohmann::ordered_json::array();
    nlohmann::ordered_json json = {{"about", document.about},
                                   {"next", none},
                                   {"next_of", document.nextOf},
                                   {"details", none},
                                   {"foot", document.foot},
                                   {"parts", PartsJson(document.parts)}};
    for (const auto& [question, answer, command] : document.next)
    {
        if (json["next"].size() < Document::MOST_QUESTIONS)
        {
            json["next"].push_back(
                {{"question", question}, {"answer", answer}, {"command", command}});
        }
    }
    for (const auto& section : document.sections)
    {
        if (auto parts = PartsJson(section.parts); !parts.empty())
        {
            json["details"].push_back(
                {{"title", section.title}, {"gist", section.gist}, {"parts", std::move(parts)}});
        }
    }
    return json;
}

} // namespace

std::string
TerminalText(const Document& document)
{
    return DocumentText(document, Markup::NONE);
}

std::string
MarkdownText(const Document& document)
{
    return DocumentText(document, Markup::MARKDOWN);
}

std::string
HtmlPage(const Document& document)
{
    auto headline = document.headline;
    headline.Add(Join(document.remarks, " "));
    return PageFrame(
        "etcdlab: " + headline.sentence,
        ReportStyle(),
        fmt::format(
            "<main><h1>{}</h1>\n"
            "<p id=\"why\">{}</p>\n"
            "<noscript><p>The chart and the details need JavaScript.</p></noscript></main>\n"
            "<script type=\"application/json\" id=\"report\">{}</script>\n",
            EscapedHtml(headline.sentence),
            EscapedHtml(headline.why),
            JsonInPage(DocumentJson(document))),
        {ReportScript()});
}

nlohmann::ordered_json
PartJson(const Part& part)
{
    nlohmann::ordered_json json;
    if (const auto* paragraph = std::get_if<Paragraph>(&part.content))
    {
        json = {{"kind", "text"}, {"text", paragraph->text}};
    }
    else if (const auto* command = std::get_if<Command>(&part.content))
    {
        json = {{"kind", "command"}, {"text", command->text}};
    }
    else if (const auto* table = std::get_if<Table>(&part.content))
    {
        json = TableJson(*table);
    }
    else if (const auto* picture = std::get_if<Picture>(&part.content))
    {
        json = picture->data;
    }
    if (part.screenOnly && !part.IsEmpty())
    {
        json["screen_only"] = true;
    }
    return json;
}

} // namespace etcdlab::output
