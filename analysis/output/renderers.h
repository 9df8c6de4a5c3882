// SPDX-License-Identifier: GPL-2.0-only
// Writes a document for a terminal, as Markdown, or as an HTML page.
#pragma once

#include "analysis/output/document.h"

#include <string>

namespace etcdlab::output
{

struct TerminalStyle
{
    std::size_t width = 0; //!< Prose is wrapped to this many columns; 0: it is not wrapped.
    bool colour = false;   //!< Whether to highlight with ANSI escape sequences.
};

/// The headline, and then the parts, with a blank line between them. Tables and commands are never
/// wrapped.
std::string TerminalText(const Document& document, const TerminalStyle& style = {});

/// Likewise. The headline's sentence is the title. Texts are taken to be Markdown.
std::string MarkdownText(const Document& document);

/// One page that needs no network. Its headline needs no script, so a mail's preview shows it.
std::string HtmlPage(const Document& document);

/// A `Part` of app/web/report/report.ts, which draws the page. Null if the part is empty.
nlohmann::ordered_json PartJson(const Part& part);

} // namespace etcdlab::output
