// SPDX-License-Identifier: GPL-2.0-only
// Recognizes runs that differ only in the names of nodes, so that one can stand for the others.
#pragma once

#include "helper/scenario/scenario.h"

namespace etcdlab::study
{

/// It refines colours of the nodes (Weisfeiler and Leman), starting from their roles, settings and links.
class LayoutSymmetry
{
  public:
    explicit LayoutSymmetry(const Scenario& scenario);

    /// Something that happens to some nodes. Marks of different kinds are never symmetric.
    struct Mark
    {
        std::size_t kind = 0;
        std::vector<std::string> nodes;
    };

    /// A number that symmetric runs share. @param holder of the leader-election leases, if any
    std::size_t ClassOf(const std::vector<Mark>& marks,
                        const std::string& leader,
                        const std::string& holder);

  private:
    using Colours = std::vector<std::size_t>;

    /// The same number for the same list.
    std::size_t ColourOf(const Colours& parts);

    std::vector<std::string> m_nodes;
    Colours m_roles;
    std::vector<Colours> m_links; //!< From each node to each node.
    std::map<Colours, std::size_t> m_colours;
};

} // namespace etcdlab::study
