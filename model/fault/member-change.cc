// SPDX-License-Identifier: GPL-2.0-only
#include "model/fault/member-change.h"

#include "model/base/nearest.h"

#include <algorithm>

namespace etcdlab
{

Struck
MemberChangeFault::Strike(const FaultConfig& config, const FaultScope& scope, FaultSite& site) const
{
    const MemberRequest request{Operation(config), config.Target(), StartDelay(config, scope)};
    const auto patience = config.Lasts().value_or(Duration::zero());
    return {config.Target(), {}, [&site, request, patience](FaultSite::Answer answer) {
                site.ChangeMembers(request, patience, std::move(answer));
            }};
}

std::optional<FaultConfig>
MemberChangeFault::Draw(const FaultScope& scope, const UniformSource& random) const
{
    const auto names = Candidates(scope);
    if (names.empty())
    {
        return std::nullopt;
    }
    FaultConfig config;
    config.Set("target", PickOne(names, random));
    return config;
}

bool
MemberChangeFault::CanDraw(const FaultScope& scope) const
{
    return !scope.joining.empty() ||
           !scope.learners.empty(); // promotions and removals need such members too
}

Duration
StartDelay(const FaultConfig& config, const FaultScope& scope)
{
    constexpr Duration ASSUMED_START = std::chrono::seconds(10); // for an operator or a kubelet
    const bool joinsSingleMember = HasEffect(config.type.name, {FaultEffect::ADDS_MEMBER}) &&
                                   scope.members.size() == 1 &&
                                   !config.Find<bool>("learner").value_or(false);
    return config.Find<Duration>("start_after")
        .value_or(joinsSingleMember ? ASSUMED_START : Duration{0});
}

std::optional<FaultProblem>
CheckAmong(const std::string& target,
           const std::vector<std::string>& names,
           const std::string& none)
{
    if (Contains(names, target))
    {
        return std::nullopt;
    }
    if (names.empty())
    {
        return FaultProblem{"target", none};
    }
    return FaultProblem{"target", UnknownName(target, names, "target")};
}

std::optional<FaultProblem>
CheckMembers(const std::string& key,
             const std::vector<std::string>& members,
             const FaultScope& scope)
{
    const auto known = AllMembers(scope);
    for (std::size_t i = 0; i < members.size(); ++i)
    {
        const auto at = key + "/" + std::to_string(i);
        if (!Contains(known, members[i]))
        {
            return FaultProblem{at, UnknownName(members[i], known, "member")};
        }
        if (std::count(members.begin(), members.end(), members[i]) > 1)
        {
            return FaultProblem{at, "member " + members[i] + " is given twice"};
        }
    }
    return std::nullopt;
}

} // namespace etcdlab
