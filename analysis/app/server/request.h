// SPDX-License-Identifier: GPL-2.0-only
// A request of the web app and its response, whether they travel by HTTP or inside the browser.
#pragma once

#include "model/base/errors.h"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>

namespace etcdlab::app
{

struct PageRequest
{
    bool asks = false; //!< whether it is a POST
    std::string path;  //!< without "/" at its beginning
    std::string body;
};

struct PageAnswer
{
    unsigned status = 200;
    std::string type;
    std::string body;
    std::string encoding = {}; //!< of the body: "gzip"; empty: none
};

/// Sends a line of an answer before the rest is known. It ends with "\n".
using SendPartial = std::function<void(const std::string& line)>;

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
                                                     : "expected a request that is a JSON object");
    }
}

} // namespace etcdlab::app
