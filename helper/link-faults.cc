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
    Apply(from, to);
    return [this, from, to, holder] {
        m_directions[{from, to}].down.erase(holder);
        Apply(from, to);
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
    auto& link = m_wan.GetLink(from, to);
    const std::size_t direction = link.ends.first == from ? 0 : 1;
    const auto& holds = m_directions[{from, to}];
    auto now = link.config;
    now.delay = now.DelayFrom(direction == 0);
    for (const auto& [holder, change] : holds.changes)
    {
        now.delay = change.delay.value_or(now.delay);
        now.jitter = change.jitter.value_or(now.jitter);
        now.loss = change.loss.value_or(now.loss);
        now.rate = change.rate.value_or(now.rate);
    }
    link.SetDown(direction, !holds.down.empty());
    link.SetDelay(direction, now.delay);
    link.SetJitter(direction, now.jitter);
    link.SetLoss(direction, now.loss.value);
    link.SetRate(direction, now.rate);
}

} // namespace etcdlab
