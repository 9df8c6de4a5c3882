// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/import-answer.h"

#include "analysis/app/server/request.h"
#include "analysis/output/renderers.h"
#include "analysis/real/import/read-evidence.h"
#include "analysis/report/import/import-report.h"
#include "analysis/study/simulator/watch-silences.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <sstream>

namespace etcdlab::app
{

nlohmann::ordered_json
ImportAnswer(const nlohmann::json& question, PageWatch& /*watch*/)
{
    const std::string file = "cluster.json";
    real::EvidenceReader reader;
    for (const auto& input : FieldOf(question, "inputs", std::vector<nlohmann::json>()))
    {
        std::istringstream text(FieldOf(input, "text", std::string()));
        reader.Read(text, FieldOf(input, "name", std::string(real::PASTE)));
    }
    const auto evidence = reader.Finish(FieldOf(question, "seconds", 0.0));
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
            {"scenario", scenario}};
}

} // namespace etcdlab::app
