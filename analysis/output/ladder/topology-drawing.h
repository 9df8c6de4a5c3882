// SPDX-License-Identifier: GPL-2.0-only
// Draws a scenario's nodes and links.
#pragma once

#include "helper/scenario/scenario.h"

#include <map>
#include <string>

namespace etcdlab::output
{

struct Spot
{
    double x = 0;
    double y = 0;
};

/// Where nodes are in a drawing of 820 by 410: clockwise on an ellipse, API servers at the left.
std::map<std::string, Spot> NodeSpots(const Scenario& scenario);

/**
 * An SVG drawing in a box that scrolls if there is little room. Nodes are on an ellipse, with API
 * servers at the left. The leader is filled, and nodes with a proxy are marked. Lines have
 * round-trip times in ms, or "125 / 130" if the directions differ. With more than 28 lines (eight
 * nodes that are all connected) there are no times.
 *
 * @param leader empty: no leader
 */
std::string TopologyDrawing(const Scenario& scenario, const std::string& leader);

/// The same drawing as an SVG file, with its own style.
std::string TopologyPicture(const Scenario& scenario, const std::string& leader);

} // namespace etcdlab::output
