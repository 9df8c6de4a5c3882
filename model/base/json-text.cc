// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/json-text.h"

namespace etcdlab
{

namespace
{

template <class Json>
std::string
Encoded(const Json& value, JsonStyle style)
{
    using Handler = Json::error_handler_t;
    return value.dump(
        style.indent, ' ', style.ascii, style.dropsBytes ? Handler::ignore : Handler::replace);
}

} // namespace

nlohmann::json
DecodeJson(std::string_view text)
{
    return nlohmann::json::parse(text);
}

nlohmann::ordered_json
DecodeOrderedJson(std::string_view text)
{
    return nlohmann::ordered_json::parse(text);
}

nlohmann::json
TryDecodeJson(std::string_view text)
{
    return nlohmann::json::parse(text, nullptr, false);
}

nlohmann::ordered_json
TryDecodeOrderedJson(std::string_view text)
{
    return nlohmann::ordered_json::parse(text, nullptr, false);
}

std::string
EncodeJson(const nlohmann::json& value, JsonStyle style)
{
    return Encoded(value, style);
}

std::string
EncodeJson(const nlohmann::ordered_json& value, JsonStyle style)
{
    return Encoded(value, style);
}

} // namespace etcdlab
