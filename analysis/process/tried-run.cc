// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/process/tried-run.h"

#include "model/base/errors.h"
#include "model/base/json-text.h"

namespace etcdlab
{

std::string
TryRun(const std::function<nlohmann::ordered_json()>& run)
{
    const auto text = [](const nlohmann::ordered_json& json) { return EncodeJson(json); };
    const auto failure = [&](const std::exception& error, bool violated) {
        return text({{"failure", error.what()}, {"violated", violated}});
    };
    try
    {
        return text({{"figures", run()}});
    }
    catch (const Violation& error)
    {
        return failure(error, true);
    }
    catch (const std::exception& error)
    {
        return failure(error, false);
    }
}

TriedRun
ReadTriedRun(const TaskResult& result)
{
    if (!result.failure.empty())
    {
        return {.failure = "the process " + result.failure};
    }
    auto json = DecodeOrderedJson(result.output);
    if (json.contains("failure"))
    {
        return {.failure = json["failure"], .violated = json["violated"]};
    }
    return {.figures = std::move(json["figures"])};
}

void
TriedRun::ThrowFailure(const std::string& label) const
{
    if (!failure.empty())
    {
        const auto what = label + ": " + failure;
        violated ? throw Violation(what) : throw RunError(what);
    }
}

} // namespace etcdlab
