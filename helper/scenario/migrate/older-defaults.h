// SPDX-License-Identifier: GPL-2.0-only
// The defaults of earlier releases, for scenarios that name one with the key `defaults`.
#pragma once

#include "model/base/cpu-config.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab
{

/// The first release that has the current defaults and labs. New files name it in `defaults`.
inline constexpr char CURRENT_DEFAULTS[] = "0.7.0";

/// Write into a scenario's document those defaults of its release that have changed since. What
/// the document gives stays. Mistakes in it stay, too, for the reader to name.
void AddOlderDefaults(nlohmann::json& scenario);

/// A scenario.json that 0.5.0 or an earlier release saved spells out every rate, but its sites shared no
/// lines. Such a file is recognized by the defaults that it spells out, and gets `"shared": false`.
void KeepPrivateLinks(nlohmann::json& scenario);

/// The costs of the CPU profile `server` belong to the model, but saved scenarios state those of their release.
void UpdateOlderProfile(CpuConfig& cpu);

/// Whether a scenario's release chooses the version of etcd that comes with this version of Kubernetes.
bool HasEtcdOfKubernetes(const nlohmann::json& scenario, const std::string& version);

/// Whether a scenario's release chooses the lengths that its workload does not give.
bool HasAutomaticLengths(const nlohmann::json& scenario);

/// Whether faults would make the load an open loop: the scenario chooses no load, and its defaults
/// are newer than 0.6.0.
bool HasDefaultLoad(const nlohmann::json& scenario);

/// The settings with which to read what a release wrote: none if its defaults are today's.
std::vector<std::string> SettingsOfRelease(const std::string& version);

} // namespace etcdlab
