// SPDX-License-Identifier: GPL-2.0-only
// Keeps signals from ending the process in the middle of a step.
#pragma once

#include <csignal>
#include <initializer_list>

namespace etcdlab
{

/// Blocks signals while it exists. One that arrives meanwhile takes effect afterwards.
class DeferredSignals
{
  public:
    explicit DeferredSignals(std::initializer_list<int> signals)
    {
        sigset_t blocked;
        sigemptyset(&blocked);
        for (const int signal : signals)
        {
            sigaddset(&blocked, signal);
        }
        pthread_sigmask(SIG_BLOCK, &blocked, &m_before);
    }

    ~DeferredSignals()
    {
        pthread_sigmask(SIG_SETMASK, &m_before, nullptr);
    }

    DeferredSignals(const DeferredSignals&) = delete;
    DeferredSignals& operator=(const DeferredSignals&) = delete;

  private:
    sigset_t m_before{};
};

} // namespace etcdlab
