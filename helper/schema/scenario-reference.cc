// SPDX-License-Identifier: GPL-2.0-only
#include "helper/schema/scenario-reference.h"

#include "helper/scenario/leaf-reader.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/etcd/versions.h"
#include "model/etcd/wire/wire-size.h"
#include "model/kubernetes/versions.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

namespace etcdlab
{

namespace
{

using OrderedJson = nlohmann::ordered_json;
using nlohmann::literals::operator""_json_pointer;

/// Follow references in a schema, and leave out "or null".
const OrderedJson&
Resolved(const OrderedJson& root, const OrderedJson& schema)
{
    if (const auto reference = schema.find("$ref"); reference != schema.end())
    {
        return Resolved(
            root, root.at(OrderedJson::json_pointer(reference->get<std::string>().substr(1))));
    }
    if (const auto any = schema.find("anyOf"); any != schema.end())
    {
        return Resolved(root, any->front());
    }
    return schema;
}

/// The object that a schema describes, or one of its alternatives; nullptr: none.
const OrderedJson*
ObjectIn(const OrderedJson& root, const OrderedJson& schema)
{
    const auto reference = schema.find("$ref");
    if (reference != schema.end())
    {
        const auto& to = reference->get_ref<const std::string&>();
        return to.starts_with('#')
                   ? ObjectIn(root, root.at(OrderedJson::json_pointer(to.substr(1))))
                   : nullptr; // in another file
    }
    if (const auto any = schema.find("anyOf"); any != schema.end())
    {
        for (const auto& one : *any)
        {
            if (const auto* object = ObjectIn(root, one))
            {
                return object;
            }
        }
    }
    return schema.contains("properties") ? &schema : nullptr;
}

/// Escape the characters that would end a table cell or start an emphasis.
std::string
MarkdownCell(std::string_view text)
{
    std::string cell;
    for (const char c : text)
    {
        cell += c == '|' || c == '*' ? std::string{'\\', c} : std::string{c};
    }
    return cell;
}

/// "`a`, `b`"
std::string
CodeList(const std::vector<std::string>& names)
{
    std::string text;
    for (const auto& name : names)
    {
        text += (text.empty() ? "`" : ", `") + (name.empty() ? "\"\"" : name) + "`";
    }
    return text;
}

/// A type of value that is written as a string with a unit.
struct QuantityType
{
    std::string name;
    std::string example;
    std::string pattern; //!< Identifies the type in a schema.
};

std::vector<QuantityType>
QuantityTypes()
{
    return {{"duration", "100ms", SyntaxOf(Duration{}).pattern},
            {"size", "1KiB", SyntaxOf(ByteSize{}).pattern},
            {"bandwidth", "1Gbps", SyntaxOf(DataRate{}).pattern},
            {"percentage", "0.5%", SyntaxOf(Share{}).pattern},
            {"rate", "500/s", SyntaxOfNumber("/s").pattern},
            {"packets", "1000p", SyntaxOfCount("p").pattern}};
}

/// The bounds of a number, such as " (1 to 9)"; empty if it has no practical maximum.
std::string
BoundsText(const OrderedJson& schema)
{
    constexpr double UNBOUNDED = 1e18;
    if (schema.value("maximum", UNBOUNDED) >= UNBOUNDED)
    {
        return "";
    }
    return " (" + EncodeJson(schema.at("minimum")) + " to " + EncodeJson(schema.at("maximum")) +
           ")";
}

/// The name for readers of one JSON type that a schema allows; empty for null.
std::string
TypeName(const OrderedJson& schema, const std::string& type)
{
    if (type == "integer" || type == "number")
    {
        return type + BoundsText(schema);
    }
    if (type != "string")
    {
        return type == "null" ? "" : type == "array" ? "list" : type;
    }
    const auto pattern = schema.value("pattern", "");
    for (const auto& quantity : QuantityTypes())
    {
        if (quantity.pattern == pattern)
        {
            return quantity.name;
        }
    }
    return pattern == "^auto$" ? "`auto`" : type;
}

/// The allowed values if the schema lists them, otherwise its types: "list or integer (1 to 9)".
std::string
TypeText(const OrderedJson& root, const OrderedJson& schema)
{
    if (schema.contains("$ref"))
    {
        const auto& to = schema.at("$ref").get_ref<const std::string&>();
        return to.starts_with('#')
                   ? TypeText(root, root.at(OrderedJson::json_pointer(to.substr(1))))
                   : "object"; // defined in another file
    }
    if (schema.contains("enum"))
    {
        std::vector<std::string> choices;
        for (const auto& choice : schema.at("enum"))
        {
            if (!choice.is_null())
            {
                choices.push_back(choice.get<std::string>());
            }
        }
        return CodeList(choices);
    }
    std::string text;
    const auto add = [&text](const std::string& alternative) {
        text += (text.empty() || alternative.empty() ? "" : " or ") + alternative;
    };
    for (const auto& alternative : schema.value("anyOf", OrderedJson::array()))
    {
        add(TypeText(root, alternative));
    }
    // Iterating over a single type visits it once.
    for (const auto& type : schema.value("type", OrderedJson::array()))
    {
        add(TypeName(schema, type.get<std::string>()));
    }
    return text.empty() && !schema.contains("type") ? "any" : text;
}

constexpr const char* COLUMNS = "| Key | Type | Default | Description |\n|---|---|---|---|\n";

/// @param lead text before the key's description
std::string
KeyRow(const OrderedJson& root,
       const OrderedJson& schema,
       const std::string& name,
       const std::string& lead = "")
{
    const auto value =
        schema.contains("default") ? "`" + EncodeJson(schema.at("default")) + "`" : "";
    return "| `" + name + "` | " + TypeText(root, schema) + " | " + value + " | " + lead +
           MarkdownCell(schema.value("description", "")) + ". |\n";
}

/// A table row for each key of an object, and for the keys of the objects in it.
std::string
KeyRows(const OrderedJson& root, const OrderedJson& object, const std::string& path)
{
    std::string rows;
    for (const auto& [key, schema] : object.at("properties").items())
    {
        const auto name = path + "." + key;
        rows += KeyRow(root, schema, name);
        if (const auto* below = ObjectIn(root, schema))
        {
            rows += KeyRows(root, *below, name);
        }
    }
    return rows;
}

/// The tables for a list whose objects have different keys depending on their `type`, like faults.
class TypedObjectTables
{
  public:
    TypedObjectTables(const OrderedJson& root, const OrderedJson& alternatives)
        : m_root(root)
    {
        for (const auto& object : alternatives)
        {
            if (object.contains("properties")) // skips the alternative that is only a name
            {
                Add(object);
            }
        }
    }

    /// A table of the keys that each type takes, and one that describes each key.
    std::string Text(const std::string& path) const
    {
        std::string text = "The other keys of an entry depend on its `type`. Keys that every type "
                           "takes are not repeated in the first table.\n\n"
                           "| Type | Required keys | Optional keys |\n|---|---|---|\n";
        for (const auto* object : m_objects)
        {
            text += TypeRow(*object);
        }
        text += std::string("\n") + COLUMNS;
        for (const auto& [key, meanings] : m_keys)
        {
            text += MeaningRows(path + "." + key, meanings);
        }
        return text;
    }

  private:
    /// One definition of a key, and the types that share it.
    struct Meaning
    {
        OrderedJson schema;
        std::vector<std::string> types;
    };

    static std::string TypeOf(const OrderedJson& object)
    {
        return object.at("/properties/type/enum/0"_json_pointer).get<std::string>();
    }

    void Add(const OrderedJson& object)
    {
        m_objects.push_back(&object);
        for (const auto& [key, given] : object.at("properties").items())
        {
            auto schema = given;
            if (key == "type") // the first table lists its values
            {
                schema.erase("enum");
                schema["type"] = "string";
            }
            auto& meanings = m_keys[key];
            auto same = std::find_if(meanings.begin(), meanings.end(), [&](const Meaning& other) {
                return other.schema.at("description") == schema.at("description");
            });
            if (same == meanings.end())
            {
                same = meanings.insert(same, {schema, {}});
            }
            same->types.push_back(TypeOf(object));
        }
    }

    std::string TypeRow(const OrderedJson& object) const
    {
        const auto needed = object.value("required", std::vector<std::string>());
        std::vector<std::string> required;
        std::vector<std::string> optional;
        for (const auto& [key, schema] : object.at("properties").items())
        {
            if (m_keys.at(key).front().types.size() < m_objects.size())
            {
                (Contains(needed, key) ? required : optional).push_back(key);
            }
        }
        return "| `" + TypeOf(object) + "` | " + CodeList(required) + " | " + CodeList(optional) +
               " |\n";
    }

    /// The most common meaning comes first. A meaning that only a few types share names them.
    std::string MeaningRows(const std::string& name, std::vector<Meaning> meanings) const
    {
        constexpr std::size_t FEW = 3;
        std::stable_sort(meanings.begin(), meanings.end(), [](const auto& a, const auto& b) {
            return a.types.size() > b.types.size();
        });
        std::string rows;
        for (const auto& [schema, types] : meanings)
        {
            const bool named = types.size() <= FEW || !rows.empty();
            rows += KeyRow(m_root, schema, name, named ? "For " + CodeList(types) + ": " : "");
        }
        return rows;
    }

    const OrderedJson& m_root;
    std::vector<const OrderedJson*> m_objects;
    nlohmann::ordered_map<std::string, std::vector<Meaning>> m_keys;
};

/// For each object that has a table already: a link to it.
using DescribedObjects = std::map<const OrderedJson*, std::string>;

/// The section of a top-level key: its own keys, or those of the objects in its list or map. Empty
/// if it has neither.
std::string
KeySection(const OrderedJson& root,
           const OrderedJson& schema,
           const std::string& key,
           DescribedObjects& described)
{
    const auto heading = "\n## " + key + "\n\n";
    const auto* value = &Resolved(root, schema);
    auto path = key;
    if (value->contains("items"))
    {
        value = &value->at("items");
        path += "[]";
        if (value->contains("anyOf"))
        {
            return heading + TypedObjectTables(root, value->at("anyOf")).Text(path);
        }
    }
    else if (value->value("additionalProperties", OrderedJson()).is_object())
    {
        value = &value->at("additionalProperties");
        path += ".NAME";
    }
    const auto* object = ObjectIn(root, *value);
    if (object == nullptr)
    {
        return "";
    }
    const auto [first, added] = described.emplace(object, "[`" + path + "`](#" + key + ")");
    return heading + (added ? COLUMNS + KeyRows(root, *object, path)
                            : "`" + path + "` takes the same keys as " + first->second + ".\n");
}

std::string
Introduction()
{
    std::string text =
        "# Scenario keys\n\n"
        "This page lists every key of a scenario file. `etcdlab schema --reference` generates it "
        "from the JSON Schema.\n"
        "[Scenario files](scenarios.md) explains the format, and [Faults](faults.md) explains "
        "each fault type.\n\n"
        "A dot separates an object from its keys, `NAME` stands for a name that you choose, and "
        "`[]` stands for an entry of a list.\n"
        "Where no default is shown, the key is unset unless you specify it or a disk or CPU "
        "profile provides it.\n"
        "These types of values are strings with a unit:\n\n"
        "| Type | Example |\n|---|---|\n";
    for (const auto& quantity : QuantityTypes())
    {
        text += "| " + quantity.name + " | `" + quantity.example + "` |\n";
    }
    return text;
}

/// The visitor for a version's Describe.
class FactWriter
{
  public:
    struct Fact
    {
        std::string meaning;
        std::string value;
    };

    template <class T>
    void Field(const char*, const T& value, const Knob& knob)
    {
        facts.push_back({std::string(knob.help) + (knob.source.empty() ? "" : ". Source: ") +
                             std::string(knob.source),
                         Text(value)});
    }

    std::vector<Fact> facts;

  private:
    static std::string Text(std::string_view value)
    {
        return std::string(value.empty() ? "none" : value);
    }

    static std::string Text(bool value)
    {
        return value ? "yes" : "no";
    }

    static std::string Text(std::uint64_t value)
    {
        return std::to_string(value);
    }

    static std::string Text(RaftCoding value)
    {
        return std::to_string(LinkHeartbeatBytes(value)); // a message without numbers
    }

    static std::string Text(std::span<const kube::StorageCount> value)
    {
        std::string text;
        for (const auto& [resource, storages] : value)
        {
            text +=
                (text.empty() ? "" : ", ") + std::string(resource) + " " + std::to_string(storages);
        }
        return text;
    }
};

using Facts = std::vector<FactWriter::Fact>;

template <class Version>
Facts
FactsOf(const Version& version)
{
    FactWriter writer;
    Describe(writer, version);
    return writer.facts;
}

/// Of all releases of a minor version: "yes", or "no; from 3.5.11: yes".
Facts
FactsOf(const EtcdMinorVersion& version)
{
    auto release = version.release;
    Facts facts = {{"The release that the minor version selects", Format(release)},
                   {"The newest known release", ""}};
    release.patch = 0;
    auto last = FactsOf(EtcdVersionOf(release));
    facts.insert(facts.end(), last.begin(), last.end());
    for (; release.patch <= version.newest; ++release.patch)
    {
        const auto now = FactsOf(EtcdVersionOf(release));
        for (std::size_t i = 0; i < now.size(); ++i)
        {
            if (now[i].value != last[i].value)
            {
                facts[2 + i].value += "; from " + Format(release) + ": " + now[i].value;
            }
        }
        last = now;
        facts[1].value = Format(release);
    }
    return facts;
}

/// A row for each fact, a column for each version.
template <class Versions>
std::string
VersionTable(const std::string& program, const Versions& versions)
{
    std::string head = "\n| " + program + " |";
    std::string line = "\n|---|";
    std::vector<std::string> rows;
    for (const auto& version : versions)
    {
        head += " " + std::string(version.name) + " |";
        line += "---|";
        const auto facts = FactsOf(version);
        rows.resize(facts.size());
        for (std::size_t i = 0; i < rows.size(); ++i)
        {
            const auto& [meaning, value] = facts[i];
            rows[i] +=
                (rows[i].empty() ? "| " + MarkdownCell(meaning) + " | " : " ") + value + " |";
        }
    }
    std::string table = head + line + "\n";
    for (const auto& row : rows)
    {
        table += row + "\n";
    }
    return table;
}

} // namespace

std::string
ScenarioReference(const std::string& schema)
{
    const auto root = DecodeOrderedJson(schema);
    std::string rows;
    std::string sections;
    DescribedObjects described;
    for (const auto& [key, value] : root.at("properties").items())
    {
        rows += KeyRow(root, value, key);
        sections += KeySection(root, value, key, described);
    }
    return Introduction() + "\n## Top-level keys\n\n" + COLUMNS + rows + sections +
           "\n## Differences between versions\n\n"
           "These tables show what `member.version` and `kubernetes.version` change. All other "
           "behavior is simulated as in etcd 3.4 and Kubernetes 1.20.\n"
           "See also [the etcd model](../explanation/etcd-model.md) and "
           "[the Kubernetes model](../explanation/kubernetes-model.md).\n" +
           VersionTable("etcd", ETCD_VERSIONS) + VersionTable("Kubernetes", kube::KNOWN_VERSIONS);
}

} // namespace etcdlab
