// SPDX-License-Identifier: GPL-2.0-only
// Reads a graph's nodes and edges with their attributes, from GraphML or GML.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

struct Graph
{
    /// A node has an `id`, and an edge has a `source` and a `target`.
    struct Element
    {
        std::string where;                             //!< The file, and the line if it is known.
        std::map<std::string, std::string> attributes; //!< By their names in lower case.

        /// Empty if it has no such attribute.
        std::string operator[](const std::string& name) const;
    };

    bool directed = false;
    std::vector<Element> nodes = {};
    std::vector<Element> edges = {};
};

/// The text decides on the format. @throws InputError with the label
Graph ReadGraph(const std::string& text, const std::string& label);

} // namespace etcdlab
