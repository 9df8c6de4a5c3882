// SPDX-License-Identifier: GPL-2.0-only
// One metric of a sweep: its extremes, what it depends on, and which variant wins.
#pragma once

#include "analysis/study/sweep/reported-sweep.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

struct SweepView
{
    const ReportedSweep& sweep;
    std::size_t metric;
    std::vector<std::size_t> free; //!< parameters to show, the one with the most values first
    std::map<std::size_t, double> shares; //!< of the variance, by free parameter
    const ReportedPoint* least = nullptr; //!< where the metric is least; null: no run has it
    const ReportedPoint* most = nullptr;

    MeanInterval At(const ReportedPoint* point) const
    {
        return MetricAt(*point, metric);
    }
};

SweepView ViewOfMetric(const ReportedSweep& sweep, std::size_t metric);

/// The first metric that differs between points, else the first that a run has as a number.
std::optional<SweepView> LeadingView(const ReportedSweep& sweep);

/// The free parameters that are numbers.
std::vector<std::size_t> NumericParameters(const SweepView& view);

/// The free parameters without some of them, in the plan's order.
std::vector<std::size_t> OtherParameters(const SweepView& view,
                                         const std::vector<std::size_t>& taken);

/// The free parameters, the one with the largest share of the variance first.
std::vector<std::size_t> ParametersByShare(const SweepView& view);

/// As the plan has it, if that is known; else as the table has it.
std::string ParameterName(const ReportedSweep& sweep, std::size_t parameter);
std::string ParameterValue(const ReportedPoint& point, std::size_t parameter);

/// "leader=e2, route=round robin"
std::string ChoiceText(const SweepView& view,
                       const ReportedPoint& point,
                       const std::vector<std::size_t>& parameters);

/// Groups of points that agree in some parameters, with the text of that choice.
std::vector<std::pair<std::string, std::vector<const ReportedPoint*>>> PointsBy(
    const SweepView& view, const std::vector<std::size_t>& parameters);

/**
 * The values of a parameter against each other; less is better. A case is a choice of the other
 * parameters in which every value has a result above 0. Results tie if they are within 1 % of each
 * other, or if their intervals overlap and their pairs of runs show no difference.
 */
struct VariantContest
{
    struct Variant
    {
        std::string name;
        std::vector<const ReportedPoint*> points = {}; //!< by case
        std::size_t unbeaten = 0;                      //!< in so many cases no other is better
        double sum = 0;
    };

    std::size_t parameter = 0;
    std::size_t cases = 0;
    std::vector<Variant> variants = {}; //!< the least sum first
};

/// A contest for each parameter that is no number and has a case, by their share of the variance.
std::vector<VariantContest> VariantContests(const SweepView& view);

/// Whether runs that are paired by replication show that the metric is less at `a` than at `b`. The
/// 95 % confidence applies to all comparisons between the sweep's points together (Bonferroni).
bool IsLessInPairs(const SweepView& view, const ReportedPoint* a, const ReportedPoint* b);

/// Whether the metric is less at `a` than at `b`, and they do not tie.
bool IsClearlyLess(const SweepView& view, const ReportedPoint* a, const ReportedPoint* b);

/// Says a sweep's metric in people's words.
struct MetricWords
{
    /// A metric that has no words of its own is called by its column.
    explicit MetricWords(const SweepView& view);

    /// "120 ms"
    std::string Amount(double value) const;

    /// "120 to 710 ms"; one amount if both have the same three digits.
    std::string Span(double least, double most) const;

    std::string subject;  //!< with its verb: "Mean write latency is", "wal_bytes is"
    std::string unit;     //!< may be empty
    std::string requests; //!< of a latency: "writes", "the slowest writes"; else empty
};

} // namespace etcdlab::study
