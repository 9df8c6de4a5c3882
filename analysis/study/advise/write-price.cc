// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/write-price.h"

#include "analysis/closed-form/message-sizes.h"
#include "analysis/closed-form/scenario-form.h"
#include "analysis/study/advise/cluster.h"

#include <cmath>

namespace etcdlab
{

namespace
{

/// Dollars for 10^9 puts while a member leads; not a number if a link is missing.
double
PriceWithLeader(const Scenario& scenario, const std::string& leader)
{
    const auto links = scenario.AllLinks();
    const auto price = [&](const std::string& a, const std::string& b) -> double {
        const auto link = links.find(MakeNodePair(a, b));
        return a == b ? 0 : link == links.end() ? NAN : link->second.pricePerGb;
    };
    // TCP acknowledges each message with a segment that has nothing but headers.
    const auto sent = [](std::uint64_t bytes) { return LinkBytes(bytes) + LinkBytes(1) - 1; };
    const auto& load = scenario.workload;
    const auto sizes = MessageSizes::Of("put", load.keySize.bytes, load.valueSize.bytes);
    const auto form = MakeScenarioForm(scenario, {.leader = leader, .operation = "put"});
    double sum = 0;
    for (const auto& member : form.members)
    {
        sum += price(leader, member) *
               (sent(sizes.round) + sent(sizes.notice) + 2 * sent(sizes.acknowledgement));
    }
    for (const auto& way : form.forms)
    {
        sum += form.Share(way.client, way.member, "put") / form.clients.size() *
               (price(way.client, way.member) * (sent(sizes.request) + sent(sizes.answer)) +
                price(way.member, leader) * sent(sizes.forward));
    }
    return sum;
}

} // namespace

std::optional<double>
PriceOfWrites(const Scenario& scenario)
{
    double sum = 0;
    double all = 0;
    for (const auto& [leader, weight] : PossibleLeaders(scenario))
    {
        sum += weight * PriceWithLeader(scenario, leader);
        all += weight;
    }
    return scenario.proxy || std::isnan(sum) ? std::nullopt : std::optional(sum / all / 1000);
}

} // namespace etcdlab
