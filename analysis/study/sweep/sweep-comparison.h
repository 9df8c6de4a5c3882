// SPDX-License-Identifier: GPL-2.0-only
// Compares the values of one parameter of a sweep at each combination of the others.
//
// The user names the parameter, and one of its values is the baseline. Each other point is paired with the
// baseline's point under the same conditions, and the two are compared as `compare` does it. Along a
// numeric condition, a break-even point lies between the nearest pairs whose differences have opposite
// signs and intervals without zero. There, it is interpolated linearly where the estimates change sign,
// which is exact for latencies that are sums of RTTs.
#pragma once

#include "analysis/study/sweep/sweep-metrics.h"

namespace etcdlab::study
{

struct ComparedParameter
{
    std::size_t parameter = 0;
    std::string baseline; //!< A ValueText.
    /// The parameters in which the points of a pair agree.
    std::vector<std::size_t> conditions = {};

    bool IsBaseline(const ReportedPoint& point) const;
    std::vector<nlohmann::json> ConditionsAt(const ReportedPoint& point) const;
};

/// @param text PARAMETER[=BASELINE]. The default baseline is the value at the first point
/// @throws InputError also if no two points make a pair
ComparedParameter FindCompared(const ReportedSweep& sweep, const std::string& text);

struct PointPair
{
    const ReportedPoint* variant = nullptr;
    const ReportedPoint* baseline = nullptr;
    Contrast::Outcome outcome = Contrast::NOT_COMPARABLE; //!< Of the variant, in the metric.
    PairedInterval difference = {};
    PairedInterval ratio = {};
    std::vector<double> ratiosByLeader = {}; //!< Empty if the runs have one leader.
    /// Whether the primary metrics disagree with each other, or with `outcome`.
    bool isTradeOff = false;

    /// Of the difference, if its interval excludes zero; otherwise 0.
    int Sign() const;
};

struct BreakEven
{
    const ReportedPoint* before = nullptr; //!< The variant's last point with a clear sign.
    const ReportedPoint* after = nullptr;
    double x = 0;    //!< In the unit of its column.
    double y = 0;    //!< The metric there.
    double span = 0; //!< The distance of the two values between which it was interpolated.
    bool isVariantBetterBefore = false;
};

/// One value against the baseline.
struct VariantPairs
{
    std::vector<PointPair> pairs; //!< At least one.
    std::vector<BreakEven> breakEvens = {};

    std::size_t Count(Contrast::Outcome outcome) const;

    /// The pairs that have a ratio, in its order.
    std::vector<const PointPair*> ByRatio() const;

    /// It needs a pair with a ratio.
    double MedianRatio() const;
};

/// It refers to the sweep's points.
struct SweepComparison
{
    const ReportedSweep& sweep;
    ComparedParameter compared;
    std::size_t column = 0;
    MetricInfo metric = {};
    std::vector<std::size_t> free = {}; //!< The conditions that vary by themselves.
    /// The numeric condition with the most values, along which break-even points are sought.
    std::optional<std::size_t> along = {};
    std::vector<VariantPairs> variants = {}; //!< Points at which a run failed take no part.
};

/// @param column the metric; by default the first one in which some pair clearly differs
SweepComparison CompareSweep(const ReportedSweep& sweep,
                             const ComparedParameter& compared,
                             std::optional<std::size_t> column = {});

/// That which ReportedSweep::compare asks for. There is none if the sweep has no other parameter, or no
/// pair with results. @throws InputError
std::optional<SweepComparison> PlannedComparison(const ReportedSweep& sweep,
                                                 std::optional<std::size_t> column = {});

} // namespace etcdlab::study
