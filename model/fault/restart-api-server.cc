// SPDX-License-Identifier: GPL-2.0-only
// An API server restarts, maybe with other endpoints: its --etcd-servers has changed.
#include "model/base/cluster-size.h"
#include "model/fault/fault-type.h"
#include "model/fault/member-change.h"

namespace etcdlab
{

namespace
{

/// From the change of a static pod's manifest until kubelet starts the new pod: 08:50:17.3 to
/// 08:50:29.2 in the log of Kubernetes issue 139502.
constexpr Duration STATIC_POD_RESTART = std::chrono::seconds(12);

std::vector<std::string>
EndpointsIn(const FaultConfig& config)
{
    return config.Find<std::vector<std::string>>("endpoints").value_or(std::vector<std::string>());
}

class RestartApiServer : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        return CheckMembers("endpoints", EndpointsIn(config), scope);
    }

    Struck Strike(const FaultConfig& config, const FaultScope&, FaultSite& site) const override
    {
        auto nodes = site.ApiServers();
        if (!config.Target().empty())
        {
            std::erase_if(nodes, [&](const auto& node) { return node != config.Target(); });
        }
        if (nodes.empty())
        {
            return {};
        }
        const auto restart = [&site, nodes, config](const FaultSite::Answer& done) {
            for (const auto& node : nodes)
            {
                site.RestartApiServer(
                    node,
                    EndpointsIn(config),
                    config.Lasts().value_or(STATIC_POD_RESTART),
                    node == nodes.back() ? done : [](const auto&) {});
            }
        };
        return {Joined(nodes), {}, restart, nodes};
    }

    /// Never at random: which endpoints make sense depends on the changes of members.
    std::optional<FaultConfig> Draw(const FaultScope&, const UniformSource&) const override
    {
        return std::nullopt;
    }
};

const bool restartApiServerRegistered = AddFault(
    "restart-api-server",
    "restarts an API server, optionally with new endpoints (--etcd-servers); it serves no requests "
    "meanwhile",
    {.effects = {FaultEffect::RESTARTS_API_SERVER},
     .clause = "% was restarted",
     .mark = "restarted",
     .ending = "started",
     .isOnlySimulated = true},
    {{"for",
      Duration{0},
      {.help = "Downtime of the API server. If unset, it is 12 s, as for a static pod whose "
               "manifest has changed",
       .source = "Kubernetes issue 139502, kubelet's log",
       .min = 1,
       .max = LONGEST_FAULT},
      Setting::Presence::OPTIONAL},
     {"target",
      "",
      {.help = "The node of the API server. If unset, all API servers restart at the same time"},
      Setting::Presence::OPTIONAL},
     {"endpoints",
      std::vector<std::string>{},
      {.help = "The members that the API server uses after the restart (--etcd-servers). If unset, "
               "they do not change",
       .min = 1,
       .max = MAX_CLUSTER_SIZE,
       .kind = "member"},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<RestartApiServer>(); });

} // namespace

} // namespace etcdlab
