// SPDX-License-Identifier: GPL-2.0-only
// Makes a figure's files.
#pragma once

#include "analysis/plot/sweep-plot.h"

#include <filesystem>
#include <string>

namespace etcdlab
{

/**
 * Draw a figure as STEM.pdf and STEM.svg, and keep its data and gnuplot's script beside them. A script
 * that somebody has changed stays, and draws.
 *
 * @return where the files are, to print
 * @throws RunError if gnuplot or pdftocairo is missing, or fails. Data and script are there then
 */
std::string DrawPlot(const SweepPlot& figure, const std::filesystem::path& stem);

} // namespace etcdlab
