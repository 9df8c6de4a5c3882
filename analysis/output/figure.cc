// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/figure.h"

#include "analysis/output/checksum.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/quoting.h"
#include "analysis/output/text.h"
#include "analysis/process/subprocess.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <utf8proc.h>

namespace etcdlab::output
{

namespace
{

namespace fs = std::filesystem;

/// Run a program in a directory. @param package the one of Debian that has it
/// @return its warnings
/// @throws RunError if it is not installed, or fails
std::string
RunTool(const fs::path& directory,
        const std::string& package,
        const std::vector<std::string>& command)
{
    try
    {
        auto [status, output] = RunProgram(command, {.directory = directory});
        if (status != 0)
        {
            output.erase(output.find_last_not_of(" \n") + 1);
            throw RunError(
                fmt::format("{} failed with exit code {}:\n{}", command[0], status, output));
        }
        return output;
    }
    catch (const ProgramNotStarted&)
    {
        throw RunError(fmt::format(
            "{} is missing (on Debian: apt install {}). The data and the script have been written",
            command[0],
            package));
    }
}

/// gnuplot draws a large box for a character that no font has, and does not say so.
std::string
MissingGlyphWarning(std::string_view script)
try
{
    constexpr utf8proc_int32_t END_OF_LATIN = 0x250;
    std::set<utf8proc_int32_t> seen;
    for (std::size_t at = 0; at < script.size(); ++at)
    {
        utf8proc_int32_t code = 0;
        const auto rest = script.substr(at);
        const auto length = utf8proc_iterate(
            reinterpret_cast<const utf8proc_uint8_t*>(rest.data()), std::ssize(rest), &code);
        if (code >= END_OF_LATIN && seen.insert(code).second &&
            RunProgram({"fc-list", "--quiet", fmt::format(":charset={:x}", code)}).status != 0)
        {
            return fmt::format("etcdlab: warning: no installed font has the character {} "
                               "(U+{:04X}), so the figure is unreadable: install one, such as "
                               "Debian's fonts-noto, or change the label\n",
                               rest.substr(0, length),
                               code);
        }
    }
    return "";
}
catch (const ProgramNotStarted&)
{
    return ""; // without fontconfig's tools, there is no way to tell
}

const std::string UNCHANGED = "# etcdlab writes this file anew only while it has this checksum: ";

std::string
Sealed(const std::string& script)
{
    return script + UNCHANGED + HashOf(script) + "\n";
}

bool
IsUnchangedScript(const fs::path& file)
{
    const auto script = ReadFile(file);
    return script == Sealed(script.substr(0, script.rfind(UNCHANGED)));
}

/// The lines of a gnuplot script that label the figure, apart from its legend.
std::string
LabelsIn(const std::string& script)
{
    std::string labels;
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line);)
    {
        for (const char* start : {"set xlabel",
                                  "set ylabel",
                                  "set label 1 ",
                                  "set label 2 ",
                                  "set title",
                                  "set xtics ("})
        {
            labels += line.starts_with(start) ? line : "";
        }
    }
    return labels;
}

/// Write the script. An edited one is kept, and renamed if it belongs to a different figure.
/// @param data the name of the figure's CSV file
/// @return a remark about an edited script
std::string
WriteScript(const SweepPlot& figure, const fs::path& stem, const std::string& data)
{
    const auto file = stem.string() + ".gp";
    const auto script = GnuplotScript(figure, stem.filename().string(), data);
    const auto there = fs::exists(file) ? ReadFile(file) : "";
    if (there.empty() || IsUnchangedScript(file))
    {
        WriteOutput({file, IsUnchangedScript}, Sealed(script));
        return "";
    }
    const auto has = [&there](const auto& text) { return there.find(text) != std::string::npos; };
    const auto isDrawn = [&has](const PlotRow& row) { return has(SeriesOf(row.panel, row.line)); };
    if (has(HashOf(script)) || (LabelsIn(there) == LabelsIn(script) && has(GnuplotFile(data)) &&
                                std::ranges::any_of(figure.rows, isDrawn)))
    {
        WriteOutput({stem.string() + ".new.gp", IsUnchangedScript}, Sealed(script));
        return fmt::format("{} has been edited, so it was kept and used to draw the figure. New "
                           "lines, ranges and options are only in {}.new.gp.\n",
                           file,
                           stem.string());
    }
    auto old = stem.string() + ".old.gp";
    for (int number = 2; fs::exists(old); ++number)
    {
        old = fmt::format("{}.old{}.gp", stem.string(), number);
    }
    fs::rename(file, old);
    WriteOutput({file, IsUnchangedScript}, Sealed(script));
    return fmt::format("{} was edited for a different figure or an earlier version, so it was "
                       "renamed to {}.\n",
                       file,
                       old);
}

/// The name of a CSV file for the figure's data that overwrites no other data, such as an export.
std::string
DataFileName(const fs::path& directory, std::string name)
{
    const auto isTaken = [](const fs::path& file) {
        return fs::is_regular_file(file) && !fs::is_empty(file) && !FIGURE_DATA(file);
    };
    while (isTaken(directory / (name + ".csv")))
    {
        name += "-figure";
    }
    return name + ".csv";
}

} // namespace

void
CheckPlotFiles(const fs::path& stem)
{
    const auto data =
        stem.parent_path() / DataFileName(stem.parent_path(), stem.filename().string());
    // Other programs write the pictures, so only the data or the script shows that they are ours.
    const auto script = stem.string() + ".gp";
    const bool isDrawn =
        FIGURE_DATA(data) ||
        (fs::is_regular_file(script) && ReadFile(script).find(UNCHANGED) != std::string::npos);
    const auto picture = [isDrawn](const char* beginning) {
        return isDrawn ? BeginsWith(beginning) : EditedByPeople;
    };
    CheckOutputs({{stem.string() + ".pdf", picture("%PDF-")},
                  {stem.string() + ".svg", picture(R"(<\?xml )")},
                  {stem.string() + ".new.gp", IsUnchangedScript},
                  {data, FIGURE_DATA}});
}

DrawnPlot
DrawPlot(const SweepPlot& figure, const fs::path& stem)
{
    if (figure.lines.size() > MOST_PLOT_LINES)
    {
        throw InputError(
            fmt::format("expected at most {} lines, found {}: each combination of the other "
                        "parameters is one line. Use --panels or --only to reduce them",
                        MOST_PLOT_LINES,
                        figure.lines.size()));
    }
    const auto name = stem.filename().string();
    const auto directory = stem.has_parent_path() ? stem.parent_path() : fs::path(".");
    CheckPlotFiles(stem);
    const auto data = DataFileName(directory, name);
    WriteOutput({directory / data, FIGURE_DATA}, PlotCsv(figure));
    const auto remark = WriteScript(figure, stem, data);
    const auto file = "./" + name; // so that it is not taken for an option
    auto warnings = RunTool(directory, "gnuplot-nox", {"gnuplot", file + ".gp"});
    warnings += MissingGlyphWarning(ReadFile(directory / (name + ".gp")));
    warnings +=
        RunTool(directory, "poppler-utils", {"pdftocairo", "-svg", file + ".pdf", file + ".svg"});
    return {fmt::format("Figure: {}.pdf and .svg\nData:   {}\nScript: {}.gp (gnuplot; edit it "
                        "to change the figure)\n{}",
                        stem.string(),
                        (stem.parent_path() / data).string(),
                        stem.string(),
                        remark),
            warnings};
}

} // namespace etcdlab::output
