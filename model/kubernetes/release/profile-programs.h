// SPDX-License-Identifier: GPL-2.0-only
// Makes the programs of a profile.
#pragma once

#include "model/kubernetes/cluster/program.h"
#include "model/kubernetes/profile/profile.h"
#include "model/kubernetes/release/step-runner.h"

#include <memory>
#include <string>

namespace etcdlab::kube
{

/// Add a profile's programs for one release, with names such as "prometheus/certgen-create". A
/// program of steps exits with 0 when all are done, and with 1 when one has failed.
void AddPrograms(ProgramTable& table,
                 std::shared_ptr<const Profile> profile,
                 const std::string& release);

} // namespace etcdlab::kube
