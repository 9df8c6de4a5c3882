// SPDX-License-Identifier: GPL-2.0-only
// Lists jobs and cron jobs every 10 s (pkg/controller/cronjob/cronjob_controller.go, 1.20). Newer versions ask for
// nothing unless there are cron jobs, which are not simulated.
#include "model/kubernetes/cluster/controller.h"

namespace etcdlab::kube
{

namespace
{

class CronJobController : public Controller
{
  public:
    explicit CronJobController(ControllerContext& context)
        : m_client(context.makeClient("cronjob-controller")),
          m_polls(!context.version.tracksJobs)
    {
    }

    void Start() override
    {
        if (m_polls)
        {
            m_tasks.Start(Poll());
        }
    }

  private:
    Task<> Poll()
    {
        const std::string everywhere;
        while (true)
        {
            co_await List(*m_client, m_client->Types().Get("jobs"), everywhere, ReadFrom::ETCD);
            co_await List(*m_client, m_client->Types().Get("cronjobs"), everywhere, ReadFrom::ETCD);
            co_await Sleep(std::chrono::seconds(10));
        }
    }

    std::unique_ptr<ApiClient> m_client;
    bool m_polls;
    Tasks m_tasks;
};

} // namespace

ControllerPtr
MakeCronJobController(ControllerContext& context)
{
    return std::make_unique<CronJobController>(context);
}

} // namespace etcdlab::kube
