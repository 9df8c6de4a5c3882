// SPDX-License-Identifier: GPL-2.0-only
// A queue in one block of memory, for the queues that every message passes.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>

namespace etcdlab
{

/**
 * A circular buffer that doubles when it is full. Unlike std::deque, it allocates nothing while it is
 * new or keeps its length. boost::circular_buffer needs 30 % more instructions for each item.
 *
 * push_back invalidates references to the items. An item must exist to be accessed or removed.
 */
template <class T>
class Ring
{
  public:
    bool empty() const
    {
        return m_begin == m_end;
    }

    std::size_t size() const
    {
        return m_end - m_begin;
    }

    /// @param place counted from the front
    T& operator[](std::size_t place)
    {
        return Slot(m_begin + place);
    }

    const T& operator[](std::size_t place) const
    {
        return Slot(m_begin + place);
    }

    T& front()
    {
        return Slot(m_begin);
    }

    const T& front() const
    {
        return Slot(m_begin);
    }

    T& back()
    {
        return Slot(m_end - 1);
    }

    const T& back() const
    {
        return Slot(m_end - 1);
    }

    template <class Item = T>
    void push_back(Item&& item)
    {
        if (size() == m_capacity)
        {
            Grow();
        }
        std::construct_at(&Slot(m_end), std::forward<Item>(item));
        ++m_end;
    }

    void pop_front()
    {
        std::destroy_at(&Slot(m_begin++));
    }

    void pop_back()
    {
        std::destroy_at(&Slot(--m_end));
    }

    void clear()
    {
        while (!empty())
        {
            pop_front();
        }
    }

    Ring() = default;

    Ring(const Ring& other)
    {
        for (std::size_t place = 0; place < other.size(); ++place)
        {
            push_back(other[place]);
        }
    }

    Ring(Ring&& other) noexcept
    {
        Swap(other);
    }

    Ring& operator=(Ring other) noexcept
    {
        Swap(other);
        return *this;
    }

    ~Ring()
    {
        clear();
        if (m_slots != nullptr)
        {
            std::allocator<T>().deallocate(m_slots, m_capacity);
        }
    }

  private:
    T& Slot(std::size_t count) const
    {
        return m_slots[count & (m_capacity - 1)];
    }

    void Swap(Ring& other) noexcept
    {
        std::swap(m_slots, other.m_slots);
        std::swap(m_capacity, other.m_capacity);
        std::swap(m_begin, other.m_begin);
        std::swap(m_end, other.m_end);
    }

    [[gnu::noinline]] void Grow()
    {
        Ring larger;
        larger.m_capacity = m_capacity == 0 ? 2 : 2 * m_capacity;
        larger.m_slots = std::allocator<T>().allocate(larger.m_capacity);
        for (; !empty(); pop_front())
        {
            std::construct_at(&larger.Slot(larger.m_end++), std::move(front()));
        }
        Swap(larger);
    }

    T* m_slots = nullptr;
    std::size_t m_capacity = 0; //!< A power of two, or 0.
    std::size_t m_begin = 0;    //!< This and m_end only count up, and Slot wraps them around.
    std::size_t m_end = 0;
};

} // namespace etcdlab
