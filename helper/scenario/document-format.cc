// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/document-format.h"

#include "model/base/unit-words.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <cctype>

namespace etcdlab
{

namespace
{

std::string_view
WithoutLeadingSpace(std::string_view text)
{
    text.remove_prefix(text.starts_with("\xef\xbb\xbf") ? 3 : 0);
    return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

/// Whether a text begins with `key:` and a space or the end of the line.
bool
BeginsWithYamlKey(std::string_view text)
{
    const auto end = std::ranges::find_if(text, [](unsigned char c) {
        return std::isalnum(c) == 0 &&
               std::string_view("_$.<\"'-").find(static_cast<char>(c)) == std::string_view::npos;
    });
    const auto rest = WithoutLeadingSpace({end, text.end()});
    return end != text.begin() && rest.starts_with(':') &&
           (rest.size() == 1 || std::isspace(static_cast<unsigned char>(rest[1])) != 0);
}

bool
LooksLikeYaml(std::string_view text)
{
    text.remove_prefix(text.starts_with("\xef\xbb\xbf") ? 3 : 0);
    std::size_t keys = 0;
    std::size_t others = 0;
    std::size_t outermost = text.size(); // the indentation of the first key
    bool yamlOnly = false;               // there was a comment or a marker that JSON cannot have
    while (!text.empty())
    {
        const auto rest = text;
        const auto whole = text.substr(0, text.find_first_of("\r\n"));
        const auto line = WithoutLeadingSpace(whole);
        text = text.substr(std::min(whole.size() + 1, text.size()));
        const auto indentation = whole.size() - line.size();
        if (line.empty() || indentation > outermost)
        {
            continue;
        }
        if (line.starts_with('#') || line.starts_with("%YAML") || line.starts_with("---"))
        {
            yamlOnly = true;
        }
        else if (BeginsWithYamlKey(line))
        {
            ++keys;
            outermost = indentation;
        }
        else if (keys == 0)
        {
            const auto inner = WithoutLeadingSpace(rest.substr(indentation + 1));
            return line.starts_with('{') &&
                   (yamlOnly || (!inner.starts_with('"') && BeginsWithYamlKey(inner)));
        }
        else if (!line.starts_with("- "))
        {
            ++others;
        }
    }
    return keys > 0 && keys >= others;
}

ParsedDocument
ParseYaml(std::string_view text, const std::string& label)
{
    if (!DocumentFormatRegistry::All().contains("yaml"))
    {
        throw InputError(label,
                         "the etcdlab library reads only JSON. YAML needs the etcdlab command");
    }
    if (const auto at = FirstNotUtf8(text))
    {
        const auto line = std::ranges::count(text.substr(0, *at), '\n') + 1;
        throw InputError(label + ":" + std::to_string(line), NotUtf8(text[*at]));
    }
    return DocumentFormatRegistry::Make({"yaml"})->Parse(text, label);
}

/// A setting's list or object that is not JSON, as in [a, b] or {type: stacked}.
Document
ParseYamlSetting(std::string_view text, const std::string& label)
{
    auto document = ParseYaml(text, label).document;
    for (auto& [pointer, place] : document.places)
    {
        // To YAML, {nagle:true} is a key without a value, which would be ignored.
        if (place.raw == "")
        {
            throw InputError(label,
                             pointer + " has no value: put a space after a colon, and quotes "
                                       "around a value with a comma");
        }
        place = {label, place.raw};
    }
    return document;
}

} // namespace

bool
HasYamlExtension(const std::filesystem::path& file)
{
    const auto extension = AsciiLower(file.extension().string());
    return extension == ".yaml" || extension == ".yml";
}

bool
IsYaml(std::string_view text, const std::string& label)
{
    const auto extension = AsciiLower(std::filesystem::path(label).extension().string());
    return HasYamlExtension(label) || (extension != ".json" && LooksLikeYaml(text));
}

ParsedDocument
ParseWithKeyOrder(std::string_view text, const std::string& label)
{
    if (!IsYaml(text, label))
    {
        if (LooksLikeYaml(text) && !WithoutLeadingSpace(text).starts_with('{'))
        {
            throw InputError(label + ":1",
                             "expected JSON, found YAML: change the file's extension to .yaml");
        }
        return ParseJson(text, label);
    }
    // Sweeps keep a scenario as JSON under the name of its file, and libyaml rejects some JSON.
    const auto start = WithoutLeadingSpace(text);
    if (start.starts_with('{') || start.starts_with("//") || start.starts_with("/*"))
    {
        try
        {
            return ParseJson(text, label);
        }
        catch (const InputError&)
        {
            if (!start.starts_with('{'))
            {
                throw;
            }
        }
    }
    return ParseYaml(text, label);
}

Document
ParseDocument(std::string_view text, const std::string& label, bool setting)
{
    if (!setting)
    {
        return ParseWithKeyOrder(text, label).document;
    }
    try
    {
        return ParseJson(text, label, true).document;
    }
    catch (const InputError& notJson)
    {
        if (!text.starts_with('[') && !text.starts_with('{'))
        {
            throw;
        }
        try
        {
            return ParseYamlSetting(text, label);
        }
        catch (const InputError& notYaml)
        {
            const bool isMeantAsJson = text.find("\":") != std::string_view::npos;
            throw InputError(label, (isMeantAsJson ? notJson : notYaml).Problem());
        }
    }
}

} // namespace etcdlab
