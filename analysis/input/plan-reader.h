// SPDX-License-Identifier: GPL-2.0-only
// Reads plans: YAML or JSON files that specify what to run and which results to show.
#pragma once

#include "helper/scenario/document-format.h"

#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

namespace etcdlab
{

/// Parse a plan with settings and axes. In YAML, their values are strings where the scenario takes
/// strings: see RestoreStrings.
ParsedDocument ParsePlan(std::string_view text, const std::string& label);

/// One object of a plan. Every function throws InputError with the place of the problem.
class PlanReader
{
  public:
    /// @param pointer the JSON pointer of the object; "" is the whole document
    PlanReader(const Document& document, std::string pointer);

    /// Refuse all keys but these.
    void Known(const std::vector<std::string>& keys) const;

    bool Has(const std::string& key) const;
    const nlohmann::json& Get(const std::string& key) const;
    std::string Text(const std::string& key) const;
    /// The file that a text names: a path from the plan's directory, or a shipped scenario.
    std::filesystem::path ScenarioFile(const std::string& key) const;
    /// The same for any name in the plan. @param kind see FileCalled
    std::filesystem::path FileNamed(const std::string& name, const std::string& kind) const;
    double Number(const std::string& key) const;
    bool Truth(const std::string& key) const;
    /// A whole number from `least` to `most`.
    std::uint64_t Count(const std::string& key, std::uint64_t least, std::uint64_t most) const;
    /// The object at a key.
    PlanReader Object(const std::string& key) const;
    /// An object in the list at a key.
    PlanReader Element(const std::string& key, std::size_t index) const;

    template <class Parse>
    auto Quantity(const std::string& key, Parse parse) const
    {
        try
        {
            return parse(Text(key));
        }
        catch (const std::invalid_argument& error)
        {
            Fail(key, error.what());
        }
    }

    /// @param key the key with the problem; "": the object itself
    [[noreturn]] void Fail(const std::string& key, const InputProblem& problem) const;

    const nlohmann::json& Here() const;

  private:
    const Document& m_document;
    std::string m_pointer;
};

} // namespace etcdlab
