// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/policy.h"

#include "model/base/from-chars.h"
#include "model/base/nearest.h"

#include <algorithm>
#include <cctype>

namespace etcdlab
{

namespace
{

/// Writes a value as text, and reads it. Lists are separated by commas, groups by semicolons.
struct Text
{
    static std::string Write(const std::string& value)
    {
        return value;
    }

    static std::string Write(bool value)
    {
        return value ? "true" : "false";
    }

    static std::string Write(std::uint64_t value)
    {
        return std::to_string(value);
    }

    static std::string Write(double value)
    {
        return FormatNumber(value, "");
    }

    template <class Quantity>
    static std::string Write(const Quantity& value)
    {
        return Format(value);
    }

    template <class Item>
    static std::string Write(const std::vector<Item>& list)
    {
        std::string text;
        for (const auto& item : list)
        {
            text += (text.empty() ? "" : Separator(list)) + Write(item);
        }
        return text;
    }

    template <class Number>
    static void ReadNumber(std::string_view text, Number& value)
    {
        const auto number = NumberFromText<Number>(text);
        if (!number)
        {
            throw std::invalid_argument("expected a number, found \"" + std::string(text) + "\"");
        }
        value = *number;
    }

    static void Read(std::string_view text, std::string& value)
    {
        value = text;
    }

    static void Read(std::string_view text, bool& value)
    {
        if (text != "true" && text != "false")
        {
            throw std::invalid_argument("expected true or false, found \"" + std::string(text) +
                                        "\"");
        }
        value = text == "true";
    }

    static void Read(std::string_view text, std::uint64_t& value)
    {
        ReadNumber(text, value);
    }

    static void Read(std::string_view text, double& value)
    {
        ReadNumber(text, value);
    }

    static void Read(std::string_view text, Duration& value)
    {
        value = ParseDuration(text);
    }

    static void Read(std::string_view text, DataRate& value)
    {
        value = ParseDataRate(text);
    }

    static void Read(std::string_view text, ByteSize& value)
    {
        value = ParseByteSize(text);
    }

    static void Read(std::string_view text, Share& value)
    {
        value = ParseShare(text);
    }

    template <class Item>
    static void Read(std::string_view text, std::vector<Item>& list)
    {
        list.clear();
        const auto separator = Separator(list);
        while (!text.empty())
        {
            const auto end = std::min(text.find(separator), text.size());
            Read(text.substr(0, end), list.emplace_back());
            text.remove_prefix(std::min(end + 1, text.size()));
        }
    }

    static std::string Separator(const std::vector<std::string>&)
    {
        return ",";
    }

    static std::string Separator(const NodeGroups&)
    {
        return ";";
    }
};

/// @throws std::invalid_argument if the value is outside the setting's bounds, or none of its
///         choices
void
CheckBounds(const Setting& setting, const SettingValue& value)
{
    const auto within = [&knob = setting.knob](double number) {
        return number >= knob.min && number <= knob.max;
    };
    const auto allowed = [&](const auto& each) {
        using T = std::decay_t<decltype(each)>;
        if constexpr (std::is_same_v<T, std::string>)
        {
            const auto& choices = setting.knob.choices;
            return choices.size() == 0 ||
                   std::find(choices.begin(), choices.end(), each) != choices.end();
        }
        else if constexpr (std::is_same_v<T, Duration>)
        {
            return within(static_cast<double>(each.count()));
        }
        else if constexpr (std::is_same_v<T, DataRate>)
        {
            return within(static_cast<double>(each.bitsPerSecond));
        }
        else if constexpr (std::is_same_v<T, ByteSize>)
        {
            return within(static_cast<double>(each.bytes));
        }
        else if constexpr (std::is_same_v<T, Share>)
        {
            return within(each.value);
        }
        else if constexpr (std::is_arithmetic_v<T>)
        {
            return within(static_cast<double>(each));
        }
        return true; // lists have no bounds of their own
    };
    if (!std::visit(allowed, value))
    {
        throw std::invalid_argument("\"" + std::string(setting.name) + "\" is out of range");
    }
}

} // namespace

PolicyEntries&
PoliciesOf(std::string_view kind)
{
    static std::map<std::string, PolicyEntries, std::less<>> kinds;
    const auto found = kinds.find(kind);
    return found != kinds.end() ? found->second : kinds[std::string(kind)];
}

const Setting*
PolicyEntry::Find(std::string_view setting) const
{
    const auto found = std::find_if(settings.begin(), settings.end(), [setting](const auto& each) {
        return each.name == setting;
    });
    return found == settings.end() ? nullptr : &*found;
}

const PolicyEntry&
EntryOf(std::string_view kind, const std::string& policy)
{
    const auto& entries = PoliciesOf(kind);
    const auto found = entries.find(policy);
    if (found != entries.end())
    {
        return found->second;
    }
    std::vector<std::string> names;
    for (const auto& [name, entry] : entries)
    {
        names.push_back(name);
    }
    throw std::invalid_argument(UnknownName(policy, names));
}

void
CheckSettings(std::string_view kind, const PolicyConfig& config)
{
    const auto& entry = EntryOf(kind, config.name);
    const auto who = "a " + std::string(kind) + " of type \"" + config.name + "\"";
    for (const auto& [name, value] : config.settings.All())
    {
        const auto* setting = entry.Find(name);
        if (!setting || setting->initial.index() != value.index())
        {
            throw SettingError(name, who + " takes no " + name);
        }
    }
    for (const auto& setting : entry.settings)
    {
        const auto* value = config.settings.ValueOf(setting.name);
        const bool isEmpty =
            !value || *value == SettingValue(std::string()) || *value == SettingValue(NodeGroups());
        if (setting.presence == Setting::Presence::NEEDED && isEmpty)
        {
            throw SettingError("",
                               who + " needs a value for \"" + std::string(setting.name) + "\"");
        }
    }
}

Settings
CompleteSettings(const PolicyEntry& entry, Settings given)
{
    for (const auto& setting : entry.settings)
    {
        if (setting.presence == Setting::Presence::DEFAULT && !given.ValueOf(setting.name))
        {
            given.Set(std::string(setting.name), setting.initial);
        }
    }
    return given;
}

std::string
AttributeName(std::string_view key)
{
    std::string name;
    bool upper = true;
    for (const char c : key)
    {
        if (c != '_')
        {
            name += upper ? static_cast<char>(std::toupper(static_cast<unsigned char>(c))) : c;
        }
        upper = c == '_';
    }
    return name;
}

std::string
Format(const PolicyConfig& config)
{
    std::string text;
    for (const auto& [name, value] : config.settings.All())
    {
        text += (text.empty() ? "[" : "|") + AttributeName(name) + "=" +
                std::visit([](const auto& each) { return Text::Write(each); }, value);
    }
    return config.name + text + (text.empty() ? "" : "]");
}

PolicyConfig
ParsePolicy(std::string_view kind, std::string_view text)
{
    const auto bracket = std::min(text.find('['), text.size());
    PolicyConfig config(std::string(text.substr(0, bracket)));
    auto rest = text.substr(bracket);
    if (rest.empty())
    {
        return config;
    }
    if (rest.back() != ']')
    {
        throw std::invalid_argument("expected \"]\" at the end of \"" + std::string(text) + "\"");
    }
    rest = rest.substr(1, rest.size() - 2);
    const auto& entry = EntryOf(kind, config.name);
    while (!rest.empty())
    {
        const auto end = std::min(rest.find('|'), rest.size());
        const auto equals = std::min(rest.find('='), end);
        const auto name = rest.substr(0, equals);
        const auto setting =
            std::find_if(entry.settings.begin(), entry.settings.end(), [name](const auto& each) {
                return AttributeName(each.name) == name;
            });
        if (setting == entry.settings.end() || equals == end)
        {
            throw std::invalid_argument(config.name + " takes no \"" +
                                        std::string(rest.substr(0, end)) + "\"");
        }
        auto value = setting->initial;
        std::visit([&](auto& each) { Text::Read(rest.substr(equals + 1, end - equals - 1), each); },
                   value);
        CheckBounds(*setting, value);
        config.settings.Set(std::string(setting->name), std::move(value));
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return config;
}

} // namespace etcdlab
