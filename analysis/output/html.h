// SPDX-License-Identifier: GPL-2.0-only
// Texts in HTML.
#pragma once

#include <string>

namespace etcdlab
{

/// Escape a text for use in elements, and in attributes with double quotes.
std::string EscapedHtml(const std::string& text);

} // namespace etcdlab
