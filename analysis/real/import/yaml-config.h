// SPDX-License-Identifier: GPL-2.0-only
// Configurations in YAML: those of etcd, kubeadm, k3s and RKE2, and the manifests of pods.
#pragma once

#include "analysis/real/import/evidence.h"

namespace etcdlab::real
{

/**
 * The lines that no reader has taken, with each valid YAML document replaced by one line for each of its values:
 * "key: value", or a list's item. So quotes, folded lines, anchors and the order of `name` and `value` are the
 * parser's business. Templates, excerpts and command lines are no valid YAML, and stay as they are. Each line has the
 * number of its source.
 *
 * If a document is the file of an installer (installer-config.h), the result has only that document's flags.
 *
 * @param settings takes the members of kubeadm's external etcd, and what an installer's file declares
 */
std::vector<InputLine> FlattenedYaml(const std::vector<InputLine>& lines,
                                     EtcdSettings& settings,
                                     InputReport& report);

} // namespace etcdlab::real
