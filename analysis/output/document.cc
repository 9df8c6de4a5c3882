// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/document.h"

#include "analysis/output/html-page.h"
#include "analysis/output/report-assets.h"
#include "analysis/output/text.h"
#include "analysis/results/html.h"

namespace etcdlab::report
{

namespace
{

nlohmann::ordered_json
ReportJson(const Report& report)
{
    const auto none = nlohmann::ordered_json::array();
    nlohmann::ordered_json json = {{"about", report.about},
                                   {"next", none},
                                   {"next_of", report.nextOf},
                                   {"details", none},
                                   {"foot", report.foot}};
    if (!report.chart.is_null())
    {
        json["chart"] = report.chart;
    }
    for (const auto& [question, answer, command] : report.next)
    {
        if (json["next"].size() < Report::MOST_QUESTIONS)
        {
            json["next"].push_back(
                {{"question", question}, {"answer", answer}, {"command", command}});
        }
    }
    for (auto [title, gist, parts] : report.details)
    {
        std::erase(parts, nullptr);
        if (!parts.empty())
        {
            json["details"].push_back({{"title", title}, {"gist", gist}, {"parts", parts}});
        }
    }
    return json;
}

} // namespace

ReportPart
TextPart(const std::string& text)
{
    return text.empty() ? ReportPart() : ReportPart{{"kind", "text"}, {"text", text}};
}

ReportPart
CommandPart(const std::string& command)
{
    return command.empty() ? ReportPart() : ReportPart{{"kind", "command"}, {"text", command}};
}

ReportPart
DrawingPart(const std::string& svg)
{
    return {{"kind", "drawing"}, {"svg", svg}};
}

ReportPart
TablePart(const nlohmann::ordered_json& rows, const std::string& caption)
{
    return rows.size() < 2 ? ReportPart()
                           : ReportPart{{"kind", "table"}, {"rows", rows}, {"caption", caption}};
}

ReportPart
ScreenOnly(ReportPart part)
{
    if (!part.is_null())
    {
        part["screen_only"] = true;
    }
    return part;
}

std::string
ReportHtml(const Report& report)
{
    const auto& [sentence, why] = report.headline;
    return output::PageFrame(
        "etcdlab: " + sentence,
        output::ReportStyle(),
        fmt::format(
            "<main><h1>{}</h1>\n"
            "<p id=\"why\">{}</p>\n"
            "<noscript><p>The chart and the details need JavaScript.</p></noscript></main>\n"
            "<script type=\"application/json\" id=\"report\">{}</script>\n",
            EscapedHtml(sentence),
            EscapedHtml(why),
            output::JsonInPage(ReportJson(report))),
        {output::ReportScript()});
}

} // namespace etcdlab::report
