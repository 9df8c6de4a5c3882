// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/draw-plot.h"

#include "analysis/output/checksum.h"
#include "analysis/process/subprocess.h"
#include "model/base/errors.h"
#include "model/base/file.h"

namespace etcdlab
{

namespace fs = std::filesystem;

namespace
{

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
            throw RunError(command[0] + " failed with exit code " + std::to_string(status) + ":\n" +
                           output);
        }
        return output;
    }
    catch (const ProgramNotStarted&)
    {
        throw RunError(command[0] + " is missing (on Debian: apt install " + package +
                       "). The data and the script have been written");
    }
}

const std::string UNCHANGED = "# etcdlab writes this file anew only while it has this checksum: ";

std::string
Sealed(const std::string& script)
{
    return script + UNCHANGED + HashOf(script) + "\n";
}

/// Write the script, but lose none that somebody has changed. @return what to tell of that
std::string
WriteScript(const std::string& stem, const std::string& script)
{
    const auto file = stem + ".gp";
    const auto there = fs::exists(file) ? ReadFile(file) : "";
    if (there.empty() || there == Sealed(there.substr(0, there.rfind(UNCHANGED))))
    {
        WriteFileAtomically(file, Sealed(script));
        return "";
    }
    if (there.find("of(panel, line, value)") !=
        std::string::npos) // up to 0.4.0: its lines had other names
    {
        fs::rename(file, stem + ".old.gp");
        WriteFileAtomically(file, Sealed(script));
        return "The script of an earlier version is " + stem + ".old.gp now.\n";
    }
    WriteFileAtomically(stem + ".new.gp", Sealed(script));
    return file +
           " has been changed, so it stays and has drawn the figure. New lines, ranges and options "
           "are only in " +
           stem + ".new.gp.\n";
}

} // namespace

std::string
DrawPlot(const SweepPlot& figure, const fs::path& stem)
{
    const auto name = stem.filename().string();
    const auto directory = stem.has_parent_path() ? stem.parent_path() : fs::path(".");
    fs::create_directories(directory);
    WriteFileAtomically(stem.string() + ".csv", PlotCsv(figure));
    const auto remark = WriteScript(stem.string(), GnuplotScript(figure, name));
    const auto file = "./" + name; // so that it is not taken for an option
    auto warnings = RunTool(directory, "gnuplot-nox", {"gnuplot", file + ".gp"});
    warnings +=
        RunTool(directory, "poppler-utils", {"pdftocairo", "-svg", file + ".pdf", file + ".svg"});
    return "Figure: " + stem.string() + ".pdf and .svg\nIts data: " + stem.string() +
           ".csv. What draws it, to be changed: " + stem.string() + ".gp\n" + remark + warnings;
}

} // namespace etcdlab
