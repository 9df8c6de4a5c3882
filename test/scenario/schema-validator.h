// SPDX-License-Identifier: GPL-2.0-only
// Checks JSON against the schema of scenarios.
#pragma once

#include "helper/scenario/read-profile.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <map>
#include <regex>
#include <set>

namespace etcdlab::schema_test
{

using nlohmann::json;

/// An object's member that is an object, or an empty one.
inline const json&
Part(const json& object, const char* key)
{
    static const json none = json::object();
    const auto found = object.find(key);
    return found == object.end() ? none : *found;
}

/// As much of a JSON Schema validator (draft 2020-12) as the schema uses; any other keyword is a
/// failure.
class Validator
{
  public:
    explicit Validator(json root)
        : m_root(std::move(root))
    {
    }

    bool Valid(const json& value) const
    {
        return Valid(m_root, value);
    }

    /// Every property anywhere in a schema, as a path of keys with "*" for any.
    void Paths(const json& schema, const std::string& at, std::vector<std::string>& paths) const
    {
        if (schema.contains("$ref") && IsOwn(schema))
        {
            Paths(Resolve(schema), at, paths);
        }
        for (const auto& alternative : schema.value("anyOf", json::array()))
        {
            Paths(alternative, at, paths);
        }
        for (const auto& [key, property] : Part(schema, "properties").items())
        {
            paths.push_back(at + "/" + key);
            Paths(property, at + "/" + key, paths);
        }
        if (schema.contains("items") &&
            schema["items"].contains("anyOf")) // each kind of object once
        {
            const auto& kinds = schema["items"]["anyOf"];
            for (std::size_t i = 0; i < kinds.size(); ++i)
            {
                Paths(kinds[i], at + "/" + std::to_string(i), paths);
            }
        }
        if (schema.contains("additionalProperties") && schema["additionalProperties"].is_object())
        {
            Paths(schema["additionalProperties"], at + "/*", paths);
        }
    }

    const json& Root() const
    {
        return m_root;
    }

  private:
    /// Whether a reference is to a part of this schema, not to the profiles' one.
    static bool IsOwn(const json& schema)
    {
        return schema.at("$ref").get<std::string>().starts_with('#');
    }

    bool ValidByReference(const json& schema, const json& value) const
    {
        static const Validator profiles(json::parse(ProfileSchema()));
        return IsOwn(schema) ? Valid(Resolve(schema), value) : profiles.Valid(value);
    }

    const json& Resolve(const json& schema) const
    {
        return m_root.at(json::json_pointer(schema.at("$ref").get<std::string>().substr(1)));
    }

    bool Valid(const json& schema, const json& value) const
    {
        return std::all_of(schema.items().begin(), schema.items().end(), [&](const auto& item) {
            return Holds(schema, item.key(), item.value(), value);
        });
    }

    static bool HasType(const json& value, const std::string& type)
    {
        return (type == "null" && value.is_null()) || (type == "boolean" && value.is_boolean()) ||
               (type == "string" && value.is_string()) || (type == "array" && value.is_array()) ||
               (type == "object" && value.is_object()) || (type == "number" && value.is_number()) ||
               (type == "integer" && (value.is_number_integer() ||
                                      (value.is_number_float() &&
                                       std::floor(value.get<double>()) == value.get<double>())));
    }

    static bool HasOneOf(const json& value, const json& types)
    {
        return types.is_string() ? HasType(value, types)
                                 : std::any_of(types.begin(), types.end(), [&](const json& type) {
                                       return HasType(value, type);
                                   });
    }

    bool ValidForAny(const json& schemas, const json& value) const
    {
        return std::any_of(
            schemas.begin(), schemas.end(), [&](const json& s) { return Valid(s, value); });
    }

    bool Holds(const json& schema,
               const std::string& keyword,
               const json& k,
               const json& value) const
    {
        static const std::vector<std::string> prose = {
            "$schema", "$defs", "title", "description", "default", "items", "properties"};
        if (keyword == "items" && value.is_array())
        {
            return std::all_of(
                value.begin(), value.end(), [&](const json& v) { return Valid(k, v); });
        }
        if (keyword == "properties" && value.is_object())
        {
            return std::all_of(k.items().begin(), k.items().end(), [&](const auto& p) {
                return !value.contains(p.key()) || Valid(p.value(), value[p.key()]);
            });
        }
        if (std::find(prose.begin(), prose.end(), keyword) != prose.end())
        {
            return true;
        }
        return keyword == "type"      ? HasOneOf(value, k)
               : keyword == "enum"    ? std::find(k.begin(), k.end(), value) != k.end()
               : keyword == "const"   ? value == k
               : keyword == "$ref"    ? ValidByReference(schema, value)
               : keyword == "anyOf"   ? ValidForAny(k, value)
               : keyword == "not"     ? !Valid(k, value)
               : value.is_object()    ? HoldsOfObject(schema, keyword, k, value)
               : value.is_array()     ? HoldsOfArray(keyword, k, value)
               : value.is_string()    ? HoldsOfString(keyword, k, value)
               : keyword == "minimum" ? !value.is_number() || value.get<double>() >= k.get<double>()
               : keyword == "maximum" ? !value.is_number() || value.get<double>() <= k.get<double>()
                                      : Known(keyword);
    }

    bool HoldsOfObject(const json& schema,
                       const std::string& keyword,
                       const json& k,
                       const json& value) const
    {
        if (keyword == "required")
        {
            return std::all_of(k.begin(), k.end(), [&](const json& key) {
                return value.contains(key.get<std::string>());
            });
        }
        const auto& properties = Part(schema, "properties");
        for (const auto& [key, member] : value.items())
        {
            if (keyword == "propertyNames" && !Valid(k, key))
            {
                return false;
            }
            if (keyword == "additionalProperties" && !properties.contains(key) &&
                (k.is_boolean() ? !k.get<bool>() : !Valid(k, member)))
            {
                return false;
            }
        }
        return Known(keyword);
    }

    static bool HoldsOfArray(const std::string& keyword, const json& k, const json& value)
    {
        if (keyword == "uniqueItems")
        {
            std::vector<json> items = value;
            std::sort(items.begin(), items.end());
            return std::adjacent_find(items.begin(), items.end()) == items.end();
        }
        return keyword == "minItems"   ? value.size() >= k
               : keyword == "maxItems" ? value.size() <= k
                                       : Known(keyword);
    }

    static const std::regex& Regex(const std::string& pattern)
    {
        static std::map<std::string, std::regex> compiled;
        const auto found = compiled.find(pattern);
        return found == compiled.end() ? compiled.emplace(pattern, pattern).first->second
                                       : found->second;
    }

    static bool HoldsOfString(const std::string& keyword, const json& k, const json& value)
    {
        const std::string text = value;
        return keyword == "pattern"     ? std::regex_search(text, Regex(k))
               : keyword == "minLength" ? text.size() >= k
                                        : Known(keyword);
    }

    /// Keywords that say nothing of values of another type.
    static bool Known(const std::string& keyword)
    {
        static const std::vector<std::string> keywords = {"pattern",
                                                          "minLength",
                                                          "minimum",
                                                          "maximum",
                                                          "minItems",
                                                          "maxItems",
                                                          "uniqueItems",
                                                          "required",
                                                          "propertyNames",
                                                          "additionalProperties"};
        EXPECT_NE(std::find(keywords.begin(), keywords.end(), keyword), keywords.end()) << keyword;
        return true;
    }

    json m_root;
};

} // namespace etcdlab::schema_test
