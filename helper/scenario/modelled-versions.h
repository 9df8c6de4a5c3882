// SPDX-License-Identifier: GPL-2.0-only
// Which of the modelled versions of etcd and Kubernetes stands for the one that a user runs.
#pragma once

#include "helper/scenario/document.h"

namespace etcdlab
{

/// Regular expressions for the versions that a scenario may name: "3.5", "v3.5.16", "1.34.1+k3s1".
inline constexpr const char* ETCD_VERSION_PATTERN =
    R"(^v?3(\.[0-9]{1,3}){1,2}([-+][0-9A-Za-z.+-]{1,40})?$)";
inline constexpr const char* KUBERNETES_VERSION_PATTERN =
    R"(^v?1(\.[0-9]{1,3}){1,2}([-+][0-9A-Za-z.+-]{1,40})?$)";

struct ModelledVersion
{
    std::string name; //!< As the model's table of versions has it.
    std::string note; //!< For the user if it is another version than theirs; otherwise empty.
};

/// The nearest modelled version (see NearestVersion).
/// @return nothing if the text does not begin with a version
std::optional<ModelledVersion> ModelledEtcd(std::string_view text);
std::optional<ModelledVersion> ModelledKubernetes(std::string_view text);

/// A string, or a number as it was typed: `--set kubernetes.version=1.30` is not 1.3.
/// @return empty if the document has neither there
std::string VersionTextAt(const Document& document, const std::string& pointer);

/// Replace each version in a scenario by the modelled one, and record the notes. What is not a
/// version stays, for the reader to refuse.
void UseModelledVersions(Document& document);

} // namespace etcdlab
