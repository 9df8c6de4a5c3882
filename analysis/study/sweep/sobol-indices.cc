// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sobol-indices.h"

#include <boost/random/mersenne_twister.hpp>
#include <boost/random/uniform_int_distribution.hpp>

#include <algorithm>
#include <numeric>

namespace etcdlab::study
{

namespace
{

/// Complete samples. Each row has the values at A, B, AB_1, ..., AB_k.
using Matrix = std::vector<std::vector<double>>;

Matrix
CompleteRows(const std::vector<std::optional<double>>& values, std::size_t dimensions)
{
    Matrix rows;
    const std::size_t width = dimensions + 2;
    for (std::size_t begin = 0; begin + width <= values.size(); begin += width)
    {
        std::vector<double> row;
        for (std::size_t i = 0; i < width && values[begin + i]; ++i)
        {
            row.push_back(*values[begin + i]);
        }
        if (row.size() == width)
        {
            rows.push_back(std::move(row));
        }
    }
    return rows;
}

struct Moments
{
    double mean = 0;
    double variance = 0;
};

/// Mean and variance over A and B. The AB points depend on these, so they are left out.
Moments
MomentsOf(const Matrix& rows, const std::vector<std::size_t>& chosen)
{
    Moments moments;
    const auto count = 2 * static_cast<double>(chosen.size());
    for (const auto i : chosen)
    {
        moments.mean += (rows[i][0] + rows[i][1]) / count;
    }
    for (const auto i : chosen)
    {
        const double a = rows[i][0] - moments.mean;
        const double b = rows[i][1] - moments.mean;
        moments.variance += (a * a + b * b) / count;
    }
    constexpr double ROUNDING = 1e-24; // relative and squared
    moments.variance =
        moments.variance > ROUNDING * moments.mean * moments.mean ? moments.variance : 0;
    return moments;
}

struct SobolShares
{
    std::vector<double> first;
    std::vector<double> total;
};

SobolShares
SharesOf(const Matrix& rows, const std::vector<std::size_t>& chosen, std::size_t dimensions)
{
    SobolShares shares{std::vector<double>(dimensions), std::vector<double>(dimensions)};
    const auto moments = MomentsOf(rows, chosen);
    if (moments.variance == 0)
    {
        return shares;
    }
    const double scale = 1 / (static_cast<double>(chosen.size()) * moments.variance);
    for (const auto i : chosen)
    {
        const auto& row = rows[i];
        for (std::size_t d = 0; d < dimensions; ++d)
        {
            const double change = row[2 + d] - row[0];
            shares.first[d] +=
                (row[1] - moments.mean) * change * scale; // centred: this reduces noise
            shares.total[d] += change * change * scale / 2;
        }
    }
    return shares;
}

/// An estimate with the interval that contains 95 % of the resamples' values.
IndexEstimate
WithInterval(double value, std::vector<double> resampled)
{
    std::sort(resampled.begin(), resampled.end());
    const auto at = [&](double p) {
        return resampled[static_cast<std::size_t>(p * static_cast<double>(resampled.size() - 1))];
    };
    return {value, at(0.025), at(0.975)};
}

} // namespace

SobolIndices
EstimateSobolIndices(const std::vector<std::optional<double>>& values, std::size_t dimensions)
{
    constexpr std::size_t RESAMPLES = 1000;
    const auto rows = CompleteRows(values, dimensions);
    SobolIndices indices;
    indices.samples = rows.size();
    indices.lacking = values.size() / (dimensions + 2) - rows.size();
    if (rows.empty())
    {
        return indices;
    }
    std::vector<std::size_t> chosen(rows.size());
    std::iota(chosen.begin(), chosen.end(), std::size_t{0});
    const auto moments = MomentsOf(rows, chosen);
    indices.mean = moments.mean;
    indices.variance = moments.variance;
    const auto estimate = SharesOf(rows, chosen, dimensions);

    boost::random::mt19937_64 random(1);
    boost::random::uniform_int_distribution<std::size_t> any(0, rows.size() - 1);
    std::vector<std::vector<double>> first(dimensions);
    std::vector<std::vector<double>> total(dimensions);
    for (std::size_t resample = 0; resample < RESAMPLES; ++resample)
    {
        std::generate(chosen.begin(), chosen.end(), [&] { return any(random); });
        const auto shares = SharesOf(rows, chosen, dimensions);
        for (std::size_t d = 0; d < dimensions; ++d)
        {
            first[d].push_back(shares.first[d]);
            total[d].push_back(shares.total[d]);
        }
    }
    for (std::size_t d = 0; d < dimensions; ++d)
    {
        indices.first.push_back(WithInterval(estimate.first[d], first[d]));
        indices.total.push_back(WithInterval(estimate.total[d], total[d]));
    }
    return indices;
}

} // namespace etcdlab::study
