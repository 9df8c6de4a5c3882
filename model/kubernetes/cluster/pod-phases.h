// SPDX-License-Identifier: GPL-2.0-only
// Counts the pods in each phase, as "kubectl get pods" would show them.
#pragma once

#include "model/kubernetes/cluster/informer.h"
#include "model/kubernetes/profile/pod-counts.h"

#include <array>
#include <vector>

namespace etcdlab::kube
{

DisplayPhase PhaseOf(const Object& pod);

/// Counts the pods that an informer knows. Each change adds a row.
class PodPhaseRecord
{
  public:
    explicit PodPhaseRecord(Informer& pods);

    const std::vector<PodCounts>& Rows() const
    {
        return m_rows;
    }

    int Now(DisplayPhase phase) const
    {
        return m_now[static_cast<std::size_t>(phase)];
    }

  private:
    void Add(DisplayPhase phase, int count);
    void Note();

    std::array<int, DISPLAY_PHASES.size()> m_now{};
    std::vector<PodCounts> m_rows;
};

} // namespace etcdlab::kube
