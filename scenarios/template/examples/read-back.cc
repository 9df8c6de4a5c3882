// SPDX-License-Identifier: GPL-2.0-only
// A workload that reads each key that it has just written.
#include "model/workload/workload.h"

namespace etcdlab
{
namespace
{

class ReadBack : public Workload
{
  public:
    explicit ReadBack(const WorkloadContext& context)
        : m_context(context)
    {
    }

    Operation Next() override
    {
        const auto turn = m_count++;
        const auto key = "/" + std::to_string(turn / 2 % m_context.config.keys);
        if (turn % 2 == 1)
        {
            RangeRequest range;
            range.key = key;
            return {"linearizable_range", range};
        }
        PutRequest put;
        put.key = key;
        // A value has a size and a number, by which a reader can tell it from others.
        put.value = {static_cast<std::uint32_t>(m_context.config.valueSize.bytes),
                     m_context.client << 40 | turn};
        return {"put", put};
    }

  private:
    WorkloadContext m_context;
    std::uint64_t m_count = 0;
};

const bool workloadReadBackRegistered = WorkloadRegistry::Add(
    "read-back",
    "puts, each followed by a linearizable read of its key",
    [](const WorkloadContext& context) { return std::make_unique<ReadBack>(context); });

} // namespace
} // namespace etcdlab
