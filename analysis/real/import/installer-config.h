// SPDX-License-Identifier: GPL-2.0-only
// The files of tools that install a cluster: Talos, talhelper, kops, Cluster API and etcd's Helm chart.
#pragma once

#include "analysis/real/import/evidence.h"
#include "helper/scenario/document.h"

namespace etcdlab::real
{

/// What is left to do after the members and the distribution of an installer's file are read.
struct InstallerConfig
{
    struct Flag
    {
        std::string pointer; //!< Of its value in the document.
        std::string name;    //!< Empty if the value is an item of a list, which names itself.
    };

    std::vector<Flag> flags;         //!< For the reader of flags.
    std::vector<std::string> unread; //!< The paths of all other values.
};

/// @param document its Talos patches are replaced by their parsed values
/// @return nothing if it is not the file of an installer
std::optional<InstallerConfig> ReadInstallerConfig(Document& document,
                                                   EtcdSettings& settings,
                                                   InputReport& report);

/// Kubespray's inventory is not read. If the input is one, report how to describe its cluster.
void ReportKubesprayInventory(ToolOutput& input);

} // namespace etcdlab::real
