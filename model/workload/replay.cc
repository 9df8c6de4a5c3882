// SPDX-License-Identifier: GPL-2.0-only
// Replays a log of requests: at the logged times, or each origin's requests one after another.
#include "model/etcd/wire/replay-log.h"
#include "model/workload/workload.h"

#include <deque>

namespace etcdlab
{

namespace
{

class ReplayWorkload : public Workload
{
  public:
    ReplayWorkload(const WorkloadContext& context, const Settings& own)
        : m_plan(PlanOf(own.Get<std::string>("log"), context.client)),
          m_closed(own.Get<std::string>("loop") == "closed")
    {
        if (m_closed)
        {
            m_queues.resize(m_plan.chains);
            for (std::size_t i = 0; i < m_plan.requests.size(); ++i)
            {
                m_queues[m_plan.requests[i].chain].push_back(i);
            }
        }
    }

    const Script* GetScript() const override
    {
        return &m_script;
    }

    Operation Next() override
    {
        if (m_preloaded < m_plan.preload.size())
        {
            return {"preload", m_plan.preload[m_preloaded++]};
        }
        return Made(m_next++);
    }

    Operation NextOf(std::uint64_t chain) override
    {
        const auto index = m_queues[chain].front();
        m_queues[chain].pop_front();
        return Made(index);
    }

    bool HasNext(std::uint64_t chain) const override
    {
        return !m_queues[chain].empty();
    }

    Duration NextAt() const override
    {
        return m_plan.requests[m_next].at;
    }

  private:
    static ReplayPlan PlanOf(const std::string& path, std::uint64_t client)
    {
        if (path.empty())
        {
            throw SettingError("", "a replay needs the key log: the path of the request trace");
        }
        try
        {
            return PlanReplayOfFile(path, client);
        }
        catch (const std::runtime_error& error)
        {
            throw SettingError("log", error.what());
        }
    }

    Operation Made(std::size_t index)
    {
        const auto& request = m_plan.requests[index];
        return {request.name, request.request};
    }

    ReplayPlan m_plan;
    bool m_closed;
    std::vector<std::deque<std::size_t>> m_queues; //!< each chain's requests; closed loop only
    Script m_script{m_plan.preload.size(), m_plan.requests.size(), m_closed ? m_plan.chains : 0};
    std::size_t m_preloaded = 0;
    std::size_t m_next = 0;
};

const std::initializer_list<std::string_view> LOOPS = {"open", "closed"};

const bool workloadReplayRegistered = WorkloadRegistry::Add(
    "replay",
    "replays a trace of etcd requests, at the recorded times (open loop) or as responses arrive "
    "(closed loop)",
    {{"log",
      "",
      {.help = "Path of the request trace, a CSV file with the columns t_s, rpc, operation, "
               "resource, origin, request_bytes, response_bytes and response_count"}},
     {"loop",
      "open",
      {.help = "How the trace is paced. open sends requests at the recorded times. closed sends "
               "each origin's requests one at a time, think_time after the previous response",
       .choices = LOOPS}}},
    [](const WorkloadContext& context, const Settings& own) {
        return std::make_unique<ReplayWorkload>(context, own);
    });

} // namespace

} // namespace etcdlab
