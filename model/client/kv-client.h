// SPDX-License-Identifier: GPL-2.0-only
// A client on an API server's node, as an ns-3 application.
#pragma once

#include "model/base/application.h"
#include "model/client/client-channel.h"
#include "model/client/unary-interceptor.h"
#include "model/client/watch-news.h"
#include "model/etcd/kv-messages.h"
#include "model/simulator/random-stream.h"
#include "model/simulator/timer.h"
#include "model/transport/grpc/grpc-channel.h"
#include "model/workload/arrivals.h"
#include "model/workload/request-record.h"
#include "model/workload/workload-config.h"
#include "model/workload/workload.h"

#include <ns3/log.h>
#include <ns3/traced-callback.h>

#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

class LeaseLoad;
class WatchLoad;

/// What a client needs besides its settings.
struct ClientSetup
{
    std::string name;         //!< of its node
    std::uint64_t number = 0; //!< among the clients, from 0
    Network* network = nullptr;
    std::vector<Endpoint> endpoints;
    bool beginsItself = false; //!< when it has started and is connected, without a call of Begin
};

/**
 * Connects to its endpoints when the application starts, and makes requests after Begin. Either
 * `concurrency` requests are under way, and the next one follows `think_time` after an answer. Or
 * there are `rate` requests a second, however long the answers take.
 *
 * Attributes: the knobs of ClientConfig and WorkloadConfig (Balancer, Count, ValueSize …). Trace
 * sources: Request, Finished.
 */
class KvClient : public Application
{
  public:
    static ns3::TypeId GetTypeId();

    /// Signature of Finished.
    using FinishedTracedCallback = void (*)();

    KvClient();
    ~KvClient() override;

    /// Set all settings at once, instead of attributes. Call before SetUp.
    void SetConfig(const ClientConfig& client, const WorkloadConfig& workload);

    const ClientConfig& GetClientConfig() const
    {
        return m_clientConfig;
    }

    const WorkloadConfig& GetWorkloadConfig() const
    {
        return m_workloadConfig;
    }

    /// Call once, before the application starts.
    /// @throws std::invalid_argument for an unknown balancer or workload
    void SetUp(ClientSetup setup);

    /// True when all endpoints are connected, all watches are created and all leases are granted.
    bool IsConnected() const;

    /// Start making requests. `done` is called when the last one has ended.
    void Begin(std::function<void()> done);

    /// Called before the first request that counts is made, i.e. after the warm-up's.
    void OnLoad(std::function<void()> handler);

    /// Whether its machine has power. Without power, its requests fail. It starts with new connections when
    /// the power returns.
    void SetPower(bool on);

    /// The API server's process ends. Its requests fail until it starts again.
    void EndProcess();
    /// Start it again. @param endpoints where it sends its requests from now on
    void StartProcess(std::vector<Endpoint> endpoints);

    /// Whether it has power and its process runs.
    bool IsRunning() const;
    std::vector<GrpcChannel*> GetChannels() const;

    /// Called when a request is made. Its record has no end yet.
    void OnBegun(std::function<void(const RequestRecord&)> handler);

    /// Called when a request has ended. `answer` is null if it failed.
    using EndedHandler =
        std::function<void(const RequestRecord&, const Request&, const KvReply* answer)>;
    void OnEnded(EndedHandler handler);

    /// Called when something happens to a watch. Set it before the application starts.
    void OnWatch(std::function<void(const WatchNews&)> handler);

    /// The requests that have ended, in that order.
    const std::vector<RequestRecord>& Records() const;
    /// The same, moved out of the client.
    std::vector<RequestRecord> TakeRecords();

    std::uint64_t GetCompleted() const
    {
        return m_completed;
    }

    /// The same with the further requests.
    std::uint64_t GetEnded() const
    {
        return m_completed + m_furtherEnded;
    }

    /// Whether some of its measured requests are yet to begin.
    bool IsMeasuring() const
    {
        return m_issued < GetTotal();
    }

    /// How many requests it makes in all, warm-up included.
    std::uint64_t GetTotal() const;

    /// How many measured requests it has made, or is about to make.
    std::uint64_t GetMeasuredSoFar() const;

    /// While it runs: end as if `count` had been at most this. @param count at least GetMeasuredSoFar
    void EndAfter(std::uint64_t count);

    enum class Stage
    {
        WARM_UP,
        MEASURED,
        FURTHER
    };

    /// Called when its warm-up or its measurement is about to end. The handler may still extend it.
    void OnStageEnd(std::function<void(Stage)> handler);
    /// Before it has left that stage: go on as if the workload had had this `warmup` or `count`.
    void Extend(Stage stage, std::uint64_t requests);

    /// Whether it goes on with the same load after its last measured request. Once it has stopped, it
    /// does not start again. A script has no further requests.
    void SetFurtherLoad(bool on);

    /// Before Begin: measure at least so many requests, and until the call of MeasureFor.
    void MeasureOpenEnded(std::uint64_t leastCount);
    /// End the measurement as a `duration` would.
    void MeasureFor(Duration duration);

    /// `choose` is asked before each request for the client that sends it.
    void SetRouter(std::function<KvClient&()> choose);

    /// Make no more requests, and record those that wait as NEVER_COMPLETED at `end`.
    void Abandon(Duration end);

    /**
     * End the load for good, as the stop time of a client that begins itself does. Of the requests
     * in flight, only those that are overdue are recorded, as NEVER_COMPLETED.
     */
    void Halt();

    /// @return the number of streams used: the workload's, the retries', and a backoff for each connection
    std::int64_t AssignStreams(std::int64_t stream) override;

  protected:
    void DoDispose() override;

  private:
    /// A connection to each endpoint.
    struct Connection
    {
        std::unique_ptr<GrpcChannel> channel;
        std::unique_ptr<UnaryInterceptor> interceptor;
    };

    void StartApplication() override;
    void StopApplication() override;

    // The life cycle (kv-client.cc)
    void BeginWhenConnected(Duration deadline);
    void Disconnect();
    void SetUpChannels();
    void AssignChannelStreams();
    GrpcChannel& FirstChannel() const;
    void SetUpLoads();
    void SetUpLeases();

    // The requests (kv-client-requests.cc)
    std::uint64_t NextNumber();
    void Issue(std::uint64_t number, std::uint64_t chain);
    void IssueAtRate();
    void IssueFurther(std::uint64_t chain);
    void Send(Operation operation, Stage stage, std::uint64_t chain);
    void Ended(RequestRecord record,
               const KvClient& sender,
               const KvCall& call,
               const RpcResult& result,
               std::uint64_t chain);
    /// A request is over: make the next one, or report that there are no more.
    void GoOn(std::uint64_t chain, bool wasFurther);
    void NextOfScript(std::uint64_t chain);
    void IssueAsLogged();
    void IssueOfChain(std::uint64_t chain);
    void Finish();

    ClientSetup m_setup;
    Symbol m_name; //!< That of m_setup.
    ClientConfig m_clientConfig;
    WorkloadConfig m_workloadConfig;
    std::vector<Connection> m_connections; //!< watches and leases use the first
    std::uint64_t m_turns = 0;             //!< Requests that have taken the connections in turn.
    std::optional<Arrivals> m_arrivals;    //!< of an open loop
    std::unique_ptr<Workload> m_workload;
    std::unique_ptr<WatchLoad> m_watches; //!< null if it has none
    std::unique_ptr<LeaseLoad> m_leases;  //!< null if it has none
    ns3::Ptr<RandomStream> m_random;
    ns3::Ptr<RandomStream> m_retryRandom;
    std::vector<RequestRecord> m_records;
    std::uint64_t m_completed = 0; //!< requests that have ended, apart from further ones
    bool m_power = true;
    bool m_runs = true;          //!< false between EndProcess and StartProcess
    Duration m_powerSince{0};    //!< when m_power last changed
    std::uint64_t m_issued = 0;  //!< requests made, or to be made after a think time
    std::uint64_t m_further = 0; //!< further requests of an open loop
    std::uint64_t m_furtherEnded = 0;
    bool m_hasFurtherLoad = false;
    std::optional<std::uint64_t> m_leastCount; //!< of an open-ended measurement
    std::optional<Duration> m_measuredSince;
    std::function<KvClient&()> m_router;
    std::function<void(Stage)> m_stageEnds = [](Stage) {};
    Duration m_begin{0};
    std::function<void()> m_load;
    std::function<void()> m_done;
    std::function<void(const RequestRecord&)> m_begun;
    EndedHandler m_ended;
    Timer m_next{[this] { m_arrivals ? IssueAtRate() : IssueAsLogged(); }};
    ns3::EventId m_last; //!< Ends the workload's `duration`.
    std::optional<Duration> m_abandoned;
    std::optional<Duration> m_overdue; //!< After Halt: requests made before this are recorded.
    bool m_hasBegun = false;
    bool m_hasFinished = false;
    std::optional<std::int64_t> m_streams; //!< the first of its random streams
    std::function<void(const WatchNews&)> m_watchNews;

    ns3::TracedCallback<const RequestRecord&> m_requestTrace;
    ns3::TracedCallback<> m_finishedTrace;
    static ns3::LogComponent g_log; //!< NS_LOG=KvClient
};

} // namespace etcdlab
