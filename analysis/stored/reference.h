// SPDX-License-Identifier: GPL-2.0-only
// Reference figures: what was measured on real systems, and which simulated run corresponds to it.
#pragma once

#include <nlohmann/json.hpp>

#include <compare>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// A simulation to compare with. scenarios/reference/README.md lists the kinds.
struct Observation
{
    std::string kind = "run";          //!< "run": gives summary.json of a run
    std::string scenario;              //!< scenarios/NAME.json, or a file
    std::vector<std::string> settings; //!< as for --set
    auto operator<=>(const Observation&) const = default;
};

/**
 * A measured figure that can be simulated. The simulated value is
 *
 *     times * (metric(run) - metric(less)) / (per(run) - per(less)) + plus
 *
 * `metric` and `per` are paths into the observation ("latency_ms.put.e1.mean"). Without `less`, its
 * terms are 0.
 */
struct ReferenceFigure
{
    std::string shows; //!< a short description
    Observation run;
    Observation less; //!< without a scenario: not used
    std::string metric;
    std::string per;    //!< a path; empty: `divisor`
    double divisor = 1; //!< used if `per` is empty
    double times = 1;
    double plus = 0;
    /// One value, or several. See IsRange.
    std::vector<double> measured;
    std::string unit;
    double resolution = 0; //!< the measured value is rounded to multiples of this
    double tolerance = 0;  //!< allowed share of the measured value, unless IsRange
    std::string fitted;    //!< the constant derived from this figure; empty: it is predicted
    bool isRatio = false;  //!< Whether the value is divided by that of `less` instead.
    bool missed = false;   //!< Whether the model is known to be outside the tolerance.
    double margin = 0;     //!< By which each end of a range is widened.

    /// Whether all measured values must lie between the "min" and the "max" that `metric` has.
    bool IsRange() const
    {
        return measured.size() > 1 || run.kind == "range";
    }
};

/// Figures measured under the same conditions. The page shows them as a table.
struct ReferenceGroup
{
    std::string title;
    std::string text; //!< how they were measured, and what else the table does not say
    std::vector<ReferenceFigure> figures;
    std::string regime = {}; //!< Its row in the summary of the accuracy.
};

struct Reference
{
    std::string name; //!< the file's name without ".json"
    std::string description;
    std::vector<ReferenceGroup> groups;
};

/**
 * Read a reference file. @throws InputError "file:line: pointer: what is wrong"
 */
Reference ReadReference(const std::filesystem::path& path);

/// The same for a text. `path` replaces the file's.
Reference ReadReferenceText(std::string_view text, const std::filesystem::path& path);

/// All reference files in a directory, by name. @throws InputError, FileError if there are none
std::vector<Reference> ReadReferences(const std::filesystem::path& directory);

/// The simulated value of a figure, and its error.
struct ComparedFigure
{
    std::vector<double> simulated; //!< one value; or minimum and maximum of a distribution
    double error = 0;              //!< (simulated - measured) / measured; 0 for several values
    bool met = false;
};

/// Returns the result of an observation: always the same object for the same observation.
using Observer = std::function<const nlohmann::json&(const Observation&)>;

/// @throws std::out_of_range with the path that is missing in the observation
ComparedFigure CompareFigure(const ReferenceFigure& figure, const Observer& observe);

/// A group's table in Markdown: description, measured, simulated, error, and a verdict.
std::string ReferenceTable(const ReferenceGroup& group, const Observer& observe);

/// Find a figure by its description. @throws std::out_of_range
const ReferenceFigure& FigureThatShows(const Reference& reference, const std::string& shows);

} // namespace etcdlab
