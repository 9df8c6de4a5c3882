// SPDX-License-Identifier: GPL-2.0-only
// Writes the JSON Schema of workload profiles.
#include "helper/scenario/read-profile.h"
#include "helper/schema/schema-writer.h"
#include "model/base/json-text.h"
#include "model/kubernetes/profile/profile-knobs.h"

namespace etcdlab
{

namespace
{

/// A schema for each verb, with the keys that its steps take.
OrderedJson
StepSchema()
{
    const auto all = SchemaWriter::ObjectOf<kube::StepConfig>()["properties"];
    OrderedJson kinds = OrderedJson::array();
    for (const auto& verb : kube::StepVerbs())
    {
        OrderedJson schema = {
            {"type", "object"}, {"required", {"do"}}, {"additionalProperties", false}};
        schema["properties"]["do"] = {{"const", verb}};
        const auto& taken = kube::TakenKeys(verb);
        for (const auto& key : taken.needed)
        {
            schema["properties"][key] = all[key];
            schema["required"].push_back(key);
        }
        for (const auto& key : taken.others)
        {
            schema["properties"][key] = all[key];
        }
        kinds.push_back(std::move(schema));
    }
    return {{"anyOf", std::move(kinds)}};
}

/// Allow "${parameter}" in place of every value that is no text, list or object.
void
AllowParameters(OrderedJson& schema)
{
    if (schema.is_object() && schema.contains("properties"))
    {
        for (auto& property : schema["properties"])
        {
            AllowParameters(property);
            if (property.contains("type") &&
                (property.contains("pattern") || property.contains("minimum") ||
                 property["type"] == OrderedJson({"boolean", "null"})))
            {
                OrderedJson either = {
                    {"anyOf", {property, {{"type", "string"}, {"pattern", "^\\$\\{[^}]+\\}$"}}}}};
                property = std::move(either);
            }
        }
    }
    for (const char* key : {"items", "additionalProperties"})
    {
        if (schema.is_object() && schema.contains(key) && schema[key].is_object())
        {
            AllowParameters(schema[key]);
        }
    }
    if (schema.is_object() && schema.contains("anyOf"))
    {
        for (auto& one : schema["anyOf"])
        {
            AllowParameters(one);
        }
    }
}

} // namespace

std::string
ProfileSchema()
{
    OrderedJson schema = {{"$schema", "https://json-schema.org/draft/2020-12/schema"},
                          {"title", "etcdlab workload profile"},
                          {"description",
                           "The requests that a client sends to the API server. Keys with a "
                           "default are optional, and null is the same as omitting a key."}};
    schema.update(SchemaWriter::ObjectOf<kube::Profile>());
    auto& properties = schema["properties"];
    properties["name"].erase("default");
    properties["$schema"] = {
        {"description", "Location of the JSON Schema, for editors. etcdlab ignores it"}};
    schema["$defs"]["step"] = StepSchema();
    AllowParameters(schema);
    AllowParameters(schema["$defs"]["step"]);
    properties["parameters"] =
        SchemaWriter::ParametersSchema("Parameters that a scenario can override. A value that "
                                       "consists only of \"${name}\" is replaced by the parameter");
    schema["required"] = {"phases"};
    return EncodeJson(schema, {.indent = 2}) + "\n";
}

} // namespace etcdlab
