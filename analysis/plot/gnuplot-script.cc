// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/plot/sweep-plot.h"
#include "analysis/results/text.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace etcdlab
{

namespace
{

/// Colours that people with any colour vision tell apart (Okabe and Ito 2008, without yellow).
constexpr std::array<const char*, 7> COLOURS = {
    "#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000"};
/// With seven colours, 35 lines differ in colour or dash, and neighbours in both.
constexpr std::size_t DASHES = 5;
constexpr std::size_t MARKS = 7;

/// A text for gnuplot, where only "'" needs care.
std::string
Quote(const std::string& text)
{
    std::string quoted = "'";
    for (const char c : text)
    {
        quoted += c == '\'' ? "''" : std::string(1, c);
    }
    return quoted + "'";
}

/// "links_api_e1_rtt_ms" as "links api e1 rtt (ms)".
std::string
LabelOf(std::string column)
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
    return column + unit;
}

/// The first and the last row of a line in a panel, as arguments for gnuplot: "4, 7, ".
std::string
RowsOf(const SweepPlot& figure, const std::string& panel, const std::string& line)
{
    const auto belongs = [&](const PlotRow& row) { return row.panel == panel && row.line == line; };
    const auto first = std::find_if(figure.rows.begin(), figure.rows.end(), belongs);
    const auto end = std::find_if_not(first, figure.rows.end(), belongs);
    return std::to_string(first - figure.rows.begin()) + ", " +
           std::to_string(end - figure.rows.begin() - 1) + ", ";
}

/// By row, the number of its word along the axis.
std::string
Places(const SweepPlot& figure)
{
    std::string places;
    for (const auto& row : figure.rows)
    {
        const auto word = std::find(figure.words.begin(), figure.words.end(), row.x);
        places += (places.empty() ? "" : " ") + std::to_string(word - figure.words.begin() + 1);
    }
    return places;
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
        constexpr double SAMPLE = 9;
        keyColumns = std::clamp<std::size_t>(
            static_cast<std::size_t>(width / (static_cast<double>(longest) * LETTER + SAMPLE)),
            1,
            figure.lines.size());
        const auto keyRows = (figure.lines.size() + keyColumns - 1) / keyColumns;
        const bool keyless = figure.lines.size() == 1;
        bottom = 9 + (keyless ? 0 : static_cast<double>(keyRows) * KEY_LINE);
        height = figure.choice.height > 0 ? figure.choice.height
                                          : PANEL_HEIGHT * static_cast<double>(rows) + bottom;
    }
};

} // namespace

std::string
GnuplotScript(const SweepPlot& figure, const std::string& name)
{
    const auto& choice = figure.choice;
    const Layout layout(figure);
    const auto number = [](double value) { return TrimmedNumber(value, 3); };
    const auto share = [&](double millimetres, double of) { return number(millimetres / of); };
    std::string text =
        "# Draws " + name + ".csv. Change what you like, then: gnuplot " + ShellWord(name + ".gp") +
        "\n" + "set terminal pdfcairo size " + number(choice.width / 10) + "cm," +
        number(layout.height / 10) + "cm font 'DejaVu Sans,6' linewidth 0.7 noenhanced\n" +
        "set output " + Quote(name + ".pdf") + "\n" +
        "set datafile separator comma\nset datafile missing NaN\n"
        "set tics nomirror\nset border 3\nset grid ytics linecolor '#dddddd'\n" +
        (choice.logX ? "set logscale x\n" : "") + (choice.logY ? "set logscale y\n" : "") +
        "set offsets graph 0.03, graph 0.03, graph 0.05, graph 0\n";
    const auto x = choice.xLabel.empty() ? LabelOf(choice.x) : choice.xLabel;
    const auto y = choice.yLabel.empty() && choice.metrics.size() == 1
                       ? LabelOf(choice.metrics.front())
                       : choice.yLabel;
    text += "set xlabel " + Quote(x) + "\nset ylabel " + Quote(y) + "\n";
    std::string column = "column(3)";
    if (!figure.words.empty())
    {
        std::string tics;
        for (std::size_t i = 0; i < figure.words.size(); ++i)
        {
            tics += (i == 0 ? "" : ", ") + Quote(figure.words[i]) + " " + std::to_string(i + 1);
        }
        text += "set xtics (" + tics + ")\n# Where each row stands along the axis.\nplaces = '" +
                Places(figure) + "'\nplace(row) = real(word(places, int(row) + 1))\n";
        column = "place(column(0))";
    }
    // Not by their names: gnuplot's strcol ends at a comma, also in quotes.
    text += "# The value of a row, if it is one of these. Rows count from 0 below the header.\n"
            "of(first, last, value) = column(0) >= first && column(0) <= last ? value : NaN\n" +
            std::string("set multiplot layout ") + std::to_string(layout.rows) + "," +
            std::to_string(layout.columns) + " margins " + share(11, choice.width) + "," +
            share(choice.width - 2, choice.width) + "," + share(layout.bottom, layout.height) +
            "," + share(layout.height - 4, layout.height) + " spacing " + share(12, choice.width) +
            "," + share(13, layout.height) + "\n" +
            "set key at screen 0.5,0.01 center bottom horizontal maxcols " +
            std::to_string(layout.keyColumns) + " samplen 2.5\n" +
            (figure.lines.size() == 1 ? "unset key\n" : "");
    for (const auto& panel : figure.panels)
    {
        text += panel.empty() ? "" : "set title " + Quote(panel) + " offset 0,-0.7\n";
        text += "plot";
        for (std::size_t i = 0; i < figure.lines.size(); ++i)
        {
            const auto rows = RowsOf(figure, panel, figure.lines[i]);
            const auto value = [&](const std::string& what) { return "(of(" + rows + what + "))"; };
            text += std::string(i == 0 ? " " : ", \\\n     ") + Quote(name + ".csv") +
                    " skip 1 using " + value(column) + ":" + value("column(4)") + ":" +
                    value("column(5)") + ":" + value("column(6)") + " with yerrorlines lc rgb '" +
                    COLOURS[i % COLOURS.size()] + "' dt " + std::to_string(i % DASHES + 1) +
                    " pt " + std::to_string(i % MARKS + 4) + " ps 0.4 title " +
                    Quote(figure.lines[i]);
        }
        text += "\nunset key\n";
    }
    return text + "unset multiplot\n";
}

} // namespace etcdlab
