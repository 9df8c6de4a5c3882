// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/review-words.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"

#include <cmath>

namespace etcdlab::report
{

namespace
{

using study::FailureEffect;

/// Whether some API server needs noticeably longer to recover than the first one.
bool
RecoversSlowly(const FailureEffect& effect)
{
    return effect.impairedMs >
           (effect.outageMs > 0 ? effect.outageMs + Milliseconds(DEFAULT_DEADLINE) : 0);
}

CellWords
WordsOfEffect(const FailureEffect& effect, std::size_t apiServers)
{
    const auto cutOff = [&](const std::string& state) {
        const auto share = fmt::format("{} of {} ", effect.cutOff.size(), apiServers);
        return apiServers == 1 ? CellWords{"cut", "API server " + state, state}
                               : CellWords{"cut", share + "API servers " + state, share + state};
    };
    switch (effect.outcome)
    {
    case FailureEffect::NO_QUORUM:
        return {"lost", "Quorum lost", "QUORUM LOST"};
    case FailureEffect::NO_LEADER:
        return {"lost", "No leader", "NO LEADER"};
    case FailureEffect::NO_API_SERVER:
        return {"lost",
                effect.running == 0 ? "No API server left" : "All API servers cut off",
                effect.running == 0 ? "NO API SERVER" : "ALL CUT OFF"};
    case FailureEffect::OVERLOADED:
        return {"lost", "Load not served", "LOAD NOT SERVED"};
    case FailureEffect::UNSTABLE:
        return {"cut", "Repeated outages", "repeated outages"};
    case FailureEffect::CUT_OFF:
        return cutOff("cut off");
    case FailureEffect::PARTLY_CUT_OFF:
        return cutOff("partly cut off");
    case FailureEffect::OUTAGE:
        return {"outage",
                RecoversSlowly(effect) ? SpokenMs(effect.impairedMs) + " partial outage"
                                       : SpokenMs(effect.outageMs) + " outage"};
    case FailureEffect::NONE:
        break;
    }
    return {"none", "No write outage", "no outage"};
}

std::string
AvailabilitySentences(const study::ReviewTrial& trial)
{
    const auto& effect = trial.effect;
    if (const auto recovery = effect.readings.find(study::MetricNamed("recovery_ms").path);
        recovery != effect.readings.end())
    {
        return "After the repair, it takes " + SpokenMs(recovery->second.value) +
               " until all members and API servers can write again.";
    }
    switch (effect.outcome)
    {
    case FailureEffect::NO_QUORUM:
        return "The quorum is lost, so no write succeeds until the repair.";
    case FailureEffect::NO_LEADER:
        return "A quorum can communicate, but no leader can commit until the repair.";
    case FailureEffect::NO_API_SERVER:
        return "The quorum remains, but no API server can write until the repair.";
    case FailureEffect::OVERLOADED:
        return "The quorum remains, but requests keep queueing up or failing until the repair.";
    case FailureEffect::UNSTABLE:
        return "The quorum remains, but outages keep recurring.";
    default:
        break;
    }
    auto text = effect.outageMs == 0 ? "The leader keeps its quorum."
                                     : fmt::format("Writes stop for {}{}.",
                                                   SpokenMs(effect.outageMs),
                                                   effect.leader == trial.leader
                                                       ? ""
                                                       : ", and " + effect.leader + " is elected");
    if (!effect.cutOff.empty())
    {
        text +=
            fmt::format(" {} API server{} on {} cannot reach the leader until the repair.",
                        effect.outcome == FailureEffect::CUT_OFF ? "The" : "Some requests of the",
                        effect.cutOff.size() > 1 ? "s" : "",
                        SpokenList(effect.cutOff));
    }
    return text + (RecoversSlowly(effect) ? " Some connections lead to no leader for " +
                                                SpokenMs(effect.impairedMs) + "."
                                          : "");
}

} // namespace

std::string
ScoreText(const study::MetricInfo& metric, const Reading& reading)
{
    if (!reading.IsBounded())
    {
        return reading.unbounded == Unbounded::LASTING
                   ? "until repair"
                   : MetricCell(metric, {{0, {{{metric.path, reading}}}}});
    }
    if (metric.name == study::SINGLES_SURVIVED)
    {
        return fmt::format("{} of {}", reading.value, +study::FailureKind::SINGLES);
    }
    return AmountText(metric,
                      study::IsSurvival(metric) ? std::floor(reading.value) : reading.value);
}

std::string
ScoreText(const study::MetricInfo& metric, const study::ScoreValue& value)
{
    if (!value.worst)
    {
        return "-";
    }
    const auto [least, most] =
        std::minmax({value.best.value_or(value.worst->value), value.worst->value});
    return least == most || !value.worst->IsBounded() ? ScoreText(metric, *value.worst)
                                                      : AmountSpan(metric, least, most);
}

std::string
ObjectiveText(const study::Objective& objective)
{
    const auto& [metric, bound, isStrict, isImplied] = objective;
    if (metric.name == study::SINGLES_SURVIVED && bound == +study::FailureKind::SINGLES &&
        !isStrict)
    {
        return fmt::format("all {}{}", bound, isImplied ? " (implied)" : "");
    }
    return fmt::format(
        "{}{} {}", metric.moreIsBetter ? '>' : '<', isStrict ? "" : "=", AmountText(metric, bound));
}

std::string
LeaderClause(const study::ReviewedLayout& layout, const std::string& first)
{
    return layout.scenario.leaderPolicy ? ", with " + first + " as the first leader"
                                        : " while " + first + " leads";
}

std::string
FailuresClause(const study::ReviewedLayout& layout, const study::FailureSet& failures)
{
    return output::Join(
        failures, " and ", [&layout](auto i) { return layout.failures.All()[i].clause; });
}

CellWords
WordsOfCell(const study::ReviewedLayout& layout, const study::MatrixCell& cell)
{
    const auto [total, survived] = cell.count;
    if (!cell.worst && total == survived)
    {
        return total == 0 ? CellWords{"empty", "Does not apply", "-"}
                          : CellWords{"empty", "Quorum kept", "quorum kept"};
    }
    FailureEffect byRule;
    byRule.outcome = FailureEffect::NO_QUORUM;
    auto words = WordsOfEffect(cell.worst ? layout.trials[*cell.worst].effect : byRule,
                               layout.scenario.ClientNodes().size());
    const auto count = cell.withoutQuorum > 0 ? cell.withoutQuorum : total - survived;
    words.note = total == survived || total == 1 ? "" : fmt::format("in {} of {}", count, total);
    if (cell.podsEvicted > 0)
    {
        const auto evicted =
            SpokenCount(static_cast<std::uint64_t>(cell.podsEvicted), "pod") + " evicted";
        words.note = output::Join(std::vector{words.note, evicted}, ", ");
    }
    return words;
}

std::string
EffectSentences(const study::ReviewTrial& trial)
{
    auto text = AvailabilitySentences(trial);
    for (const auto* name : {"disrupted_s", "degraded_write_mean_ms", "degraded_read_mean_ms"})
    {
        const auto metric = study::MetricNamed(name);
        const auto found = trial.effect.readings.find(metric.path);
        if (trial.effect.outcome < FailureEffect::UNSTABLE &&
            found != trial.effect.readings.end() && found->second.value > 0)
        {
            text += " " +
                    MetricSentence(metric,
                                   found->second.unbounded == Unbounded::LASTING
                                       ? "as long as the failure lasts"
                                       : ScoreText(metric, found->second)) +
                    ".";
        }
    }
    return text;
}

} // namespace etcdlab::report
