// SPDX-License-Identifier: GPL-2.0-only
// A metric: the share of requests that succeed within a time limit.
#include "analysis/metric/metric.h"

namespace etcdlab
{
namespace
{

class ServiceLevel : public Metric
{
  public:
    explicit ServiceLevel(Duration limit)
        : m_limit(limit)
    {
    }

    void OnRequest(const RequestRecord& request) override
    {
        const bool kept = request.outcome == "ok" && request.end - request.start <= m_limit;
        m_all += request.warmup ? 0 : 1;
        m_kept += kept && !request.warmup ? 1 : 0;
    }

    MetricValues Finish(Duration) override
    {
        return {{"requests", m_all > 0 ? m_kept / m_all : 0}};
    }

  private:
    Duration m_limit;
    double m_all = 0;
    double m_kept = 0;
};

const bool serviceLevelRegistered =
    MetricRegistry::Add("service-level",
                        "share of requests answered within a limit",
                        {{"limit", Duration(500'000'000), {.help = "the time they may take"}}},
                        [](const MetricContext&, const Settings& own) {
                            return std::make_unique<ServiceLevel>(own.Get<Duration>("limit"));
                        });

} // namespace
} // namespace etcdlab
