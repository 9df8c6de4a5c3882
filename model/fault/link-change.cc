// SPDX-License-Identifier: GPL-2.0-only
// A link, or one direction of it, has another delay, jitter, loss or rate for a while.
#include "model/fault/fault-type.h"

#include <algorithm>
#include <array>

namespace etcdlab
{

namespace
{

constexpr std::array CHANGES = {"delay", "jitter", "loss", "rate"};

class LinkChangeFault : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (std::none_of(CHANGES.begin(), CHANGES.end(), [&config](const auto* change) {
                return config.type.settings.ValueOf(change) != nullptr;
            }))
        {
            return FaultProblem{"",
                                "a fault of type \"link-change\" needs at least one of delay, "
                                "jitter, loss and rate"};
        }
        return CheckLink(config, scope);
    }

    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        const LinkChange change{config.Find<Duration>("delay"),
                                config.Find<Duration>("jitter"),
                                config.Find<Share>("loss"),
                                config.Find<DataRate>("rate")};
        std::vector<Undo> undos;
        for (const auto& [from, to] : NamedDirections(config.Link(), scope))
        {
            auto ofEachLink = change;
            if (change.rate && scope.lines.contains(MakeNodePair(from, to)))
            {
                undos.push_back(site.ChangeLink(from, to, {{}, {}, {}, change.rate}));
                ofEachLink.rate.reset();
            }
            for (const auto& [sender, receiver] : LinksFromTo(from, to, scope))
            {
                undos.push_back(site.ChangeLink(sender, receiver, ofEachLink));
            }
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
        using std::chrono::milliseconds;
        FaultConfig config;
        const auto link = PickLink(scope, random);
        if (link.empty())
        {
            return std::nullopt;
        }
        config.Set("link", link);
        const auto kind = random();
        if (kind < 0.4)
        {
            config.Set("delay", Between(milliseconds(0), milliseconds(500), random));
        }
        else if (kind < 0.7)
        {
            config.Set("loss", Share{Between(0, 0.3, random)});
        }
        else if (kind < 0.9)
        {
            config.Set("jitter", Between(milliseconds(0), milliseconds(50), random));
        }
        else
        {
            config.Set("rate", DataRate{static_cast<std::uint64_t>(Between(1e5, 1e7, random))});
        }
        return config;
    }
};

const bool linkChangeRegistered = AddFault(
    "link-change",
    "changes the delay, jitter, packet loss or bandwidth of a link, in one or both directions",
    {.effects = {FaultEffect::CHANGES_LINKS},
     .clause = "the link % changed",
     .mark = "link changed",
     .ending = "link restored",
     .narration = {"The settings of the link % change.",
                   "The link % returns to its previous settings."}},
    {ForSetting(),
     LinkSetting(),
     {"delay",
      Duration{0},
      {.help = "One-way delay during the fault", .max = 60e9},
      Setting::Presence::OPTIONAL},
     {"jitter",
      Duration{0},
      {.help = "Maximum extra delay per packet during the fault, uniformly distributed from zero",
       .max = 10e9},
      Setting::Presence::OPTIONAL},
     {"loss",
      Share{0},
      {.help = "Packet loss probability during the fault", .max = 1},
      Setting::Presence::OPTIONAL},
     {"rate",
      DataRate{0},
      {.help = "Bandwidth during the fault", .min = 1e3, .max = 1e13},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<LinkChangeFault>(); });

} // namespace

} // namespace etcdlab
