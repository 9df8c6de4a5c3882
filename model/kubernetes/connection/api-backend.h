// SPDX-License-Identifier: GPL-2.0-only
// An API server as connections and the load balancer see it.
#pragma once

#include "model/transport/byte-stream.h"

namespace etcdlab::kube
{

class ApiBackend
{
  public:
    virtual ~ApiBackend() = default;

    /// Without power, its node neither accepts nor refuses connections.
    virtual bool HasPower() const = 0;

    virtual bool AcceptsConnections() const = 0;

    /// Whether it has started, and its last check of etcd succeeded if the load balancer asks for that.
    virtual bool PassesReadyz() const = 0;

    /// Take the server's end of a connection that uses no network. @return false if it is refused
    virtual bool Accept(ByteStreamPtr stream) = 0;

    /// Network::Connect to its port.
    virtual void Dial(const ns3::Ptr<ns3::Node>& from, Network::ConnectHandler connected) = 0;
};

} // namespace etcdlab::kube
