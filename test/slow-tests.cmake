# SPDX-License-Identifier: GPL-2.0-only
# The tests of the part "slow", as GoogleTest filters. A test belongs here if it needs more than about 3 s of CPU time and cannot be
# shortened. What it tests should also have a short test in the default part. The exceptions are marked below.
set(ETCDLAB_SLOW_TESTS
    # Validation against measurements of real systems.
    */ReferenceFigures.* Import.PredictsWhatTheClientOfTheRealClusterMeasured Import.ComparesTheScenarioWithThePages
    Install.TheFitted* Install.Todays* OrdinaryMachines.DelayWatchesAlikeOverBothTransports */RepairOverTransport.TakesAsLong*/tcp
    # Statistics over many runs.
    *LeaderLossTrials.AreDistributed* *ElectionRtt.IsToldByThePage* *ElectionThreshold.* WatchLinks.ForetellsFalseElections*
    Outcomes.OfALeadershipThatFlaps*
    Crash.NothingAcknowledgedIsLostWhenAllMembersDieAtOnce Program.AdviseFindsTimers Program.FitFindsDelaysAndProxyCost
    SweepProgram.SensitivityFinds* SweepPlans.LeaderOrProxy* TopologySweep.TheProxyStopsPaying*
    # Further seeds and inputs of tests that run with their first ones by default.
    *RandomWorlds.*/1 *RandomWorlds.*/2 *RandomWorlds.*/3 *RandomWorlds.*/4 *RandomWorlds.*/5 *RandomWorlds.*/6 *RandomWorlds.*/7
    *RoughWorlds.*/0 *RoughWorlds.*/1 *RoughWorlds.*/3 Further/RandomNetworks.*
    PreVote/RandomTest.*/1 */PublishedTable.*/spreadsheet */PublishedTable.*/quotedbothdirections */PublishedTable.*/tenregions
    # Exhaustive checks.
    */Labs.FitEachStudent/* */Labs.*/06_disks */Labs.*/10_large_objects */Labs.Wrong*/15_backup LabClass.ThirtyStudentsInAnExam
    */Labs.WrongAnswers*/08_quorum */Labs.WrongAnswers*/12_five_cities */Labs.WrongAnswers*/14_clients_that_know
    Schema.AgreesWithTheReader* Workers.FiveThousand*
    Agreement.OneKeyWithAllOrders ScenarioFile.KeepsTheMeaningOfEveryBuiltInScenario EveryChange.OnEveryShippedScenario
    */Labs.Wrong*/13_overwritten_log Bytes.WalBytesPerPutEqualTheFormulaOnEveryMember Program.FitVariesRttsCountsSizesAndBandwidths
    # Long runs of features that also have short tests.
    LengthOfRun.InA* Loads.HaveACapacity* DescribedCluster.LosesItsNodes* Reviews.NoticeALoadThatIsNotServed*
    Reviews.DoNotCountAFailureAsSurvived* SoundProgram.ACapacityHoldsInALongerRun
    SweepProgram.ASweepBecomesAFigureForPrint SoundProgram.ImportKeepsTheRarestFsyncs Import.OfHostsIsFollowedByCommandsThatWork
    Program.AdviseForTheThesisLinks* Program.AdviseHasTheOutageOfKubernetes* ApiServer.AnIdleClusterAsks*
    */PublishedTable.*/threezones Invariance.AnObjectiveAboutAFailoverHas* Invariance.ACapacityUses* LengthOfRun.CoversASnapshot*
    LengthOfRun.WarmsUpBeforeAFault* ControlPlanes.ShowInAReview* Reviews.DoNotLetALostQuorum* Reviews.WaitForAProxy*
    Reviews.WaitForTheLongerLease* ControlRun.ThatFails*
    # Cases that have no short test yet, although their commands and faults do. The default part does not check them.
    SoundProgram.TimersDoNotTake* HealthChecks.MustConnect* ReportProgram.ShowsWhatWasMeasuredOfTheSame* Recovery.WatchesMissChanges*
    RunLadder.FollowsTheRequestsOfAnApiServer Fault.GracefulStopCutsOff* LargeCluster.RunsWithManyMembers*
    # Whole Helm installs beyond the first. The default part has no install during which the leader crashes.
    Install.SameWork* Install.ACrash* ReportProgram.ShowsTheThesis*)

# The tests of the part "studies", unless they are slow. Their commands simulate every leader, several seeds or a whole recovery.
# CI runs them.
set(ETCDLAB_STUDY_TESTS
    Reviews.* Verdicts.* Invariance.* LengthOfRun.* Overload.* ControlRun.* LeadersAndQuorums.* TopologySweep.* LabPlatform.*
    Program.Advi* Program.Compare* */PublishedTable.* SharedLine.Warns* Documentation.TheLoadBalancingTable*)

# What takes minutes under the sanitizers, and only does more of what other tests do.
set(ETCDLAB_TOO_SLOW_TO_SANITIZE
    *LeaderLossTrials.AreDistributed* *ElectionRtt.IsToldByThePage* *ElectionThreshold.* WatchLinks.ForetellsFalseElectionsWithPreVote
    *RandomWorlds.*/1 *RandomWorlds.*/2 *RandomWorlds.*/3 *RandomWorlds.*/4 *RandomWorlds.*/5 *RandomWorlds.*/6 *RandomWorlds.*/7
    *RoughWorlds.*/1 *RoughWorlds.*/2 *RoughWorlds.*/3 Further/RandomNetworks.*
    Schema.AgreesWithTheReader* ReportProgram.ShowsTheThesis* RealPrometheus.ServesTheThesis*
    *ReferenceFigures.* Figures.TheLinkBetweenTheFollowersChangesNothing Program.FitFindsDelaysAndProxyCost
    SweepProgram.SensitivityFinds* SweepPlans.LeaderOrProxy* Workers.FiveThousand* */Labs.*
    Documentation.WhatIsShownAsFilesWorks Loads.HaveACapacity*
    Reviews.DoNotCountAFailureAsSurvived* Program.AdviseForTheThesisLinks*
    Fault.GracefulStopCutsOff* Fault.GracefulStopThatDrains* Crash.NothingAcknowledgedIsLostWhenAllMembersDieAtOnce
    Install.SameWork* Install.ACrash* Install.TheFitted* Install.Todays* Slurm.* Installed.*)
