// SPDX-License-Identifier: GPL-2.0-only
// Writes a run as a trace file for Perfetto and chrome://tracing.
#pragma once

#include "analysis/output/ladder/ladder.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::output
{

/**
 * The JSON object form of the Trace Event Format ("traceEvents"). Times are microseconds of
 * simulated time. Each node is a process with these events:
 *
 * - requests of its clients, messages that it sends, commits of its backend, and waits for a core
 *   (category "queue") are nestable asynchronous pairs "b" and "e";
 * - disk and cores are threads; each sync and each piece of work is a complete event "X".
 *
 * Requests have the operation's name, and attributes by OpenTelemetry's semantic conventions for
 * RPC: rpc.system, rpc.service, rpc.method, server.address, and error.type if they failed.
 */
nlohmann::ordered_json TraceJson(const std::vector<std::string>& nodes,
                                 const std::vector<RequestRecord>& requests,
                                 const std::vector<LadderMessage>& messages,
                                 const std::vector<LoggedSync>& syncs,
                                 const std::vector<LoggedWork>& work);

} // namespace etcdlab::output
