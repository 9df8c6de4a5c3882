// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/import-answer.h"

#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"
#include "analysis/input/rtt/rtt-matrix.h"
#include "analysis/output/renderers.h"
#include "analysis/real/import/identify-members.h"
#include "analysis/real/import/read-evidence.h"
#include "analysis/report/import/import-report.h"
#include "analysis/study/simulator/watch-silences.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <span>
#include <sstream>

namespace etcdlab::app
{

namespace
{

void
ReadInput(real::EvidenceReader& reader, const nlohmann::json& input)
{
    std::istringstream text(FieldOf(input, "text", std::string()));
    reader.Read(text, FieldOf(input, "name", std::string(real::PASTE)));
}

/// @return the evidence, and how many of the first inputs are of other clusters
std::pair<real::ClusterEvidence, std::size_t>
EvidenceOfLatestCluster(const std::vector<nlohmann::json>& inputs, double seconds)
{
    for (std::size_t first = 0;; ++first)
    {
        real::EvidenceReader reader;
        for (const auto& input : std::span(inputs).subspan(first))
        {
            ReadInput(reader, input);
        }
        try
        {
            return {reader.Finish(seconds), first};
        }
        catch (const real::SeveralClusters&)
        {
            if (first + 1 >= inputs.size())
            {
                throw;
            }
        }
    }
}

template <class Read>
bool
IsAccepted(Read read)
{
    try
    {
        read();
        return true;
    }
    catch (const InputError&)
    {
        return false;
    }
}

std::string
KindOfText(const nlohmann::json& question)
{
    const auto text = FieldOf(question, "text", "");
    const auto readScenario = [&text] { WrittenScenarioOf({{"scenario", text}}); };
    const bool mayBeTable = IsRttTable(text);
    if (!mayBeTable && IsAccepted(readScenario))
    {
        return "scenario";
    }
    // The reader of evidence refuses only what it has recognized.
    real::EvidenceReader reader;
    if (!IsAccepted([&] { ReadInput(reader, question); }))
    {
        return "evidence";
    }
    // The output of ping is both, and is a table unless something else comes with it.
    const auto taken = reader.SoFar().inputs.front().took.size();
    const bool isTable = mayBeTable && taken == reader.SoFar().pings.size() &&
                         IsAccepted([&text] { ReadRttMatrix(text, "table"); });
    if (taken > 0 && !isTable)
    {
        return "evidence";
    }
    if (!mayBeTable)
    {
        readScenario();
    }
    return "table";
}

} // namespace

nlohmann::ordered_json
RecognizeAnswer(const nlohmann::json& question, PageWatch& /*watch*/)
{
    return {{"kind", KindOfText(question)}};
}

nlohmann::ordered_json
ImportAnswer(const nlohmann::json& question, PageWatch& /*watch*/)
{
    const std::string file = "cluster.json";
    const auto [evidence, others] =
        EvidenceOfLatestCluster(FieldOf(question, "inputs", std::vector<nlohmann::json>()),
                                FieldOf(question, "seconds", 0.0));
    const auto imported = real::ImportCluster(evidence, file);
    const auto scenario = EncodeJson(imported.scenario, {.indent = 2});
    const auto diagnosis = real::Diagnose(
        evidence, ReadScenarioText(scenario, file), {.watchLinks = study::WatchLinks});
    auto document = report::ImportDocument(evidence, imported, diagnosis, "The cluster");
    auto results = nlohmann::ordered_json::array({document.headline.why});
    std::erase_if(document.parts, [&results](const output::Part& part) {
        const auto* paragraph = std::get_if<output::Paragraph>(&part.content);
        if (paragraph != nullptr)
        {
            results.push_back(paragraph->text);
        }
        return paragraph != nullptr;
    });
    constexpr std::size_t WIDTH = 100;
    return {{"headline", document.headline.sentence},
            {"results", results},
            {"details", output::TerminalText({.parts = document.parts}, {.width = WIDTH})},
            {"scenario", scenario},
            {"of_other_clusters", others}};
}

} // namespace etcdlab::app
