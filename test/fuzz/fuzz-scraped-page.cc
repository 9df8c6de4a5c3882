// SPDX-License-Identifier: GPL-2.0-only
// Members' metrics pages: a page or InputError; and whatever was read makes a scenario that can be read.
#include "analysis/real/import/imported-cluster.h"
#include "helper/scenario/read-scenario.h"

#include <cstdint>

extern "C" int
LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace etcdlab;
    try
    {
        const auto page = real::ReadScrapedPage({reinterpret_cast<const char*>(data), size}, "page.txt");
        real::ClusterEvidence evidence;
        evidence.members.push_back({"e1", page, page, 10});
        ReadScenarioText(real::ImportCluster(evidence, "c.json").scenario.dump(), "imported");
    }
    catch (const InputError&)
    {
    }
    return 0;
}
