// SPDX-License-Identifier: GPL-2.0-only
// An API server's etcd clients: every storage has its own.
#pragma once

#include "model/base/lifetime.h"
#include "model/client/client-channel.h"
#include "model/client/retry-policy.h"
#include "model/etcd/kv-messages.h"
#include "model/kubernetes/api/request-log.h"
#include "model/kubernetes/task.h"
#include "model/kubernetes/versions.h"
#include "model/transport/grpc/grpc-channel.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace etcdlab::kube
{

/// The origin and the deadline of a request to etcd.
struct Context
{
    std::string_view origin; //!< a literal, or the text of a Symbol
    Duration deadline{0};    //!< simulated time; 0: none
};

/// What all etcd clients of an API server share.
struct EtcdAccess
{
    Network* network = nullptr;
    ns3::Ptr<ns3::Node> node;
    std::vector<Endpoint> endpoints;
    ClientConfig config; //!< its retries and timeout are ignored, see EtcdClient
    const KubernetesVersion* version = nullptr;
    RequestLog* log = nullptr;
    std::function<double()> random;           //!< uniform in [0, 1)
    std::function<std::int64_t()> newStream;  //!< numbers of random streams
    std::function<bool()> progressWhenSynced; //!< whether all endpoints' etcd is known to have it
    /// Called when a write has ended. The reply is nullptr if it failed.
    std::function<void(const EtcdRequest&, const Request&, const KvReply*)> onWrite;
    std::uint64_t retries = 0; //!< See ApiServerConfig::etcdRetries.
};

/**
 * A clientv3.Client as kube-apiserver 1.20 makes it: one gRPC channel with its own connection to
 * each endpoint and its own round robin. In old versions no call is tried again, because
 * kube-apiserver's own interceptor replaces clientv3's
 * (storagebackend/factory/etcd3.go:newETCD3Client).
 */
class EtcdClient
{
  public:
    /// @param resource as the log names it
    EtcdClient(const EtcdAccess& access, std::string_view resource);
    ~EtcdClient();
    EtcdClient(const EtcdClient&) = delete;
    EtcdClient& operator=(const EtcdClient&) = delete;

    void Start();

    /// Becomes true with the first connection. Await it after Start.
    Later<bool> Connected();

    /// Whether it has a connection to any endpoint.
    bool IsConnected() const;

    /// How a call ended: an answer, or the error and its text.
    struct Result
    {
        GrpcCode code = GrpcCode::OK;
        std::string error;
        const Response* response = nullptr; //!< nullptr unless OK; valid until the next wait

        bool Ok() const
        {
            return response != nullptr;
        }
    };

    /// Sends the request when it is awaited. The result comes later than that; DEADLINE_EXCEEDED if
    /// the context's deadline has passed. @param kind as EtcdRequest::kind; a literal
    Later<Result> Ask(Request request, std::string_view kind, const Context& context);

    GrpcChannel& Channel()
    {
        return m_channel;
    }

    std::string_view Resource() const
    {
        return m_resource;
    }

  private:
    struct Pending;
    using Done = Later<Result>::Callback;

    void Call(Request request, std::string_view kind, const Context& context, Done done);
    void Try(const std::shared_ptr<Pending>& pending);
    std::optional<Duration> RetryDelay(Pending& pending, const RpcResult& result);
    void Ended(Pending& pending, const RpcResult& result);

    const EtcdAccess& m_access;
    std::string_view m_resource;
    GrpcChannel m_channel;
    std::optional<RetryPolicy> m_retry;
    Lifetime m_life;
};

} // namespace etcdlab::kube
