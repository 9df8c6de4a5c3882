// SPDX-License-Identifier: GPL-2.0-only
// Compares measured figures with simulated ones.
#include "analysis/results/numbers/text.h"
#include "analysis/stored/reference.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

/// The value at "members.e1.example.com.wal_fsyncs". Keys may have dots: a key ends at any of them
/// from where the rest leads on. @return nullptr if there is none
const Json*
FigureAt(const Json& observed, const std::string& path)
{
    if (!observed.is_object())
    {
        return nullptr;
    }
    if (const auto whole = observed.find(path); whole != observed.end())
    {
        return &*whole;
    }
    for (auto dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1))
    {
        const auto key = observed.find(path.substr(0, dot));
        const Json* found = key == observed.end() ? nullptr : FigureAt(*key, path.substr(dot + 1));
        if (found != nullptr)
        {
            return found;
        }
    }
    return nullptr;
}

double
ObservedAt(const Json& observed, const std::string& path)
{
    const Json* value = FigureAt(observed, path);
    if (value == nullptr)
    {
        throw std::out_of_range("the results have no " + path);
    }
    if (!value->is_number())
    {
        throw std::out_of_range(path + " is not a number");
    }
    return value->get<double>();
}

double
Simulated(const ReferenceFigure& figure, const Observer& observe)
{
    const auto difference = [&](const std::string& path) {
        const double all = ObservedAt(observe(figure.run), path);
        if (figure.less.scenario.empty())
        {
            return all;
        }
        const double other = ObservedAt(observe(figure.less), path);
        return figure.isRatio ? all / other : all - other;
    };
    const double divisor = figure.per.empty() ? figure.divisor : difference(figure.per);
    return figure.times * difference(figure.metric) / divisor + figure.plus;
}

/// The number of decimals for three significant digits, at most two.
int
Decimals(double value)
{
    const double size = std::abs(value);
    return size >= 1000 ? 0 : size >= 10 ? 1 : 2;
}

std::string
InARow(const std::vector<double>& values, const std::string& separator, const std::string& unit)
{
    std::string text;
    for (const double value : values)
    {
        text += (text.empty() ? "" : separator) + FixedNumber(value, Decimals(value));
    }
    return text + (unit.empty() ? "" : " ") + unit;
}

/// The allowed error: "5 %", or "5 % + 0.05 ms" if the measured value was rounded.
std::string
Allowed(const ReferenceFigure& figure)
{
    auto text = figure.IsRange() ? "none outside" : TrimmedNumber(100 * figure.tolerance, 1) + " %";
    if (figure.margin > 0)
    {
        text += " by over " + TrimmedNumber(figure.margin, 1) + " " + figure.unit;
    }
    if (figure.resolution > 0)
    {
        text += " + " + TrimmedNumber(figure.resolution / 2, 6) + " " + figure.unit;
    }
    return text + (figure.missed ? ", missed" : "");
}

} // namespace

ComparedFigure
CompareFigure(const ReferenceFigure& figure, const Observer& observe)
{
    ComparedFigure compared;
    if (!figure.IsRange())
    {
        const double measured = figure.measured[0];
        compared.simulated = {Simulated(figure, observe)};
        compared.error = (compared.simulated[0] - measured) / measured;
        compared.met = std::abs(compared.simulated[0] - measured) <=
                       figure.tolerance * measured + figure.resolution / 2;
        return compared;
    }
    const auto& observed = observe(figure.run);
    const auto [least, greatest] =
        std::minmax_element(figure.measured.begin(), figure.measured.end());
    compared.simulated = {ObservedAt(observed, figure.metric + ".min") / figure.divisor,
                          ObservedAt(observed, figure.metric + ".max") / figure.divisor};
    compared.met = compared.simulated[0] - figure.margin <= *least &&
                   *greatest <= compared.simulated[1] + figure.margin;
    return compared;
}

std::string
ReferenceTable(const ReferenceGroup& group, const Observer& observe)
{
    std::vector<std::vector<std::string>> rows = {
        {"metric", "measured", "simulated", "error", "allowed", "kind"}};
    for (const auto& figure : group.figures)
    {
        const auto compared = CompareFigure(figure, observe);
        const bool single = !figure.IsRange();
        const auto error = FixedNumber(100 * compared.error, 1);
        rows.push_back({figure.shows,
                        InARow(figure.measured, ", ", figure.unit),
                        InARow(compared.simulated, " to ", figure.unit),
                        !single              ? (compared.met ? "none outside" : "some outside")
                        : compared.error > 0 ? "+" + error + " %"
                                             : error + " %",
                        Allowed(figure),
                        figure.fitted.empty() ? "prediction" : "fitted: " + figure.fitted});
    }
    return MarkdownTable(rows);
}

} // namespace etcdlab
