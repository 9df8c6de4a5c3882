// SPDX-License-Identifier: GPL-2.0-only
// Keeps an API server's address in the endpoints of the service "kubernetes".
#pragma once

#include "model/kubernetes/api-server/address-lease.h"

namespace etcdlab::kube
{

class ApiServer;

/**
 * pkg/master/controller.go and reconcilers/lease.go of Kubernetes 1.20. Every 10 s, one by one:
 * read the namespace "default" and the service; renew the server's address; read the endpoints, all
 * addresses and the slice. Every minute: read three system namespaces. Newer versions know
 * namespaces and services from informers.
 */
class EndpointReconciler
{
  public:
    explicit EndpointReconciler(ApiServer& server);

    void Connect();
    void Start();

    EtcdClient& Client()
    {
        return m_address.Client();
    }

  private:
    Task<> Reconcile();
    Task<> ReadNamespaces();
    Task<> Read(const char* resource, const char* nameSpace, const char* name);

    ApiServer& m_server;
    AddressLease m_address;
    bool m_busy = false;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
