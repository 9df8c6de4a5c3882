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
PreformattedPart(const std::string& text)
{
    return text.empty() ? Part() : Part{Paragraph{text, true}};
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
FieldsPart(std::vector<Field> fields)
{
    std::erase_if(fields, [](const Field& field) { return field.text.empty(); });
    return fields.empty() ? Part() : Part{Fields{std::move(fields)}};
}

Part
Indented(Part part)
{
    if (auto* table = std::get_if<Table>(&part.content))
    {
        table->indent = 2;
    }
    return part;
}

Part
ScreenOnly(Part part)
{
    part.screenOnly = true;
    return part;
}

} // namespace etcdlab::output
