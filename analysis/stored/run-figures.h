// SPDX-License-Identifier: GPL-2.0-only
// Any figure of a run, by its path.
#pragma once

#include <nlohmann/json.hpp>

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * The path of a figure, in one of two forms:
 *
 *     /latency_ms/put/all/p99.9                   a JSON pointer into summary.json; any quantile of
 *                                                 latencies is there; of a list it takes the length
 *     members.csv/member=e2/wal_bytes/max         a column of a table, in the rows that have these
 *                                                 values: count, sum, mean, min, max, last, p95, …
 */
struct FigurePath
{
    std::string text;
    std::string file;              //!< "summary.json", "members.csv"
    std::vector<std::string> keys; //!< behind the file

    /// @throws std::invalid_argument with what was expected and what was found
    explicit FigurePath(std::string path);

    /// The name of a quantile of latencies, "p99.9"; empty: it is another figure.
    std::string Quantile() const;

    /// The path of the number of values behind a quantile.
    FigurePath Count() const;

    bool operator==(const FigurePath& other) const
    {
        return text == other.text;
    }
};

/// Where figures are taken from. The files of a run that is gone may be missing.
struct RunFigures
{
    nlohmann::json summary;
    std::map<std::string, std::function<std::string()>> files = {}; //!< see ResultFiles

    /**
     * The figures of a run of which only files are left.
     *
     * @param quantiles the names of those that are asked for
     */
    static RunFigures OfFiles(std::map<std::string, std::string> files,
                              const std::vector<std::string>& quantiles);

    /// A number, a text, true or false.
    /// @throws std::runtime_error if there is no such figure, with the most similar name
    nlohmann::json Take(const FigurePath& path) const;
};

} // namespace etcdlab
