// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/html-page.h"

#include "analysis/output/html.h"
#include "model/base/json-text.h"

namespace etcdlab::output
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
        html += "\n<script>";
        html += script;
        html += "</script>";
    }
    return html + "</body></html>\n";
}

std::string
JsonInPage(const nlohmann::ordered_json& data)
{
    std::string text;
    for (const char c : EncodeJson(data))
    {
        text += c == '<' ? "\\u003c" : std::string(1, c);
    }
    return text;
}

} // namespace etcdlab::output
