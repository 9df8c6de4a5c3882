// SPDX-License-Identifier: GPL-2.0-only
// The usual results and checks for a cluster on the nodes of a user's ns-3 program.
#pragma once

#include "analysis/results/summary.h"
#include "model/base/errors.h"

#include <ns3/application-container.h>

#include <filesystem>
#include <memory>

namespace etcdlab
{

/**
 * Make one for a cluster before Simulator::Run, and ask it after that, before Simulator::Destroy.
 *
 * The results end when the last client has finished or stopped. Clients that still run when they are
 * asked for are stopped then.
 */
class ResultHelper
{
  public:
    /// @param members as EtcdClusterHelper::Install has returned them
    explicit ResultHelper(const ns3::ApplicationContainer& members);

    /// Call Simulator::Stop when the load has ended. Heartbeats keep a simulation going otherwise.
    void StopSimulatorAfterLoad();

    /**
     * The results, after a check of linearizability and durability.
     *
     * @throws RunError if there never was a leader, or no measured request has ended
     * @throws Violation if the check fails
     */
    const RunResult& GetResult();

    /// What summary.json contains. @throws as GetResult
    Summary GetSummary();

    /// Write the files of `etcdlab run`, except scenario.json, and print the warnings on standard error.
    /// @throws as GetResult; FileError; InputError if that would replace a file of your own
    Summary Write(const std::filesystem::path& directory);

  private:
    struct State;
    std::shared_ptr<State> m_state;
};

} // namespace etcdlab
