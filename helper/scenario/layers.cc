// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/layers.h"

#include "helper/scenario/composed-names.h"
#include "helper/scenario/document-format.h"
#include "helper/scenario/migrate/recorded-scenario.h"
#include "helper/scenario/shipped.h"
#include "helper/scenario/string-settings.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/nearest.h"
#include "model/base/option-hint.h"

#include <algorithm>
#include <cstring>
#include <sstream>

namespace etcdlab
{

namespace
{

using nlohmann::json;
namespace fs = std::filesystem;

/// The longest chain of files that extend each other.
constexpr std::size_t LONGEST_CHAIN = 16;

bool
IsLink(const std::vector<std::string>& keys)
{
    return (keys.size() == 2 && keys[0] == "links") ||
           (keys.size() == 1 && keys[0] == "default_link");
}

/// Whether the value is a disk or a processor, which can be just a profile's name.
bool
IsPart(const std::vector<std::string>& keys)
{
    return !keys.empty() && Contains({"disk", "wal_disk", "cpu"}, keys.back()) &&
           ((keys.size() == 2 && keys[0] == "member") ||
            (keys.size() == 3 && keys[0] == "member_overrides"));
}

/// The name under which `links` has a link: `name`, or its two nodes in the other order.
std::string
NameInLinks(const json& links, const std::string& name)
{
    for (auto at = name.find('-'); at != name.npos && !links.contains(name);
         at = name.find('-', at + 1))
    {
        if (auto reversed = name.substr(at + 1) + "-" + name.substr(0, at);
            links.contains(reversed))
        {
            return reversed;
        }
    }
    return name;
}

void
ForgetBelow(Document& document, const std::string& pointer)
{
    const auto first = document.places.lower_bound(pointer + "/");
    const auto last = document.places.lower_bound(pointer + "0"); // '0' follows '/'
    document.places.erase(first, last);
}

class Merger
{
  public:
    /// @param single the upper layer is one setting, which changes nothing beside itself
    Merger(Document& base, const Document& over, bool single = false)
        : m_base(base),
          m_over(over),
          m_single(single)
    {
    }

    void Merge(json& target, const json& patch, const std::string& pointer)
    {
        if (patch.is_object())
        {
            Prepare(target, patch, pointer);
            for (const auto& [key, value] : patch.items())
            {
                // Only a link's delays depend on the order of its nodes.
                const bool anyOrder = m_single && pointer == "/links" && value.is_object() &&
                                      !Gives(value, "delay") && !Gives(value, "return_delay");
                const auto name = anyOrder ? NameInLinks(target, key) : key;
                const auto below = Below(pointer, name);
                CheckRemoval(target, name, value, below);
                Merge(target[name], value, below);
            }
        }
        else
        {
            target = patch;
            ForgetBelow(m_base, pointer);
            CopyPlaces(patch, pointer);
        }
        m_base.places[pointer] = m_over.PlaceOf(pointer);
    }

  private:
    /// Make `target` an object, so that an object can be merged into it.
    void Prepare(json& target, const json& patch, const std::string& pointer)
    {
        const auto keys = Keys(pointer);
        if (target.is_object())
        {
            if (IsPart(keys) && Gives(patch, "profile"))
            {
                target = json::object();
                ForgetBelow(m_base, pointer);
            }
            if (pointer == "/workload" && Gives(patch, "rate") && patch["rate"] != "0/s")
            {
                target.erase("concurrency");
            }
            if (pointer == "/workload" && Gives(patch, "count"))
            {
                target.erase("duration");
            }
            if (IsLink(keys) && Gives(patch, "delay") != Gives(patch, "rtt"))
            {
                target.erase(Gives(patch, "delay") ? "rtt" : "delay");
                if (Gives(patch, "rtt") || !m_single)
                {
                    target.erase("return_delay");
                }
            }
            return;
        }
        const bool profile = IsPart(keys) && target.is_string();
        ForgetBelow(m_base, pointer);
        if (profile && !Gives(patch, "profile"))
        {
            m_base.places[Below(pointer, "profile")] = m_base.PlaceOf(pointer);
            target = json{{"profile", target}};
        }
        else
        {
            target = json::object();
        }
    }

    void CheckRemoval(const json& target,
                      const std::string& key,
                      const json& value,
                      const std::string& pointer) const
    {
        if (value.is_null() && !target.contains(key) && pointer.starts_with("/links/"))
        {
            std::vector<std::string> links;
            for (const auto& [name, link] : target.items())
            {
                links.push_back(name);
            }
            if (Keys(pointer).size() == 2)
            {
                m_over.Fail(pointer,
                            "nothing to remove: " + (links.empty() ? "there are no links"
                                                                   : Unknown("link", key, links)));
            }
        }
    }

    void CopyPlaces(const json& value, const std::string& pointer)
    {
        if (value.is_structured())
        {
            for (const auto& [key, child] : value.items())
            {
                const auto below = Below(pointer, key);
                m_base.places[below] = m_over.PlaceOf(below);
                CopyPlaces(child, below);
            }
        }
    }

    Document& m_base;
    const Document& m_over;
    bool m_single;
};

/// The setting in messages: on one line, and cut if it is long.
std::string
SettingLabel(const std::string& setting)
{
    constexpr std::size_t LONGEST = 60;
    const bool plain =
        setting.size() <= LONGEST && std::none_of(setting.begin(), setting.end(), [](char c) {
            return static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
        });
    return OptionHint("--set ") + (plain ? setting : Quoted(setting));
}

/// Parse a setting's value. Its root has the pointer "".
Document
ParseSetting(const std::string& value, const std::string& label)
{
    Document document;
    document.value = value;
    if (!value.empty())
    {
        try
        {
            document = ParseDocument(value, label, true);
        }
        catch (const InputError&)
        {
            if (value[0] == '{' || value[0] == '[')
            {
                throw;
            }
        }
    }
    document.places[""] = {label, value};
    return document;
}

/// Set a key of an object in a list, such as {faults, 0, for}. Lists are not merged, so it changes the
/// document directly. @param depth of the index in the keys
void
SetInList(Document& document,
          const std::vector<std::string>& keys,
          std::size_t depth,
          Document setting)
{
    const auto& label = setting.PlaceOf("").where;
    json* at = &document.value;
    std::string pointer;
    for (std::size_t i = 0; i < depth; ++i)
    {
        at = &at->at(keys[i]);
        pointer = Below(pointer, keys[i]);
    }
    std::size_t index = 0;
    while (index < at->size() && std::to_string(index) != keys[depth])
    {
        ++index;
    }
    const bool hasObjects = std::ranges::all_of(*at, &json::is_object);
    if (!hasObjects || keys.size() != depth + 2)
    {
        throw InputError(label, pointer, "is a list: set it as a whole, as in [\"a\",\"b\"]");
    }
    if (index == at->size())
    {
        throw InputError(label,
                         pointer,
                         Mismatch("the number of one of its " + std::to_string(at->size()) +
                                      " elements, counted from 0",
                                  Quoted(keys[depth])));
    }
    (*at)[index][keys.back()] = std::move(setting.value);
    pointer = Below(Below(pointer, keys[depth]), keys.back());
    ForgetBelow(document, pointer);
    for (auto& [below, place] : setting.places)
    {
        document.places[pointer + below] = std::move(place);
    }
}

/// The visitor for Describe that lists a struct's keys.
struct KeyList
{
    std::vector<std::string> keys;

    template <class T>
    void Field(const char* key, const T&, const Knob&)
    {
        keys.emplace_back(key);
    }

    template <class T>
    void Group(const char* key, const T&, const Knob&)
    {
        keys.emplace_back(key);
    }

    template <class T>
    void Optional(const char* key, const T&, const Knob&)
    {
        keys.emplace_back(key);
    }
};

template <class T>
std::vector<std::string>
FieldsOf(std::vector<std::string> more = {})
{
    KeyList list{std::move(more)};
    T fresh{};
    Describe(list, fresh);
    return list.keys;
}

/// Put the names of nodes in a setting's path together again: {links, 10, 0, 1, 7-api, rtt} becomes
/// {links, 10.0.1.7-api, rtt}. A name ends where a key of a link or a member begins.
std::vector<std::string>
WithWholeNames(std::vector<std::string> path)
{
    const bool link = !path.empty() && path[0] == "links";
    if (path.size() < 4 || (!link && path[0] != "member_overrides"))
    {
        return path;
    }
    const auto keys = link ? FieldsOf<LinkConfig>({"rtt"}) : FieldsOf<MemberConfig>();
    const auto second = path.begin() + 2;
    const auto end = std::find_first_of(second, path.end(), keys.begin(), keys.end());
    if (end != path.end())
    {
        std::for_each(second, end, [&](const auto& part) { path[1] += "." + part; });
        path.erase(second, end);
    }
    return path;
}

/// See RestoreStrings. @param keys the setting that `value` belongs to
void
RestoreStringsIn(const Document& document,
                 json& value,
                 const std::string& pointer,
                 std::vector<std::string>& keys)
{
    if (value.is_structured())
    {
        for (const auto& [key, child] : value.items())
        {
            keys.push_back(key);
            RestoreStringsIn(document, child, Below(pointer, key), keys);
            keys.pop_back();
        }
    }
    else if (value.is_number() || value.is_boolean())
    {
        const auto& raw = document.PlaceOf(pointer).raw;
        // A profile's parameter takes any type, so it stays a number unless its spelling would change.
        const bool parameter = keys.size() == 3 && keys[1] == "parameters";
        if (raw && IsStringSetting(keys) && !(parameter && *raw == EncodeJson(value)))
        {
            value = *raw;
        }
    }
}

/// A path that is equal for the same file, however the user writes it.
fs::path
Identity(const fs::path& path)
{
    std::error_code error;
    const auto canonical = fs::weakly_canonical(path, error);
    return error ? path : canonical;
}

/// One file in a chain of `extends`.
struct Link
{
    fs::path path;     //!< as shown in messages
    fs::path identity; //!< see Identity
};

class Loader
{
  public:
    Document Load(const fs::path& path)
    {
        m_chain.push_back({path, Identity(path)});
        return Resolve(ParseDocument(ReadInputFile(path), path.string()));
    }

    Document Load(std::string_view text, const std::string& label)
    {
        m_chain.push_back({label, Identity(label)});
        return Resolve(ParseDocument(text, label));
    }

  private:
    Document Resolve(Document document)
    {
        if (!document.value.is_object())
        {
            document.Fail(
                "", Mismatch("a scenario, which is an object with keys", Found(document.value)));
        }
        if (document.value.contains("scenario") && document.value.contains("axes"))
        {
            document.Fail(
                "/axes",
                Mismatch("a scenario",
                         "a plan" + OptionHint(", which `etcdlab sweep --dry-run` checks")));
        }
        for (const auto& [pointer, place] : document.places)
        {
            if (place.raw == "") // In YAML, a key without a value is null.
            {
                document.Note(fs::path(place.file).filename().string() + ":" +
                              std::to_string(place.line) + ": " + pointer +
                              " has no value, so its default applies");
            }
        }
        RestoreStrings(document, "", "");
        ComposeNames(document);
        MigrateEffectiveScenario(document.value);
        Document merged;
        if (Gives(document.value, "extends"))
        {
            merged = LoadParent(document);
            for (const char* own : {"name", "description"}) // they describe the parent
            {
                merged.value.erase(own);
                merged.places.erase(Below("", own));
            }
        }
        document.value.erase("extends");
        document.value.erase("$schema");
        Merge(merged, document);
        return merged;
    }

    Document LoadParent(const Document& document)
    {
        const auto& extends = document.value["extends"];
        if (!extends.is_string() || extends.get<std::string>().empty())
        {
            document.Fail(
                "/extends",
                Mismatch("a file path or the name of a built-in scenario", Found(extends)));
        }
        const auto path = document.FileAt("/extends", "scenario");
        const auto identity = Identity(path);
        std::string chain;
        bool cyclic = false;
        for (const auto& link : m_chain)
        {
            chain += link.path.string() + " -> ";
            cyclic = cyclic || link.identity == identity;
        }
        if (cyclic)
        {
            document.Fail("/extends", "cyclic: " + chain + path.string());
        }
        if (m_chain.size() == LONGEST_CHAIN)
        {
            document.Fail("/extends",
                          "more than " + std::to_string(LONGEST_CHAIN) +
                              " files extend each other: " + chain + path.string());
        }
        std::string text;
        try
        {
            text = ReadInputFile(path);
        }
        catch (const InputError& e)
        {
            document.Fail("/extends", e.what());
        }
        m_chain.push_back({path, identity});
        return Resolve(ParseDocument(text, path.string()));
    }

    std::vector<Link> m_chain;
};

} // namespace

void
Merge(Document& base, const Document& over)
{
    Merger(base, over).Merge(base.value, over.value, "");
}

bool
SetsBelow(const std::string& setting, const std::vector<std::string>& keys)
{
    auto given = SettingKeys(setting.substr(0, setting.find('=')));
    given.resize(keys.size());
    return given == keys;
}

std::vector<std::string>
SettingKeys(const std::string& path)
{
    if (path.starts_with('/'))
    {
        return Keys(path);
    }
    std::vector<std::string> keys;
    std::istringstream parts(path);
    for (std::string key; std::getline(parts, key, '.');)
    {
        keys.push_back(key);
    }
    if (path.ends_with('.'))
    {
        keys.emplace_back();
    }
    return keys;
}

void
ApplySetting(Document& document, const std::string& path, const std::string& value)
{
    const auto label = SettingLabel(path + "=" + value);
    const auto keys = WithWholeNames(SettingKeys(path));
    if (keys.size() > MAX_NESTING)
    {
        throw InputError(label, "nested more than " + std::to_string(MAX_NESTING) + " levels deep");
    }
    Document over;
    over.places[""] = {label, {}};
    json* leaf = &over.value;
    const json* target = &document.value;
    std::string pointer;
    for (const auto& key : keys)
    {
        if (key.empty())
        {
            throw InputError(label, "expected path=value, as in member.disk=hdd");
        }
        if (target && target->is_array())
        {
            SetInList(document,
                      keys,
                      static_cast<std::size_t>(&key - keys.data()),
                      ParseSetting(value, label));
            return;
        }
        target =
            target && target->is_object() && target->contains(key) ? &target->at(key) : nullptr;
        leaf = &((*leaf)[key] = json::object());
        pointer = Below(pointer, key);
        over.places[pointer] = {label, {}};
    }
    if (keys.empty() || keys.front() == "extends")
    {
        throw InputError(label,
                         (keys.empty() ? "expected path=value, as in member.disk=hdd"
                                       : "extends can be used only in a file"));
    }
    auto parsed = ParseSetting(value, label);
    *leaf = std::move(parsed.value);
    for (auto& [below, place] : parsed.places)
    {
        over.places[pointer + below] = std::move(place);
    }
    const bool single = !leaf->is_object();
    ComposeNames(over);
    Merger(document, over, single).Merge(document.value, over.value, "");
}

void
ApplySetting(Document& document, const std::string& setting)
{
    const auto equals = setting.find('=');
    if (equals == std::string::npos)
    {
        throw InputError(SettingLabel(setting), "expected path=value, as in member.disk=hdd");
    }
    ApplySetting(document, setting.substr(0, equals), setting.substr(equals + 1));
}

void
RestoreStrings(Document& document, const std::string& pointer, const std::string& path)
{
    // A pointer does not lead to a key with control characters, which no setting has.
    if (const json::json_pointer at(pointer); document.value.contains(at))
    {
        auto keys = WithWholeNames(SettingKeys(path));
        RestoreStringsIn(document, document.value.at(at), pointer, keys);
    }
}

Document
LoadLayers(const std::filesystem::path& path)
{
    if (path.extension() == ".csv")
    {
        throw InputError(path.string(),
                         "expected a scenario (YAML or JSON), found a table: etcdlab init and "
                         "etcdlab advise read tables of RTTs");
    }
    return Loader().Load(FileCalled(path.string(), "scenario"));
}

Document
LoadLayers(std::string_view text, const std::string& label)
{
    return Loader().Load(text, label);
}

} // namespace etcdlab
