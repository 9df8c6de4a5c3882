// SPDX-License-Identifier: GPL-2.0-only
// Documents and their parts as a terminal shows them.
#pragma once

#include "analysis/output/renderers.h"

#include <string>
#include <vector>

namespace etcdlab
{

inline std::string
Printed(const output::Document& document)
{
    return output::TerminalText(document);
}

inline std::string
Printed(const std::vector<output::Part>& parts)
{
    return output::TerminalText({.parts = parts});
}

inline std::string
Printed(const output::Part& part)
{
    return output::TerminalText({.parts = {part}});
}

} // namespace etcdlab
