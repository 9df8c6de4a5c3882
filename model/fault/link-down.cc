// SPDX-License-Identifier: GPL-2.0-only
// A link, or one direction of it, loses every packet.
#include "model/fault/fault-type.h"

namespace etcdlab
{

namespace
{

class LinkDownFault : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        return CheckLink(config, scope);
    }

    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        std::vector<Undo> undos;
        for (const auto& [from, to] : Directions(config.Link(), scope))
        {
            undos.push_back(site.CutLink(from, to));
        }
        return {config.Link(), [undos] {
                    for (const auto& undo : undos)
                    {
                        undo();
                    }
                }};
    }

    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        const auto link = PickLink(scope, random);
        FaultConfig config;
        config.Set("link", link);
        return link.empty() ? std::nullopt : std::optional(config);
    }
};

const bool linkDownRegistered =
    AddFault("link-down",
             "drops every packet on a link, in one or both directions",
             {.effects = {FaultEffect::CUTS_LINKS},
              .clause = "the link % went down",
              .mark = "link down",
              .ending = "link up",
              .narration = {"The link % goes down.", "The link % is up again."}},
             {ForSetting(), LinkSetting()},
             [](const Settings&) { return std::make_unique<LinkDownFault>(); });

} // namespace

} // namespace etcdlab
