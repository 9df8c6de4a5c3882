// SPDX-License-Identifier: GPL-2.0-only
// What Kubernetes distributions set differently from plain etcd and kube-apiserver.
#pragma once

#include "helper/scenario/document.h"

namespace etcdlab
{

/// The part of a scenario that a distribution presets; empty for any other name.
nlohmann::json DefaultsOfDistribution(const std::string& name);

/// Give a scenario what it omits of its `distribution`, and the etcd that comes with its version of Kubernetes.
void AddDistributionDefaults(Document& document);

} // namespace etcdlab
