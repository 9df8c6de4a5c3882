// SPDX-License-Identifier: GPL-2.0-only
// Reads the fields of the JSON objects that the web app sends.
#pragma once

#include "model/base/errors.h"

#include <nlohmann/json.hpp>

#include <string>

namespace etcdlab
{

/// The request is no JSON object, or a field has the wrong type. HTTP status 400.
class MalformedQuestion : public InputError
{
  public:
    using InputError::InputError;
};

/// A field of a question, or `absent` if it has none. @throws MalformedQuestion
template <class Value>
auto
FieldOf(const nlohmann::json& question, const std::string& key, const Value& absent)
{
    try
    {
        return question.value(key, absent);
    }
    catch (const nlohmann::json::type_error&)
    {
        throw MalformedQuestion(question.is_object() ? "\"" + key + "\" has the wrong type"
                                                     : "expected a question as a JSON object");
    }
}

} // namespace etcdlab
