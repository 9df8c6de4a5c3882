// SPDX-License-Identifier: GPL-2.0-only
#include "helper/link-faults.h"

namespace etcdlab
{

Undo
LinkFaults::Block(const std::string& from, const std::string& to)
{
    m_wan.Block(from, to);
    return [this, from, to, hold = m_blocked.emplace(from, to)] {
        m_wan.Unblock(from, to);
        m_blocked.erase(hold);
    };
}

bool
LinkFaults::Cuts(const std::vector<std::string>& path) const
{
    for (std::size_t i = 1; i < path.size(); ++i)
    {
        const auto holds = m_directions.find({path[i - 1], path[i]});
        if (holds != m_directions.end() && !holds->second.down.empty())
        {
            return true;
        }
    }
    return !path.empty() && m_blocked.contains({path.front(), path.back()});
}

Undo
LinkFaults::CutLink(const std::string& from, const std::string& to)
{
    const auto holder = ++m_next;
    m_directions[{from, to}].down.insert(holder);
    m_wan.SetDown(from, to, true);
    return [this, from, to, holder] {
        auto& down = m_directions[{from, to}].down;
        down.erase(holder);
        m_wan.SetDown(from, to, !down.empty());
    };
}

Undo
LinkFaults::ChangeLink(const std::string& from, const std::string& to, const LinkChange& change)
{
    const auto holder = ++m_next;
    m_directions[{from, to}].changes[holder] = change;
    Apply(from, to);
    return [this, from, to, holder] {
        m_directions[{from, to}].changes.erase(holder);
        Apply(from, to);
    };
}

void
LinkFaults::Apply(const std::string& from, const std::string& to)
{
    LinkChange now;
    for (const auto& [holder, change] : m_directions[{from, to}].changes)
    {
        now.Add(change);
    }
    m_wan.Change(from, to, Wan::Cause::FAULT, now);
}

} // namespace etcdlab
