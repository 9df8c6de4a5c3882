// SPDX-License-Identifier: GPL-2.0-only
// The defaults of earlier releases that describe a cluster, for scenarios that name one with the key `defaults`.
#pragma once

#include "model/base/cpu-config.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab
{

/// The first release that has the current defaults and labs. An assigned lab names it in `defaults`.
inline constexpr char CURRENT_DEFAULTS[] = "0.8.0";

/// Write into a scenario's document those defaults of its release that have changed since. What
/// the document gives stays. Mistakes in it stay, too, for the reader to name.
void AddOlderDefaults(nlohmann::json& scenario);

/// The costs of the CPU profile `server` belong to the model, but saved scenarios state those of their release.
void UpdateOlderProfile(CpuConfig& cpu);

/// Whether a scenario's release chooses the version of etcd that comes with this version of Kubernetes.
bool HasEtcdOfKubernetes(const nlohmann::json& scenario, const std::string& version);

/// Whether `defaults` changes anything if it names this release.
bool HasOlderDefaults(const std::string& release);

/// Give a setting in each of some blocks, unless it is given there.
/// @param blocks a JSON pointer in which `*` stands for each key  @param setting a JSON pointer within a block
void GiveOlderValue(nlohmann::json& scenario,
                    const char* blocks,
                    const char* setting,
                    const nlohmann::json& value);

/// The settings with which to read what a release wrote: none if its defaults are today's.
std::vector<std::string> SettingsOfRelease(const std::string& version);

} // namespace etcdlab
