// SPDX-License-Identifier: GPL-2.0-only
// Measures how busy CPUs and disks are. So it shows whether one of them limits the cluster.
#include "analysis/metric/metric.h"

namespace etcdlab
{

namespace
{

/// The busy time of each node's CPU or member's disk, divided by the duration of the run.
class Busy : public Metric
{
  public:
    explicit Busy(const std::vector<std::string>& names)
    {
        for (const auto& name : names)
        {
            m_spent[name] = Duration{0};
        }
    }

    MetricValues Finish(Duration time) override
    {
        MetricValues values;
        for (const auto& [name, spent] : m_spent)
        {
            values[name] = time > Duration{0} ? static_cast<double>(spent.count()) /
                                                    static_cast<double>(time.count())
                                              : 0;
        }
        return values;
    }

  protected:
    void Spend(const std::string& name, Duration time)
    {
        m_spent[name] += time;
    }

  private:
    std::map<std::string, Duration> m_spent;
};

class BusyCores : public Busy
{
  public:
    explicit BusyCores(const MetricContext& context)
        : Busy(context.nodes)
    {
    }

    void OnWork(const LoggedWork& work) override
    {
        Spend(work.node, work.work.end - work.work.begin);
    }
};

class BusyDisks : public Busy
{
  public:
    explicit BusyDisks(const MetricContext& context)
        : Busy(context.members)
    {
    }

    void OnSync(const LoggedSync& sync) override
    {
        Spend(sync.node, sync.end - sync.begin);
    }
};

const bool cpuMetricRegistered = MetricRegistry::Add(
    "cpu",
    "average number of busy CPU cores, by node (1.5 means one and a half cores)",
    [](const auto& context) { return std::make_unique<BusyCores>(context); });

const bool diskMetricRegistered =
    MetricRegistry::Add("disk",
                        "fraction of the time that a member spends in WAL fsyncs, by member",
                        [](const auto& context) { return std::make_unique<BusyDisks>(context); });

} // namespace

} // namespace etcdlab
