// SPDX-License-Identifier: GPL-2.0-only
// Any YAML gives a document or an InputError. A document reads back the same after it is written, and
// a scenario means the same after its layers are written as JSON.
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document-format.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"

#include <cstdint>
#include <cstdlib>
#include <optional>

extern "C" int
LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace etcdlab;
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    IsYaml(text);
    std::optional<Document> document;
    std::optional<Scenario> scenario;
    try
    {
        document = ParseDocument(text, "fuzz.yaml");
        if (!document->value.contains("extends")) // it would read files of the machine
        {
            scenario = ReadScenarioText(text, "fuzz.yaml");
        }
    }
    catch (const InputError&) // NOLINT(bugprone-empty-catch)
    {
        // This is the right result for invalid input.
    }
    if (document && document->value.is_object() &&
        ParseDocument(DocumentText(document->value, "a.yaml"), "a.yaml").value != document->value)
    {
        std::abort();
    }
    // The default of a profile's parameter has no type, so JSON does not keep its spelling.
    if (scenario && text.find("parameters") == std::string_view::npos &&
        ReadScenarioText(LoadLayers(text, "fuzz.yaml").value.dump(), "fuzz.json") != scenario)
    {
        std::abort();
    }
    return 0;
}
