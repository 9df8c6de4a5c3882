// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/further-flags.h"

#include "analysis/output/text.h"
#include "model/base/contains.h"
#include "model/base/unit-words.h"
#include "model/base/versions.h"

#include <array>

namespace etcdlab::real
{

namespace
{

struct DistributionSign
{
    scan::Text start; //!< Of a word, or with `anywhere` a part of it.
    const char* distribution;
    bool anywhere = false;
};

/// From the least to the most specific. RKE2 shares most of its keys with k3s (rke2, pkg/cli/cmds/server.go).
constexpr auto DISTRIBUTION_SIGNS =
    std::to_array<DistributionSign>({{"etcd-arg", "k3s"},
                                     {"tls-san", "k3s"},
                                     {"kube-apiserver-arg", "k3s"},
                                     {"kube-controller-manager-arg", "k3s"},
                                     {"write-kubeconfig", "k3s"},
                                     {"kubeadm.k", "kubeadm"},
                                     {"kubeadmconfig", "kubeadm"}, // Cluster API
                                     {"cluster-init", "k3s"},
                                     {"k3s", "k3s", true},
                                     {"enable-servicelb", "rke2"},
                                     {"control-plane-resource-", "rke2"},
                                     {":9345", "rke2", true},
                                     {"rke2", "rke2", true},
                                     {"openshift", "openshift", true}});

enum class FlagType
{
    TEXT,
    DURATION, //!< As Go writes it.
    SECONDS,
    RATE,
    COUNT
};

struct FurtherFlag
{
    scan::Text key; //!< As in FlagWord, so without "etcd-".
    const char* pointer;
    FlagType type = FlagType::DURATION;
    bool zeroIsDefault = false; //!< Whether the program takes 0 to mean its default.
};

constexpr auto FURTHER_FLAGS = std::to_array<FurtherFlag>(
    {{"auto-compaction-mode", "/member/auto_compaction_mode", FlagType::TEXT},
     {"auto-compaction-retention", "/member/auto_compaction_retention", FlagType::TEXT},
     {"snapshot-catchup-entries", "/member/snapshot_catchup_entries", FlagType::COUNT, true},
     {"watch-progress-notify-interval",
      "/member/watch_progress_notify_interval",
      FlagType::DURATION,
      true},
     {"leader-elect-lease-duration", "/kubernetes/leader_election/lease_duration"},
     {"leader-elect-renew-deadline", "/kubernetes/leader_election/renew_deadline"},
     {"leader-elect-retry-period", "/kubernetes/leader_election/retry_period"},
     {"node-monitor-grace-period", "/kubernetes/node_controller/grace_period"},
     {"node-eviction-rate", "/kubernetes/node_controller/eviction_rate", FlagType::RATE},
     {"default-unreachable-toleration-seconds",
      "/kubernetes/node_controller/toleration",
      FlagType::SECONDS},
     {"readycheck-timeout", "/kubernetes/api_server/etcd_check_timeout"},
     {"compaction-interval", "/kubernetes/api_server/compaction_interval"},
     {"shutdown-delay-duration", "/kubernetes/api_server/shutdown_delay"},
     {"event-ttl", "/kubernetes/api_server/event_ttl"}});

/// Null for a variable, or anything else that is not of this type.
nlohmann::json
ValueOfType(scan::Text text, FlagType type)
try
{
    std::string word(text);
    if (word.empty() || word.size() > 12 || word.find_first_of("$:_-<") != word.npos ||
        (type != FlagType::TEXT && !scan::NumberIn(text)))
    {
        return {};
    }
    switch (type)
    {
    case FlagType::DURATION:
        return Format(ParseDuration(word == "0" ? "0s" : word));
    case FlagType::SECONDS:
        return Format(ParseDuration(word + "s"));
    case FlagType::RATE:
        return word + "/s";
    case FlagType::COUNT:
        return std::stoull(word);
    default:
        return word;
    }
}
catch (const std::invalid_argument&)
{
    return {};
}

/// Whether a setting's name suggests that it bears on latency or failover.
bool
MayMatter(scan::Text key)
{
    return std::ranges::any_of(
        std::array{"timeout",       "interval",     "period",    "frequency",       "duration",
                   "deadline",      "seconds",      "fsync",     "batch",           "inflight",
                   "qps",           "burst",        "bytes",     "evict",           "threshold",
                   "feature-gates", "overrides",    "datastore", "replicas",        "hardwarespeed",
                   "leader-elect",  "disable-etcd", "reconfig",  "client-cert-auth"},
        [key](const char* part) { return scan::Has(key, part); });
}

void
NoteDistribution(const FlagWords& words, EtcdSettings& settings)
{
    for (const auto& word : words.All())
    {
        const auto text = AsciiLower(scan::Trimmed(word.text, "-"));
        for (int rank = settings.distributionRank + 1; rank < std::ssize(DISTRIBUTION_SIGNS);
             ++rank)
        {
            const auto& sign = DISTRIBUTION_SIGNS.at(rank);
            if (sign.anywhere ? scan::Has(text, sign.start) : text.starts_with(sign.start))
            {
                settings.distribution = sign.distribution;
                settings.distributionRank = rank;
                word.line->taken = true;
            }
        }
    }
    if (settings.distribution == "k3s" &&
        std::ranges::count(words.All(), "cni", &FlagWord::key) > 0)
    {
        settings.distribution = "rke2"; // k3s has no such key
    }
}

/// "kubernetesVersion: v1.34.1", "kube-apiserver:v1.34.1" or "v1.34.1+k3s1".
std::optional<Release>
KubernetesReleaseAt(const FlagWord& word, scan::Text value)
{
    auto text = scan::After(word.text, "kube-apiserver:");
    text = Contains({"kubernetesversion", "kubernetes-version"}, word.key) ? value : text;
    text = scan::Has(word.text, "+k3s") || scan::Has(word.text, "+rke2") ? word.text : text;
    const auto number = text.substr(std::min(text.find("1."), text.size()));
    return ReleaseIn(std::string(number) + (std::ranges::count(number, '.') == 1 ? ".0" : ""));
}

} // namespace

void
ReadFurtherFlags(const FlagWords& words,
                 const std::vector<std::string>& known,
                 EtcdSettings& settings,
                 InputReport& report)
{
    constexpr std::size_t MOST_UNUSED = 50;
    const auto before = settings.distribution;
    if (settings.installer.empty())
    {
        NoteDistribution(words, settings);
    }
    std::set<std::string> found;
    std::set<std::string> unused;
    for (const auto& word : words.All())
    {
        const auto* given = words.ValueOf(word);
        const auto text = given != nullptr ? given->text : "";
        const auto key = word.key.starts_with("experimental-") ? scan::After(word.key, "-")
                                                               : scan::Text(word.key);
        const auto* flag = std::ranges::find(FURTHER_FLAGS, key, &FurtherFlag::key);
        const bool isFlag = words.IsAssigned(word) || word.text.starts_with("--");
        const auto value =
            isFlag && flag != FURTHER_FLAGS.end() ? ValueOfType(text, flag->type) : nullptr;
        if (const auto release = KubernetesReleaseAt(word, text))
        {
            settings.kubernetes = FormatMinor(*release);
            found.insert("the version of Kubernetes");
            word.line->taken = true;
        }
        else if (!value.is_null())
        {
            if (const auto earlier = std::exchange(settings.further[flag->pointer], value);
                !earlier.is_null() && earlier != value)
            {
                unused.insert("an earlier, different value of " + word.key);
            }
            if (flag->zeroIsDefault && (value == 0 || value == "0s"))
            {
                settings.further.erase(flag->pointer);
            }
            found.insert("--" + word.key);
            word.line->taken = true;
        }
        else if (isFlag && (flag != FURTHER_FLAGS.end() || MayMatter(key)) &&
                 !Contains(known, "--" + word.key) && unused.size() < MOST_UNUSED)
        {
            unused.emplace(scan::Trimmed(word.text, "-:"));
        }
    }
    if (settings.distribution != before)
    {
        found.insert("signs of " + settings.distribution);
    }
    if (!found.empty())
    {
        report.took.push_back(SpokenList({found.begin(), found.end()}));
    }
    if (!unused.empty())
    {
        report.skipped.push_back("settings that may matter, but are not used: " +
                                 output::Join(unused, ", "));
    }
}

} // namespace etcdlab::real
