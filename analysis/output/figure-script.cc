// SPDX-License-Identifier: GPL-2.0-only
// The gnuplot script that draws a figure.
#include "analysis/output/figure.h"
#include "analysis/output/quoting.h"
#include "analysis/output/text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

namespace etcdlab::output
{

namespace
{

/// Colours that people with any colour vision tell apart (Okabe and Ito 2008, without yellow).
constexpr std::array<const char*, 7> COLOURS = {
    "#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000"};
/// With seven colours, 35 lines differ in colour or dash, and neighbours in both.
constexpr std::size_t DASHES = 5;
constexpr std::size_t MARKS = 7;

/// "links_api_e1_rtt_ms" as "links api e1 rtt" and " (ms)".
std::pair<std::string, std::string>
NameAndUnit(std::string column)
{
    static const std::array<std::pair<std::string, std::string>, 5> UNITS = {
        {{"_per_s", "1/s"}, {"_bytes", "bytes"}, {"_bps", "bit/s"}, {"_ms", "ms"}, {"_s", "s"}}};
    std::string unit;
    for (const auto& [ending, name] : UNITS)
    {
        if (unit.empty() && column.ends_with(ending))
        {
            unit = " (" + name + ")";
            column.resize(column.size() - ending.size());
        }
    }
    std::replace(column.begin(), column.end(), '_', ' ');
    return {column, unit};
}

std::string
YLabel(const SweepPlot& figure, const std::string& metric)
{
    const auto& choice = figure.choice;
    if (!choice.yLabel.empty() || !choice.cdf.empty())
    {
        return choice.yLabel.empty() ? "CDF" : choice.yLabel;
    }
    const auto [name, unit] = NameAndUnit(metric);
    return !choice.baseline
               ? name + unit
               : name + ", " + figure.comparison + (choice.baseline->isRatio ? "" : unit);
}

/// The value at which a variant equals the baseline.
double
NoEffect(const PlotBaseline& baseline)
{
    return baseline.isRatio ? 1 : 0;
}

/// The columns and the style with which the script draws a series.
std::string
UsingClause(const SweepPlot& figure, const std::string& series)
{
    const auto of = [&series](const std::vector<int>& columns) {
        return Join(
            columns, ":", [&](int column) { return fmt::format("(of({}, {}))", series, column); });
    };
    if (!figure.choice.cdf.empty())
    {
        return of({10, 4}) + " with steps lw 1.5";
    }
    return (figure.choice.along.empty() ? of({10, 4, 5, 6}) + " with y"
                                        : of({10, 4, 11, 12, 5, 6}) + " with xy") +
           (figure.joined ? "errorlines" : "errorbars");
}

/// Ranges that hold a metric's rows of all panels.
std::string
CommonRanges(const SweepPlot& figure, const std::string& metric)
{
    std::vector<double> xs;
    std::vector<double> ys;
    if (figure.choice.baseline && (figure.choice.baseline->isRatio || !figure.choice.logY))
    {
        ys.push_back(NoEffect(*figure.choice.baseline));
    }
    for (const auto& row : figure.rows)
    {
        const double x = figure.words.empty() ? std::stod(row.x) : 1;
        xs.insert(xs.end(), {x - row.xHalfWidth, x + row.xHalfWidth});
        for (const double y : {row.low, row.mean, row.high})
        {
            if (row.metric == metric && std::isfinite(y) && (y > 0 || !figure.choice.logY))
            {
                ys.push_back(y);
            }
        }
    }
    if (!figure.words.empty())
    {
        xs.push_back(static_cast<double>(figure.words.size()));
    }
    const auto range =
        [](const char* axis, const std::vector<double>& values, bool logarithmic) -> std::string {
        const auto [least, most] = std::minmax_element(values.begin(), values.end());
        if (values.empty() || *least == *most || (logarithmic && *least <= 0))
        {
            return "set autoscale " + std::string(axis) + "\n";
        }
        // Only powers of ten are labelled on a logarithmic axis.
        const double margin = 0.03 * (*most - *least);
        return fmt::format(
            "set {}range [{}:{}]\n",
            axis,
            TrimmedNumber(
                logarithmic ? std::pow(10, std::floor(std::log10(*least))) : *least - margin, 9),
            TrimmedNumber(logarithmic ? std::pow(10, std::ceil(std::log10(*most))) : *most + margin,
                          9));
    };
    return range("x", xs, figure.choice.logX) + range("y", ys, figure.choice.logY);
}

/// The linear axis of a numeric parameter ends with its values, and a few counts get no fractions.
std::string
ParameterTics(const SweepPlot& figure)
{
    const auto& choice = figure.choice;
    std::set<double> xs;
    for (const auto& row : figure.rows)
    {
        xs.insert(figure.words.empty() ? std::stod(row.x) : 0);
    }
    if (xs.size() < 2 || choice.logX || !choice.along.empty() || !choice.cdf.empty())
    {
        return "";
    }
    constexpr double FEW = 10;
    const bool isFewCounts = *xs.rbegin() - *xs.begin() <= FEW &&
                             std::ranges::all_of(xs, [](double x) { return x == std::floor(x); });
    return std::string("set autoscale xfix\n") + (isFewCounts ? "set xtics 1\n" : "");
}

/// The figure's measures, in millimetres.
struct Layout
{
    static constexpr double KEY_LINE = 3.2;
    static constexpr double PANEL_HEIGHT = 45;
    static constexpr double LEAST_PANEL_WIDTH = 55;
    std::size_t columns = 1;
    std::size_t rows = 1;
    std::size_t keyColumns = 1;
    double height = 0;
    double top = 0;    //!< above the panels: their titles and the caveats
    double bottom = 0; //!< below the panels: their axis and the key

    explicit Layout(const SweepPlot& figure)
    {
        const double width = figure.choice.width;
        columns =
            std::min(figure.panels.size(),
                     std::max<std::size_t>(1, static_cast<std::size_t>(width / LEAST_PANEL_WIDTH)));
        rows = (figure.panels.size() + columns - 1) / columns;
        std::size_t longest = 1;
        for (const auto& line : figure.lines)
        {
            longest = std::max(longest, ScreenWidth(line));
        }
        constexpr double LETTER = 1.3;
        constexpr double SAMPLE = 11;
        keyColumns = std::clamp<std::size_t>(
            static_cast<std::size_t>(width / (static_cast<double>(longest) * LETTER + SAMPLE)),
            1,
            figure.lines.size());
        const auto keyRows = (figure.lines.size() + keyColumns - 1) / keyColumns;
        const bool keyless = figure.lines.size() == 1;
        top = 4 + static_cast<double>(figure.caveats.size()) * KEY_LINE;
        bottom = 9 + (keyless ? 0 : static_cast<double>(keyRows) * KEY_LINE);
        height = figure.choice.height > 0 ? figure.choice.height
                                          : PANEL_HEIGHT * static_cast<double>(rows) + bottom;
    }
};

} // namespace

std::string
GnuplotScript(const SweepPlot& figure, const std::string& name, const std::string& data)
{
    const auto& choice = figure.choice;
    const Layout layout(figure);
    const auto number = [](double value) { return TrimmedNumber(value, 3); };
    const auto share = [&](double millimetres, double of) { return number(millimetres / of); };
    std::string text = fmt::format(
        "# You can edit this script. To draw the figure again, run gnuplot on it in this folder.\n"
        "set terminal pdfcairo size {}cm,{}cm font 'DejaVu Sans,6' linewidth 0.7 noenhanced\n"
        "set output {}\n"
        "set datafile separator comma\n"
        "set datafile missing NaN\n"
        "set tics nomirror\n"
        "set border 3\n"
        "set errorbars dashtype 1\n"
        "set grid ytics linecolor '#dddddd'\n"
        "{}{}set offsets {}\n",
        number(choice.width / 10),
        number(layout.height / 10),
        GnuplotFile(name + ".pdf"),
        choice.logX ? "set logscale x\n" : "",
        choice.logY ? "set logscale y\n" : "",
        // A margin would extend the axis of a measured value below zero, and a logarithmic one by decades.
        choice.along.empty() && choice.cdf.empty() && !choice.logX && !choice.logY
            ? "graph 0.03, graph 0.03, graph 0.05, graph 0"
            : "0, 0, 0, 0");
    const auto [xName, xUnit] = NameAndUnit(choice.x);
    text +=
        "set xlabel " + GnuplotString(choice.xLabel.empty() ? xName + xUnit : choice.xLabel) + "\n";
    if (!figure.caveats.empty())
    {
        text += fmt::format("set label 1 {} at screen 0.01, screen {} textcolor '{}'\n",
                            GnuplotString(Join(figure.caveats, "\n")),
                            share(layout.height - Layout::KEY_LINE / 2, layout.height),
                            COLOURS[1]);
    }
    text += ParameterTics(figure);
    if (!figure.words.empty())
    {
        int place = 0;
        const auto tic = [&place](const auto& word) {
            return fmt::format("{} {}", GnuplotTicLabel(word), ++place);
        };
        text += "set xtics (" + Join(figure.words, ", ", tic) + ")\n";
    }
    // Not by their names: gnuplot's strcol ends at a comma, also in quotes.
    text += fmt::format(
        "# A column of the rows that have this number in the column series. An empty cell is the "
        "mean.\n"
        "of(series, number) = column(9) == series ? column(strcol(number) eq '' ? 4 : number) : "
        "NaN\n"
        "set multiplot layout {},{} margins {},{},{},{} spacing {},{}\n"
        "set key at screen 0.5,0.01 center bottom horizontal reverse Left width 1 maxcols {} "
        "samplen 2.5\n{}",
        layout.rows,
        layout.columns,
        share(11, choice.width),
        share(choice.width - 4, choice.width),
        share(layout.bottom, layout.height),
        share(layout.height - layout.top, layout.height),
        share(12, choice.width),
        share(13, layout.height),
        layout.keyColumns,
        figure.lines.size() == 1 ? "unset key\n" : "");
    for (const auto& panel : figure.panels)
    {
        text += panel.empty() ? "" : "set title " + GnuplotString(panel) + " offset 0,-0.7\n";
        const auto& metric = std::ranges::find(figure.rows, panel, &PlotRow::panel)->metric;
        text += "set ylabel " + GnuplotString(YLabel(figure, metric)) + "\n";
        text += choice.ownScales || figure.panels.size() == 1 ? "" : CommonRanges(figure, metric);
        text += choice.cdf.empty() || choice.logY ? "" : "set yrange [0:1.02]\n";
        text += "plot";
        for (std::size_t i = 0; i < figure.lines.size(); ++i)
        {
            text +=
                fmt::format("{}{} skip 1 using {} lc rgb '{}' dt {}{} title {}",
                            i == 0 ? " " : ", \\\n     ",
                            GnuplotFile(data.empty() ? name + ".csv" : data),
                            UsingClause(figure, SeriesOf(panel, figure.lines[i])),
                            COLOURS[i % COLOURS.size()],
                            i % DASHES + 1,
                            choice.cdf.empty() ? fmt::format(" pt {} ps 0.4", i % MARKS + 4) : "",
                            GnuplotString(figure.lines[i]));
        }
        if (choice.baseline)
        {
            text += fmt::format(", \\\n     {} with lines lc rgb '#888888' notitle",
                                NoEffect(*choice.baseline));
        }
        text += "\nunset key\nunset label 1\n";
    }
    return text + "unset multiplot\n";
}

} // namespace etcdlab::output
