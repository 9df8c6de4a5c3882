// SPDX-License-Identifier: GPL-2.0-only
// Writes documents as YAML or JSON. libyaml's emitter is not used: it does not quote `no` or `3.10`,
// and breaks lines inside values.
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document-format.h"
#include "model/base/json-text.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <cctype>
#include <fmt/core.h>
#include <set>

namespace etcdlab
{

namespace
{

constexpr std::size_t YAML_COLUMNS = 100;
/// YAML allows 1024 characters in a key that has no "?" before it.
constexpr std::size_t LONGEST_SIMPLE_KEY = 1000;

/// A JSON string, with escapes also for what YAML forbids or reads as a line break.
std::string
DoubleQuoted(const std::string& text)
{
    static const auto escapes = [] {
        std::vector<std::pair<std::string, unsigned>> all = {{"\x7f", 0x7f},
                                                             {"\xe2\x80\xa8", 0x2028},
                                                             {"\xe2\x80\xa9", 0x2029},
                                                             {"\xef\xbb\xbf", 0xfeff},
                                                             {"\xef\xbf\xbe", 0xfffe},
                                                             {"\xef\xbf\xbf", 0xffff}};
        for (unsigned point = 0x80; point <= 0xa0; ++point)
        {
            all.emplace_back(std::string{'\xc2', static_cast<char>(point)}, point);
        }
        return all;
    }();
    auto quoted = EncodeJson(nlohmann::json(text));
    for (const auto& [bytes, point] : escapes)
    {
        for (auto at = quoted.find(bytes); at != std::string::npos; at = quoted.find(bytes, at))
        {
            quoted.replace(at, bytes.size(), fmt::format("\\u{:04x}", point));
        }
    }
    return quoted;
}

/// Whether YAML 1.1 or 1.2 may read this as null, a boolean, a number or a date.
bool
ResemblesOtherType(std::string text)
{
    static const std::set<std::string> words = {
        "null", "true", "false", "yes", "no", "y", "n", "on", "off"};
    text = AsciiLower(text);
    const auto hasOnly = [&text](const char* characters, std::size_t from) {
        return text.size() > from && text.find_first_not_of(characters, from) == std::string::npos;
    };
    const bool prefixed =
        text.starts_with("0x") || text.starts_with("0o") || text.starts_with("0b");
    return words.contains(text) || (prefixed && hasOnly("0123456789abcdef_", 2)) ||
           (std::isdigit(static_cast<unsigned char>(text.front())) != 0 &&
            hasOnly("0123456789_.e+-", 0));
}

std::string
YamlKey(const std::string& key, const std::string& beforeColon)
{
    // A file that begins with a comment of JSON is read as JSON.
    const bool isComment = key.starts_with("//") || key.starts_with("/*");
    const auto text = isComment ? DoubleQuoted(key) : YamlScalar(key);
    return text.size() > LONGEST_SIMPLE_KEY ? "? " + text + beforeColon + ":" : text + ":";
}

/// A value on one line.
std::string
FlowYaml(const nlohmann::ordered_json& value)
{
    if (!value.is_structured())
    {
        return value.is_string() ? YamlScalar(value.get<std::string>()) : EncodeJson(value);
    }
    std::string text;
    for (const auto& [key, item] : value.items())
    {
        text += text.empty() ? "" : ", ";
        text += value.is_object() ? YamlKey(key, " ") + " " : "";
        text += FlowYaml(item);
    }
    return value.is_object() ? "{" + text + "}" : "[" + text + "]";
}

/// A list or an object that is not empty, with one entry per line. Entries below the top level are
/// in flow style if that fits.
std::string
BlockYaml(const nlohmann::ordered_json& value, const std::string& indent)
{
    const auto isObject = [](const auto& each) { return each.is_object(); };
    std::string text;
    for (const auto& [key, item] : value.items())
    {
        const auto head = indent + (value.is_object() ? YamlKey(key, "\n" + indent) : "-");
        const auto line = head + " " + FlowYaml(item);
        const bool section =
            item.is_object() ? indent.empty() : std::any_of(item.begin(), item.end(), isObject);
        if (!item.is_structured() || item.empty() || (!section && line.size() <= YAML_COLUMNS))
        {
            text += line + "\n";
            continue;
        }
        const auto block = BlockYaml(item, indent + "  ");
        text += value.is_object() ? head + "\n" + block : head + block.substr(head.size());
    }
    return text;
}

} // namespace

std::string
YamlScalar(const std::string& text)
{
    const auto among = [](std::string_view signs) {
        return [signs](unsigned char c) {
            return std::isalnum(c) != 0 || c >= 0x80 ||
                   signs.find(static_cast<char>(c)) != std::string_view::npos;
        };
    };
    const auto quoted = DoubleQuoted(text);
    const bool plain = !text.empty() && among("_/$")(static_cast<unsigned char>(text.front())) &&
                       text.back() != ' ' && std::ranges::all_of(text, among("_/$ .-+%@>=;()'*")) &&
                       quoted == '"' + text + '"' && !ResemblesOtherType(text);
    return plain ? text : quoted;
}

std::string
DocumentText(const nlohmann::ordered_json& document, const std::filesystem::path& file)
{
    if (!HasYamlExtension(file))
    {
        return EncodeJson(document, {.indent = 2}) + "\n";
    }
    return document.is_structured() && !document.empty() ? BlockYaml(document, "")
                                                         : FlowYaml(document) + "\n";
}

} // namespace etcdlab
