// SPDX-License-Identifier: GPL-2.0-only
// In which steps a setting can be varied.
#pragma once

#include <string>

namespace etcdlab
{

/**
 * What computed values of a setting are rounded to, so that scenarios take them.
 *
 * @param path as for --set: "workload.keys", "/links/api-e1/rtt"
 * @return 1 for counts; for durations, the multiple in nanoseconds; 0 if the setting takes
 *         fractions, is no number, or does not exist
 */
double SettingStep(const std::string& path);

} // namespace etcdlab
