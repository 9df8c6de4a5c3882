// SPDX-License-Identifier: GPL-2.0-only
// The manual's page of ns-3 attributes and trace sources.
#pragma once

#include <string>

namespace etcdlab
{

/// Markdown, from the applications' TypeIds. docs/reference/ns3-attributes.md is a copy.
std::string AttributeReference();

} // namespace etcdlab
