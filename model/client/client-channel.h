// SPDX-License-Identifier: GPL-2.0-only
// Turns an etcd client's settings into its gRPC channel's.
#pragma once

#include "model/client/client-config.h"
#include "model/transport/grpc/grpc-channel.h"

#include <memory>
#include <vector>

namespace etcdlab
{

std::unique_ptr<Balancer> MakeBalancer(const ClientConfig& config,
                                       const std::vector<Endpoint>& endpoints);

GrpcChannelOptions OptionsOf(const ClientConfig& config);

} // namespace etcdlab
