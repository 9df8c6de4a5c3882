// SPDX-License-Identifier: GPL-2.0-only
// Coroutines for work in simulated time: requests, pauses, and what follows them.
#pragma once

#include "model/simulator/timer.h"

#include <coroutine>
#include <exception>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <utility>

namespace etcdlab::kube
{

template <class T = void>
class Task;

namespace detail
{

/// The common part of all tasks' promises. When a task ends, the coroutine that awaits it goes on.
class TaskPromiseBase
{
  public:
    std::suspend_always initial_suspend() noexcept
    {
        return {};
    }

    auto final_suspend() noexcept
    {
        struct Awaiter
        {
            bool await_ready() noexcept
            {
                return false;
            }

            std::coroutine_handle<> await_suspend(std::coroutine_handle<>) noexcept
            {
                return next;
            }

            void await_resume() noexcept {}

            std::coroutine_handle<> next;
        };

        return Awaiter{m_next};
    }

    void unhandled_exception()
    {
        std::terminate(); // tasks report failures by what they return
    }

    void SetNext(std::coroutine_handle<> next)
    {
        m_next = next;
    }

  private:
    std::coroutine_handle<> m_next = std::noop_coroutine();
};

/// What a task of this type returns, until whoever awaits it takes it.
template <class T>
class TaskPromise : public TaskPromiseBase
{
  public:
    Task<T> get_return_object();

    void return_value(T value)
    {
        m_value.emplace(std::move(value));
    }

    T Take()
    {
        return std::move(*m_value);
    }

  private:
    std::optional<T> m_value;
};

template <>
class TaskPromise<void> : public TaskPromiseBase
{
  public:
    Task<void> get_return_object();

    void return_void() {}

    void Take() {}
};

} // namespace detail

/**
 * A coroutine. It runs when it is awaited or given to Tasks. Destroying it cancels it; answers to
 * its requests are then ignored.
 */
template <class T>
class [[nodiscard]] Task
{
  public:
    using promise_type = detail::TaskPromise<T>;

    explicit Task(std::coroutine_handle<promise_type> handle)
        : m_handle(handle)
    {
    }

    Task(Task&& other) noexcept
        : m_handle(std::exchange(other.m_handle, nullptr))
    {
    }

    Task(const Task&) = delete;
    Task& operator=(const Task&) = delete;

    ~Task()
    {
        if (m_handle)
        {
            m_handle.destroy();
        }
    }

    bool await_ready() const
    {
        return false;
    }

    std::coroutine_handle<> await_suspend(std::coroutine_handle<> waiter)
    {
        m_handle.promise().SetNext(waiter);
        return m_handle;
    }

    T await_resume()
    {
        return m_handle.promise().Take();
    }

  private:
    std::coroutine_handle<promise_type> m_handle;
};

template <class T>
Task<T>
detail::TaskPromise<T>::get_return_object()
{
    return Task<T>(std::coroutine_handle<TaskPromise>::from_promise(*this));
}

inline Task<void>
detail::TaskPromise<void>::get_return_object()
{
    return Task<void>(std::coroutine_handle<TaskPromise>::from_promise(*this));
}

/**
 * Runs tasks, and cancels them when it is destroyed. A task must not destroy the Tasks it belongs
 * to: it schedules an event for that.
 */
class Tasks
{
  public:
    Tasks() = default;
    Tasks(const Tasks&) = delete;
    Tasks& operator=(const Tasks&) = delete;

    ~Tasks()
    {
        Clear();
    }

    /// Run a task until it first waits. After that it goes on by itself. Its result is dropped.
    template <class T>
    void Start(Task<T> task)
    {
        m_running.emplace_back();
        const auto place = std::prev(m_running.end());
        auto root = Run(std::move(task), this, place);
        place->handle = root.handle;
        root.handle.resume();
    }

    /// Cancel all of them.
    void Clear()
    {
        auto running = std::move(m_running);
        m_running.clear();
        for (const auto& root : running)
        {
            root.handle.destroy();
        }
    }

  private:
    struct Root
    {
        struct promise_type
        {
            Root get_return_object()
            {
                return {std::coroutine_handle<promise_type>::from_promise(*this)};
            }

            std::suspend_always initial_suspend() noexcept
            {
                return {};
            }

            std::suspend_never final_suspend() noexcept
            {
                return {}; // the frame destroys itself
            }

            void return_void() {}

            void unhandled_exception()
            {
                std::terminate();
            }
        };

        std::coroutine_handle<promise_type> handle;
    };

    template <class T>
    static Root Run(Task<T> task, Tasks* tasks, std::list<Root>::iterator place)
    {
        co_await task;
        tasks->m_running.erase(place);
    }

    std::list<Root> m_running;
};

/// `co_await Sleep(d)`
class Sleep
{
  public:
    explicit Sleep(Duration duration)
        : m_duration(duration)
    {
    }

    Sleep(const Sleep&) = delete;
    Sleep& operator=(const Sleep&) = delete;

    bool await_ready() const
    {
        return m_duration <= Duration(0);
    }

    void await_suspend(std::coroutine_handle<> waiter)
    {
        m_timer.emplace(waiter).Set(Now() + m_duration);
    }

    void await_resume() {}

  private:
    Duration m_duration;
    std::optional<Timer> m_timer;
};

/// `co_await Yield()`: go on at the same simulated time, after all events that are due now.
class Yield
{
  public:
    Yield() = default;
    Yield(const Yield&) = delete;
    Yield& operator=(const Yield&) = delete;

    bool await_ready() const
    {
        return false;
    }

    void await_suspend(std::coroutine_handle<> waiter)
    {
        m_timer.emplace(waiter).Set(Now());
    }

    void await_resume() {}

  private:
    std::optional<Timer> m_timer;
};

/// Calls `what` now, and again after each interval.
inline Task<>
Every(Duration interval, std::function<void()> what)
{
    while (true)
    {
        what();
        co_await Sleep(interval);
    }
}

/// A value that a callback delivers later. `start` gets this callback. Await it only once.
template <class T>
class Later
{
  public:
    using Callback = std::function<void(const T&)>;

    explicit Later(std::function<void(Callback)> start)
        : m_start(std::move(start))
    {
    }

    Later(const Later&) = delete;
    Later& operator=(const Later&) = delete;

    ~Later()
    {
        m_slot->waiter = nullptr;
    }

    bool await_ready() const
    {
        return false;
    }

    /// If the value comes at once, the coroutine goes on without a pause.
    bool await_suspend(std::coroutine_handle<> waiter)
    {
        m_start([slot = m_slot](const T& value) {
            slot->value = value;
            if (slot->waiter)
            {
                std::exchange(slot->waiter, nullptr).resume();
            }
        });
        m_slot->waiter = m_slot->value ? nullptr : waiter;
        return !m_slot->value;
    }

    T await_resume()
    {
        return std::move(*m_slot->value);
    }

    /// Instead of awaiting it: call `then` with the value.
    void Then(Callback then) const
    {
        m_start(std::move(then));
    }

  private:
    struct Slot
    {
        std::coroutine_handle<> waiter;
        std::optional<T> value;
    };

    std::function<void(Callback)> m_start;
    std::shared_ptr<Slot> m_slot = std::make_shared<Slot>();
};

} // namespace etcdlab::kube
