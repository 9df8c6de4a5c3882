// SPDX-License-Identifier: GPL-2.0-only
// Reads inputs of any kind, and recognizes them by their content.
#pragma once

#include "analysis/real/import/evidence.h"
#include "analysis/real/import/scrape-splitter.h"

#include <istream>

namespace etcdlab::real
{

/// Each line is offered to the readers of log output and of metrics, which keep what they need. The
/// other lines are kept, up to a limit, for the readers of tool-output.h.
class EvidenceReader
{
  public:
    /// @param origin the name of the file, for messages and for its member
    /// @param isOnDisk whether `origin` is a path, so that the file's date may be used
    /// @throws InputError if it is not text, or if a reader refuses it
    void Read(std::istream& input, const std::string& origin, bool isOnDisk = false);

    /// Likewise, for --fio. @throws InputError also if it has no fsync latencies
    void ReadDisk(std::istream& input, const std::string& origin);

    /// Likewise, for --ping. @param link "a-b"  @throws InputError also if it has no RTT
    void ReadLink(std::istream& input, const std::string& origin, const std::string& link);

    /// A member whose metrics come from a Prometheus server.
    void Add(ClusterEvidence::Member member);

    /// What has been read, before the inputs are put together.
    const ClusterEvidence& SoFar() const
    {
        return m_evidence;
    }

    /// @param seconds as for MembersOfScrapes
    /// @throws InputError if nothing was recognized, or if no such cluster can exist
    ClusterEvidence Finish(double seconds);

  private:
    ClusterEvidence m_evidence;
    std::vector<Scrape> m_scrapes;
};

} // namespace etcdlab::real
