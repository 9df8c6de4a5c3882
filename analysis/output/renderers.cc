// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/renderers.h"

#include "analysis/output/html-page.h"
#include "analysis/output/html.h"
#include "analysis/output/report-assets.h"
#include "analysis/output/text.h"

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

/// The parameters of ANSI's "select graphic rendition".
constexpr std::string_view ANSI_BOLD = "1";
constexpr std::string_view ANSI_YELLOW = "33";

/// Writes a document as lines of text: for a terminal, or as Markdown.
class TextWriter
{
  public:
    enum class Markup
    {
        NONE,
        MARKDOWN
    };

    TextWriter(Markup markup, const TerminalStyle& style)
        : m_markdown(markup == Markup::MARKDOWN),
          m_style(style)
    {
    }

    std::string Text(const Document& document) const
    {
        const auto& [sentence, why] = document.headline;
        const auto prose = [this](const std::string& text) { return Prose(text); };
        std::vector<std::string> blocks = {
            (m_markdown && !sentence.empty() ? "# " : "") + Styled(Prose(sentence), ANSI_BOLD) +
                Prose(why) + Join(document.remarks, "", prose),
            PartsText(document.parts),
            Styled(Wrapped(Join(document.warnings, "", Lines), m_style.width, 2), ANSI_YELLOW)};
        for (const auto& section : document.sections)
        {
            const auto title = m_markdown ? (section.subsection ? "### " : "## ") + section.title
                                          : Styled(Prose(section.title), ANSI_BOLD);
            blocks.push_back(title + "\n" + PartsText(section.parts));
        }
        blocks.push_back(Prose(document.foot));
        return Join(blocks, "\n");
    }

  private:
    /// Each line is styled separately, so that `head` and pagers leave no colour switched on.
    std::string Styled(const std::string& text, std::string_view code) const
    {
        return !m_style.colour ? text : MapLines(text, [code](const std::string& line) {
            return line.empty() ? line : fmt::format("\033[{}m{}\033[0m", code, line);
        });
    }

    /// Indented lines and list items get a hanging indent.
    std::string Prose(const std::string& text) const
    {
        return MapLines(Lines(text), [this](const std::string& line) {
            const auto indent = std::min(line.find_first_not_of(' '), line.size());
            const bool hangs = indent > 0 || line.starts_with("- ");
            return line.starts_with("    ") ? line
                                            : Wrapped(line, m_style.width, hangs ? indent + 2 : 0);
        });
    }

    std::string FieldsText(const Fields& fields) const
    {
        std::size_t widest = 0;
        for (const auto& field : fields.lines)
        {
            widest = std::max(widest, ScreenWidth(field.label));
        }
        return Join(fields.lines, "", [&](const Field& field) {
            if (m_markdown)
            {
                return (field.label.empty() ? "  " : "- " + field.label + ": ") + Lines(field.text);
            }
            const auto label = "  " + Padded(field.label, widest + 3);
            return Wrapped(label + Lines(field.text), m_style.width, ScreenWidth(label));
        });
    }

    std::string TableText(const Table& table) const
    {
        const auto cells = CellTexts(table);
        if (m_markdown) // which takes a line next to a table for a row
        {
            return Join(std::array{Lines(table.caption), MarkdownTable(cells), Lines(table.notes)},
                        "\n");
        }
        const auto rows = MapLines(AlignedColumns(cells, table.left), [&](const std::string& row) {
            return row.empty() ? row : std::string(table.indent, ' ') + row;
        });
        const auto body = rows.find('\n') + 1;
        return Prose(table.caption) + Styled(rows.substr(0, body), ANSI_BOLD) + rows.substr(body) +
               Prose(table.notes);
    }

    std::string PartsText(const std::vector<Part>& parts) const
    {
        return Join(parts, "\n", [this](const Part& part) -> std::string {
            if (const auto* table = std::get_if<Table>(&part.content))
            {
                return TableText(*table);
            }
            if (const auto* fields = std::get_if<Fields>(&part.content))
            {
                return FieldsText(*fields);
            }
            if (const auto* command = std::get_if<Command>(&part.content))
            {
                return "    " + Lines(command->text);
            }
            const auto* paragraph = std::get_if<Paragraph>(&part.content);
            return paragraph == nullptr      ? ""
                   : paragraph->preformatted ? Lines(paragraph->text)
                                             : Prose(paragraph->text);
        });
    }

    bool m_markdown;
    TerminalStyle m_style;
};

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
    if (const auto warnings = TextPart(Join(document.warnings, "\n")); !warnings.IsEmpty())
    {
        json["parts"].push_back(PartJson(warnings));
    }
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
TerminalText(const Document& document, const TerminalStyle& style)
{
    return TextWriter(TextWriter::Markup::NONE, style).Text(document);
}

std::string
MarkdownText(const Document& document)
{
    return TextWriter(TextWriter::Markup::MARKDOWN, {}).Text(document);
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
    else if (const auto* fields = std::get_if<Fields>(&part.content))
    {
        json = {{"kind", "text"}, {"text", Join(fields->lines, "\n", [](const Field& field) {
                                       return (field.label.empty() ? "" : field.label + ": ") +
                                              field.text;
                                   })}};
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
