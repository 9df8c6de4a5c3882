// SPDX-License-Identifier: GPL-2.0-only
// Chooses between JSON and YAML. The library has only the JSON parser, so that it needs no YAML
// library. A program that links analysis/yaml also has the format "yaml".
#pragma once

#include "helper/scenario/document.h"
#include "model/base/registry.h"

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// The deepest nesting of lists and objects in a document. A scenario needs 4 levels.
inline constexpr std::size_t MAX_NESTING = 20;

/// A value with its place takes several hundred bytes, so a file's size alone is no limit.
inline void
CheckValueCount(std::size_t values, const std::string& label)
{
    if (constexpr std::size_t MOST = 1'000'000; values > MOST)
    {
        throw InputError(label, Mismatch("at most " + std::to_string(MOST) + " values", "more"));
    }
}

/// A document with what its JSON value does not preserve.
struct ParsedDocument
{
    Document document;
    /// The keys of each object in the order of the text, by the object's JSON pointer.
    std::map<std::string, std::vector<std::string>> keyOrder;
    bool isYaml = false;
};

/// The parser of a format other than JSON.
class DocumentFormat
{
  public:
    static constexpr std::string_view KIND = "document format";

    virtual ~DocumentFormat() = default;

    /// @param text valid UTF-8
    /// @param label the file's name
    /// @throws InputError with the label and the line
    virtual ParsedDocument Parse(std::string_view text, const std::string& label) const = 0;
};

using DocumentFormatRegistry = Registry<DocumentFormat>;

/// Whether a file's name ends in .yaml or .yml, in upper or lower case.
bool HasYamlExtension(const std::filesystem::path& file);

/// Whether a text is to be read as YAML. The extensions .yaml, .yml and .json decide that. With any
/// other label, it is YAML if it consists mostly of `key: value` lines, unlike JSON and tables.
bool IsYaml(std::string_view text, const std::string& label = "");

/// ParseDocument for a file, with the order of the keys.
ParsedDocument ParseWithKeyOrder(std::string_view text, const std::string& label);

/// Parse JSON with comments and trailing commas, whatever the label. See ParseDocument.
ParsedDocument ParseJson(std::string_view text, const std::string& label, bool setting = false);

} // namespace etcdlab
