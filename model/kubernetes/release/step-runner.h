// SPDX-License-Identifier: GPL-2.0-only
// Runs a profile's steps against an API server.
#pragma once

#include "model/kubernetes/api-calls.h"
#include "model/kubernetes/profile/profile.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/// An event that is cancelled when this object is destroyed.
struct Alarm
{
    ns3::EventId event;

    ~Alarm()
    {
        event.Cancel();
    }
};

/// Locks that all releases share, by name. The first to ask gets a lock first.
class SharedLocks
{
  public:
    Later<bool> Acquire(const std::string& name);
    void Release(const std::string& name);

  private:
    struct Lock
    {
        bool held = false;
        std::deque<std::function<void(const bool&)>> waiting;
    };

    std::map<std::string, Lock> m_locks;
};

/// Switches a node on or off.
using NodePower = std::function<void(const std::string& node, bool on)>;

/// What a runner needs. What its pointers point to must outlive it.
struct StepSetting
{
    ApiClient* client = nullptr;
    const Profile* profile = nullptr;
    Variables variables;          //!< VariablesOf the release
    SharedLocks* locks = nullptr; //!< may be null if no step has a lock
    NodePower power;              //!< may be empty if no step switches nodes
};

/// One request that has ended.
struct StepRequest
{
    std::string verb;
    std::string resource;
    int status = 0;
    bool accepted = false;
    bool retried = false; //!< is made again, because the API server could not answer it
    Duration start{0};
    Duration end{0};
};

/**
 * Runs steps until one fails. Then nothing new begins, and Error says what happened. Destroying it
 * cancels what still runs.
 */
class StepRunner
{
  public:
    using RequestHandler = std::function<void(const StepRequest&)>;

    StepRunner(StepSetting setting, RequestHandler handler);

    /// Run steps, one after the other or all at once. @param current object for steps without one
    Task<> Run(const std::vector<StepConfig>& steps, bool parallel, const ObjectConfig* current);

    /// The first error, in one line; empty if there is none.
    const std::string& Error() const
    {
        return m_error;
    }

  private:
    using Targets = std::vector<const ObjectConfig*>;

    /// The variables of a step, and the object that it acts on.
    struct Scope
    {
        Variables variables;
        const ObjectConfig* current = nullptr;
    };

    using ScopePtr = std::shared_ptr<const Scope>;

    /// Tasks that are awaited together.
    struct Join
    {
        std::size_t open = 0;
        std::function<void(const bool&)> done;
    };

    Task<> RunAll(const std::vector<StepConfig>& steps, bool parallel, ScopePtr scope);
    Task<> RunStep(const StepConfig& step, ScopePtr scope);
    Task<> Repeat(const StepConfig& step, ScopePtr scope);
    Task<> UnderLock(const StepConfig& step, ScopePtr scope);
    Task<> OnObjects(const StepConfig& step, ScopePtr scope);
    Task<> AtOnce(const StepConfig& step, Targets targets, ScopePtr scope);
    Task<> OnObject(const StepConfig& step,
                    const ObjectConfig& object,
                    ScopePtr scope,
                    Duration after);
    Task<> ListStep(const StepConfig& step, ScopePtr scope);
    Task<> Wait(const StepConfig& step, ScopePtr scope);
    Task<> Poll(const StepConfig& step, Targets targets, ScopePtr scope);
    Task<> Watch(const StepConfig& step, const ObjectConfig& object, ScopePtr scope);

    /// One request, made again if the profile says so. @return its last result
    Task<ApiResult> Request(std::string verb,
                            std::string resource,
                            std::vector<std::string> accept,
                            ApiCall call);

    void Start(const std::shared_ptr<Join>& join, Task<> task);
    static Task<> Joined(std::shared_ptr<Join> join, Task<> task);
    Task<> AllOf(std::shared_ptr<Join> join);

    Targets TargetsOf(const StepConfig& step, const Scope& scope) const;
    ApiCall CallFor(const StepConfig& step,
                    const ObjectConfig& object,
                    const ResourceType& type,
                    const Scope& scope);
    const ResourceType* TypeOf(const std::string& resource);
    std::string NameOf(const ObjectConfig& object, const Scope& scope) const;
    void Fail(const std::string& error);

    StepSetting m_setting;
    RequestHandler m_handler;
    std::string m_error;
    std::uint64_t m_content = 0;
    std::set<std::string> m_created;         //!< "resource/name" of what this run has created
    std::map<std::string, ObjectPtr> m_read; //!< the version last read, by the same names
    Tasks m_tasks;                           //!< last, so that they are destroyed first
};

} // namespace etcdlab::kube
