// SPDX-License-Identifier: GPL-2.0-only
#include "model/client/client-channel.h"

#include "model/etcd/kv-messages.h"

namespace etcdlab
{

std::unique_ptr<Balancer>
MakeBalancer(const ClientConfig& config, const std::vector<Endpoint>& endpoints)
{
    BalancerContext context;
    for (const auto& endpoint : endpoints)
    {
        context.endpoints.push_back(endpoint.name);
    }
    return BalancerRegistry::Make(config.balancer, context);
}

GrpcChannelOptions
OptionsOf(const ClientConfig& config)
{
    GrpcChannelOptions options;
    options.keepalive = {config.KeepaliveTime(), config.keepaliveTimeout};
    options.tls = config.tls.value_or(false);
    options.question = {STATUS_METHOD, 0, nullptr, true};
    return options;
}

} // namespace etcdlab
