// SPDX-License-Identifier: GPL-2.0-only
// Keeps a callback from running after the end of the part that made it.
#pragma once

#include <memory>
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
            return *m_lasts;
        }

      private:
        friend Lifetime;
        std::shared_ptr<bool> m_lasts = std::make_shared<bool>(true);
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
        *m_witness.m_lasts = false;
    }

    bool Lasts() const
    {
        return *m_witness.m_lasts;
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
        *m_witness.m_lasts = lasts;
    }

    Witness m_witness;
};

} // namespace etcdlab
