// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/alternatives.h"

#include "analysis/study/advise/placements.h"
#include "analysis/study/compare/clients.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/nearest.h"

namespace etcdlab::study
{

namespace
{

std::size_t
SiteOfOption(const RttMatrix& matrix, const std::string& option, const std::string& name)
{
    const auto site = matrix.SiteCalled(name);
    if (site == matrix.sites.size())
    {
        throw InputError(option, UnknownName(name, matrix.sites));
    }
    return site;
}

/// Read a cluster made of a table. Who sets its topology is told the options for that.
Scenario
ReadPlacement(const std::string& text, const std::vector<std::string>& settings)
{
    try
    {
        return ReadScenarioText(text, "advice", settings);
    }
    catch (const InputError& error)
    {
        const bool places = std::any_of(settings.begin(), settings.end(), [](const auto& each) {
            return each.starts_with("topology");
        });
        throw places ? InputError(error.what() +
                                  std::string("; with a table, --members and --api-server say it"))
                     : error;
    }
}

/// Whether round trips alone rank the placements as the closed form does. Disks and processors that
/// all members have add the same to each.
bool
RttsDecide(const AdviceInput& input)
{
    const auto isSameForAll = [](const std::string& setting) {
        const auto keys = SettingKeys(setting.substr(0, setting.find('=')));
        return !keys.empty() && Contains({"member", "workload", "seed", "transport"}, keys.front());
    };
    return input.question.operation != "serializable_range" &&
           input.placement.survives == Survives::SITE &&
           std::all_of(input.settings.begin(), input.settings.end(), isSameForAll);
}

void
CompleteByTable(AdviceInput& input, const RttMatrix& matrix)
{
    auto& question = input.question;
    auto& placement = input.placement;
    question.sites = matrix.sites.size();
    question.priced = placement.pricePerGb > 0;
    const bool everywhere = input.apiServers == std::vector<std::string>{"all"};
    for (const auto& name : everywhere ? matrix.sites : input.apiServers)
    {
        placement.apiServers.push_back(SiteOfOption(matrix, "--api-server", name));
    }
    if (!question.with.empty())
    {
        placement.with = SiteOfOption(matrix, "--with", question.with);
        question.with = matrix.sites[*placement.with];
    }
    placement.most = std::max(placement.most, question.keep);
    placement.best = RttsDecide(input) ? question.keep : 0;
}

/// As Shortlist. Nothing is read if all are kept.
std::vector<std::size_t>
ShortlistByReading(const Alternatives& alternatives, const std::string& operation, std::size_t keep)
{
    std::vector<Estimate> estimates(alternatives.count);
    for (std::size_t i = 0; i < alternatives.count && keep < alternatives.count; ++i)
    {
        estimates[i] = EstimateOf(alternatives.read(i).scenario, operation);
    }
    return Shortlist(estimates, keep);
}

} // namespace

Alternatives
AlternativesOfTable(const RttMatrix& matrix, AdviceInput& input)
{
    CompleteByTable(input, matrix);
    std::map<std::string, std::string> called;
    const auto names = SiteNamesInScenarios(matrix.sites);
    for (std::size_t i = 0; i < names.size(); ++i)
    {
        if (names[i] != matrix.sites[i])
        {
            called[names[i]] = matrix.sites[i];
        }
    }
    try
    {
        const auto placements = MakePlacements(matrix, input.placement);
        return {
            placements.size(), [placements, called, own = input.settings](std::size_t i) {
                const auto& [name, text] = placements[i];
                return Alternative{name, ReadPlacement(text, own), own.empty() ? text : "", called};
            }};
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError(input.label, error.what());
    }
}

Finalists
FinalistsOf(const Alternatives& alternatives, AdviceInput& input)
{
    auto& question = input.question;
    const auto read = [&](std::size_t i) {
        auto alternative = alternatives.read(i);
        CheckClientWays(alternative.scenario, input.label + ": " + alternative.name);
        if (alternative.scenario.topology.sites.empty() ||
            input.placement.survives == Survives::MEMBER)
        {
            question.unit = "member";
            alternative.ownSites = alternative.scenario.topology.sites;
            MakeMembersSites(alternative.scenario);
        }
        return alternative;
    };
    Finalists finalists;
    finalists.indices =
        ShortlistByReading({alternatives.count, read}, question.operation, question.keep);
    for (const auto i : finalists.indices)
    {
        finalists.clusters.push_back(read(i));
    }
    return finalists;
}

Alternative
BestByFormula(const Alternatives& alternatives, const std::string& operation)
{
    return alternatives.read(ShortlistByReading(alternatives, operation, 1).front());
}

} // namespace etcdlab::study
