// SPDX-License-Identifier: GPL-2.0-only
// Writes and reads the CSV files beside summary.json.
//
// Readers find columns by their names, and ignore unknown ones. A column that an older release
// lacks leaves its field empty.
#pragma once

#include "analysis/results/run-result.h"
#include "model/base/file.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// Read the output of RequestsCsv. @throws FileError with the line
std::vector<RequestRecord> ParseRequests(std::string_view text,
                                         const std::filesystem::path& origin);

/// Read the output of kube::PodsCsv. Times count from the run's begin. @throws FileError as above
std::vector<kube::PodCounts> ParsePods(std::string_view text, const std::filesystem::path& origin);

/// Read the output of MembersCsv. @throws FileError with the line
std::vector<MemberSample> ParseMembers(std::string_view text, const std::filesystem::path& origin);

/// lines.csv
std::string LinesCsv(const std::vector<LineSample>& samples);

/// Read the output of LinesCsv. @throws FileError with the line
std::vector<LineSample> ParseLines(std::string_view text, const std::filesystem::path& origin);

namespace kube
{

/// etcd-requests.csv, sorted by start. Seconds count from `begin`.
std::string EtcdRequestsText(const std::vector<EtcdRequest>& requests, Duration begin);

/// api-requests.csv, likewise.
std::string ApiRequestsText(const std::vector<ApiRequest>& requests, Duration begin);

/// pods.csv. Seconds count from `begin`. Of the rows before it only the last is there, at time 0.
std::string PodsCsv(const std::vector<PodCounts>& rows, Duration begin);

} // namespace kube

} // namespace etcdlab
