// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/asked-change.h"

#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/table-numbers.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

std::string
TypedText(const nlohmann::json& value)
{
    return value.is_string() ? value.get<std::string>() : EncodeJson(value);
}

Duration
TypedTime(const ChangeRequest& change, const nlohmann::json& value)
{
    auto text = change.Quantity(TypedText(value), "ms");
    // A time that a program has calculated may have decimals below a nanosecond.
    if (const auto dot = text.find('.'); dot != std::string::npos && text.ends_with("ms"))
    {
        const auto end = text.find_first_not_of("0123456789", dot + 1);
        const auto kept = std::min(end, dot + 7);
        text.erase(kept, end - kept);
    }
    Duration time{0};
    try
    {
        time = ParseDuration(text);
    }
    catch (const std::invalid_argument&)
    {
        throw InputError(Mismatch("a duration such as 20 ms or 1.5 s", Found(value)));
    }
    if (static_cast<double>(time.count()) > LONGEST_FAULT)
    {
        throw InputError(Found(value) + " is too long a duration");
    }
    return time;
}

std::string
TypedName(const nlohmann::json& value,
          const std::string& kind,
          const std::vector<std::string>& known)
{
    auto name = TypedText(value);
    if (!Contains(known, name))
    {
        throw InputError(Unknown(kind, name, known));
    }
    return name;
}

} // namespace

std::string
ChangeRequest::Quantity(std::string text, const std::string& unit) const
{
    std::erase(text, ' ');
    const auto number = text.substr(0, text.find_first_not_of("0123456789,"));
    if (const auto comma = number.find(',');
        comma != std::string::npos && MaySeparateThousands(number))
    {
        const auto rest = text.substr(comma + 1);
        throw InputError(fmt::format("the comma in {} could be a decimal comma or a thousands "
                                     "separator: write {}.{} or {}{}",
                                     Quoted(text),
                                     number.substr(0, comma),
                                     rest,
                                     number.substr(0, comma),
                                     rest));
    }
    text = output::WithDecimalPoint(text);
    if (text.starts_with('.'))
    {
        text.insert(0, "0");
    }
    const bool bare = !text.empty() && text.find_first_not_of("0123456789.") == std::string::npos;
    if (bare && m_assumed != nullptr && text.find_first_not_of("0.") != std::string::npos)
    {
        m_assumed->push_back(fmt::format("{} has no unit and is read as {}{}", text, text, unit));
    }
    return bare ? text + unit : text;
}

ChangeRequest::ChangeRequest(const nlohmann::json& fields, std::vector<std::string>* assumed)
    : m_fields(fields),
      m_assumed(assumed)
{
    if (!Has("do"))
    {
        throw InputError(R"(expected a change such as {"do": "add-member"}, found )" +
                         Found(fields));
    }
}

bool
ChangeRequest::Has(const std::string& key) const
{
    return m_fields.contains(key) && !m_fields.at(key).is_null();
}

const nlohmann::json&
ChangeRequest::Field(const std::string& key) const
{
    if (!Has(key))
    {
        throw InputError(TypedText(m_fields.at("do")) + " needs " + Quoted(key));
    }
    return m_fields.at(key);
}

std::string
ChangeRequest::Text(const std::string& key) const
{
    return TypedText(Field(key));
}

std::string
ChangeRequest::OneOf(const std::string& key,
                     const std::string& kind,
                     const std::vector<std::string>& known) const
{
    return TypedName(Field(key), kind, known);
}

Duration
ChangeRequest::Time(const std::string& key) const
{
    return TypedTime(*this, Field(key));
}

NodePair
ChangeRequest::Ends(const std::vector<std::string>& nodes) const
{
    const auto& ends = Field("ends");
    if (!ends.is_array() || ends.size() != 2 || TypedText(ends[0]) == TypedText(ends[1]))
    {
        throw InputError("an RTT needs two different nodes as its ends");
    }
    const auto first = TypedName(ends[0], "node", nodes);
    return MakeNodePair(first, TypedName(ends[1], "node", nodes));
}

std::optional<Duration>
ChangeRequest::RttTo(const std::string& node) const
{
    if (!Has("round_trips"))
    {
        return std::nullopt;
    }
    const auto& all = Field("round_trips");
    if (!all.is_object())
    {
        throw InputError(Mismatch("RTTs by node name", Found(all)));
    }
    return all.contains(node) ? std::optional(TypedTime(*this, all.at(node))) : std::nullopt;
}

} // namespace etcdlab::study
