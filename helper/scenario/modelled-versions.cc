// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/modelled-versions.h"

#include "model/base/regular-expression.h"
#include "model/etcd/versions.h"
#include "model/kubernetes/versions.h"

namespace etcdlab
{

namespace
{

/// There is no note if the name covers the version, as "1.34" covers "v1.34.1+k3s1".
ModelledVersion
WithNote(const std::string& program, std::string_view text, const std::string& name)
{
    text.remove_prefix(text.starts_with('v') ? 1 : 0);
    const std::string numbers(text.substr(0, text.find_first_not_of("0123456789.")));
    if ((numbers + ".").starts_with(name + "."))
    {
        return {name, ""};
    }
    return {name, program + " " + numbers + " is simulated as " + name};
}

/// Replace the `version` in an object, if it has one.
void
UseModelledVersion(Document& document,
                   const std::string& object,
                   const char* pattern,
                   std::optional<ModelledVersion> (*modelOf)(std::string_view))
{
    const auto pointer = Below(object, "version");
    const auto text = VersionTextAt(document, pointer);
    const auto modelled = modelOf(text);
    if (!modelled || modelled->name == text || !RegularExpression(pattern).Match(text))
    {
        return;
    }
    document.value[nlohmann::json::json_pointer(pointer)] = modelled->name;
    if (!modelled->note.empty())
    {
        document.Note(modelled->note);
    }
}

} // namespace

std::optional<ModelledVersion>
ModelledEtcd(std::string_view text)
{
    const auto name = NearestEtcdVersion(text);
    if (!name)
    {
        return std::nullopt;
    }
    auto modelled = WithNote("etcd", text, *name);
    if (!modelled.note.empty() && FindEtcdVersion(*name).reversesMessages)
    {
        modelled.note += ", which reverses Raft messages; that is unconfirmed for your release, so "
                         "also simulate member.version 3.6";
    }
    return modelled;
}

std::optional<ModelledVersion>
ModelledKubernetes(std::string_view text)
{
    const auto name = NearestVersion(text, VersionNames(kube::KNOWN_VERSIONS));
    if (!name)
    {
        return std::nullopt;
    }
    return WithNote("Kubernetes", text, *name);
}

std::string
VersionTextAt(const Document& document, const std::string& pointer)
{
    const nlohmann::json::json_pointer at(pointer);
    const auto value = document.value.contains(at) ? document.value.at(at) : nlohmann::json();
    if (value.is_number())
    {
        return document.PlaceOf(pointer).raw.value_or("");
    }
    return value.is_string() ? value.get<std::string>() : "";
}

void
UseModelledVersions(Document& document)
{
    UseModelledVersion(document, "/kubernetes", KUBERNETES_VERSION_PATTERN, ModelledKubernetes);
    UseModelledVersion(document, "/member", ETCD_VERSION_PATTERN, ModelledEtcd);
    for (const char* key : {"member_overrides", "faults"})
    {
        const auto objects = document.value.value(key, nlohmann::json());
        for (const auto& object : objects.items())
        {
            UseModelledVersion(
                document, Below(Below("", key), object.key()), ETCD_VERSION_PATTERN, ModelledEtcd);
        }
    }
}

} // namespace etcdlab
