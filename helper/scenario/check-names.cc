// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/check-names.h"

#include "helper/scenario/modelled-versions.h"
#include "model/base/contains.h"
#include "model/base/cpu-profile.h"
#include "model/etcd/versions.h"
#include "model/kubernetes/versions.h"
#include "model/storage/disk-profile.h"

namespace etcdlab
{

namespace
{

/// Whether this is one of the releases that AllowedNames does not list.
bool
IsRelease(const std::string& name, const Knob& knob)
{
    return knob.kind == "version of etcd" && EtcdVersions().contains(name);
}

} // namespace

std::vector<std::string>
AllowedNames(const Knob& knob)
{
    std::vector<std::string> names(knob.choices.begin(), knob.choices.end());
    if (knob.kind == "disk")
    {
        for (const auto& profile : DiskProfiles())
        {
            names.push_back(profile.name);
        }
    }
    else if (knob.kind == "cpu")
    {
        for (const auto& profile : CpuProfiles())
        {
            names.push_back(profile.name);
        }
    }
    else if (knob.kind == "version of etcd")
    {
        names = VersionNames(ETCD_VERSIONS);
    }
    else if (knob.kind == "version of Kubernetes")
    {
        names = VersionNames(kube::KNOWN_VERSIONS);
    }
    else if (knob.kind == "verb")
    {
        names = kube::StepVerbs();
    }
    for (const auto& [name, entry] : PoliciesOf(knob.kind))
    {
        names.push_back(name);
    }
    return names;
}

std::string
AllowedPattern(const Knob& knob)
{
    if (knob.kind == "version of etcd")
    {
        return ETCD_VERSION_PATTERN;
    }
    return knob.kind == "version of Kubernetes" ? KUBERNETES_VERSION_PATTERN : "";
}

void
CheckAllowedName(const Document& document,
                 const std::string& at,
                 const std::string& value,
                 const Knob& knob)
{
    const auto names = AllowedNames(knob);
    if (!names.empty() && !Contains(names, value) && !IsRelease(value, knob))
    {
        document.Fail(at,
                      Unknown(knob.kind.empty() ? "value" : std::string(knob.kind), value, names));
    }
}

} // namespace etcdlab
