// SPDX-License-Identifier: GPL-2.0-only
// Quoted text reaches the real shell and the real gnuplot as it was, and never runs.
#include "analysis/output/figure.h"
#include "analysis/output/quoting.h"
#include "analysis/process/subprocess.h"
#include "analysis/results/numbers/text.h"
#include "analysis/study/sweep/shards.h"
#include "model/base/file.h"
#include "test/hostile-text.h"
#include "test/system/files.h"

#include <boost/algorithm/string/replace.hpp>
#include <gtest/gtest.h>

namespace etcdlab::output
{

namespace
{

class Quoting : public testing::Test
{
  protected:
    static constexpr unsigned SEEDS = 300;

    void TearDown() override
    {
        EXPECT_FALSE(std::filesystem::exists(m_directory / "RAN"));
    }

    /// What a program prints when it runs this script.
    std::string Interpret(const std::string& program, const std::string& script) const
    {
        WriteFileAtomically(m_directory / "script", script);
        const auto result = RunProgram({"env", "SLURM_ARRAY_TASK_ID=1", program, "script"},
                                       {.directory = m_directory});
        EXPECT_EQ(result.status, 0) << result.output;
        return result.output;
    }

    TemporaryDirectory m_temporary;
    const std::filesystem::path m_directory = m_temporary.Path();
};

TEST_F(Quoting, ShellWords)
{
    std::string script;
    std::string expected;
    for (unsigned seed = 0; seed < SEEDS; ++seed)
    {
        script += "printf '[%s]' " + ShellWord(HostileText(seed)) + "\n";
        expected += "[" + HostileText(seed) + "]";
    }
    EXPECT_EQ(Interpret("sh", script), expected);
}

TEST_F(Quoting, GnuplotStrings)
{
    std::string script;
    std::string expected;
    for (unsigned seed = 0; seed < SEEDS; ++seed)
    {
        script += "print " + GnuplotString(HostileText(seed)) + "\n";
        expected += HostileText(seed) + "\n";
    }
    script += "print " + GnuplotString({"a\0b", 3}) + "\n";
    EXPECT_EQ(Interpret("gnuplot", script), expected + "a b\n");
}

TEST_F(Quoting, GnuplotTicLabels)
{
    const auto drawn = Interpret("gnuplot",
                                 "set terminal dumb noenhanced\nset xtics (" +
                                     GnuplotTicLabel("5% of %g") + " 0)\nplot x\n");
    EXPECT_NE(drawn.find("5% of %g"), std::string::npos) << drawn;
}

TEST_F(Quoting, GnuplotFindsEachRowOfAFileWhateverTheNames)
{
    for (unsigned seed = 0; seed < SEEDS; seed += 30)
    {
        std::string rows;
        for (unsigned row = 0; row < 30; ++row)
        {
            rows += GnuplotField(HostileText(seed + row)) + "," +
                    GnuplotField(HostileText(SEEDS + seed + row)) + ",1,1000\n";
        }
        const auto name = "<touch RAN;" + HostileText(seed);
        WriteFileAtomically(m_directory / name, rows);
        EXPECT_EQ(Interpret("gnuplot",
                            "set datafile separator comma\nstats " + GnuplotFile(name) +
                                " using 3 nooutput\nprint int(STATS_sum)\n"),
                  "30\n")
            << rows;
    }
}

/// Without the characters that the figure's font lacks. With two of those in a label, the Cairo and
/// Pango of Debian unstable write no PDF. GnuplotStrings covers their quoting.
std::string
HostileLabel(unsigned seed)
{
    auto text = boost::replace_all_copy(HostileText(seed), "\u6771", "\u20ac");
    std::ranges::replace(text, '\x7f', '?');
    return text;
}

TEST_F(Quoting, APlotRunsNoneOfItsTexts)
{
    for (const auto& name : {HostileText(6), std::string("|touch RAN;")})
    {
        SweepPlot figure;
        figure.choice = {.xLabel = "a\nsystem \"touch RAN\" #", .yLabel = HostileLabel(13)};
        figure.panels = {figure.choice.xLabel};
        for (unsigned seed = 0; seed < 20; ++seed)
        {
            figure.lines.push_back(HostileLabel(seed));
            figure.words.push_back(HostileLabel(SEEDS + seed));
            figure.rows.push_back(
                {figure.panels[0], figure.lines.back(), figure.words.back(), 2, 1, 3});
        }
        DrawPlot(figure, m_directory / name);
        EXPECT_TRUE(Contents(m_directory / (name + ".pdf")).starts_with("%PDF"));
    }
}

// Slurm.JobsKeepTheirNames has the real sbatch.
TEST_F(Quoting, AJobScriptOnlyStartsTheSweep)
{
    for (unsigned seed = 0; seed < 50; ++seed)
    {
        const auto text = HostileText(seed);
        const study::SlurmArray array{
            .name = text, .program = "/bin/echo", .plan = text, .logs = text, .shards = {1}};
        EXPECT_EQ(Interpret("sh", study::SlurmScript(array)),
                  "sweep " + text + " --shard 1/1 --jobs 1\n");
    }
}

} // namespace

} // namespace etcdlab::output
