// SPDX-License-Identifier: GPL-2.0-only
// What a report says. app/web/report draws it.
#pragma once

#include "analysis/results/headline.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::report
{

/// A `Part` of app/web/report/report.ts. Null is a part with nothing to show, and is left out.
using ReportPart = nlohmann::ordered_json;

struct NextQuestion
{
    std::string question;
    std::string answer;
    std::string command = {}; //!< shows more; empty: none
};

/// Is folded until the reader opens it. One without parts is left out.
struct ReportDetail
{
    std::string title;
    std::string gist;
    std::vector<ReportPart> parts;
};

struct Report
{
    static constexpr std::size_t MOST_QUESTIONS = 3;

    std::string about; //!< "leader-crash, one run"
    Headline headline;
    ReportPart chart;
    std::vector<NextQuestion> next; //!< the most pressing first
    std::string nextOf;             //!< which of several runs they are about
    std::vector<ReportDetail> details;
    std::string foot;
};

ReportPart TextPart(const std::string& text);
ReportPart CommandPart(const std::string& command);
ReportPart DrawingPart(const std::string& svg);

/// @param rows the first names the columns. A cell is a text, a number with all its digits, or null
ReportPart TablePart(const nlohmann::ordered_json& rows, const std::string& caption = "");

/// The same part, but not on paper.
ReportPart ScreenOnly(ReportPart part);

/// One page of HTML that needs no network. Its headline needs no script, so a mail's preview shows it.
std::string ReportHtml(const Report& report);

} // namespace etcdlab::report
