// SPDX-License-Identifier: GPL-2.0-only
// Makes the manual's tables from the descriptions of results.
#include "analysis/results/result-key.h"

namespace etcdlab
{

namespace
{

std::string
SectionOfFile(const std::string& file, const std::vector<ListedKey>& keys)
{
    auto text = "\n## " + file + "\n| name | unit | meaning |\n|---|---|---|\n";
    for (const auto& key : keys)
    {
        std::string path;
        for (const auto& step : key.path)
        {
            path += step == "0" ? "[]" : (path.empty() ? "" : ".") + step;
        }
        if (!key.meaning.empty())
        {
            text += "| `" + path + "` | " + std::string(key.unit) + " | " +
                    std::string(key.meaning) + " |\n";
        }
    }
    return text;
}

} // namespace

std::string
FiguresPage()
{
    auto text =
        "# Result keys and columns\n"
        "This page lists every key of `summary.json`, every column of the CSV files and every "
        "warning. `etcdlab schema --results` generates it.\n"
        "[Results](results.md) explains the files.\n" +
        SectionOfFile("summary.json", SummaryKeys());
    for (const auto& table : ResultTables())
    {
        text += SectionOfFile(table.file, table.columns);
    }
    return text;
}

} // namespace etcdlab
