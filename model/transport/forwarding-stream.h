// SPDX-License-Identifier: GPL-2.0-only
// A stream on top of another one, for networks that add something to what they pass on.
#pragma once

#include "model/transport/byte-stream.h"

#include <memory>
#include <utility>

namespace etcdlab
{

/// Passes everything on. Derived classes look at the chunks, and may change them. Call Start once a shared_ptr owns it.
class ForwardingStream : public ByteStream, public std::enable_shared_from_this<ForwardingStream>
{
  public:
    explicit ForwardingStream(ByteStreamPtr below)
        : m_below(std::move(below))
    {
    }

    void Start()
    {
        const std::weak_ptr<ForwardingStream> weak = weak_from_this();
        m_below->OnReceive([weak](Chunk&& chunk) {
            if (const auto self = weak.lock())
            {
                self->Arriving(chunk);
                self->m_bytesReceived = self->m_below->BytesReceived();
                self->Deliver(std::move(chunk));
            }
        });
        m_below->OnEnd([weak](StreamEnd how) {
            const auto self = weak.lock();
            if (self && self->m_end)
            {
                std::exchange(self->m_end, nullptr)(how);
            }
        });
    }

    void Send(Chunk&& chunk) final
    {
        Leaving(chunk);
        m_below->Send(std::move(chunk));
        m_bytesSent = m_below->BytesSent();
    }

    void Close() override
    {
        m_below->Close();
    }

    void Abort() final
    {
        m_below->Abort();
    }

    std::uint64_t Queued() const final
    {
        return m_below->Queued();
    }

  protected:
    /// A chunk is about to be sent.
    virtual void Leaving(Chunk& chunk) = 0;

    /// A chunk has come.
    virtual void Arriving(Chunk& chunk) = 0;

    /// Give a chunk that has come to whoever listens.
    virtual void Deliver(Chunk chunk)
    {
        HandOver(std::move(chunk));
    }

  private:
    StreamProgress GetProgress() const final
    {
        return m_below->GetProgress();
    }

    ByteStreamPtr m_below;
};

} // namespace etcdlab
