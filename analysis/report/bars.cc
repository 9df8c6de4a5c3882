// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/bars.h"

namespace etcdlab
{

namespace
{

ReportPart
BarJson(const Bar& bar)
{
    ReportPart json = {{"name", bar.name}, {"value", bar.value}};
    if (!bar.shortName.empty())
    {
        json["short_name"] = bar.shortName;
    }
    if (bar.halfWidth)
    {
        json["half_width"] = *bar.halfWidth;
    }
    for (const auto& hop : bar.hops)
    {
        json["hops"].push_back({{"name", hop.name}, {"ms", Milliseconds(hop.duration)}});
    }
    return json;
}

} // namespace

ReportPart
BarsPart(const Bars& bars)
{
    ReportPart part = {{"kind", "bars"}, {"unit", bars.unit}, {"text", bars.text}};
    if (!bars.factor.empty())
    {
        part["factor"] = bars.factor;
        part["short_factor"] = bars.shortFactor;
    }
    bool any = false;
    for (const auto& group : bars.groups)
    {
        ReportPart json = {
            {"name", group.name}, {"says", group.says}, {"bars", ReportPart::array()}};
        if (group.mean)
        {
            json["mean"] = *group.mean;
        }
        for (const auto& bar : group.bars)
        {
            json["bars"].push_back(BarJson(bar));
            any = true;
        }
        part["groups"].push_back(json);
    }
    return any ? part : ReportPart();
}

} // namespace etcdlab
