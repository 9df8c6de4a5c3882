// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/component-log.h"

#include "model/base/json-text.h"
#include "model/base/regular-expression.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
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
    static const RegularExpression acquired("^successfully acquired lease",
                                            RegularExpression::Case::IGNORED);
    static const RegularExpression synced("^caches are synced", RegularExpression::Case::IGNORED);
    static const RegularExpression failed("^failed to renew lease",
                                          RegularExpression::Case::IGNORED);
    std::optional<kube::LeaseTerm> term;
    std::istringstream lines(log);
    for (std::string line; std::getline(lines, line);)
    {
        const auto json = TryDecodeJson(line);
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
        if (!term && acquired.Search(message))
        {
            term = {process.component, process.node, time};
            if (process.component == kube::KUBE_SCHEDULER) // It lists while it is a standby.
            {
                term->working = time;
            }
        }
        else if (term && !term->working && synced.Search(message))
        {
            term->working = time;
        }
        else if (term && failed.Search(message))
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
