// SPDX-License-Identifier: GPL-2.0-only
// Keeps a callback from running after the end of the part that made it.
#pragma once

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>

#include <utility>

namespace etcdlab
{

/**
 * The life of a part of the world, such as a member's server between a start and a crash.
 *
 * Events and streams keep the part's callbacks, and may outlast it. So the part guards them:
 *
 *     RunAt(later, m_life.Guard([this] { Apply(); }));
 *
 * A life ends with End, with its destructor, or when a new one is assigned to it.
 */
class Lifetime
{
  public:
    /// Tells whether a life lasts, also when its Lifetime is gone.
    class Witness
    {
      public:
        explicit operator bool() const
        {
            return m_state->lasts;
        }

      private:
        friend Lifetime;

        struct State : boost::intrusive_ref_counter<State, boost::thread_unsafe_counter>
        {
            bool lasts = true;
        };

        boost::intrusive_ptr<State> m_state = new State;
    };

    /// For a part that has yet to start.
    static Lifetime Ended()
    {
        return Lifetime(false);
    }

    Lifetime() = default;
    Lifetime(const Lifetime&) = delete;

    Lifetime& operator=(Lifetime&& next) noexcept
    {
        std::swap(m_witness, next.m_witness);
        next.End();
        return *this;
    }

    ~Lifetime()
    {
        End();
    }

    void End()
    {
        m_witness.m_state->lasts = false;
    }

    bool Lasts() const
    {
        return m_witness.m_state->lasts;
    }

    /// A callback that calls `callback` while this life lasts, and does nothing afterwards.
    template <class Callback>
    auto Guard(Callback callback) const
    {
        return Guarded<Callback>{m_witness, std::move(callback)};
    }

    /// For code that calls others, who may end this life, and then goes on.
    Witness Watch() const
    {
        return m_witness;
    }

  private:
    template <class Callback>
    struct Guarded
    {
        Witness alive;
        mutable Callback callback;

        template <class... Arguments>
        void operator()(Arguments&&... arguments) const
        {
            if (alive)
            {
                callback(std::forward<Arguments>(arguments)...);
            }
        }
    };

    explicit Lifetime(bool lasts)
    {
        m_witness.m_state->lasts = lasts;
    }

    Witness m_witness;
};

} // namespace etcdlab
