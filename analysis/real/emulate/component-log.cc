// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/component-log.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <regex>
#include <sstream>

namespace etcdlab::real
{

std::optional<kube::LeaseTerm>
TermInLog(const ComponentProcess& process,
          const std::string& log,
          Duration epoch,
          Duration renewDeadline)
{
    // client-go: tools/leaderelection/leaderelection.go and tools/cache/shared_informer.go
    static const std::regex acquired("^successfully acquired lease", std::regex::icase);
    static const std::regex synced("^caches are synced", std::regex::icase);
    static const std::regex failed("^failed to renew lease", std::regex::icase);
    std::optional<kube::LeaseTerm> term;
    std::istringstream lines(log);
    for (std::string line; std::getline(lines, line);)
    {
        const auto json = nlohmann::json::parse(line, nullptr, false);
        if (!json.contains("msg") || !json.contains("ts") || !json.at("ts").is_number())
        {
            continue;
        }
        const auto message = json.at("msg").get<std::string>();
        const auto time =
            std::chrono::microseconds(std::llround(1e3 * json.at("ts").get<double>())) - epoch;
        if (time > process.stopped.value_or(time))
        {
            break;
        }
        if (!term && std::regex_search(message, acquired))
        {
            term = {process.component, process.node, time};
            if (process.component == kube::KUBE_SCHEDULER) // It lists while it is a standby.
            {
                term->working = time;
            }
        }
        else if (term && !term->working && std::regex_search(message, synced))
        {
            term->working = time;
        }
        else if (term && std::regex_search(message, failed))
        {
            term->end = std::max(term->acquired, time - renewDeadline);
            term->renewalFailed = true;
            return term;
        }
    }
    if (term)
    {
        term->end = process.stopped;
    }
    return term;
}

} // namespace etcdlab::real
