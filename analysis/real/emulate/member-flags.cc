// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/member-flags.h"

namespace etcdlab::real
{

MemberFlags
FlagsOf(const MemberConfig& config)
{
    const auto ms = [](Duration time) {
        return std::to_string(time / std::chrono::milliseconds(1));
    };
    const auto ns = [](Duration time) { return std::to_string(time.count()) + "ns"; };
    const auto truth = [](bool value) { return std::string(value ? "true" : "false"); };
    const auto quota = config.quotaBackendBytes.bytes;
    MemberFlags result;
    result.flags = {"--heartbeat-interval=" + ms(config.heartbeatInterval),
                    "--election-timeout=" + ms(config.electionTimeout),
                    "--pre-vote=" + truth(config.PreVote()),
                    "--snapshot-count=" + std::to_string(config.SnapshotCount()),
                    "--quota-backend-bytes=" + (quota == 0 ? "-1" : std::to_string(quota)),
                    "--auto-compaction-mode=" + config.autoCompactionMode,
                    "--auto-compaction-retention=" + config.autoCompactionRetention,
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

} // namespace etcdlab::real
