// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api/request-log.h"

#include <utility>

namespace etcdlab::kube
{

void
RequestLog::Add(EtcdRequest request)
{
    ++m_ended;
    m_etcd.push_back(request);
}

void
RequestLog::Add(ApiRequest request)
{
    m_api.push_back(std::move(request));
}

void
RequestLog::Clear()
{
    m_etcd.clear();
    m_api.clear();
}

} // namespace etcdlab::kube
