// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/json-writer.h"

#include "model/base/json-text.h"

#include <cstdlib>

namespace etcdlab::app
{

void
JsonWriter::Separate()
{
    if (m_comma)
    {
        m_text += ',';
    }
    m_comma = true;
}

JsonWriter&
JsonWriter::Open(char bracket)
{
    Separate();
    m_text += bracket;
    m_comma = false;
    return *this;
}

JsonWriter&
JsonWriter::Close(char bracket)
{
    m_text += bracket;
    m_comma = true;
    return *this;
}

JsonWriter&
JsonWriter::Key(const char* key)
{
    m_text.append(m_comma ? ",\"" : "\"").append(key).append("\":");
    m_comma = false;
    return *this;
}

JsonWriter&
JsonWriter::Quote(std::string_view text)
{
    Separate();
    for (const char c : text)
    {
        if (c < ' ' || c > '~' || c == '"' || c == '\\')
        {
            m_text += AnswerText(std::string(text));
            return *this;
        }
    }
    m_text += '"';
    m_text += text;
    m_text += '"';
    return *this;
}

JsonWriter&
JsonWriter::Value(const char* text)
{
    return Quote(text);
}

JsonWriter&
JsonWriter::Value(const std::string& text)
{
    return Quote(text);
}

JsonWriter&
JsonWriter::Value(const std::vector<std::string>& texts)
{
    Open('[');
    for (const auto& text : texts)
    {
        Quote(text);
    }
    return Close(']');
}

JsonWriter&
JsonWriter::Value(std::uint64_t number)
{
    Separate();
    m_text += std::to_string(number);
    return *this;
}

JsonWriter&
JsonWriter::Value(bool truth)
{
    Separate();
    m_text += truth ? "true" : "false";
    return *this;
}

JsonWriter&
JsonWriter::Value(Duration time)
{
    Separate();
    const auto micros = (std::abs(time.count()) + 500) / 1000;
    if (time.count() < 0 && micros > 0)
    {
        m_text += '-';
    }
    m_text += std::to_string(micros / 1000);
    if (micros % 1000 != 0)
    {
        auto fraction = std::to_string(1000 + micros % 1000); // keeps the leading zeros
        fraction[0] = '.';
        m_text += fraction;
    }
    return *this;
}

nlohmann::ordered_json
JsonWriter::Written() const
{
    const auto* bytes = reinterpret_cast<const std::uint8_t*>(m_text.data());
    return nlohmann::ordered_json::binary(std::vector<std::uint8_t>(bytes, bytes + m_text.size()));
}

std::string
AnswerText(const nlohmann::ordered_json& json)
{
    if (json.is_binary())
    {
        return {reinterpret_cast<const char*>(json.get_binary().data()), json.get_binary().size()};
    }
    if (!json.is_object() || json.empty())
    {
        return EncodeJson(json);
    }
    std::string text;
    for (const auto& [key, value] : json.items())
    {
        text.append(text.empty() ? "{" : ",")
            .append(AnswerText(key))
            .append(":")
            .append(AnswerText(value));
    }
    text += '}';
    return text;
}

} // namespace etcdlab::app
