// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/yaml/scenario-file.h"

#include "analysis/yaml/short-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"

#include <optional>
#include <utility>

namespace etcdlab
{

namespace
{

/// Shortens a scenario's document. It keeps an edit only if the document still gives the same
/// scenario, because defaults depend on each other: a disk's on its profile, an override's on
/// `member`, a link's on `default_link`.
class ScenarioShortener
{
  public:
    using Json = nlohmann::ordered_json;

    explicit ScenarioShortener(Json document)
        : m_document(std::move(document)),
          m_meaning(Read())
    {
    }

    Json Shorten()
    {
        if (m_meaning)
        {
            NameBuiltInProfile();
            RemoveDefaults(m_document);
        }
        return m_document;
    }

  private:
    /// Each edit reads the whole document. After this many bytes, the rest stays as it is.
    static constexpr std::size_t MAX_BYTES_READ = 10'000'000;

    std::optional<Scenario> Read()
    {
        const auto text = EncodeJson(m_document);
        m_bytesRead += text.size();
        try
        {
            return ReadScenarioText(text, "scenario.json");
        }
        catch (const InputError&)
        {
            return std::nullopt;
        }
    }

    bool TryReplacing(Json& part, Json replacement)
    {
        if (m_bytesRead > MAX_BYTES_READ)
        {
            return false;
        }
        std::swap(part, replacement);
        const bool same = Read() == m_meaning;
        if (!same)
        {
            std::swap(part, replacement);
        }
        return same;
    }

    void NameBuiltInProfile()
    {
        const Json::json_pointer profile("/kubernetes/profile");
        if (m_document.contains(profile / "name"))
        {
            const auto name = m_document[profile / "name"].get<std::string>();
            if (ShippedFiles("profile").contains(name))
            {
                TryReplacing(m_document[profile], name);
            }
        }
    }

    void RemoveDefaults(Json& value)
    {
        if (value.is_array())
        {
            for (auto& item : value)
            {
                RemoveDefaults(item);
            }
        }
        if (!value.is_object())
        {
            return;
        }
        const auto original = value;
        for (const auto& [key, unused] : original.items())
        {
            const bool required = &value == &m_document && key == "name";
            auto without = value;
            without.erase(key);
            if (!required && !TryReplacing(value, std::move(without)) && key != "profile")
            {
                RemoveDefaults(value[key]);
            }
        }
        if (value.size() == 1 && value.contains("profile"))
        {
            TryReplacing(value, value["profile"]); // `disk: hdd`
        }
    }

    Json m_document;
    std::size_t m_bytesRead = 0;
    std::optional<Scenario> m_meaning;
};

/// People know a link by its RTT. Only an asymmetric link needs its two delays.
void
WriteDelayAsRtt(nlohmann::ordered_json& link)
{
    if (link.contains("delay") && !link.contains("return_delay"))
    {
        nlohmann::ordered_json written = {
            {"rtt", Format(2 * ParseDuration(link["delay"].get<std::string>()))}};
        link.erase("delay");
        written.update(link);
        link = std::move(written);
    }
}

} // namespace

std::string
ScenarioFileText(const Scenario& scenario, const std::filesystem::path& file)
{
    nlohmann::ordered_json document = {{"name", scenario.name},
                                       {"description", scenario.description}};
    document.update(DecodeOrderedJson(ShortScenario(scenario)));
    document = ScenarioShortener(std::move(document)).Shorten();
    if (document.contains("default_link"))
    {
        WriteDelayAsRtt(document["default_link"]);
    }
    if (document.contains("links"))
    {
        for (auto& link : document["links"])
        {
            WriteDelayAsRtt(link);
        }
    }
    return DocumentText(document, file);
}

} // namespace etcdlab
