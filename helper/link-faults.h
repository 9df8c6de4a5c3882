// SPDX-License-Identifier: GPL-2.0-only
// Carries out faults on links.
#pragma once

#include "model/fault/fault-site.h"
#include "model/transport/wan.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Remembers which fault holds what, so that faults may overlap and heal in any order. The functions are
/// those of FaultSite.
class LinkFaults
{
  public:
    explicit LinkFaults(Wan& wan)
        : m_wan(wan)
    {
    }

    Undo Block(const std::string& from, const std::string& to);
    Undo CutLink(const std::string& from, const std::string& to);
    Undo ChangeLink(const std::string& from, const std::string& to, const LinkChange& change);

    /// Whether faults lose everything on a route. @param path as Routes::Path gives it
    bool Cuts(const std::vector<std::string>& path) const;

  private:
    using Holder = std::uint64_t; //!< a fault's hold on something; later ones are greater

    /// The faults that hold one direction of a link.
    struct Direction
    {
        std::set<Holder> down;
        std::map<Holder, LinkChange> changes;
    };

    void Apply(const std::string& from, const std::string& to);

    Wan& m_wan;
    std::map<std::pair<std::string, std::string>, Direction> m_directions;
    std::multiset<std::pair<std::string, std::string>> m_blocked; //!< from, to
    Holder m_next = 0;
};

} // namespace etcdlab
