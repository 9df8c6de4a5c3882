// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/typed-range.h"

#include "analysis/output/text.h"
#include "analysis/study/batch/shorthand.h"
#include "model/base/regular-expression.h"

#include <algorithm>

namespace etcdlab::study
{

std::optional<TypedRange>
ParseRange(const std::string& key, const std::string& text)
{
    static const RegularExpression syntax(
        R"(\s*(\d+(?:\.\d+)?)([^\d.:]*?)\s*\.\.\s*(\d+(?:\.\d+)?)([^\d.:]*?)\s*)"
        R"((?::(\d{1,6}))?(?::([a-z]+))?)");
    const auto match = syntax.Match(text);
    if (!match)
    {
        return std::nullopt;
    }
    const auto& parts = *match;
    const auto& unit = parts[4];
    // The reader of plans checks it.
    Document document;
    document.places[""] = {"--vary " + key + "=" + text, {}};
    const auto end = [](const std::string& number, const std::string& in) {
        return in.empty() ? nlohmann::json(std::stod(number)) : nlohmann::json(number + in);
    };
    document.value = {{"from", end(parts[1], parts[2].empty() ? unit : parts[2])},
                      {"to", end(parts[3], unit)},
                      {"count", parts[5].empty() ? TypedRange().count : std::stoull(parts[5])},
                      {"scale", parts[6].empty() ? "linear" : parts[6]}};
    const PlanReader reader(document, "");
    TypedRange typed{ReadRangeEnds(reader, key), reader.Count("count", 2, UINT32_MAX)};
    if (unit.empty())
    {
        typed.range.low.text = parts[1];
        typed.range.high.text = parts[3];
    }
    return typed;
}

std::string
WithRangesListed(const std::string& vary)
{
    const auto equals = vary.find('=');
    if (equals == std::string::npos || vary.find("..") == std::string::npos)
    {
        return vary;
    }
    const auto key = vary.substr(0, equals);
    return key + "=" +
           output::Join(CommaSeparated(vary.substr(equals + 1)), ",", [&key](const auto& item) {
               const auto typed = ParseRange(key, item);
               if (!typed)
               {
                   return item;
               }
               auto values = typed->range.Spread(typed->count);
               const auto repeated = std::ranges::unique(values, {}, &PlanValue::number);
               values.erase(repeated.begin(), repeated.end());
               return output::Join(values, ",", &PlanValue::text);
           });
}

} // namespace etcdlab::study
