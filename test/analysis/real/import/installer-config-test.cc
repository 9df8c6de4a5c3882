// SPDX-License-Identifier: GPL-2.0-only
// The files of Talos, kops, Cluster API and etcd's Helm chart, and inputs that state no topology.
#include "analysis/real/import/imported-cluster.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/real/import/pages.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

ClusterEvidence
InstallerEvidence(const std::string& file)
{
    return EvidenceInFiles({ETCDLAB_SOURCE_DIR "/test/analysis/real/import/installers/" + file});
}

/// Expects a valid scenario with exactly these keys, besides its description and its default link.
void
ExpectImported(const ClusterEvidence& evidence, const std::string& expected)
{
    const auto text = ImportCluster(evidence, "c.json").scenario.dump();
    EXPECT_NO_THROW(ReadScenarioText(text, "c.json"));
    auto scenario = nlohmann::json::parse(text);
    scenario.erase("description");
    scenario.erase("default_link");
    EXPECT_EQ(scenario.dump(), nlohmann::json::parse(expected).dump());
}

bool
ReportsSkipped(const ClusterEvidence& evidence, const std::string& part)
{
    return std::ranges::any_of(evidence.inputs.at(0).skipped, [&part](const std::string& text) {
        return text.find(part) != text.npos;
    });
}

TEST(InstallerFiles, TalhelperListsTheControlPlaneNodes)
{
    const auto evidence = InstallerEvidence("talos.yaml");
    ExpectImported(evidence, R"({"distribution": "talos", "kubernetes": {"version": "1.34"},
        "topology": {"type": "stacked", "members": ["ash", "elm", "fir", "oak", "yew"]},
        "member": {"heartbeat_interval": "250ms", "election_timeout": "2.5s"}})");
    EXPECT_FALSE(evidence.isTopologyAssumed);
    EXPECT_TRUE(ReportsSkipped(evidence, "virtual IP"));
}

TEST(InstallerFiles, AnEntryOfTalhelperMayBeSeveralMachines)
{
    const auto evidence = InstallerEvidence("talhelper-group.yaml");
    ExpectImported(evidence, R"({"distribution": "talos", "kubernetes": {"version": "1.36"},
        "topology": {"type": "stacked", "members": ["192.0.2.1", "192.0.2.2", "192.0.2.3"]},
        "member": {"election_timeout": "3s"}})");
    EXPECT_TRUE(
        ReportsSkipped(evidence, "controlPlane.patches.1, kubernetesVersion, nodes.worker"));
}

TEST(InstallerFiles, AnInvalidPatchIsReportedAsNotRead)
{
    for (const std::string patch : {"[{path: cluster}]", "[{op: add}]", "[1]", "{a: [", "[]"})
    {
        const auto evidence =
            EvidenceIn("nodes: [{hostname: a, controlPlane: true}]\npatches: ['" + patch + "']\n");
        EXPECT_TRUE(ReportsSkipped(evidence, "not read: patches")) << patch;
    }
}

TEST(InstallerFiles, ATalosMachineStatesNoTopology)
{
    const auto evidence = InstallerEvidence("talos-machine.yaml");
    ExpectImported(evidence, R"({"distribution": "talos",
        "kubernetes": {"version": "1.33", "node_controller": {"grace_period": "20s"}},
        "topology": {"type": "stacked", "members": ["e1", "e2", "e3"]},
        "member": {"version": "3.6.4", "heartbeat_interval": "500ms", "election_timeout": "5s"}})");
    EXPECT_TRUE(evidence.isTopologyAssumed);
    EXPECT_TRUE(ReportsSkipped(evidence, "cluster.inlineManifests"));
    EXPECT_FALSE(ReportsSkipped(evidence, "virtual IP"));
}

TEST(InstallerFiles, KopsGivesItsMainCluster)
{
    const auto evidence = InstallerEvidence("kops.yaml");
    ExpectImported(evidence, R"({
        "kubernetes": {"version": "1.33", "node_controller": {"grace_period": "30s"}},
        "topology": {"type": "stacked",
                     "members": ["control-plane-a", "control-plane-b", "control-plane-c"]},
        "member": {"version": "3.5.21", "heartbeat_interval": "200ms", "election_timeout": "2s"}})");
    EXPECT_TRUE(ReportsSkipped(evidence, "spec.etcdClusters.events"));
    EXPECT_TRUE(ReportsSkipped(evidence, "InstanceGroup"));
    ExpectImported(InstallerEvidence("kops-single.yaml"), R"({"kubernetes": {"version": "1.35"},
        "topology": {"type": "stacked", "members": ["solo"]}})");
}

TEST(InstallerFiles, ClusterApiGivesItsControlPlane)
{
    const auto evidence = InstallerEvidence("cluster-api.yaml");
    ExpectImported(evidence, R"({"distribution": "kubeadm", "kubernetes": {"version": "1.34"},
        "topology": {"type": "stacked", "members": ["e1", "e2", "e3", "e4", "e5"]}})");
    EXPECT_TRUE(ReportsSkipped(evidence, "virtual IP"));
    ExpectImported(InstallerEvidence("cluster-api-workers.yaml"), R"({
        "distribution": "kubeadm", "kubernetes": {"version": "1.33"},
        "topology": {"type": "stacked", "members": ["e1", "e2", "e3"]},
        "member": {"version": "3.5.24", "heartbeat_interval": "150ms", "election_timeout": "1.5s"}})");
}

TEST(InstallerFiles, ReplicasAreNotTheMembersOfAnExternalEtcd)
{
    const auto evidence = EvidenceIn("kind: KubeadmControlPlane\nspec:\n  replicas: 5\n"
                                     "  kubeadmConfigSpec: {clusterConfiguration: {etcd: "
                                     "{external: {endpoints: ['https://db:2379']}}}}\n");
    ExpectImported(evidence, R"({"distribution": "kubeadm", "kubernetes": {"version": "1.36"},
        "topology": {"type": "external", "members": ["db"]}})");
    EXPECT_TRUE(ReportsSkipped(evidence, "spec.replicas"));
}

TEST(InstallerFiles, TheHelmChartHasNoKubernetes)
{
    ExpectImported(InstallerEvidence("helm-values.yaml"), R"({
        "topology": {"members": ["e1", "e2", "e3", "e4", "e5"]},
        "member": {"version": "3.5.21", "heartbeat_interval": "300ms", "election_timeout": "3s"}})");
    ExpectImported(InstallerEvidence("helm-overrides.yaml"), R"({
        "topology": {"members": ["e1", "e2", "e3"]},
        "member": {"heartbeat_interval": "200ms", "election_timeout": "4s",
                   "auto_compaction_mode": "periodic", "auto_compaction_retention": "10m"}})");
}

TEST(InstallerFiles, AKubesprayInventoryIsRefusedWithAdvice)
{
    const auto message = WhatIsThrown<InputError>([] { InstallerEvidence("kubespray.ini"); });
    for (const char* part : {"topology.members", "topology.api_servers", "250ms", "5s"})
    {
        EXPECT_NE(message.find(part), message.npos) << message;
    }
}

TEST(ImportedTopology, IsAssumedUnlessAnInputStatesIt)
{
    for (const char* text : {"etcd --election-timeout=2500",
                             "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration",
                             "kind: KubeadmControlPlane\nspec:\n  replicas: ${COUNT}",
                             "kind: KubeadmControlPlane\nspec:\n  replicas: 0",
                             "replicaCount: 5\nelection-timeout: 2500"})
    {
        EXPECT_TRUE(EvidenceIn(text).isTopologyAssumed) << text;
    }
    EXPECT_FALSE(EvidenceIn("--initial-cluster=a=http://h:1,b=http://h:2").isTopologyAssumed);
    EXPECT_FALSE(EvidenceIn("```yaml\nkind: KubeadmControlPlane\nspec: {replicas: 5}\n```\n")
                     .isTopologyAssumed);
    EXPECT_FALSE(EvidenceInFiles(PagesIn("tls-20ms", "m")).isTopologyAssumed);
}

} // namespace
} // namespace etcdlab::real
