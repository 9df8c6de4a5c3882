// SPDX-License-Identifier: GPL-2.0-only
#include "model/fault/fault-type.h"

#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// How often a random target is "leader" instead of a name.
constexpr double LEADER_SHARE = 0.3;

} // namespace

std::vector<std::string>
FaultType::Touches(const FaultConfig&, const FaultScope&) const
{
    return {};
}

bool
FaultType::CanDraw(const FaultScope& scope) const
{
    return Draw(scope, [] { return 0.5; }).has_value();
}

Setting
ForSetting()
{
    return {"for",
            Duration{0},
            {.help = "Duration of the fault. If unset, it lasts until the end of the run. For a "
                     "membership change, it is how long a rejected request is retried, every 500 "
                     "ms; if unset, the request is made once",
             .min = 1,
             .max = LONGEST_FAULT},
            Setting::Presence::OPTIONAL};
}

Setting
TargetSetting()
{
    return {"target",
            "",
            {.help =
                 "The member to affect, or leader for the member that is the leader at that time. "
                 "crash and restart also accept proxy (all proxies) and proxy@NODE (one of them)"},
            Setting::Presence::NEEDED};
}

Setting
LinkSetting()
{
    return {"link",
            "",
            {.help = "The link to affect: \"a-b\" for both directions, or \"a->b\" for the "
                     "direction from a to b. The ends are nodes, routers or sites",
             .kind = "link"},
            Setting::Presence::NEEDED};
}

std::vector<std::string>
AllMembers(const FaultScope& scope)
{
    auto all = scope.members;
    for (const auto* names : {&scope.learners, &scope.joining, &scope.removed})
    {
        all.insert(all.end(), names->begin(), names->end());
    }
    return all;
}

bool
IsProxyTarget(const std::string& target)
{
    return target == PROXY_TARGET || target.starts_with(PROXY_PREFIX);
}

std::optional<FaultProblem>
CheckTarget(const FaultConfig& config, const FaultScope& scope, bool proxies)
{
    const auto& target = config.Target();
    if (target == LEADER_TARGET || Contains(AllMembers(scope), target))
    {
        return std::nullopt;
    }
    if (IsProxyTarget(target) && !proxies)
    {
        return FaultProblem{"target",
                            "a fault of type \"" + config.type.name +
                                "\" can only target members, found \"" + target + "\""};
    }
    if (IsProxyTarget(target) && scope.proxies.empty())
    {
        return FaultProblem{"target", "\"" + target + "\" needs a proxy: the scenario has none"};
    }
    auto known = AllMembers(scope);
    known.emplace_back(LEADER_TARGET);
    if (proxies && !scope.proxies.empty())
    {
        known.emplace_back(PROXY_TARGET);
        for (const auto& node : scope.proxies)
        {
            known.push_back(PROXY_PREFIX + node);
        }
    }
    if (Contains(known, target))
    {
        return std::nullopt;
    }
    return FaultProblem{"target", UnknownName(target, known, "target")};
}

std::vector<std::string>
Resolve(const std::string& target, const FaultScope& scope, const FaultSite& site)
{
    std::vector<std::string> processes;
    if (target == PROXY_TARGET)
    {
        for (const auto& node : scope.proxies)
        {
            processes.push_back(PROXY_PREFIX + node);
        }
        return processes;
    }
    const auto process = target == LEADER_TARGET ? site.Leader() : target;
    if (!process.empty() && site.Exists(process))
    {
        processes.push_back(process);
    }
    return processes;
}

std::string
Joined(const std::vector<std::string>& names)
{
    std::string text;
    for (const auto& name : names)
    {
        text += (text.empty() ? "" : ", ") + name;
    }
    return text;
}

const std::string&
PickOne(const std::vector<std::string>& names, const UniformSource& random)
{
    const auto index = static_cast<std::size_t>(random() * static_cast<double>(names.size()));
    return names[std::min(index, names.size() - 1)];
}

std::vector<std::pair<std::string, std::string>>
LinksFromTo(const std::string& from, const std::string& to, const FaultScope& scope)
{
    // The host of a site's background traffic has the site's name.
    const auto nodesOf = [&scope](const std::string& name) {
        auto nodes = scope.sites.contains(name) ? scope.sites.at(name) : std::vector<std::string>();
        nodes.push_back(name);
        return nodes;
    };
    std::vector<std::pair<std::string, std::string>> links;
    for (const auto& sender : nodesOf(from))
    {
        for (const auto& receiver : nodesOf(to))
        {
            if (scope.links.contains(MakeNodePair(sender, receiver)))
            {
                links.emplace_back(sender, receiver);
            }
        }
    }
    return links;
}

std::vector<std::pair<std::string, std::string>>
Directions(const std::string& link, const FaultScope& scope)
{
    std::vector<std::pair<std::string, std::string>> all;
    for (const auto& [from, to] : NamedDirections(link, scope))
    {
        std::ranges::copy(LinksFromTo(from, to, scope), std::back_inserter(all));
    }
    return all;
}

std::vector<std::pair<std::string, std::string>>
NamedDirections(const std::string& link, const FaultScope& scope)
{
    const auto joined = [&scope](const std::string& a, const std::string& b) {
        return !LinksFromTo(a, b, scope).empty();
    };
    if (const auto arrow = link.find("->"); arrow != std::string::npos)
    {
        const auto from = link.substr(0, arrow);
        const auto to = link.substr(arrow + 2);
        if (joined(from, to))
        {
            return {{from, to}};
        }
        return {};
    }
    for (auto dash = link.find('-'); dash != std::string::npos; dash = link.find('-', dash + 1))
    {
        const auto a = link.substr(0, dash);
        const auto b = link.substr(dash + 1);
        if (joined(a, b))
        {
            return a == b ? std::vector{std::pair{a, b}} : std::vector{std::pair{a, b}, {b, a}};
        }
    }
    return {};
}

std::optional<FaultProblem>
CheckLink(const FaultConfig& config, const FaultScope& scope)
{
    if (!Directions(config.Link(), scope).empty())
    {
        return std::nullopt;
    }
    const bool oneWay = config.Link().find("->") != std::string::npos;
    std::vector<NodePair> pairs(scope.lines.begin(), scope.lines.end());
    for (const auto& [ends, link] : scope.links)
    {
        if (!scope.sites.contains(ends.first) && !scope.sites.contains(ends.second))
        {
            pairs.push_back(ends);
        }
    }
    std::vector<std::string> known;
    for (const auto& [a, b] : pairs)
    {
        known.push_back(oneWay ? a + "->" + b : a + "-" + b);
        if (oneWay)
        {
            known.push_back(b + "->" + a);
        }
    }
    return FaultProblem{"link", UnknownName(config.Link(), known, "link")};
}

std::string
PickLink(const FaultScope& scope, const UniformSource& random)
{
    std::vector<std::string> names;
    for (const auto& [ends, link] : scope.links)
    {
        const auto& [a, b] = ends;
        names.insert(names.end(), {a + "-" + b, a + "->" + b, b + "->" + a});
    }
    return names.empty() ? "" : PickOne(names, random);
}

double
Between(double low, double high, const UniformSource& random)
{
    return low + (high - low) * random();
}

Duration
Between(Duration low, Duration high, const UniformSource& random)
{
    return low + Duration(static_cast<std::int64_t>(static_cast<double>((high - low).count()) *
                                                    random()));
}

std::optional<FaultProblem>
TargetFault::Check(const FaultConfig& config, const FaultScope& scope) const
{
    return CheckTarget(config, scope, m_proxies);
}

Struck
TargetFault::Strike(const FaultConfig& config, const FaultScope& scope, FaultSite& site) const
{
    const auto processes = Resolve(config.Target(), scope, site);
    std::vector<Undo> undos;
    for (const auto& process : processes)
    {
        undos.push_back(StrikeOne(config, process, site));
    }
    const auto heal = [undos] {
        for (const auto& undo : undos)
        {
            if (undo)
            {
                undo();
            }
        }
    };
    return {.target = Joined(processes), .heal = heal, .targets = processes};
}

std::optional<FaultConfig>
TargetFault::Draw(const FaultScope& scope, const UniformSource& random) const
{
    FaultConfig config;
    auto targets = scope.members;
    targets.insert(targets.end(), scope.learners.begin(), scope.learners.end());
    if (m_proxies)
    {
        for (const auto& node : scope.proxies)
        {
            targets.push_back(PROXY_PREFIX + node);
        }
    }
    config.Set("target", random() < LEADER_SHARE ? LEADER_TARGET : PickOne(targets, random));
    return config;
}

std::vector<std::string>
TargetFault::Touches(const FaultConfig& config, const FaultScope& scope) const
{
    // "leader" counts as one more member, because its name is not known yet.
    return Contains(scope.members, config.Target()) || config.Target() == LEADER_TARGET
               ? std::vector{config.Target()}
               : std::vector<std::string>{};
}

namespace
{

class ProcessFault : public TargetFault
{
  public:
    ProcessFault(Undo (FaultSite::*strike)(const std::string&), bool proxies)
        : TargetFault(proxies),
          m_strike(strike)
    {
    }

  private:
    Undo StrikeOne(const FaultConfig&, const std::string& process, FaultSite& site) const override
    {
        return (site.*m_strike)(process);
    }

    Undo (FaultSite::*m_strike)(const std::string&);
};

} // namespace

bool
AddFault(const std::string& name,
         std::string summary,
         FaultTraits traits,
         std::vector<Setting> settings,
         FaultRegistry::Factory make)
{
    DeclaredFaultTraits().emplace(name, std::move(traits));
    return FaultRegistry::Add(name, std::move(summary), std::move(settings), std::move(make));
}

bool
AddProcessFault(const std::string& name,
                const std::string& summary,
                FaultTraits traits,
                Undo (FaultSite::*strike)(const std::string& process),
                bool proxies)
{
    return AddFault(name,
                    summary,
                    std::move(traits),
                    {ForSetting(), TargetSetting()},
                    [strike, proxies](const Settings&) {
                        return std::make_unique<ProcessFault>(strike, proxies);
                    });
}

} // namespace etcdlab
