// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/composed-names.h"

#include "model/base/utf8.h"

#include <algorithm>
#include <utf8proc.h>
#include <utility>

namespace etcdlab
{

namespace
{

void
ComposeBelow(const Document& document, nlohmann::json& value, const std::string& pointer)
{
    if (value.is_string())
    {
        const bool isPath = pointer == "/extends" || pointer == "/workload/log" ||
                            pointer == "/kubernetes/profile" || pointer == "/name" ||
                            pointer == "/topology/graph" || pointer.ends_with("/trace");
        value = isPath ? value : nlohmann::json(Composed(value.get<std::string>()));
    }
    else if (value.is_object())
    {
        auto typed = std::exchange(value, nlohmann::json::object());
        for (const auto& item : typed.items())
        {
            const auto key = Composed(item.key());
            const auto below = Below(pointer, item.key());
            if (value.contains(key))
            {
                document.Fail(below, "this key is given twice, in two Unicode normalization forms");
            }
            ComposeBelow(document, value[key] = std::move(item.value()), below);
        }
    }
    for (std::size_t i = 0; value.is_array() && i < value.size(); ++i)
    {
        ComposeBelow(document, value[i], Below(pointer, std::to_string(i)));
    }
}

} // namespace

std::string
Composed(const std::string& text)
{
    const bool isAscii = std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
    return isAscii ? text : Normalized(text, UTF8PROC_STABLE | UTF8PROC_COMPOSE);
}

void
ComposeNames(Document& document)
{
    ComposeBelow(document, document.value, "");
    for (auto& [pointer, place] : std::exchange(document.places, {}))
    {
        document.places[Composed(pointer)] = std::move(place);
    }
}

} // namespace etcdlab
