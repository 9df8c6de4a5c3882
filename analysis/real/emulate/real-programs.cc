// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-programs.h"

#include "analysis/output/text.h"
#include "analysis/process/subprocess.h"
#include "helper/scenario/modelled-versions.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/regular-expression.h"
#include "model/etcd/store/retention.h"
#include "model/workload/workload.h"

#include <set>

namespace etcdlab::real
{

namespace
{

/// What a program prints for --version; empty if it is missing or fails.
std::string
VersionOutput(const std::string& program)
{
    try
    {
        const auto result = RunProgram({program, "--version"}, {.log = "/dev/null"});
        return result.status == 0 ? result.output : "";
    }
    catch (const ProgramNotStarted&)
    {
        return "";
    }
}

std::string
FindClient()
{
    const auto own = std::filesystem::read_symlink("/proc/self/exe").parent_path();
    for (const auto& program :
         {own / "etcdlab-client",                                       // the build
          ShippedDirectory() / "../../libexec/etcdlab/etcdlab-client"}) // installed
    {
        if (std::filesystem::exists(program))
        {
            return program.string();
        }
    }
    throw RunError("this build of etcdlab has no gRPC, which its client for real etcd needs: in a "
                   "clone on Debian 12 or newer, run `scenarios/setup.sh --emulation` and rebuild");
}

void
FindKubernetes(const std::string& apiServer, RealPrograms& programs)
{
    static const RegularExpression version(R"(Kubernetes v(\d+\.\d+\.\d+\S*))");
    const auto text = VersionOutput(apiServer);
    const auto found = version.Search(text);
    if (!found)
    {
        throw InputError("--kube-apiserver",
                         "expected the program kube-apiserver, found " +
                             (text.empty()
                                  ? "no program \"" + apiServer +
                                        "\"; conda-forge's package kubernetes-server provides it"
                                  : "\"" + text.substr(0, text.find('\n')) + "\""));
    }
    programs.apiServer = apiServer;
    programs.kubernetes = found->at(1);
    const auto directory = std::filesystem::path(apiServer).parent_path();
    const std::string manager = directory / "kube-controller-manager";
    const std::string scheduler = directory / "kube-scheduler";
    if (!VersionOutput(manager).empty() && !VersionOutput(scheduler).empty())
    {
        programs.components = {manager, scheduler};
    }
}

void
AddKubernetes(const std::string& file,
              std::vector<std::string>& settings,
              const RealPrograms& programs,
              const Warn& warn)
{
    if (!ReadScenarioFile(file).kubernetes)
    {
        settings.insert(
            settings.begin(),
            R"(kubernetes={"nodes": 0, "settle": "20s", "duration": "0s", "profile": "every-verb"})");
    }
    const auto modelled = ModelledKubernetes(programs.kubernetes).value_or(ModelledVersion());
    if (!modelled.note.empty())
    {
        warn(modelled.note);
    }
    if (programs.components.empty())
    {
        settings.emplace_back("kubernetes.components=false");
    }
    // No kubelet probes the API server, and all controllers have one token.
    settings.insert(settings.end(),
                    {"kubernetes.version=" + modelled.name,
                     "kubernetes.api_server.readyz_interval=0s",
                     "kubernetes.api_server.livez_interval=0s",
                     "kubernetes.service_account_credentials=false"});
}

} // namespace

RealPrograms
FindPrograms(const std::string& etcd, const std::string& apiServer)
{
    RealPrograms programs;
    programs.client = FindClient(); // first: without it, no etcd helps
    if (!etcd.empty())
    {
        programs.etcd = etcd;
        if (const auto beside = std::filesystem::path(etcd).parent_path() / "etcdctl";
            std::filesystem::exists(beside))
        {
            programs.etcdctl = beside.string();
        }
    }
    static const RegularExpression version("etcd Version: (\\d+\\.\\d+)(\\.\\d+\\S*)");
    const auto text = VersionOutput(programs.etcd);
    const auto found = version.Search(text);
    if (!found)
    {
        throw InputError("--etcd",
                         "expected etcd 3.4 to 3.7, found " +
                             (text.empty()
                                  ? "no program \"" + programs.etcd +
                                        "\"; install etcd with `scenarios/setup.sh --emulation`"
                                  : "\"" + text.substr(0, text.find('\n')) + "\""));
    }
    programs.version = found->at(1) + found->at(2);
    const auto names = VersionNames(ETCD_VERSIONS);
    if (!Contains(names, found->at(1)))
    {
        throw InputError("--etcd", Mismatch("etcd 3.4 to 3.7", programs.version));
    }
    if (!apiServer.empty())
    {
        FindKubernetes(apiServer, programs);
    }
    return programs;
}

MemberFlags
FlagsOf(const MemberConfig& config)
{
    const auto ms = [](Duration time) {
        return std::to_string(time / std::chrono::milliseconds(1));
    };
    const auto ns = [](Duration time) { return std::to_string(time.count()) + "ns"; };
    const auto truth = [](bool value) { return std::string(value ? "true" : "false"); };
    const auto quota = config.quotaBackendBytes.bytes;
    // etcd reads fewer spellings of a duration than scenarios do.
    const Retention kept(config.autoCompactionMode, config.autoCompactionRetention);
    const auto retention = kept.time > Duration{0} ? ns(kept.time) : std::to_string(kept.revisions);
    MemberFlags result;
    result.flags = {"--heartbeat-interval=" + ms(config.heartbeatInterval),
                    "--election-timeout=" + ms(config.electionTimeout),
                    "--pre-vote=" + truth(config.PreVote()),
                    "--snapshot-count=" + std::to_string(config.SnapshotCount()),
                    "--quota-backend-bytes=" + (quota == 0 ? "-1" : std::to_string(quota)),
                    "--auto-compaction-mode=" + config.autoCompactionMode,
                    "--auto-compaction-retention=" + retention,
                    "--strict-reconfig-check=" + truth(config.strictReconfigCheck),
                    "--backend-batch-interval=" + ns(config.backend.batchInterval),
                    "--backend-batch-limit=" + std::to_string(config.backend.batchLimit)};
    const auto add = [&](const char* setting, std::string_view flag, const std::string& value) {
        flag.empty() ? result.without.emplace_back(setting)
                     : result.flags.emplace_back(std::string(flag) + "=" + value);
    };
    const MemberConfig usual;
    if (config.snapshotCatchUpEntries != usual.snapshotCatchUpEntries)
    {
        add("snapshot_catchup_entries",
            config.Version().catchUpFlag,
            std::to_string(config.snapshotCatchUpEntries));
    }
    if (config.watchProgressNotifyInterval != usual.watchProgressNotifyInterval)
    {
        add("watch_progress_notify_interval",
            config.Version().progressFlag,
            ns(config.watchProgressNotifyInterval));
    }
    return result;
}

Scenario
ReadForPrograms(const std::string& file,
                std::vector<std::string> settings,
                const RealPrograms& programs,
                const Warn& warn)
{
    if (!programs.apiServer.empty())
    {
        AddKubernetes(file, settings, programs, warn);
    }
    const auto asked = ReadScenarioFile(file, settings).member.version;
    const auto version = NearestEtcdVersion(programs.version).value_or(asked);
    if (asked != version && asked != FindEtcdVersion(version).name)
    {
        warn(fmt::format("the scenario specifies etcd {}, but this machine has {}; use --etcd to "
                         "choose another binary",
                         asked,
                         programs.version));
    }
    settings.push_back("member.version=" + version);
    auto scenario = ReadScenarioFile(file, settings);
    // New members have no keys. That matters only to a load that reads some.
    const auto operations = MixedOperations(scenario.workload);
    scenario.workload.startsEmpty =
        Contains(operations, "linearizable_range") || Contains(operations, "serializable_range");
    std::set<std::string> without;
    for (auto& [name, member] : scenario.memberOverrides)
    {
        member.version = version;
    }
    for (const auto& name : scenario.AllMembers())
    {
        const auto own = FlagsOf(scenario.Member(name)).without;
        without.insert(own.begin(), own.end());
    }
    for (const auto& setting : without)
    {
        warn(
            fmt::format("etcd {} has no flag for member.{}, so the real members keep their default",
                        programs.version,
                        setting));
    }
    return scenario;
}

} // namespace etcdlab::real
