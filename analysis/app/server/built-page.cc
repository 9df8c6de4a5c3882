// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/built-page.h"

#include "analysis/app/server/page-scenario.h"
#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <cstdint>
#include <string_view>

namespace etcdlab::app
{

namespace
{

/// In a source tree, what scenarios/build-page.sh has built replaces an older committed file.
std::filesystem::path
BuiltPagePath()
{
    const auto committed = ShippedDirectory() / "etcdlab.html";
    const auto built = ShippedDirectory().parent_path() / "build/page/etcdlab.html";
    std::error_code missing; // A missing file has the earliest time.
    return last_write_time(built, missing) > last_write_time(committed, missing) ? built
                                                                                 : committed;
}

/// The text of an element of the page; empty if it has none.
std::string_view
TextOf(std::string_view page, const std::string& element)
{
    const auto tag = "<script type=\"text/plain\" id=\"" + element + "\">";
    const auto at = page.find(tag);
    if (at == std::string_view::npos)
    {
        return {};
    }
    const auto begin = at + tag.size();
    return page.substr(begin, page.find("</script>", begin) - begin);
}

/// RFC 4648, section 4. What is no digit is skipped.
std::string
FromBase64(std::string_view text)
{
    constexpr std::string_view DIGITS =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    std::string bytes;
    std::uint32_t bits = 0;
    int count = 0;
    for (const char c : text)
    {
        const auto digit = DIGITS.find(c);
        if (digit == std::string_view::npos)
        {
            continue;
        }
        bits = (bits << 6) | static_cast<std::uint32_t>(digit);
        count += 6;
        if (count >= 8)
        {
            count -= 8;
            bytes += static_cast<char>((bits >> count) & 0xff);
        }
    }
    return bytes;
}

} // namespace

bool
HasBuiltPage()
{
    return std::filesystem::exists(BuiltPagePath());
}

std::string
BuiltPage(const Scenario& start, const StartSites& sites, const nlohmann::ordered_json& task)
{
    const auto path = BuiltPagePath();
    if (!HasBuiltPage())
    {
        throw InputError("the web app has not been built: expected it at " + path.string() +
                         "; run scenarios/build-page.sh in etcdlab's source tree to build it");
    }
    static_cast<void>(ScenarioOf({{"scenario", ShortScenario(start)}})); // as the page will read it
    auto page = WithElement(ReadFile(path), StartElement(start, false, false, sites, task));
    const bool mayGrade = task.is_null() || task.at("marked").get<bool>();
    return mayGrade ? page : WithElement(page, LabsElement(nlohmann::ordered_json::object()));
}

PageAnswer
EnginePart(const std::string& name)
{
    const bool isCode = name == "engine.js";
    if ((!isCode && name != "engine.wasm") || !HasBuiltPage())
    {
        return {404, "text/plain", "file not found\n"};
    }
    const auto page = ReadFile(BuiltPagePath());
    return isCode ? PageAnswer{200, "text/javascript", std::string(TextOf(page, "engine-code"))}
                  : PageAnswer{
                        200, "application/wasm", FromBase64(TextOf(page, "engine-wasm")), "gzip"};
}

} // namespace etcdlab::app
