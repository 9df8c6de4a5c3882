// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/plot/draw-plot.h"

#include "analysis/sweep/run-row.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <cstdlib>

namespace etcdlab
{

namespace fs = std::filesystem;

namespace
{

bool
HasProgram(const std::string& name)
{
    return std::system(("command -v " + name + " >/dev/null").c_str()) == 0;
}

/// Run a program in a directory. @param package the one of Debian that has it
/// @throws RunError if it is not installed, or fails
void
RunTool(const fs::path& directory,
        const std::string& tool,
        const std::string& package,
        const std::string& arguments)
{
    if (!HasProgram(tool))
    {
        throw RunError(
            tool + " is missing: " +
            (HasProgram("apt-get")
                 ? "apt install " + package
                 : "install your system's package of it, which Debian calls " + package) +
            "; the data and the script are there");
    }
    if (std::system(
            ("cd " + ShellWord(directory.string()) + " && " + tool + " " + arguments).c_str()) != 0)
    {
        throw RunError(tool + " failed, see above");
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
    RunTool(directory, "gnuplot", "gnuplot-nox", ShellWord("./" + name + ".gp"));
    RunTool(directory,
            "pdftocairo",
            "poppler-utils",
            "-svg " + ShellWord("./" + name + ".pdf") + " " + ShellWord("./" + name + ".svg"));
    return "Figure: " + stem.string() + ".pdf and .svg\nIts data: " + stem.string() +
           ".csv. What draws it, to be changed: " + stem.string() + ".gp\n" + remark;
}

} // namespace etcdlab
