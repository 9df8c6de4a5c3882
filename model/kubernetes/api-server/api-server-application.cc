// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/api-server-application.h"

#include "model/simulator/config-attributes.h"

#include <stdexcept>

namespace etcdlab
{

NS_OBJECT_ENSURE_REGISTERED(ApiServerApplication);

ns3::TypeId
ApiServerApplication::GetTypeId()
{
    static const ns3::TypeId tid = [] {
        using Self = ApiServerApplication;
        auto type =
            ns3::TypeId("etcdlab::ApiServer")
                .SetParent<ns3::Application>()
                .SetGroupName("etcdlab")
                .AddConstructor<Self>()
                .AddAttribute(
                    "Profile",
                    "The workload profile that each release runs: a JSON file, or the name of "
                    "a built-in profile. If empty, there is only background traffic",
                    ns3::StringValue(),
                    ns3::MakeStringAccessor(&Self::m_profile),
                    ns3::MakeStringChecker())
                .AddAttribute(
                    "Parameters",
                    "Values of the profile's parameters, each as name=value, separated by spaces",
                    ns3::StringValue(),
                    ns3::MakeStringAccessor(&Self::m_parameters),
                    ns3::MakeStringChecker())
                .AddTraceSource("Began",
                                "The Kubernetes cluster has settled, and the releases start.",
                                ns3::MakeTraceSourceAccessor(&Self::m_beganTrace),
                                "etcdlab::ApiServerApplication::BeganTracedCallback")
                .AddTraceSource("Finished",
                                "The releases have ended, and Duration has passed. Argument: the "
                                "results of the releases.",
                                ns3::MakeTraceSourceAccessor(&Self::m_finishedTrace),
                                "etcdlab::ApiServerApplication::FinishedTracedCallback");
        const AttributeDeclarer kubernetes(type, &Self::m_kubernetes);
        const AttributeDeclarer client(type, &Self::m_client);
        return type;
    }();
    return tid;
}

ApiServerApplication::Config
ApiServerApplication::GetConfig() const
{
    return {m_kubernetes, m_client, m_profile, m_parameters};
}

void
ApiServerApplication::SetUp(kube::ApiServer& server)
{
    m_server = &server;
}

void
ApiServerApplication::NotifyBegan() const
{
    m_beganTrace();
}

void
ApiServerApplication::NotifyFinished(const std::vector<kube::ReleaseResult>& releases) const
{
    m_finishedTrace(releases);
}

std::int64_t
ApiServerApplication::AssignStreams(std::int64_t stream)
{
    m_streams = stream;
    return STREAMS;
}

void
ApiServerApplication::DoDispose()
{
    StopApplication();
    m_server = nullptr;
    ns3::Application::DoDispose();
}

void
ApiServerApplication::StartApplication()
{
    if (m_server == nullptr)
    {
        throw std::logic_error("an etcdlab::ApiServer must be installed by ApiServerHelper");
    }
    m_server->Start();
}

void
ApiServerApplication::StopApplication()
{
    if (m_server != nullptr)
    {
        m_server->Stop();
    }
}

} // namespace etcdlab
