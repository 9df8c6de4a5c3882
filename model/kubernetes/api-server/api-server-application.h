// SPDX-License-Identifier: GPL-2.0-only
// An API server as an ns-3 application.
#pragma once

#include "model/base/application.h"
#include "model/client/client-config.h"
#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/profile/release-result.h"

#include <ns3/traced-callback.h>

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Starts and stops a kube::ApiServer, which ApiServerHelper gives it. Its TypeId is etcdlab::ApiServer.
 *
 * Attributes: the fields of KubernetesConfig and ClientConfig. Trace sources: Began, Finished.
 */
class ApiServerApplication : public Application
{
  public:
    static ns3::TypeId GetTypeId();

    /// Signature of Began.
    using BeganTracedCallback = void (*)();
    /// Signature of Finished.
    using FinishedTracedCallback = void (*)(const std::vector<kube::ReleaseResult>& releases);

    struct Config
    {
        kube::KubernetesConfig kubernetes; //!< Without its profile.
        ClientConfig client;
        std::string profile;    //!< A file, or the name of a built-in profile.
        std::string parameters; //!< Of the profile: "name=value name=value".
        bool operator==(const Config&) const = default;
    };

    Config GetConfig() const;

    /// Call once, before the application starts. @param server must outlive the application's node
    void SetUp(kube::ApiServer& server);

    /// The cluster has settled, and the releases start.
    void NotifyBegan() const;
    /// The releases have ended, and the cluster's `duration` has passed.
    void NotifyFinished(const std::vector<kube::ReleaseResult>& releases) const;

    /// Call before SetUp. @return STREAMS
    std::int64_t AssignStreams(std::int64_t stream) override;

    /// The first of the streams that were assigned.
    std::optional<std::int64_t> GetStreams() const
    {
        return m_streams;
    }

    /// There is one for every etcd client, of which each resource has its own.
    static constexpr std::int64_t STREAMS = 10'000;

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;

    kube::KubernetesConfig m_kubernetes;
    ClientConfig m_client;
    std::string m_profile;
    std::string m_parameters;
    kube::ApiServer* m_server = nullptr;
    std::optional<std::int64_t> m_streams;
    ns3::TracedCallback<> m_beganTrace;
    ns3::TracedCallback<const std::vector<kube::ReleaseResult>&> m_finishedTrace;
};

} // namespace etcdlab
