// SPDX-License-Identifier: GPL-2.0-only
// JSON values from text, and to text.
//
// Use these functions instead of nlohmann's parse and dump. Those are large templates, which take
// seconds to compile in each folder that calls them.
#pragma once

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>

namespace etcdlab
{

/// For JSON that programs wrote. What people write needs ParseDocument, which names the line of a
/// mistake. @throws nlohmann::json::exception
nlohmann::json DecodeJson(std::string_view text);
nlohmann::ordered_json DecodeOrderedJson(std::string_view text);

/// @return a value for which is_discarded() is true, if the text is not JSON
nlohmann::json TryDecodeJson(std::string_view text);
nlohmann::ordered_json TryDecodeOrderedJson(std::string_view text);

struct JsonStyle
{
    int indent = -1;         //!< Spaces for each level. With -1, the text is one line.
    bool ascii = false;      //!< Whether other characters are escaped.
    bool dropsBytes = false; //!< Whether bytes that are not UTF-8 are dropped, instead of replaced.
};

std::string EncodeJson(const nlohmann::json& value, JsonStyle style = {});
std::string EncodeJson(const nlohmann::ordered_json& value, JsonStyle style = {});

} // namespace etcdlab
