// SPDX-License-Identifier: GPL-2.0-only
// A connection to an API server from a client that has no place in the network.
#pragma once

#include "model/transport/byte-stream.h"

#include <functional>
#include <memory>

namespace etcdlab::kube
{

/// Everything takes the same time, whatever its size. Nothing passes while the server has no power.
class FixedDelayStream : public ByteStream
{
  public:
    /// Both ends of a new connection.
    static std::pair<ByteStreamPtr, ByteStreamPtr> Pair(Duration delay,
                                                        const std::function<bool()>& hasPower);

    void Send(Chunk&& chunk) override;
    void Close() override;
    void Abort() override;

    std::uint64_t Queued() const override
    {
        return 0;
    }

  private:
    StreamProgress GetProgress() const override;
    void Arrive(Chunk&& chunk);
    void Reset();

    Duration m_delay{0};
    std::function<bool()> m_hasPower;
    std::weak_ptr<FixedDelayStream> m_self;
    std::weak_ptr<FixedDelayStream> m_peer;
    bool m_ended = false;
};

} // namespace etcdlab::kube
