// SPDX-License-Identifier: GPL-2.0-only
// Graphs and link traces: the reader gives a result or InputError, and a trace can be written and read again.
#include "helper/scenario/read-graph.h"
#include "helper/scenario/read-trace.h"
#include "model/base/errors.h"

#include <cstdint>
#include <cstdlib>

extern "C" int
LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace etcdlab;
    const std::string text(reinterpret_cast<const char*>(data), size);
    LinkTrace trace;
    try
    {
        text.find("time") < 10 ? void(trace = ReadTrace(text, "t.csv"))
                               : void(ReadGraph(text, "g"));
    }
    catch (const InputError&)
    {
        return 0;
    }
    if (!trace.empty() && ReadTrace(TraceText(trace), "again.csv") != trace)
    {
        std::abort();
    }
    return 0;
}
