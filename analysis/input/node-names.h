// SPDX-License-Identifier: GPL-2.0-only
// Derives the names of nodes from users' texts, such as the names of hosts and sites.
#pragma once

#include <cstddef>
#include <string>

namespace etcdlab
{

/// A name that scenarios take, out of any text.
std::string NodeName(std::string text);

/// The name of a site's node with a number: "fra1", "dc2-1", "US-East-N-Virginia1", "fra-api1".
/// Different sites can give the same name. @param infix stands before the number
std::string NodeNameInSite(const std::string& site,
                           std::size_t number,
                           const std::string& infix = "");

} // namespace etcdlab
