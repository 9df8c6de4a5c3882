// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/things-to-type.h"

#include "analysis/results/text.h"
#include "analysis/study/advise/leader-remarks.h"
#include "analysis/study/advise/ready-to-type.h"
#include "analysis/study/advise/shell-blocks.h"
#include "analysis/study/advise/verdicts.h"

namespace etcdlab
{

namespace
{

ThingToType
BuildTopic(const ShellBlocks& blocks)
{
    const std::string how =
        blocks.IsStacked() ? "Each master has a member, and its API server uses that one."
                           : "etcd has machines of its own, and each API server uses all members.";
    return {"build",
            "Build it",
            how + " It takes kubeadm 1.31 or later. For api.example.com, write a name that leads "
                  "to all masters.",
            blocks.Build()};
}

ThingToType
WitnessTopic(const ShellBlocks& blocks)
{
    return {"witness",
            "Add a member without an API server",
            "It runs etcd alone, in the masters' version; kubeadm does not upgrade it or renew its "
            "certificates. Add it after all masters have joined. Leave it out of the API servers' "
            "--etcd-servers, or writes go through it.",
            blocks.AddWitnesses()};
}

ThingToType
TimersTopic(const TimerFacts& timers)
{
    const auto typed = TimersToType(timers.heartbeat, timers.election);
    const auto way = LongestWayText(timers);
    return {"timers",
            "Set the timers",
            AreDefaults(timers) ? "etcd's own timers suit " + way +
                                      ". With kubeadm there is nothing to set; k3s has slower ones."
                                : "The timers follow the longest way, " + way +
                                      ": one round trip for a heartbeat, ten for an election. All "
                                      "members need the same.",
            {"# flags of etcd\n" + typed.etcd, "# config.yaml of k3s or rke2\n" + typed.k3s}};
}

ThingToType
LeaderTopic(const Choice& choice, const ShellBlocks& blocks)
{
    const auto& best = choice.FastestLeader();
    const bool matters = GainOfMoving(choice) > 0;
    return {"leader",
            "Choose the leader",
            matters ? "etcd lets anybody lead, anew at every restart. " + best.leader +
                          " is best: " + FixedNumber(best.Mean(), 1) + " ms instead of up to " +
                          FixedNumber(choice.SlowestLeader().Mean(), 1) + " ms."
                    : "Move the leader before its member restarts.",
            blocks.MoveLeader(matters ? best.leader : "")};
}

ThingToType
WayOutTopic(const Choice& choice, const LossFigures& loss, const ShellBlocks& blocks)
{
    return {"way-out",
            "Go on without " + loss.site,
            WayOutOf(choice, loss) +
                " First stop all other members: none may come back with its old data. Afterwards "
                "restart the API servers, and add members anew.",
            blocks.ForceNewCluster(loss.site)};
}

} // namespace

std::vector<ThingToType>
ThingsToType(const Choice& choice, const AdviceQuestion& question)
{
    if (question.sites == 0)
    {
        return {TimersTopic(choice.timers)};
    }
    const ShellBlocks blocks(choice);
    std::vector<ThingToType> things = {BuildTopic(blocks), WitnessTopic(blocks)};
    if (!choice.timers.between.empty())
    {
        things.push_back(TimersTopic(choice.timers));
        things.push_back(LeaderTopic(choice, blocks));
    }
    for (const auto& loss : choice.losses)
    {
        if (loss.takesQuorum)
        {
            things.push_back(WayOutTopic(choice, loss, blocks));
        }
    }
    std::erase_if(things, [](const auto& thing) { return thing.lines.empty(); });
    return things;
}

} // namespace etcdlab
