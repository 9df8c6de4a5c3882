// SPDX-License-Identifier: GPL-2.0-only
// pkg/controller/job/job_controller.go of Kubernetes 1.20 and, where a version tracks jobs, of 1.36; parallelism 1
#include "model/kubernetes/cluster/controller.h"

#include <algorithm>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

// DefaultJobBackOff, MaxJobBackOff
constexpr Duration FIRST_JOB_BACKOFF = 10s;
constexpr Duration LONGEST_JOB_BACKOFF = 360s;
// statusUpdateRetries
constexpr int UPDATE_RETRIES = 3;
/// On a pod until its job has counted it.
const std::string JOB_TRACKING = "batch.kubernetes.io/job-tracking";

class JobController : public QueueController
{
  public:
    explicit JobController(ControllerContext& context)
        : QueueController(context, "job-controller", 5, FIRST_JOB_BACKOFF, LONGEST_JOB_BACKOFF),
          m_tracks(context.version.tracksJobs),
          m_batch(std::chrono::seconds(context.version.jobBatchSeconds)),
          m_jobs(context.informers.For("jobs")),
          m_pods(context.informers.For("pods"))
    {
        m_jobs.OnChange([this](const ObjectPtr& job) { m_queue.Add(job->key); });
        m_pods.AddHandlers(
            {[this](const ObjectPtr& pod) { PodAdded(*pod); },
             [this](const ObjectPtr&, const ObjectPtr& pod) { PodChanged(*pod, false); },
             [this](const ObjectPtr& pod) { PodChanged(*pod, true); }});
    }

  private:
    void PodAdded(const Object& pod)
    {
        if (const auto job = ControllerIn(m_jobs, pod))
        {
            m_expected.CreationObserved(job->key);
            m_queue.AddAfter(job->key, m_batch);
        }
    }

    /// enqueueController: after a pod's failure the job waits for its back-off.
    void PodChanged(const Object& pod, bool deleted)
    {
        const auto job = ControllerIn(m_jobs, pod);
        if (!job)
        {
            if (!deleted && !IsActive(pod) && !pod.finalizers.empty())
            {
                m_tasks.Start(Release(pod.key)); // its job is gone
            }
            return;
        }
        if (deleted)
        {
            m_expected.DeletionObserved(job->key);
        }
        const int failures = m_queue.Failures(job->key);
        const bool failed = PodOf(pod).status.phase == PodPhase::FAILED;
        m_queue.AddAfter(job->key,
                         failed && failures > 0 ? m_queue.BackOff(failures - 1) : m_batch);
    }

    Task<SyncResult> Sync(ObjectKey key) override
    {
        const auto job = m_jobs.Get(key);
        if (!job || IsFinished(WorkloadOf(*job), WorkloadOf(*job).status))
        {
            m_expected.Forget(key);
            co_return SyncResult::DONE;
        }
        const auto& body = WorkloadOf(*job);
        const auto pods = m_pods.ControlledBy(job->uid);
        const auto count = [&pods](PodPhase phase) {
            return static_cast<int>(
                std::count_if(pods.begin(), pods.end(), [phase](const ObjectPtr& pod) {
                    return PodOf(*pod).status.phase == phase;
                }));
        };
        auto status = body.status;
        status.replicas = static_cast<int>(ActivePods(pods).size());
        status.succeeded = count(PodPhase::SUCCEEDED);
        status.failed = count(PodPhase::FAILED);
        if (m_tracks)
        {
            status.ready =
                static_cast<int>(std::count_if(pods.begin(), pods.end(), [](const ObjectPtr& pod) {
                    return PodOf(*pod).status.ready;
                }));
        }
        const bool newFailure = status.failed > body.status.failed;
        status.complete = status.succeeded >= body.replicas;
        const bool finished = IsFinished(body, status);
        const bool backsOff = newFailure || InBackOff(key);
        if (!finished && !backsOff && m_expected.Satisfied(key) && !job->deletionTimestamp &&
            status.replicas == 0)
        {
            const int created = co_await StartPod(job);
            status.replicas += created;
        }
        if (finished)
        {
            m_events.Record(*job, status.complete ? "Completed" : "BackoffLimitExceeded");
        }
        auto update = m_tracks ? Count(job, status, pods) : UpdateStatus(job, status);
        const SyncResult updated = co_await update;
        if (newFailure)
        {
            m_until[key] = Now() + m_queue.BackOff(m_queue.Failures(key));
            co_return SyncResult::AGAIN;
        }
        // Only success resets the failures.
        co_return updated == SyncResult::DONE&& status.succeeded == 0 ? SyncResult::KEEP : updated;
    }

    /// Complete, or failed for good.
    static bool IsFinished(const WorkloadBody& body, const WorkloadStatus& status)
    {
        return status.complete || status.failed > body.backoffLimit;
    }

    bool InBackOff(const ObjectKey& key) const
    {
        const auto found = m_until.find(key);
        return found != m_until.end() && Now() < found->second;
    }

    Task<int> StartPod(ObjectPtr job)
    {
        std::vector<Object> pods{MakePod(m_client->Types(), *job)};
        pods.front().key.name = job->key.name + "-" + m_names.Suffix();
        if (m_tracks)
        {
            pods.front().finalizers = {JOB_TRACKING};
        }
        m_expected.Expect(job->key, 1, 0);
        const int created = co_await CreateSlowly(*m_client, m_events, job, std::move(pods));
        if (created == 0)
        {
            m_expected.CreationObserved(job->key);
        }
        co_return created;
    }

    /// updateJobStatus: each try reads the job first.
    Task<SyncResult> UpdateStatus(ObjectPtr job, WorkloadStatus status)
    {
        status.observedGeneration = 1; // jobs have no such field; it stands for startTime
        if (WorkloadOf(*job).status == status)
        {
            co_return SyncResult::DONE;
        }
        for (int i = 0; i <= UPDATE_RETRIES; ++i)
        {
            const ApiResult read = co_await Get(*m_client, *job->type, job->key, ReadFrom::ETCD);
            if (!read.Ok())
            {
                co_return read.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
            }
            const ApiResult updated = co_await Update(*m_client, WithStatus(*read.object, status));
            if (updated.Ok())
            {
                co_return SyncResult::DONE;
            }
        }
        co_return SyncResult::AGAIN;
    }

    /// trackJobStatusAndRemoveFinalizers: note the pods that have ended, let them go, count them.
    Task<SyncResult> Count(ObjectPtr job, WorkloadStatus status, std::vector<ObjectPtr> pods)
    {
        status.observedGeneration = 1; // as in UpdateStatus
        std::vector<ObjectPtr> ended;
        std::copy_if(pods.begin(), pods.end(), std::back_inserter(ended), [](const auto& pod) {
            return !IsActive(*pod) && !pod->finalizers.empty();
        });
        if (!ended.empty())
        {
            auto noted = WorkloadOf(*job).status;
            noted.uncounted = static_cast<int>(ended.size());
            const ApiResult written = co_await Update(*m_client, WithStatus(*job, noted));
            if (!written.Ok())
            {
                co_return written.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
            }
            job = written.object;
            for (const auto& pod : ended)
            {
                co_await Release(pod->key);
            }
        }
        if (WorkloadOf(*job).status == status)
        {
            co_return SyncResult::DONE;
        }
        const ApiResult written = co_await Update(*m_client, WithStatus(*job, status));
        co_return written.Ok() || written.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
    }

    Task<> Release(ObjectKey pod)
    {
        const ApiClient::Mutation release = [](const Object& current) {
            auto next = current;
            next.finalizers.clear();
            return std::optional(next);
        };
        co_await Patch(*m_client, m_pods.Type(), pod, release);
    }

    bool m_tracks;
    Duration m_batch; //!< from an event of a pod until its job is looked at
    Informer& m_jobs;
    Informer& m_pods;
    Expectations m_expected;
    std::map<ObjectKey, Duration> m_until; //!< when back-offs end
    Tasks m_tasks;
};

} // namespace

ControllerPtr
MakeJobController(ControllerContext& context)
{
    return std::make_unique<JobController>(context);
}

} // namespace etcdlab::kube
