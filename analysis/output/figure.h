// SPDX-License-Identifier: GPL-2.0-only
// Figures for print: their data, the script for gnuplot, and the files that it draws.
#pragma once

#include "analysis/output/heat-map.h"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab::output
{

inline constexpr std::size_t MOST_PLOT_LINES = 35; //!< So many differ in colour or dash.

/// The usual widths of a journal's column and page.
inline constexpr double COLUMN_WIDTH_MM = 85;
inline constexpr double PAGE_WIDTH_MM = 175;

/// The value of a parameter with which its other values are compared.
struct PlotBaseline
{
    std::string parameter;
    std::string value;
    bool isRatio = true; //!< Otherwise the comparison is a difference.
};

/// What a figure shows. Parameters and metrics have the names of their columns.
struct PlotChoice
{
    std::string x = {};                    //!< a parameter or a metric; empty: as for `along`
    std::vector<std::string> metrics = {}; //!< each has a panel; empty: the first number
    std::vector<std::string> panels = {};  //!< parameters: a panel for each choice; empty: chosen
    std::vector<std::pair<std::string, std::string>> only = {}; //!< points with these values alone
    std::string xLabel = {};                                    //!< empty: from the column's name
    std::string yLabel = {};
    bool logX = false;
    bool logY = false;
    bool ownScales = false; //!< else the panels of a metric have one scale
    double width = 85;      //!< mm; 0: a journal's column, or its page for many panels
    double height = 0;      //!< mm; 0: chosen
    /// If x is a metric, the parameter that each line follows; empty: the number with the most values.
    std::string along = {};
    std::optional<PlotBaseline> baseline = {};
    std::string cdf = {};     //!< A metric, or "latency": draw its distribution instead of means.
    std::string heatMap = {}; //!< The parameter on the y axis of a heat map; empty: another figure.
};

/// A point of a line, with the 95 % interval of its mean over the runs. In a CDF, `mean` is the
/// fraction of the values that are at most x, and there is no interval.
struct PlotRow
{
    std::string panel;
    std::string line;
    std::string x;
    double mean = 0;
    double low = 0; //!< both are the mean if there is one run, and infinite if it is unbounded
    double high = 0;
    std::size_t runs = 0;
    std::uint64_t requests = 0; //!< behind each run's quantile, at least, or in a CDF; 0: none
    std::string metric = {};
    std::size_t order = 0;                  //!< Along its line.
    double xHalfWidth = 0;                  //!< Of the interval of a metric on the x axis.
    nlohmann::ordered_json parameters = {}; //!< The values that select the row, by column.
    std::vector<std::string> factors = {};  //!< The parts of `line`.
    std::string y = {};                     //!< In a heat map, the value on the y axis.
    std::size_t level = 0;                  //!< And its place there, from 0.

    void SetValue(double estimate, double least, double most, std::size_t count)
    {
        mean = estimate;
        low = least;
        high = most;
        runs = count;
    }
};

struct SweepPlot
{
    PlotChoice choice;
    std::vector<PlotRow> rows; //!< by panel, line and x, each in the order of its values
    std::vector<std::string> panels;
    std::vector<std::string> lines;
    std::vector<std::string> words; //!< the values of x, if they are categories, which get bars
    bool joined = true;             //!< whether lines join the points: not those that were drawn
    std::string comparison = {};    //!< With a baseline: "direct / proxy".
    std::string summary = {}; //!< Sentences that explain a comparison, a CDF or a metric as x.
    std::vector<std::string> warnings = {}; //!< About what the rows omit.
    std::vector<std::string> caveats = {};  //!< Short ones that are printed in the figure.
    /// Labels and units by column. Other columns are labelled with their names.
    std::map<std::string, std::pair<std::string, std::string>> labels = {};
    double xScale = 1;                        //!< Turns a row's x into the unit of the axis.
    bool hasMarks = true;                     //!< Whether the points of a line get marks.
    std::string title = {};                   //!< States the result; may be empty.
    std::map<std::string, HeatMap> maps = {}; //!< By panel, if it is a heat map.

    /// "Mean write latency (ms)"
    std::string AxisLabel(const std::string& column) const;

    /// The same for a metric, or for its comparison with a baseline.
    std::string ValueLabel(const std::string& metric, const std::string& separator) const;

    /// The one that all its heat maps share.
    ColourScale Colours() const;
};

/// The number by which a script finds the rows of a line in a panel. It stays when a sweep grows.
std::string SeriesOf(const std::string& panel, const std::string& line);

/// The rows as CSV for the script: panel, line, x, mean, low, high, runs, requests, series, place
/// along the axis, and x_low and x_high if x is a metric, or y and level in a heat map. A CDF has cdf
/// instead of mean.
std::string PlotCsv(const SweepPlot& figure);

/// The rows as a table for other programs, with a key for each parameter. A missing or unbounded
/// interval is null.
nlohmann::ordered_json PlotTable(const SweepPlot& figure);

/// A script for gnuplot that draws NAME.pdf. Both names are without a directory.
/// @param data the CSV file; empty: NAME.csv
std::string GnuplotScript(const SweepPlot& figure,
                          const std::string& name,
                          const std::string& data = "");

struct DrawnPlot
{
    std::string files;    //!< Lines that say where they are.
    std::string warnings; //!< What gnuplot and pdftocairo printed.
};

/**
 * Draw a figure as STEM.pdf and STEM.svg, and keep its data and gnuplot's script beside them. A script
 * that was edited for this figure is kept and used. No CSV file with other data is overwritten.
 *
 * @throws InputError if it has too many lines
 * @throws RunError if gnuplot or pdftocairo is missing, or fails. Data and script are there then
 */
DrawnPlot DrawPlot(const SweepPlot& figure, const std::filesystem::path& stem);

/// CheckOutputs for the files of DrawPlot, for commands that simulate before they draw.
void CheckPlotFiles(const std::filesystem::path& stem);

} // namespace etcdlab::output
