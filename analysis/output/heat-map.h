// SPDX-License-Identifier: GPL-2.0-only
// A heat map over two parameters, for gnuplot and for reports.
//
// Cells have equal sizes, whatever their values. Positions count cells: the centre of the first is at (0, 0).
#pragma once

#include <array>
#include <string>
#include <vector>

namespace etcdlab::output
{

/// Maps values to colours. A comparison has a diverging scale, which is white where both sides are equal.
struct ColourScale
{
    enum class Kind
    {
        PLAIN,
        DIFFERENCE,
        RATIO, //!< Symmetric in the logarithm.
    };

    Kind kind = Kind::PLAIN;
    double least = 0;
    double most = 1;
    bool hasBelow = false; //!< Whether values lie beyond an end, whose colour they then have.
    bool hasAbove = false;

    /// The narrowest one with round ends that has all these values, or nearly all of these ratios.
    static ColourScale Of(Kind kind, const std::vector<double>& values);

    /// From 0 to 1.
    double PlaceOf(double value) const;

    /// At equal distances from 0 to 1, as "#rrggbb".
    std::vector<std::string> Colours() const;

    std::vector<double> Ticks() const;
    std::string TickText(double tick) const;
};

struct HeatMap
{
    struct Cell
    {
        std::size_t column = 0;
        std::size_t row = 0;
        double value = 0;
    };

    struct Label
    {
        double x = 0;
        double y = 0;
        std::string text;
    };

    std::vector<std::string> columns = {}; //!< Their labels, from the left.
    std::vector<std::string> rows = {};    //!< Their labels, from the bottom.
    std::vector<Cell> cells = {};
    /// The pieces of the line on which both sides are equal: x and y of their two ends.
    std::vector<std::array<double, 4>> breakEven = {};
    std::vector<Label> labels = {}; //!< Of that line, and of the regions beside it.
};

/// Whether some label is not a number.
bool AreNames(const std::vector<std::string>& labels);

/// The indices of the labels that an axis has room for, at equal distances.
std::vector<std::size_t> LabelledCells(const std::vector<std::string>& labels);

struct HeatMapLabels
{
    std::string x;
    std::string y;
    std::string value;
};

std::string HeatMapSvg(const HeatMap& map, const ColourScale& scale, const HeatMapLabels& labels);

} // namespace etcdlab::output
