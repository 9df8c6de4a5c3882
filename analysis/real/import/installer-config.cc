// SPDX-License-Identifier: GPL-2.0-only
// These files also configure workers, add-ons and further etcd clusters, with keys of the same names.
// So only the paths in one table are read, and everything else is reported as not read.
//
// A path has steps with dots between them. A step is a key, or "*" for all items of a list or an
// object, or "key=value", which keeps only the objects that have this value.
#include "analysis/real/import/installer-config.h"

#include "analysis/input/line-scan.h"
#include "analysis/output/text.h"
#include "helper/scenario/document-format.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <array>

namespace etcdlab::real
{

namespace
{

struct Installer
{
    const char* file;         //!< What the report calls its file.
    const char* name;         //!< Empty if it installs only etcd.
    const char* distribution; //!< Empty if scenarios have none for it.
};

constexpr Installer TALOS = {"a Talos machine configuration", "Talos", "talos"};
constexpr Installer TALHELPER = {"a talhelper configuration", "Talos", "talos"};
constexpr Installer KOPS = {"a kops cluster", "kops", ""};
constexpr Installer CLUSTER_API = {"a KubeadmControlPlane", "Cluster API", "kubeadm"};
constexpr Installer ETCD_CHART = {"the values of etcd's Helm chart", "", ""};

enum class PathRole
{
    SIGN,      //!< Only the files of this installer have it.
    MEMBER,    //!< The name of a member.
    ADDRESSES, //!< Of members, with commas between them.
    EXTERNAL,  //!< An endpoint of an external etcd. A later REPLICAS then counts no members.
    REPLICAS,  //!< The number of members.
    FLAG,
    PATCH //!< A change to a Talos machine configuration.
};

struct InstallerPath
{
    const Installer* installer;
    PathRole role;
    scan::Text path;
    scan::Text flag = {}; //!< Its name, if the last key of the path is not.
};

// The sources are Talos' v1alpha1_types.go, talhelper's pkg/config/config.go, kops'
// pkg/apis/kops/v1alpha2/cluster.go, Cluster API's KubeadmControlPlane, and bitnami/etcd/values.yaml.
// clang-format off
constexpr auto INSTALLER_PATHS = std::to_array<InstallerPath>({
    {&TALOS, PathRole::SIGN, "machine.type=controlplane"},
    {&TALOS, PathRole::SIGN, "machine.type=init"},
    {&TALOS, PathRole::FLAG, "cluster.*.extraArgs.*"},
    {&TALOS, PathRole::FLAG, "cluster.etcd.image"},
    {&TALOS, PathRole::FLAG, "cluster.apiServer.image"},

    {&TALHELPER, PathRole::SIGN, "nodes.*.controlPlane=true"},
    {&TALHELPER, PathRole::MEMBER, "nodes.*.controlPlane=true.hostname"},
    {&TALHELPER, PathRole::ADDRESSES, "nodes.*.controlPlane=true.ipAddress"},
    {&TALHELPER, PathRole::FLAG, "kubernetesVersion"},
    {&TALHELPER, PathRole::PATCH, "patches.*"},
    {&TALHELPER, PathRole::PATCH, "controlPlane.patches.*"},
    {&TALHELPER, PathRole::PATCH, "nodes.*.controlPlane=true.patches.*"},

    {&KOPS, PathRole::SIGN, "spec.etcdClusters.*.name=main"},
    {&KOPS, PathRole::MEMBER, "spec.etcdClusters.*.name=main.etcdMembers.*.instanceGroup"},
    {&KOPS, PathRole::FLAG, "spec.etcdClusters.*.name=main.version", "imageTag"},
    {&KOPS, PathRole::FLAG, "spec.etcdClusters.*.name=main.manager.env.*"},
    {&KOPS, PathRole::FLAG, "spec.kubernetesVersion"},
    {&KOPS, PathRole::FLAG, "spec.kubeControllerManager.nodeMonitorGracePeriod", "node-monitor-grace-period"},

    {&CLUSTER_API, PathRole::SIGN, "kind=KubeadmControlPlane"},
    {&CLUSTER_API, PathRole::EXTERNAL, "spec.kubeadmConfigSpec.clusterConfiguration.etcd.external.endpoints.*"},
    {&CLUSTER_API, PathRole::REPLICAS, "spec.replicas"},
    {&CLUSTER_API, PathRole::FLAG, "spec.version", "kubernetesVersion"},
    {&CLUSTER_API, PathRole::FLAG, "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.imageTag"},
    {&CLUSTER_API, PathRole::FLAG, "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.extraArgs.*"},
    {&CLUSTER_API, PathRole::FLAG, "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.extraEnvs.*"},
    {&CLUSTER_API, PathRole::FLAG, "spec.kubeadmConfigSpec.clusterConfiguration.*.extraArgs.*"},

    {&ETCD_CHART, PathRole::SIGN, "image.repository=bitnami/etcd"},
    {&ETCD_CHART, PathRole::SIGN, "image.repository=bitnamilegacy/etcd"},
    {&ETCD_CHART, PathRole::SIGN, "auth.rbac"},
    {&ETCD_CHART, PathRole::SIGN, "autoCompactionRetention"},
    {&ETCD_CHART, PathRole::SIGN, "extraEnvVars.*.name=ETCD_ELECTION_TIMEOUT"},
    {&ETCD_CHART, PathRole::REPLICAS, "replicaCount"},
    {&ETCD_CHART, PathRole::FLAG, "image.tag", "imageTag"},
    {&ETCD_CHART, PathRole::FLAG, "autoCompactionMode", "auto-compaction-mode"},
    {&ETCD_CHART, PathRole::FLAG, "autoCompactionRetention", "auto-compaction-retention"},
    {&ETCD_CHART, PathRole::FLAG, "extraEnvVars.*"},
    {&ETCD_CHART, PathRole::FLAG, "args.*"},
    {&ETCD_CHART, PathRole::FLAG, "configuration"}});
// clang-format on

/// Empty for null, a list or an object.
std::string
ScalarText(const nlohmann::json& value)
{
    if (value.is_string())
    {
        return value.get<std::string>();
    }
    return value.is_number() || value.is_boolean() ? EncodeJson(value) : "";
}

/// Empty if the value is no object with a scalar at this key.
std::string
FieldText(const nlohmann::json& object, const std::string& key)
{
    return object.contains(key) ? ScalarText(object[key]) : "";
}

bool
IsBlankValue(const nlohmann::json& value)
{
    return value.is_structured() ? value.empty() : ScalarText(value).empty();
}

/// The values that a strategic merge patch or a JSON patch (RFC 6902) sets. Null if the text is
/// neither, such as "@file".
nlohmann::json
ValuesOfPatch(const std::string& text)
try
{
    auto patch = ParseDocument(text, "patch.yaml").value;
    if (!patch.is_array())
    {
        return patch;
    }
    nlohmann::json values;
    for (const auto& operation : patch)
    {
        auto value = operation.value("value", nlohmann::json());
        const auto path = FieldText(operation, "path");
        auto keys = scan::Split(path, "/");
        if (keys.empty() || keys.size() > MAX_NESTING)
        {
            return {};
        }
        std::ranges::reverse(keys);
        for (const auto key : keys)
        {
            value = nlohmann::json::object({{std::string(key), std::move(value)}});
        }
        values.merge_patch(value);
    }
    return values;
}
catch (const InputError&)
{
    return {};
}
catch (const nlohmann::json::exception&)
{
    return {};
}

class InstallerReader
{
  public:
    explicit InstallerReader(nlohmann::json& root)
        : m_root(root)
    {
    }

    /// Null if the document has no sign of any.
    const Installer* Recognize()
    {
        for (const auto& row : INSTALLER_PATHS)
        {
            if (row.role == PathRole::SIGN && !Select("", row.path).empty())
            {
                return row.installer;
            }
        }
        return nullptr;
    }

    /// @param base the pointer at which the paths begin
    void Read(const Installer& installer, const std::string& base)
    {
        for (const auto& row : INSTALLER_PATHS)
        {
            if (row.installer != &installer)
            {
                continue;
            }
            for (const auto& match : Select(base, row.path))
            {
                if (Take(row, match))
                {
                    m_read.insert(match.pointer);
                }
            }
        }
    }

    /// One entry of talhelper may stand for several machines, which are named by their addresses.
    std::vector<ListedMember> Members() const
    {
        const auto& names = m_addresses.size() > m_names.size() ? m_addresses : m_names;
        std::vector<ListedMember> members;
        for (std::size_t i = 0; i < names.size(); ++i)
        {
            members.push_back(
                {"", names[i], m_addresses.size() == names.size() ? m_addresses[i] : ""});
        }
        return members;
    }

    InstallerConfig Finish()
    {
        m_read.insert({"/apiVersion", "/kind", "/metadata"});
        ListUnread("", "");
        return std::move(m_config);
    }

  private:
    using Match = InstallerConfig::Flag;

    nlohmann::json& At(const std::string& pointer)
    {
        return m_root.at(nlohmann::json::json_pointer(pointer));
    }

    /// The values at a path that are not blank. A key by which they are selected counts as read.
    std::vector<Match> Select(const std::string& base, scan::Text path)
    {
        std::vector<Match> matches = {{base, ""}};
        for (const auto step : scan::Split(path, "."))
        {
            const std::string key(scan::Until(step, "="));
            for (const auto& match : std::exchange(matches, {}))
            {
                const auto& value = At(match.pointer);
                if (step == "*" && value.is_structured())
                {
                    for (const auto& item : value.items())
                    {
                        matches.push_back({Below(match.pointer, item.key()),
                                           value.is_object() ? item.key() : ""});
                    }
                }
                else if (step == key && value.contains(key))
                {
                    matches.push_back({Below(match.pointer, key), key});
                }
                else if (step != key && FieldText(value, key) == scan::After(step, "="))
                {
                    m_read.insert(Below(match.pointer, key));
                    matches.push_back(match);
                }
            }
        }
        std::erase_if(matches,
                      [this](const Match& match) { return IsBlankValue(At(match.pointer)); });
        return matches;
    }

    /// @return whether the whole value is read
    bool Take(const InstallerPath& row, const Match& match)
    {
        const auto text = ScalarText(At(match.pointer));
        switch (row.role)
        {
        case PathRole::SIGN:
            return false;
        case PathRole::MEMBER:
            m_names.push_back(text);
            return true;
        case PathRole::ADDRESSES:
            for (const auto address : scan::Split(text, ","))
            {
                m_addresses.emplace_back(address);
            }
            return true;
        case PathRole::EXTERNAL:
            m_isExternal = true;
            m_config.flags.push_back(match);
            return true;
        case PathRole::REPLICAS:
            return !m_isExternal && TakeReplicas(text);
        case PathRole::FLAG:
            if (text.starts_with("${")) // clusterctl and talhelper fill in such variables.
            {
                return false;
            }
            m_config.flags.push_back(
                {match.pointer, row.flag.empty() ? match.name : std::string(row.flag)});
            return true;
        case PathRole::PATCH:
            if (auto values = ValuesOfPatch(text); values.is_object())
            {
                At(match.pointer) = std::move(values);
            }
            Read(TALOS, match.pointer);
            return false;
        }
        return false;
    }

    bool TakeReplicas(const std::string& text)
    {
        constexpr std::size_t MAX_DIGITS = 2; // IdentifyMembers refuses far fewer than 99 members.
        if (text.empty() || text.size() > MAX_DIGITS ||
            text.find_first_not_of(scan::DIGITS) != text.npos)
        {
            return false;
        }
        for (int i = 1; i <= std::stoi(text); ++i)
        {
            m_names.push_back("e" + std::to_string(i));
        }
        return !m_names.empty();
    }

    bool IsPartlyRead(const std::string& pointer) const
    {
        const auto next = m_read.lower_bound(pointer + "/");
        return next != m_read.end() && next->starts_with(pointer + "/");
    }

    /// Lists the largest parts of a value of which nothing is read. The items of a list that are
    /// partly read share one path.
    void ListUnread(const std::string& pointer, const std::string& prefix)
    {
        const auto& value = At(pointer);
        for (const auto& item : value.items())
        {
            const auto below = Below(pointer, item.key());
            if (m_read.contains(below) || IsBlankValue(item.value()))
            {
                continue;
            }
            if (item.value().is_structured() && IsPartlyRead(below))
            {
                ListUnread(below, value.is_array() ? prefix : prefix + item.key() + ".");
                continue;
            }
            const auto name = FieldText(item.value(), "name") + FieldText(item.value(), "hostname");
            const auto path = prefix + (value.is_array() && !name.empty() ? name : item.key());
            if (m_listed.insert(path).second)
            {
                m_config.unread.push_back(path);
            }
        }
    }

    nlohmann::json& m_root;
    std::set<std::string> m_read;   //!< The pointers of the values that are read.
    std::set<std::string> m_listed; //!< The paths in m_config.unread.
    std::vector<std::string> m_names;
    std::vector<std::string> m_addresses;
    bool m_isExternal = false;
    InstallerConfig m_config;
};

} // namespace

std::optional<InstallerConfig>
ReadInstallerConfig(Document& document, EtcdSettings& settings, InputReport& report)
{
    InstallerReader reader(document.value);
    const auto* installer = reader.Recognize();
    if (installer == nullptr)
    {
        return std::nullopt;
    }
    reader.Read(*installer, "");
    if (!scan::Text(installer->name).empty())
    {
        settings.installer = installer->name;
        settings.distribution = installer->distribution;
    }
    report.took.emplace_back(installer->file);
    if (auto members = reader.Members(); !members.empty())
    {
        auto& declared = settings.declaredMembers;
        const auto name = &ListedMember::name;
        if (!declared.empty() && !std::ranges::equal(declared, members, {}, name, name))
        {
            report.skipped.emplace_back("the different members of an earlier file");
        }
        report.took.back() += " with " + SpokenCount(members.size(), "member");
        declared = std::move(members);
    }
    return reader.Finish();
}

void
ReportKubesprayInventory(ToolOutput& input)
{
    const auto isGroup = [](const InputLine& line) {
        const std::string group(scan::Trimmed(line.text, " \t[]:"));
        return Contains({"kube_control_plane", "kube-master"}, group);
    };
    if (std::ranges::any_of(input.lines, isGroup))
    {
        // The defaults are those of etcd_heartbeat_interval and etcd_election_timeout in its roles.
        input.report.skipped.emplace_back(
            "a Kubespray inventory, which import does not read. Describe the cluster in a "
            "scenario: list the hosts of the group etcd in topology.members and those of "
            "kube_control_plane in topology.api_servers, set topology.type to stacked if they "
            "share hosts, and set member.heartbeat_interval to 250ms and member.election_timeout "
            "to 5s, which are Kubespray's defaults");
    }
}

} // namespace etcdlab::real
