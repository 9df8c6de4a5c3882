// SPDX-License-Identifier: GPL-2.0-only
#include "helper/schema/scenario-reference.h"

#include "model/etcd/versions.h"
#include "model/etcd/wire/wire-size.h"
#include "model/kubernetes/versions.h"

#include <nlohmann/json.hpp>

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

std::string
MarkdownCell(std::string text)
{
    for (auto at = text.find('|'); at != std::string::npos; at = text.find('|', at + 2))
    {
        text.insert(at, "\\");
    }
    return text;
}

std::string
Meaning(const OrderedJson& schema, const OrderedJson& resolved)
{
    auto text = schema.value("description", resolved.value("description", ""));
    if (const auto choices = resolved.find("enum"); choices != resolved.end())
    {
        std::string names;
        for (const auto& choice : *choices)
        {
            names += choice.is_null()
                         ? ""
                         : (names.empty() ? "`" : ", `") + choice.get<std::string>() + "`";
        }
        text += "; one of " + names;
    }
    return MarkdownCell(text);
}

/// A table row for each key of an object, and for the keys of objects in it.
std::string
KeyRows(const OrderedJson& root, const OrderedJson& object, const std::string& path)
{
    std::string rows;
    for (const auto& [key, schema] : object.at("properties").items())
    {
        const auto& resolved = Resolved(root, schema);
        const auto name = path.empty() ? key : path + "." + key;
        const auto given = schema.find("default");
        const auto value = given == schema.end() ? "" : "`" + MarkdownCell(given->dump()) + "`";
        rows += "| `" + name + "` | " + value + " | " + Meaning(schema, resolved) + " |\n";
        if (const auto* below = ObjectIn(root, schema); below && !path.empty())
        {
            rows += KeyRows(root, *below, name);
        }
    }
    return rows;
}

constexpr const char* COLUMNS = "| key | default | meaning |\n|---|---|---|\n";

/// Tables of an object's keys. If the object has several types, each type has its own table.
std::string
ObjectTables(const OrderedJson& root, const OrderedJson& schema, const std::string& path)
{
    const auto any = schema.find("anyOf");
    if (any == schema.end() || any->size() < 2 || !any->at(1).contains("properties"))
    {
        const auto& object = Resolved(root, schema);
        return object.contains("properties") ? COLUMNS + KeyRows(root, object, path) : "";
    }
    std::string tables;
    for (const auto& object : *any)
    {
        if (!object.contains("properties"))
        {
            continue; // the alternative that is only a name
        }
        tables += "\nOf type `" +
                  object.at("/properties/type/enum/0"_json_pointer).get<std::string>() + "`:\n\n" +
                  COLUMNS + KeyRows(root, object, path);
    }
    return tables;
}

/// Tables for the value of a key: for the object itself, or for the objects in a list or map.
std::string
TablesBelow(const OrderedJson& root, const OrderedJson& schema, const std::string& key)
{
    const auto& resolved = Resolved(root, schema);
    if (const auto items = resolved.find("items"); items != resolved.end())
    {
        return ObjectTables(root, *items, key + "[]");
    }
    if (const auto each = resolved.find("additionalProperties");
        each != resolved.end() && each->is_object())
    {
        return ObjectTables(root, *each, key + ".NAME");
    }
    return ObjectTables(root, resolved, key);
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
        return std::string(value);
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

/// Of all releases of a minor version: "yes", or "no, 3.5.11 on: yes".
Facts
FactsOf(const EtcdMinorVersion& version)
{
    auto release = version.release;
    Facts facts = {{"the release that the minor version alone stands for", Format(release)},
                   {"the newest release that is known", ""}};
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
                facts[2 + i].value += ", " + Format(release) + " on: " + now[i].value;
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
    const auto root = OrderedJson::parse(schema);
    std::string page = "# Scenario reference\n"
                       "All keys of scenario files, from their schema: `etcdlab schema "
                       "--reference` prints this page.\n"
                       "[README.md](README.md) explains how scenarios are written. Quantities are "
                       "texts with a unit.\n\n";
    page += COLUMNS + KeyRows(root, root, "");
    for (const auto& [key, value] : root.at("properties").items())
    {
        const auto tables = TablesBelow(root, value, key);
        page += tables.empty() ? "" : "\n## " + key + "\n" + tables;
    }
    return page +
           "\n## Versions\nWhat `member.version` and `kubernetes.version` change. Whatever the "
           "version, all else is simulated as in etcd 3.4 and Kubernetes 1.20.\n"
           "[Which releases are followed](../model/versions.md).\n" +
           VersionTable("etcd", ETCD_VERSIONS) +
           VersionTable("Kubernetes", kube::KUBERNETES_VERSIONS);
}

} // namespace etcdlab
