// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/advice/shell-commands.h"

#include "analysis/output/text.h"
#include "analysis/report/advice/verdicts.h"
#include "model/base/contains.h"

#include <string_view>

namespace etcdlab::report
{

namespace
{

// Paths and phases are those of kubeadm 1.34. It reads v1beta4 since 1.31.
constexpr const char* KUBEADM_CLUSTER = R"(cat > cluster.yaml <<EOF
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: api.example.com:6443
)";

constexpr const char* KUBEADM_EXTERNAL = R"(etcd:
  external:
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
    endpoints:
)";

constexpr const char* KUBEADM_JOIN = R"(kubeadm join api.example.com:6443 --control-plane \
  --token "$TOKEN" --certificate-key "$KEY" \
  --discovery-token-ca-cert-hash "$HASH")";

constexpr const char* KUBEADM_CERTIFY = R"(certify() {
mkdir -p $1/etcd
cp /etc/kubernetes/pki/etcd/ca.* $1/etcd
cat > $1.yaml <<EOF
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: $1}
localAPIEndpoint: {advertiseAddress: $2}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
certificatesDir: $PWD/$1
EOF
kubeadm init phase certs etcd-server --config $1.yaml
kubeadm init phase certs etcd-peer --config $1.yaml
rm $1/etcd/ca.key
})";

// ForMachine replaces % with a machine's number. Steps that depend on each other are joined with &&,
// because `set -e` would end the shell that they are pasted into.
constexpr const char* ETCD_ADD_LEARNER = R"(ADDED=$(etcdctl member add e% --learner \
  --peer-urls=https://$E%:2380) &&
echo "$ADDED" | grep ^ETCD_INITIAL_CLUSTER= |
  cut -d'"' -f2 > e%/etcd/members &&)";

constexpr const char* ETCD_PROMOTE = R"(etcdctl member promote $(etcdctl member list |
  grep -F https://$E%:2380 | cut -d, -f1))";

constexpr const char* ETCD_COPY_FILES = "\nscp -r e%/etcd root@$E%:/etc/";

constexpr const char* ETCD_START = R"sh(etcd --name=e% --data-dir=/var/lib/etcd \
  --listen-peer-urls=https://$E%:2380 \
  --initial-advertise-peer-urls=https://$E%:2380 \
  --listen-client-urls=https://$E%:2379 \
  --advertise-client-urls=https://$E%:2379 \
  --client-cert-auth --peer-client-cert-auth \
  --trusted-ca-file=/etc/etcd/ca.crt \
  --cert-file=/etc/etcd/server.crt \
  --key-file=/etc/etcd/server.key \
  --peer-trusted-ca-file=/etc/etcd/ca.crt \
  --peer-cert-file=/etc/etcd/peer.crt \
  --peer-key-file=/etc/etcd/peer.key \
  --initial-cluster="$(cat /etc/etcd/members)" \
  --initial-cluster-state=)sh";

constexpr const char* ETCDCTL_AT_MASTER = R"(export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
export ETCDCTL_CERT=/etc/kubernetes/pki/apiserver-etcd-client.crt
export ETCDCTL_KEY=/etc/kubernetes/pki/apiserver-etcd-client.key
)";

constexpr const char* ETCDCTL_AT_MEMBER = R"(export ETCDCTL_CACERT=/etc/etcd/ca.crt
export ETCDCTL_CERT=/etc/etcd/server.crt
export ETCDCTL_KEY=/etc/etcd/server.key
export ETCDCTL_ENDPOINTS=https://$E%:2379
)";

constexpr const char* NAME_FROM_MANIFEST = R"(flag() {
  sed -n "s/^ *- --$1=//p" /etc/kubernetes/manifests/etcd.yaml
}
NAME=$(flag name) PEER=$(flag initial-advertise-peer-urls)
)";

// etcd's op-guide/recovery.md. The cluster ID follows from the peer URLs and the token.
constexpr const char* ETCD_RESTORE = R"(etcdctl snapshot save survivor.db &&
etcdutl snapshot restore survivor.db \
  --data-dir=/var/lib/etcd-restored --name=$NAME \
  --initial-cluster=$NAME=$PEER \
  --initial-advertise-peer-urls=$PEER \
  --initial-cluster-token=restored-$(date +%s) \
  --bump-revision=1000000000 --mark-compacted)";

// /var/lib/etcd itself is often a mount point.
constexpr const char* ETCD_SWAP_DATA = R"(ls -d /var/lib/etcd-restored/member &&
mv -T /var/lib/etcd/member /var/lib/etcd-before &&
mv /var/lib/etcd-restored/member /var/lib/etcd/)";

/// k3s, pkg/etcd/etcd.go. Its heartbeat interval is a tenth of this.
constexpr Duration K3S_ELECTION_TIMEOUT = std::chrono::seconds(5);

/// One line. It has nothing that a shell would run: zsh takes pasted comments for commands.
std::string
ShellComment(std::string text)
{
    constexpr std::string_view ACTIVE = "$`\\\"';&|<>!()\x7f";
    std::erase_if(text, [&](char c) {
        return static_cast<unsigned char>(c) < ' ' || ACTIVE.find(c) != ACTIVE.npos;
    });
    return "# " + text + "\n";
}

std::string
ForMachine(const ShellBlocks::Machine& machine, std::string lines)
{
    for (auto at = lines.find('%'); at != lines.npos; at = lines.find('%', at))
    {
        lines.replace(at, 1, machine.number);
    }
    return lines;
}

std::string
OnMachine(const ShellBlocks::Machine& machine, const std::string& more)
{
    return ShellComment(fmt::format("on e{} at {}{}", machine.number, machine.site, more));
}

std::string
EtcdctlOn(const ShellBlocks::Machine& machine)
{
    return machine.master ? ETCDCTL_AT_MASTER : ForMachine(machine, ETCDCTL_AT_MEMBER);
}

/// Replaces the data of a running member with its own snapshot, as a cluster of one member.
ShellBlocks::Blocks
RestoreOn(const ShellBlocks::Machine& machine, const std::string& condition)
{
    const auto begin = OnMachine(machine, condition) + EtcdctlOn(machine);
    if (!machine.master)
    {
        return {begin + ForMachine(machine, "NAME=e% PEER=https://$E%:2380\n") + ETCD_RESTORE,
                OnMachine(machine, ", after that restore: stop etcd, run this, start etcd") +
                    ETCD_SWAP_DATA};
    }
    return {begin + NAME_FROM_MANIFEST + ETCD_RESTORE +
                " &&\nmv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/",
            OnMachine(machine, ", after that restore, once the kubelet has stopped etcd") +
                ETCD_SWAP_DATA + " &&\nmv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/"};
}

/// What to know before setting these timers with kubeadm or k3s.
std::string
TimerCaveats(Duration election)
{
    std::string text = "On a running kubeadm cluster, change both etcd.yaml on each node and the "
                       "ConfigMap kubeadm-config, from which kubeadm upgrade rewrites that file.";
    if (election < K3S_ELECTION_TIMEOUT)
    {
        text += " k3s defaults to 500 and 5000 ms, so its line shortens the election timeout: "
                "failover is faster, but a slow disk causes spurious elections sooner.";
    }
    return text;
}

CommandRecipe
BuildTopic(const ShellBlocks& blocks)
{
    const std::string how =
        blocks.IsStacked()
            ? "Each control-plane node runs an etcd member, which its API server uses. " +
                  std::string(KUBEADM_ETCD_REMARK)
            : "etcd runs on separate machines, and each API server uses all members. kubeadm "
              "1.34.3 requires etcd 3.5.24 or later, which Debian 12 and 13 do not package. The "
              "certificates of the members and the API servers' etcd client certificate expire "
              "after 365 days. Replace them yourself before then: with external etcd, kubeadm "
              "certs check-expiration does not list them, and kubeadm certs renew all skips them.";
    return {"build",
            "Build the cluster",
            how +
                " You need kubeadm 1.31 or later. Replace api.example.com with a name that reaches "
                "all control-plane nodes.",
            blocks.Build()};
}

CommandRecipe
WitnessTopic(const ShellBlocks& blocks)
{
    return {"witness",
            "Add a member without an API server",
            "It runs only etcd, in the same version as the control-plane nodes. kubeadm does not "
            "upgrade it or renew its certificates, which expire after 365 days. Add it after all "
            "control-plane nodes have joined. It joins as a learner, so a mistake cannot cost the "
            "cluster its quorum. Leave it out of the API servers' --etcd-servers, or writes will "
            "go through it.",
            blocks.AddWitnesses()};
}

CommandRecipe
TimersTopic(const study::TimerFacts& timers)
{
    const auto typed = TimerFlagsOf(timers.heartbeat, timers.election);
    const auto way = LongestPathText(timers);
    const auto why = AreDefaults(timers)
                         ? "etcd's defaults, which kubeadm keeps, suit " + way + ". "
                         : "The values follow from the longest path, which has " + way +
                               ": one RTT for the heartbeat interval, ten for the election "
                               "timeout. All members need the same values. ";
    return {"timers",
            "Set the heartbeat interval and election timeout",
            why + TimerCaveats(timers.election),
            {"# flags of etcd\n" + typed.etcd, "# config.yaml of k3s or rke2\n" + typed.k3s}};
}

CommandRecipe
LeaderTopic(const study::Choice& choice, const ShellBlocks& blocks)
{
    const auto& best = choice.FastestLeader();
    const bool matters = study::GainOfMoving(choice) > 0;
    return {"leader",
            "Choose the leader",
            matters ? fmt::format("etcd can elect any member, and a restart can change the leader. "
                                  "{} is best, with a latency of {} "
                                  "instead of up to {}.",
                                  best.leader,
                                  output::LatencyText(best.mean),
                                  output::LatencyText(choice.SlowestLeader().mean))
                    : "Transfer leadership before you restart the leader.",
            blocks.MoveLeader(matters ? best.leader : "")};
}

CommandRecipe
RecoveryTopic(const study::Choice& choice,
              const study::LossFigures& loss,
              const ShellBlocks& blocks)
{
    return {"way-out",
            "Recover from the loss of " + loss.site,
            RecoveryAdvice(choice, loss) +
                " These commands restore a snapshot of the running survivor with a revision bump, "
                "as etcd recommends for Kubernetes. etcd strongly discourages --force-new-cluster. "
                "You need etcdutl 3.5.10 or later. Stop all other members before you restore: none "
                "may restart with its old data. Afterwards, restart the API servers, and add new "
                "members.",
            blocks.RestoreSurvivor(loss.site)};
}

} // namespace

// kubeadm: cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go, LocalEtcd. k3s: its manual, "k3s server".
TimerFlags
TimerFlagsOf(Duration heartbeat, Duration election)
{
    const auto ticks = TrimmedNumber(Milliseconds(heartbeat), 0);
    const auto timeout = TrimmedNumber(Milliseconds(election), 0);
    return {fmt::format("--heartbeat-interval={} --election-timeout={}", ticks, timeout),
            "etcd: {local: {extraArgs: [{name: heartbeat-interval, value: \"" + ticks +
                "\"}, {name: election-timeout, value: \"" + timeout + "\"}]}}",
            fmt::format("etcd-arg: [heartbeat-interval={}, election-timeout={}]", ticks, timeout)};
}

// etcdctl 3.4.23 refuses --endpoints where ETCDCTL_ENDPOINTS is set, so the variable suits everyone.
std::string
ShellCommandsText(Duration heartbeat, Duration election, const std::string& leader)
{
    const auto timers = TimerFlagsOf(heartbeat, election);
    return "To set these values on every member:\n    etcd       " + timers.etcd +
           "\n    kubeadm    " + timers.kubeadm + "\n    k3s, rke2  " + timers.k3s + "\n" +
           TimerCaveats(election) + "\n" +
           (leader.empty() ? "To transfer leadership before you restart the leader"
                           : "To transfer leadership to " + leader) +
           ", take the leader's ENDPOINT and the other member's ID from the first command:\n"
           "    etcdctl endpoint status --cluster --write-out=table\n"
           "    ETCDCTL_ENDPOINTS=ENDPOINT etcdctl move-leader ID\n";
}

ShellBlocks::ShellBlocks(const study::Choice& choice)
    : m_timers(choice.timers)
{
    int number = 0;
    for (const auto& site : choice.sites)
    {
        for (const auto& member : site.members)
        {
            const bool master = Contains(site.apiServers, member);
            (master ? m_masters : m_others)
                .push_back({std::to_string(++number), site.name, master});
        }
        m_apiSites.insert(m_apiSites.end(), site.apiServers.size(), site.name);
    }
    m_atFirstMaster = ShellComment("on the first control-plane node" +
                                   (m_apiSites.empty() ? "" : ", at " + m_apiSites[0]));
}

bool
ShellBlocks::IsStacked() const
{
    return !m_masters.empty();
}

ShellBlocks::Blocks
ShellBlocks::Build() const
{
    const auto timers = TimerFlagsOf(m_timers.heartbeat, m_timers.election).kubeadm + "\n";
    auto blocks = IsStacked() ? Blocks{Init(AreDefaults(m_timers) ? "" : timers)} : BuildExternal();
    std::string sites;
    for (std::size_t i = 1; i < m_apiSites.size(); ++i)
    {
        sites += ", at " + m_apiSites[i];
    }
    if (m_apiSites.size() != 1)
    {
        blocks.push_back(ShellComment("on each other control-plane node" + sites) +
                         "# kubeadm init has printed TOKEN, KEY and HASH\n" + KUBEADM_JOIN);
    }
    return blocks;
}

ShellBlocks::Blocks
ShellBlocks::BuildExternal() const
{
    const auto members = output::Join(m_others, ",", [](const Machine& machine) {
        return ForMachine(machine, "e%=https://$E%:2380");
    });
    std::string copies;
    std::string endpoints;
    for (const auto& machine : m_others)
    {
        copies +=
            ForMachine(machine, std::string("\necho $MEMBERS > e%/etcd/members") + ETCD_COPY_FILES);
        endpoints += ForMachine(machine, "    - https://$E%:2379\n");
    }
    Blocks blocks = {Addresses(),
                     fmt::format("{}kubeadm init phase certs etcd-ca\n"
                                 "kubeadm init phase certs apiserver-etcd-client\n{}\nMEMBERS={}{}",
                                 m_atFirstMaster,
                                 Certificates(),
                                 members,
                                 copies)};
    for (const auto& machine : m_others)
    {
        blocks.push_back(OnMachine(machine, ", as a service") + Start(machine));
    }
    blocks.push_back(Init(KUBEADM_EXTERNAL + endpoints));
    return blocks;
}

ShellBlocks::Blocks
ShellBlocks::AddWitnesses() const
{
    if (!IsStacked() || m_others.empty())
    {
        return {};
    }
    Blocks blocks = {Addresses(), m_atFirstMaster + Certificates()};
    for (const auto& machine : m_others)
    {
        blocks.push_back(m_atFirstMaster + ETCDCTL_AT_MASTER +
                         ForMachine(machine, std::string(ETCD_ADD_LEARNER) + ETCD_COPY_FILES));
        blocks.push_back(OnMachine(machine, ", as a service") + Start(machine));
        blocks.push_back(m_atFirstMaster + "# repeat this until the learner has caught up\n" +
                         ETCDCTL_AT_MASTER + ForMachine(machine, ETCD_PROMOTE));
    }
    return blocks;
}

ShellBlocks::Blocks
ShellBlocks::MoveLeader(const std::string& site) const
{
    return {m_atFirstMaster + ETCDCTL_AT_MASTER +
                (IsStacked() ? "" : "export ETCDCTL_ENDPOINTS=https://$E1:2379\n") +
                "etcdctl endpoint status --cluster --write-out=table",
            ShellComment("from that table: the ENDPOINT of the leader, the ID of " +
                         (site.empty() ? "another member" : "a member at " + site)) +
                "ETCDCTL_ENDPOINTS=$ENDPOINT etcdctl move-leader $ID"};
}

ShellBlocks::Blocks
ShellBlocks::RestoreSurvivor(const std::string& lost) const
{
    auto left = m_masters;
    left.insert(left.end(), m_others.begin(), m_others.end());
    std::erase_if(left, [&](const auto& machine) { return machine.site == lost; });
    if (left.size() == 1)
    {
        return RestoreOn(left.front(), "");
    }
    Blocks blocks;
    for (const auto& machine : left)
    {
        blocks.push_back(OnMachine(machine, ": note its RAFT INDEX") + EtcdctlOn(machine) +
                         "etcdctl endpoint status --write-out=table");
    }
    for (const auto& machine : left)
    {
        const auto steps =
            RestoreOn(machine, ", only if it is the first with the highest RAFT INDEX");
        blocks.insert(blocks.end(), steps.begin(), steps.end());
    }
    return blocks;
}

std::string
ShellBlocks::Addresses() const
{
    std::string block = "# on every machine, with your addresses";
    for (const auto& machine : m_others) // RFC 5737 keeps these addresses for examples
    {
        block += "\n" + ShellComment(machine.site) + ForMachine(machine, "E%=192.0.2.%");
    }
    return block;
}

std::string
ShellBlocks::Certificates() const
{
    std::string lines = KUBEADM_CERTIFY;
    for (const auto& machine : m_others)
    {
        lines += ForMachine(machine, "\ncertify e% $E%");
    }
    return lines;
}

std::string
ShellBlocks::Start(const Machine& machine) const
{
    return ForMachine(machine, ETCD_START) + (IsStacked() ? "existing" : "new") + " \\\n  " +
           TimerFlagsOf(m_timers.heartbeat, m_timers.election).etcd;
}

std::string
ShellBlocks::Init(const std::string& etcd) const
{
    return m_atFirstMaster + KUBEADM_CLUSTER + etcd +
           "EOF\nkubeadm init --config cluster.yaml --upload-certs";
}

std::vector<CommandRecipe>
CommandRecipes(const study::Choice& choice, const study::AdviceQuestion& question)
{
    if (question.sites == 0)
    {
        return {TimersTopic(choice.timers)};
    }
    const ShellBlocks blocks(choice);
    std::vector<CommandRecipe> things = {BuildTopic(blocks), WitnessTopic(blocks)};
    if (!choice.timers.between.empty())
    {
        things.push_back(TimersTopic(choice.timers));
        things.push_back(LeaderTopic(choice, blocks));
    }
    for (const auto& loss : choice.losses)
    {
        if (loss.takesQuorum)
        {
            things.push_back(RecoveryTopic(choice, loss, blocks));
        }
    }
    std::erase_if(things, [](const auto& thing) { return thing.lines.empty(); });
    return things;
}

} // namespace etcdlab::report
