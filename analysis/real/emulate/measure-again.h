// SPDX-License-Identifier: GPL-2.0-only
// Measures reference figures again, on this machine.
#pragma once

#include "analysis/real/emulate/machine-costs.h"
#include "analysis/stored/reference.h"

#include <string>
#include <vector>

namespace etcdlab::real
{

struct RemeasuredFigure
{
    ReferenceFigure recorded;
    double real = 0;      //!< With real etcd on this machine.
    double simulated = 0; //!< For this machine.
};

struct RemeasuredGroup
{
    std::string title;
    std::string whyNot; //!< Why etcd alone cannot show its figures; empty: it can.
    std::vector<RemeasuredFigure> figures = {};
};

struct Remeasured
{
    MachineCosts costs;
    std::vector<std::pair<std::string, std::vector<RemeasuredGroup>>> files =
        {}; //!< With their names.
};

/// Measure a built-in reference file with this machine's etcd. @param which its name, or "all"
Remeasured MeasureShippedAgain(const std::string& which, const Warn& warn);

} // namespace etcdlab::real
