// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/document.h"

namespace etcdlab::output
{

Part
TextPart(const std::string& text)
{
    return text.empty() ? Part() : Part{Paragraph{text}};
}

Part
CommandPart(const std::string& command)
{
    return command.empty() ? Part() : Part{Command{command}};
}

Part
DrawingPart(const std::string& svg)
{
    return {Picture{{{"kind", "drawing"}, {"svg", svg}}}};
}

Part
TablePart(const nlohmann::ordered_json& rows, const std::string& caption)
{
    return rows.size() < 2 ? Part() : Part{Table{.rows = rows, .caption = caption}};
}

Part
ColumnsPart(const Rows& rows, std::size_t left, const std::string& notes)
{
    return rows.size() < 2 ? Part() : Part{Table{.rows = rows, .left = left, .notes = notes}};
}

Part
ScreenOnly(Part part)
{
    part.screenOnly = true;
    return part;
}

} // namespace etcdlab::output
