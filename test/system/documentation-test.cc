// SPDX-License-Identifier: GPL-2.0-only
// Checks of the manual that test/manual.py cannot make: examples that must be compiled, and numbers in tables and prose.
#include "test/system/files.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <map>
#include <sstream>
#include <string>
#include <sys/wait.h>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;

const fs::path SOURCE = ETCDLAB_SOURCE_DIR;

/// The contents of a document's fenced blocks of one language.
std::vector<std::string>
Blocks(const fs::path& document, const std::string& language)
{
    std::vector<std::string> blocks;
    std::istringstream lines(Contents(document));
    bool inside = false;
    for (std::string line; std::getline(lines, line);)
    {
        if (line == "```" + language)
        {
            inside = true;
            blocks.emplace_back();
        }
        else if (line.starts_with("```"))
        {
            inside = false;
        }
        else if (inside)
        {
            blocks.back() += line + "\n";
        }
    }
    return blocks;
}

/// An empty directory, where documented commands run as anywhere else.
class Documentation : public testing::Test
{
  protected:
    int Shell(const std::string& command) const
    {
        const auto status = std::system(("cd '" + m_directory.string() + "' && PATH='" +
                                         m_program.parent_path().string() + "':$PATH && " + command)
                                            .c_str());
        return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    }

    /// Run the commands that documents show. @return how many there are
    int RunCommands(const std::vector<std::string>& documents) const
    {
        int commands = 0;
        for (const auto& document : documents)
        {
            for (const auto& block : Blocks(SOURCE / document, "sh"))
            {
                std::istringstream lines(block);
                for (std::string line; std::getline(lines, line);)
                {
                    ++commands;
                    EXPECT_EQ(Shell("(" + line + ") >out 2>&1"), 0)
                        << document << ": " << line << "\n"
                        << Contents(m_directory / "out");
                }
            }
        }
        return commands;
    }

    fs::path m_program = ETCDLAB_PROGRAM; //!< or another one
    TemporaryDirectory m_temporary;
    const fs::path m_directory = m_temporary.Path();
};

TEST_F(Documentation, WhatIsShownAsFilesWorks)
{
    // The program has been built with the template's examples (test/integration/CMakeLists.txt).
    const auto excerpt = Blocks(SOURCE / "docs/reference/policies.md", "cpp").at(0);
    EXPECT_NE(Contents(SOURCE / "scenarios/template/examples/first.cc").find(excerpt),
              std::string::npos);
    m_program = PROGRAM_WITH_SHOWN;
    EXPECT_GE(RunCommands({"docs/reference/policies.md"}), 6);
    // A setting that one policy has, declared in its one file, is known everywhere.
    for (const char* command : {"etcdlab list balancers | grep -q '^  preferred '",
                                "etcdlab schema | grep -q preferred_endpoint",
                                "etcdlab schema --reference | grep -q preferred_endpoint"})
    {
        EXPECT_EQ(Shell(command), 0) << command;
    }
}

TEST_F(Documentation, TheLabShownMarksItself)
{
    const auto page = SOURCE / "docs/reference/labs.md";
    fs::create_directories(m_directory / "my-labs/01-forwarded-writes");
    std::ofstream(m_directory / "my-labs/01-forwarded-writes/lab.json")
        << Blocks(page, "json").at(0);
    std::istringstream commands(Blocks(page, "text").at(0));
    std::string start;
    std::string check;
    std::getline(commands, start);
    std::getline(commands, check);
    ASSERT_EQ(Shell(start), 0);
    EXPECT_EQ(Shell(check + " >out"), 4);
    // Through e3: 110 ms there and back, 160 to the leader and back, 160 for the leader's quorum.
    std::ofstream(m_directory / "work/answers.json") << R"({"e3_ms": 430})";
    std::ofstream(m_directory / "work/scenario.json")
        << R"({"extends": "given.json", "leader": "e3"})";
    EXPECT_EQ(Shell(check + " >out"), 0) << Contents(m_directory / "out");
}

TEST_F(Documentation, TheReadmesTableIsTheOnePrinted)
{
    ASSERT_EQ(Shell("etcdlab reproduce >out"), 0);
    const auto table = Contents(m_directory / "out");
    EXPECT_NE(Contents(SOURCE / "README.md").find(table), std::string::npos) << table;
}

TEST_F(Documentation, TheLoadBalancingTableIsAsPrinted)
{
    ASSERT_EQ(Shell("etcdlab compare baseline three-zones three-regions --clients --json --set "
                    "transport=message >out"),
              0);
    const auto printed = nlohmann::json::parse(Contents(m_directory / "out"));
    const auto text = Contents(SOURCE / "docs/guides/load-balancing.md");
    for (const auto& [way, row] : std::map<std::string, std::string>{
             {"round-robin", "| round robin                           "},
             {"leader-aware", "| leader proxy, or leader-aware clients "},
             {"nearest", "| the nearest member                    "}})
    {
        std::istringstream cells(text.substr(text.find(row) + row.size()));
        for (const char* scenario : {"baseline", "three-zones", "three-regions"})
        {
            std::map<std::string, double> meanMs;
            for (const auto& each : printed.at(scenario))
            {
                meanMs[each.at("clients")] = each.at("latency_ms").at("put");
            }
            std::string bar;
            double shown = 0;
            cells >> bar >> shown;
            EXPECT_NEAR(meanMs.at(way), shown, 0.06) << way << " in " << scenario;
        }
    }
}

/// The cells of a table's row; none if the line is no such row.
std::vector<std::string>
Cells(const std::string& line)
{
    std::vector<std::string> cells;
    std::istringstream rest(line.starts_with("| ") ? line.substr(1) : "");
    for (std::string cell; std::getline(rest, cell, '|');)
    {
        const auto begin = std::min(cell.find_first_not_of(' '), cell.size());
        cells.push_back(cell.substr(begin, cell.find_last_not_of(' ') + 1 - begin));
    }
    return cells;
}

TEST_F(Documentation, TheStatedAccuracyIsThatOfTheValidationData)
{
    const auto data = Contents(SOURCE / "docs/explanation/validation-data.md");
    // The cells are the regime, the number of values, and the median and worst error.
    const auto percent = [&data](const std::string& regime, std::size_t cell) {
        const auto row = data.substr(data.find("| " + regime + " "));
        return std::abs(std::stod(Cells(row.substr(0, row.find('\n'))).at(cell)));
    };
    const auto network = std::lround(std::ceil(percent("Latency over long links", 3)));
    const auto known = std::lround(percent("CPU-bound, on a known machine", 2));
    const auto tenths = std::lround(10 + percent("CPU-bound, on unknown machines", 3) / 10);
    for (const char* page : {"README.md", "docs/explanation/validation.md"})
    {
        auto text = Contents(SOURCE / page);
        std::ranges::replace(text, '\n', ' ');
        for (const auto& stated :
             {"within " + std::to_string(network) + " %",
              "typical error is " + std::to_string(known) + " %",
              std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " times too high"})
        {
            EXPECT_NE(text.find(stated), std::string::npos) << page << " lacks " << stated;
        }
    }
}

TEST_F(Documentation, TheLibraryProgramPrintsTheMean)
{
    ASSERT_EQ(Shell("'" SEED_TOPOLOGY_PROGRAM "' >out"), 0);
    const auto text = Contents(m_directory / "out");
    double mean = 0;
    ASSERT_EQ(std::sscanf(text.c_str(), "mean of 90 puts: %lf ms", &mean), 1) << text;
    EXPECT_NEAR(mean, 450, 0.3);
    std::size_t lines = 0;
    const auto program = Contents(SOURCE / "scenarios/seed-topology.cc");
    lines = static_cast<std::size_t>(std::count(program.begin(), program.end(), '\n'));
    EXPECT_LE(lines, 65U) << "short enough to be read as an example";
}

} // namespace

} // namespace etcdlab
