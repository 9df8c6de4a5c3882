// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/connection/fixed-delay-stream.h"

#include "model/simulator/clock.h"

namespace etcdlab::kube
{

std::pair<ByteStreamPtr, ByteStreamPtr>
FixedDelayStream::Pair(Duration delay, const std::function<bool()>& hasPower)
{
    const auto one = std::make_shared<FixedDelayStream>();
    const auto other = std::make_shared<FixedDelayStream>();
    one->m_self = other->m_peer = one;
    one->m_peer = other->m_self = other;
    one->m_delay = other->m_delay = delay;
    one->m_hasPower = other->m_hasPower = hasPower;
    return {one, other};
}

void
FixedDelayStream::Send(Chunk&& chunk)
{
    if (m_ended || !m_hasPower())
    {
        return;
    }
    m_bytesSent += chunk.bytes;
    RunAfter(m_delay, [from = m_self, to = m_peer, sent = std::move(chunk)]() mutable {
        if (const auto receiver = to.lock(); receiver && !receiver->m_ended)
        {
            receiver->Arrive(std::move(sent));
        }
        else if (const auto sender = from.lock(); sender && sender->m_hasPower())
        {
            sender->Reset(); // The other end is gone, and its node has been powered on again.
        }
    });
}

void
FixedDelayStream::Close()
{
    Abort();
}

void
FixedDelayStream::Abort()
{
    if (!std::exchange(m_ended, true) && !m_peer.expired() && m_hasPower())
    {
        RunAfter(m_delay, [to = m_peer] {
            if (const auto receiver = to.lock())
            {
                receiver->Reset();
            }
        });
    }
}

void
FixedDelayStream::Arrive(Chunk&& chunk)
{
    m_bytesReceived += chunk.bytes;
    HandOver(std::move(chunk));
}

StreamProgress
FixedDelayStream::GetProgress() const
{
    const auto peer = m_peer.lock();
    return ProgressWith(!m_ended && peer && !peer->m_ended ? peer.get() : nullptr);
}

void
FixedDelayStream::Reset()
{
    if (!std::exchange(m_ended, true) && m_end)
    {
        std::exchange(m_end, nullptr)(StreamEnd::RESET);
    }
}

} // namespace etcdlab::kube
