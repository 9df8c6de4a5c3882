// SPDX-License-Identifier: GPL-2.0-only
// Matrices of round-trip times: a matrix or InputError; and whatever was read makes scenarios that can be read.
#include "analysis/study/topology/placements.h"
#include "helper/scenario/read-scenario.h"

#include <cstdint>

extern "C" int
LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace etcdlab;
    try
    {
        const auto matrix = ReadRttMatrix({reinterpret_cast<const char*>(data), size}, "m.csv");
        if (matrix.sites.size() <= 4)
        {
            ReadScenarioText(study::MakePlacements(matrix, {}).back().scenario, "placement");
        }
    }
    catch (const InputError&)
    {
    }
    return 0;
}
