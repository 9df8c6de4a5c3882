// SPDX-License-Identifier: GPL-2.0-only
// Writes JSON as text. For thousands of small objects a tree of nlohmann::json is too slow.
#pragma once

#include "model/base/units.h"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::app
{

/// Sets the commas itself. The caller closes what it opens.
class JsonWriter
{
  public:
    /// @param bracket '{' or '['
    JsonWriter& Open(char bracket);
    JsonWriter& Close(char bracket);
    /// @param key needs no escapes
    JsonWriter& Key(const char* key);

    JsonWriter& Value(const char* text);
    JsonWriter& Value(const std::string& text);
    JsonWriter& Value(const std::vector<std::string>& texts);
    JsonWriter& Value(std::uint64_t number);
    JsonWriter& Value(bool truth);
    /// In ms, rounded to µs.
    JsonWriter& Value(Duration time);

    /// The text as a value for an object. Only AnswerText can write such an object.
    nlohmann::ordered_json Written() const;

  private:
    void Separate();
    JsonWriter& Quote(std::string_view text);

    std::string m_text;
    bool m_comma = false; //!< must come before the next key or value
};

/// JSON in one line. Objects outside of arrays may have values from JsonWriter::Written.
std::string AnswerText(const nlohmann::ordered_json& json);

} // namespace etcdlab::app
