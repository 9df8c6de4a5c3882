// SPDX-License-Identifier: GPL-2.0-only
// Reads a recorded log of etcd requests, and makes requests that repeat it.
#pragma once

#include "model/base/units.h"
#include "model/etcd/store/requests.h"

#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

namespace etcdlab
{

/// "log.csv:7: what is wrong"
class ReplayLogError : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/// One line of a log.
struct LoggedRequest
{
    Duration at{0};                  //!< since the log's beginning
    std::string rpc;                 //!< Range, Txn, LeaseGrant, Compact, Status
    std::string operation;           //!< one of LoggedOperations
    std::string resource;            //!< what the keys stand for; may be empty
    std::string origin;              //!< which component it came from
    std::int64_t requestBytes = -1;  //!< protobuf; of writes only the put or delete; -1: not logged
    std::int64_t responseBytes = -1; //!< protobuf; -1: not logged
    std::int64_t count = -1;         //!< keys in the response; -1: not logged
};

/// What a log, or an API server, asks of etcd: "Range-get", "Txn-create", …
const std::vector<std::string>& LoggedOperations();

/**
 * Read a CSV with the columns t_s, rpc, operation, resource, origin, request_bytes, response_bytes,
 * response_count (see ReadTableColumns). Times count from the first line.
 *
 * @param label the file's name, for messages
 * @throws ReplayLogError for the first line that cannot be understood, and for times that go back
 */
std::vector<LoggedRequest> ReadReplayLog(const std::string& text, const std::string& label);

/// The same for a file. @throws FileError if it cannot be read
std::vector<LoggedRequest> ReadReplayLogFile(const std::string& path);

/// A request that repeats a logged one.
struct ReplayRequest
{
    Duration at{0};
    std::uint64_t chain = 0; //!< number of its origin, by first appearance
    std::string name;        //!< the operation
    Request request;
};

/// How a log is repeated.
struct ReplayPlan
{
    std::vector<PutRequest> preload; //!< put before the rest, so that reads find as much as logged
    std::vector<ReplayRequest> requests;
    std::uint64_t chains = 0;
    std::uint64_t skipped = 0; //!< Compact and Status; they are not repeated
};

/**
 * Requests with the logged sizes, in the logged order. The log has no keys, so they are made up:
 * "/replay/<client>/<resource>/<number>".
 *
 *   - A creation takes a new key. If it failed in the log (no request bytes), the key is preloaded.
 *   - An update or deletion takes the key of its resource that was written longest ago. It compares
 *     nothing, since the log does not say what was compared.
 *   - A read that found something reads one preloaded key, whose value gives the response the
 *     logged size. One that found nothing reads a key that does not exist.
 *
 * @param client part of the keys, so that clients do not touch each other's
 */
ReplayPlan PlanReplay(const std::vector<LoggedRequest>& log, std::uint64_t client);

/// The same for a file, line by line. @throws ReplayLogError, FileError
ReplayPlan PlanReplayOfFile(const std::string& path, std::uint64_t client);

} // namespace etcdlab
