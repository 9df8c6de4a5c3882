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
/// The tags of gnuplot's labels: 1 has the caveats, and 2 the title.
constexpr int FIRST_MAP_LABEL = 3;

std::string
YLabel(const SweepPlot& figure, const std::string& metric)
{
    const auto& choice = figure.choice;
    if (!choice.yLabel.empty() || !choice.cdf.empty())
    {
        return choice.yLabel.empty() ? "CDF" : choice.yLabel;
    }
    return choice.heatMap.empty() ? figure.ValueLabel(metric, ",\n")
                                  : figure.AxisLabel(choice.heatMap);
}

std::string
XLabel(const SweepPlot& figure)
{
    const auto& choice = figure.choice;
    if (!choice.xLabel.empty())
    {
        return choice.xLabel;
    }
    return choice.cdf.empty() ? figure.AxisLabel(choice.x) : figure.ValueLabel(choice.x, ", ");
}

/// The value at which a variant equals the baseline.
double
NoEffect(const PlotBaseline& baseline)
{
    return baseline.isRatio ? 1 : 0;
}

/// The colour and the dash of a line. Of two factors, the one with more values gets the colour.
std::pair<std::size_t, std::size_t>
LookOf(const SweepPlot& figure, std::size_t line)
{
    std::array<std::vector<std::string>, 2> values;
    std::array<std::size_t, 2> own = {};
    for (const auto& name : figure.lines)
    {
        const auto& factors = std::ranges::find(figure.rows, name, &PlotRow::line)->factors;
        for (std::size_t i = 0; factors.size() == values.size() && i < values.size(); ++i)
        {
            const auto place = static_cast<std::size_t>(
                std::ranges::find(values.at(i), factors[i]) - values.at(i).begin());
            values.at(i).resize(std::max(values.at(i).size(), place + 1), factors[i]);
            own.at(i) = name == figure.lines[line] ? place : own.at(i);
        }
    }
    const std::size_t coloured = values[1].size() > values[0].size() ? 1 : 0;
    const bool fits = !values[0].empty() && values.at(coloured).size() <= COLOURS.size() &&
                      values.at(1 - coloured).size() <= DASHES;
    return fits ? std::pair(own.at(coloured), own.at(1 - coloured))
                : std::pair(line % COLOURS.size(), line % DASHES);
}

/// What `plot` draws of a line in a panel. The error bars are separate, so that the key shows the line's own dash.
std::string
PlotClauses(const SweepPlot& figure,
            const std::string& panel,
            std::size_t line,
            const std::string& file)
{
    const auto of = [series =
                         SeriesOf(panel, figure.lines[line])](const std::vector<int>& columns) {
        return Join(
            columns, ":", [&](int column) { return fmt::format("(of({}, {}))", series, column); });
    };
    const auto [colour, dash] = LookOf(figure, line);
    const auto data = GnuplotFile(file) + " skip 1 using ";
    const auto titled =
        fmt::format("lc rgb '{}' title {}", COLOURS.at(colour), GnuplotString(figure.lines[line]));
    if (!figure.choice.cdf.empty())
    {
        return fmt::format("{}{} with steps lw 1.5 dt {} {}", data, of({10, 4}), dash + 1, titled);
    }
    if (!figure.words.empty())
    {
        constexpr double GROUP_WIDTH = 0.8;
        const double width = GROUP_WIDTH / static_cast<double>(figure.lines.size());
        const auto x = fmt::format("{}({} {:+.4f})",
                                   data,
                                   of({10}),
                                   (static_cast<double>(line) + 0.5) * width - GROUP_WIDTH / 2);
        return fmt::format("{0}:{1}:({2:.4f}) with boxes fill solid {3:.2f} {4}, \\\n     {0}:{5} "
                           "with yerrorbars ps 0 lc rgb '#000000' notitle",
                           x,
                           of({4}),
                           0.9 * width,
                           0.9 / static_cast<double>(dash + 1),
                           titled,
                           of({4, 5, 6}));
    }
    if (!figure.hasMarks)
    {
        return fmt::format("{}{} with lines lw 1.5 dt {} {}", data, of({10, 4}), dash + 1, titled);
    }
    return fmt::format("{0}{1} with {2}points dt {3} pt {4} ps 0.4 {5}, \\\n     {0}{6}errorbars "
                       "ps 0 lc rgb '{7}' notitle",
                       data,
                       of({10, 4}),
                       figure.joined ? "lines" : "",
                       dash + 1,
                       line % MARKS + 4,
                       titled,
                       figure.choice.along.empty() ? of({10, 4, 5, 6}) + " with y"
                                                   : of({10, 4, 11, 12, 5, 6}) + " with xy",
                       COLOURS.at(colour));
}

/// A range with a small margin. Less than three decades of a logarithmic axis get labels between the powers of ten.
std::string
AxisRange(const char* axis, std::vector<double> values, bool logarithmic)
{
    constexpr double MARGIN = 0.03;
    std::erase_if(values, [logarithmic](double value) {
        return !std::isfinite(value) || (logarithmic && value <= 0);
    });
    if (values.empty() || std::ranges::min(values) == std::ranges::max(values))
    {
        return fmt::format("set autoscale {}\n", axis);
    }
    const auto [least, most] = std::ranges::minmax(values);
    const double margin = logarithmic ? std::pow(most / least, MARGIN) : MARGIN * (most - least);
    const auto range = [axis](double low, double high) {
        return fmt::format("set {}range [{:.9g}:{:.9g}]\n", axis, low, high);
    };
    if (!logarithmic)
    {
        return range(least == 0 ? 0 : least - margin, most + margin);
    }
    std::vector<double> tics;
    for (auto power = static_cast<int>(std::floor(std::log10(least)));
         std::pow(10, power) <= most * margin;
         ++power)
    {
        for (const double step :
             most < 1000 * least ? std::vector{1.0, 2.0, 3.0, 5.0} : std::vector{1.0})
        {
            tics.push_back(step * std::pow(10, power));
        }
    }
    const auto tic = [](double value) {
        return fmt::format("'{:g}' {:.9g}", std::stod(fmt::format("{:.3g}", value)), value);
    };
    return range(least / margin, most * margin) +
           fmt::format(
               "set {}tics ({})\n",
               axis,
               Join(most < 5 * least ? std::vector{least, std::sqrt(least * most), most} : tics,
                    ", ",
                    tic));
}

/// Ranges that hold a metric's rows of all panels, or with `ownScales` those of one. A single linear scale
/// is left to gnuplot, so that an edited script still fits when the sweep grows.
std::string
PanelRanges(const SweepPlot& figure, const std::string& panel, const std::string& metric)
{
    const auto& choice = figure.choice;
    const bool hasBars = !figure.words.empty();
    std::vector<double> xs;
    std::vector<double> ys;
    const bool comparesOnX = choice.baseline && !choice.cdf.empty();
    if (choice.baseline)
    {
        (comparesOnX ? xs : ys).push_back(NoEffect(*choice.baseline));
    }
    for (const auto& row : figure.rows)
    {
        if (row.metric == metric && (!choice.ownScales || row.panel == panel))
        {
            const double x = hasBars ? 1 : std::stod(row.x) * figure.xScale;
            xs.insert(xs.end(), {x - row.xHalfWidth, x, x + row.xHalfWidth});
            ys.insert(ys.end(), {row.low, row.mean, row.high});
            ys.insert(
                ys.end(), hasBars ? 1 : 0, choice.logY ? row.mean / 2 : 0); // the foot of a bar
        }
    }
    const bool isShared = !choice.ownScales && figure.panels.size() > 1;
    const auto x = isShared || choice.logX || comparesOnX ? AxisRange("x", xs, choice.logX) : "";
    return (hasBars ? fmt::format("set xrange [0.5:{}.5]\n", figure.words.size()) : x) +
           (isShared || choice.logY || hasBars ? AxisRange("y", ys, choice.logY) : "");
}

/// The linear axis of a numeric parameter ends with its values, and a few counts are its only ticks.
std::string
ParameterTics(const SweepPlot& figure)
{
    const auto& choice = figure.choice;
    if (!figure.maps.empty())
    {
        return "";
    }
    std::set<double> xs;
    for (const auto& row : figure.rows)
    {
        xs.insert(figure.words.empty() ? std::stod(row.x) * figure.xScale : 0);
    }
    if (xs.size() < 2 || choice.logX || !choice.along.empty() || !choice.cdf.empty())
    {
        return "";
    }
    constexpr double FEW = 10;
    const bool isFewCounts = *xs.rbegin() - *xs.begin() <= FEW &&
                             std::ranges::all_of(xs, [](double x) { return x == std::floor(x); });
    return std::string("set autoscale xfix\n") +
           (isFewCounts ? "set xtics (" +
                              Join(xs, ", ", [](double x) { return TrimmedNumber(x, 0); }) + ")\n"
                        : "");
}

std::string
MapTics(char axis, const std::vector<std::string>& labels)
{
    const auto tic = [&labels](std::size_t i) {
        return fmt::format("{} {}", GnuplotTicLabel(labels[i]), i);
    };
    return fmt::format("set {0}range [-0.5:{1}.5]\nset {0}tics {3}({2})\n",
                       axis,
                       labels.size() - 1,
                       Join(LabelledCells(labels), ", ", tic),
                       axis == 'x' && AreNames(labels) ? "rotate by 90 right " : "");
}

/// What all heat maps of a figure share. The colour of a ratio is that of its logarithm.
std::string
MapSettings(const SweepPlot& figure, const std::string& colourBox)
{
    const auto scale = figure.Colours();
    const bool isRatio = scale.kind == ColourScale::Kind::RATIO;
    const auto shade = [isRatio](double value) { return isRatio ? std::log(value) : value; };
    int number = 0;
    const auto colour = [&number](const std::string& each) {
        return fmt::format("{} '{}'", number++, each);
    };
    const auto tic = [&](double value) {
        return fmt::format("'{}' {:.9g}", scale.TickText(value), shade(value));
    };
    const auto& map = figure.maps.begin()->second;
    return fmt::format("unset grid\nset border 15 front\nset tics out\nset cbtics scale 0\n"
                       "set style textbox opaque noborder margins 1, 1\n"
                       "set palette defined ({})\nset cbrange [{:.9g}:{:.9g}]\nset cbtics ({})\n"
                       "set cblabel {}\nset colorbox user {}\nshade(value) = {}\n{}{}",
                       Join(scale.Colours(), ", ", colour),
                       shade(scale.least),
                       shade(scale.most),
                       Join(scale.Ticks(), ", ", tic),
                       GnuplotString(figure.ValueLabel(figure.rows.front().metric, ",\n")),
                       colourBox,
                       isRatio ? "log(value > 1e-9 ? value : 1e-9)" : "value",
                       MapTics('x', map.columns),
                       MapTics('y', map.rows));
}

std::string
MapPlot(const SweepPlot& figure, const std::string& panel, const std::string& file)
{
    const auto& map = figure.maps.at(panel);
    std::string text;
    for (const auto& [x1, y1, x2, y2] : map.breakEven)
    {
        text += fmt::format(
            "set arrow from {:.4f},{:.4f} to {:.4f},{:.4f} nohead front lw 2\n", x1, y1, x2, y2);
    }
    int tag = FIRST_MAP_LABEL;
    for (const auto& [x, y, label] : map.labels)
    {
        text += fmt::format("set label {} {} at {:.4f},{:.4f} center front boxed\n",
                            tag++,
                            GnuplotString(label),
                            x,
                            y);
    }
    return text + fmt::format("plot {0} skip 1 using (of({1}, 10)):(of({1}, 12)):(0.5):(0.5):"
                              "(shade(column(4))) with boxxyerror linecolor palette fill solid "
                              "border notitle\nunset colorbox\n",
                              GnuplotFile(file),
                              SeriesOf(panel, ""));
}

std::string
LinesPlot(const SweepPlot& figure, const std::string& panel, const std::string& file)
{
    const auto& choice = figure.choice;
    std::string text =
        PanelRanges(figure, panel, std::ranges::find(figure.rows, panel, &PlotRow::panel)->metric);
    const bool isCdf = !choice.cdf.empty();
    text += isCdf && !choice.logY ? "set yrange [0:1.02]\n" : "";
    if (choice.baseline && isCdf)
    {
        text += fmt::format("set arrow from {0}, graph 0 to {0}, graph 1 nohead lc rgb '#888888'\n",
                            NoEffect(*choice.baseline));
    }
    text += "plot";
    for (std::size_t i = 0; i < figure.lines.size(); ++i)
    {
        text += (i == 0 ? " " : ", \\\n     ") + PlotClauses(figure, panel, i, file);
    }
    if (choice.baseline && !isCdf)
    {
        text += fmt::format(", \\\n     {} with lines lc rgb '#888888' notitle",
                            NoEffect(*choice.baseline));
    }
    return text + "\n";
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
    double left = 0;   //!< their axis
    double right = 0;  //!< the colours of heat maps
    std::string title; //!< in lines that fit
    double titleHeight = 0;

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
        title = Wrapped(figure.title, static_cast<std::size_t>((width - 2) / LETTER));
        titleHeight =
            title.empty() ? 0 : static_cast<double>(std::ranges::count(title, '\n') + 1) * KEY_LINE;
        top = 4 + titleHeight + static_cast<double>(figure.caveats.size()) * KEY_LINE;
        left = figure.choice.baseline && figure.choice.cdf.empty() ? 14 : 11;
        right = 4;
        bottom = 9 + (keyless ? 0 : static_cast<double>(keyRows) * KEY_LINE);
        double panelHeight = PANEL_HEIGHT;
        if (!figure.maps.empty())
        {
            const auto& map = figure.maps.begin()->second;
            const auto widthOf = [](const std::vector<std::string>& labels) {
                return LETTER *
                       static_cast<double>(ScreenWidth(std::ranges::max(labels, {}, ScreenWidth)));
            };
            left = 8 + widthOf(map.rows);
            right = 19;
            bottom += AreNames(map.columns) ? widthOf(map.columns) : 0;
            panelHeight = std::max(panelHeight,
                                   KEY_LINE * static_cast<double>(LabelledCells(map.rows).size()));
        }
        height = figure.choice.height > 0
                     ? figure.choice.height
                     : panelHeight * static_cast<double>(rows) + bottom + titleHeight;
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
        "{}"
        "set tics nomirror\n"
        "set border 3\n"
        "set pointintervalbox 0.001\n" // otherwise error bars blank a disc around each point
        "set grid ytics linecolor '#dddddd'\n"
        "{}{}set offsets {}\n",
        number(choice.width / 10),
        number(layout.height / 10),
        GnuplotFile(name + ".pdf"),
        figure.hasMarks ? "set datafile missing NaN\n" : "", // A line without marks has gaps.
        choice.logX ? "set logscale x\n" : "",
        choice.logY ? "set logscale y\n" : "",
        // A margin would extend the axis of a measured value below zero, and a logarithmic one by decades.
        choice.along.empty() && choice.cdf.empty() && !choice.logX && !choice.logY &&
                figure.words.empty() && figure.maps.empty() && figure.hasMarks
            ? "graph 0.03, graph 0.03, graph 0.05, graph 0"
            : "0, 0, 0, 0");
    text += "set xlabel " + GnuplotString(XLabel(figure)) + "\n";
    if (!layout.title.empty())
    {
        text += fmt::format("set label 2 {} at screen 0.01, screen {}\n",
                            GnuplotString(layout.title),
                            share(layout.height - Layout::KEY_LINE * 0.6, layout.height));
    }
    if (!figure.caveats.empty())
    {
        text += fmt::format(
            "set label 1 {} at screen 0.01, screen {} textcolor '{}'\n",
            GnuplotString(Join(figure.caveats, "\n")),
            share(layout.height - layout.titleHeight - Layout::KEY_LINE / 2, layout.height),
            COLOURS[1]);
    }
    text += ParameterTics(figure);
    if (!figure.maps.empty())
    {
        text += MapSettings(
            figure,
            fmt::format("origin {},{} size {},{}",
                        share(choice.width - layout.right + 2, choice.width),
                        share(layout.bottom, layout.height),
                        share(2.5, choice.width),
                        share(layout.height - layout.top - layout.bottom, layout.height)));
    }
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
        share(layout.left, choice.width),
        share(choice.width - layout.right, choice.width),
        share(layout.bottom, layout.height),
        share(layout.height - layout.top, layout.height),
        share(layout.left + 1, choice.width),
        share(13, layout.height),
        layout.keyColumns,
        figure.lines.size() == 1 ? "unset key\n" : "");
    for (const auto& panel : figure.panels)
    {
        text += panel.empty() ? "" : "set title " + GnuplotString(panel) + " offset 0,-0.7\n";
        const auto& metric = std::ranges::find(figure.rows, panel, &PlotRow::panel)->metric;
        text += "set ylabel " + GnuplotString(YLabel(figure, metric)) + "\n";
        const auto file = data.empty() ? name + ".csv" : data;
        text += figure.maps.empty() ? LinesPlot(figure, panel, file) : MapPlot(figure, panel, file);
        text += "unset key\nunset label\nunset arrow\n";
    }
    return text + "unset multiplot\n";
}

} // namespace etcdlab::output
