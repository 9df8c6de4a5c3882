// SPDX-License-Identifier: GPL-2.0-only
// What an API server remembers of one type's objects (storage/cacher/watch_cache.go).
#pragma once

#include "model/kubernetes/api/api-client.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/**
 * The newest version of each object, from etcd's watch. It also keeps the latest changes, for
 * watches that begin somewhat in the past. Empty until Replace.
 */
class WatchCache
{
  public:
    struct Change
    {
        Revision revision = 0;
        Duration time{0};
        WatchEvent event;
    };

    bool IsReady() const
    {
        return m_listed > 0;
    }

    /// Begin anew with a list; earlier changes are forgotten (watch_cache.go:Replace).
    void Replace(const std::vector<ObjectPtr>& objects, Revision revision);

    /// Add a change. A deletion's object is the last version, with the deletion's revision.
    void Apply(Revision revision, const WatchEvent& event, Duration now);

    /// Nothing has changed up to that revision.
    void Advance(Revision revision)
    {
        m_revision = std::max(m_revision, revision);
    }

    /// nullptr if there is none.
    ObjectPtr Find(const ObjectKey& key) const;

    /// Sorted by key. @param nameSpace empty: all
    std::vector<ObjectPtr> List(const std::string& nameSpace) const;

    /// The node of this name, or its pods. The type must be one of the two.
    std::vector<ObjectPtr> ListOfNode(const std::string& node) const;

    /// The revision up to which it has all changes.
    Revision GetRevision() const
    {
        return m_revision;
    }

    /// False if changes after that revision have been forgotten: "too old resource version".
    bool Knows(Revision after) const
    {
        return after >= m_known;
    }

    /// All changes after a revision that it Knows.
    std::vector<Change> Since(Revision after) const;

    std::size_t Size() const
    {
        return m_objects.size();
    }

  private:
    std::map<ObjectKey, ObjectPtr> m_objects;
    std::deque<Change> m_changes;
    Revision m_listed = 0;
    Revision m_revision = 0;
    Revision m_known = 0; //!< all changes after this one are in m_changes
};

} // namespace etcdlab::kube
