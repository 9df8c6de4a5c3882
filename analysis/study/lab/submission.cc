// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/submission.h"

#include "analysis/input/name-key.h"
#include "analysis/input/plan-reader.h"
#include "analysis/migrate/lab-editions.h"
#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "model/base/json-text.h"
#include "model/base/regular-expression.h"
#include "model/base/versions.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

Document
DocumentIn(const fs::path& file)
{
    return ParseDocument(ReadInputFile(file), file.string());
}

/// A key of the page's file.
nlohmann::json
SavedPart(const fs::path& file, const Lab& lab, const std::string& key)
{
    const auto document = DocumentIn(file);
    const PlanReader saved(document, "");
    if (saved.Text("lab") != lab.name)
    {
        saved.Fail("lab", Mismatch(Quoted(lab.name), Found(saved.Get("lab"))));
    }
    return key == "scenario" ? nlohmann::json(saved.Text(key)) : saved.Get(key);
}

} // namespace

std::string
DrawnFrom(const std::string& student, const std::string& word)
{
    return word.empty() ? student : NameKey(student) + "\n" + NameKey(word);
}

std::string
ChecksumOf(const Lab& lab, const std::string& student, const std::string& word)
{
    return word.empty()
               ? ""
               : output::HashOf(fmt::format("seal of {} {}", lab.name, DrawnFrom(student, word)));
}

nlohmann::ordered_json
OwnerJson(const Owner& owner)
{
    return {{"student", owner.student}, {"exam", owner.exam}, {"seal", owner.seal}};
}

SavedName
SavedNameOf(const fs::path& file)
{
    static const RegularExpression SAVED(R"(([^.].*)\.hand-in(?:[ (-]+(\d{1,4})\)?)?\.json)",
                                         RegularExpression::Case::IGNORED);
    const auto parts = SAVED.Match(file.filename().string());
    return parts ? SavedName{(*parts)[1], std::stoi("0" + (*parts)[2])} : SavedName();
}

std::string
WhyNotSavedWork(const fs::path& file, const Lab& lab)
{
    try
    {
        const auto saved = fs::is_regular_file(file) ? DocumentIn(file).value : nlohmann::json();
        if (saved.contains("lab"))
        {
            return saved["lab"] == lab.name ? "" : "it belongs to the lab " + Found(saved["lab"]);
        }
    }
    catch (const InputError& error)
    {
        if (file.extension() == ".json")
        {
            return error.what();
        }
    }
    return "it was not saved by the lab's page";
}

Submission::Submission(const fs::path& path)
{
    if (!fs::is_directory(path))
    {
        m_saved = path;
        return;
    }
    m_directory = path;
    const auto rank = [](const fs::path& file) {
        const auto name = SavedNameOf(file);
        return std::pair(name.student, name.copy);
    };
    std::error_code unreadable; // then the marks say that answers.json is missing
    for (const auto& entry : fs::directory_iterator(path, unreadable))
    {
        m_saved = rank(entry) > rank(m_saved) ? entry.path() : m_saved;
    }
}

Owner
Submission::OwnerOrNobody() const
try
{
    return GivenTo();
}
catch (const InputError&)
{
    return {};
}

bool
Submission::NamesRelease() const
{
    return !m_saved.empty() || fs::exists(m_directory / "given.json");
}

std::string
Submission::Release() const
{
    try
    {
        const auto named = m_saved.empty() ? ReleaseOfWork(m_directory)
                                           : PlanReader(DocumentIn(m_saved), "").Text("release");
        return ReleaseIn(named) ? named : AssigningRelease();
    }
    catch (const InputError&)
    {
        return AssigningRelease(); // the marks name what is wrong with the file
    }
}

Owner
Submission::GivenTo() const
{
    const auto file = m_saved.empty() ? m_directory / "student.json" : m_saved;
    if (!fs::exists(file))
    {
        return {};
    }
    const auto document = DocumentIn(file);
    const PlanReader owner(document, "");
    const auto text = [&](const std::string& key) {
        return owner.Has(key) && EncodeJson(owner.Get(key)) != R"("")" ? owner.Text(key) : "";
    };
    return {text("student"),
            owner.Has("exam") && owner.Truth("exam"),
            text("seal"),
            text("variant"),
            text("saved")};
}

std::string
Submission::Answers(const Lab& lab) const
{
    return m_saved.empty() ? ReadInputFile(m_directory / "answers.json")
                           : EncodeJson(SavedPart(m_saved, lab, "answers"));
}

Scenario
Submission::OwnScenario(const Lab& lab) const
{
    if (m_saved.empty())
    {
        return ReadScenarioFile(m_directory / "scenario.json", lab.settings);
    }
    const auto text = SavedPart(m_saved, lab, "scenario").get<std::string>();
    return ReadScenarioText(text, m_saved.string(), lab.settings);
}

std::optional<Scenario>
Submission::Given(const Lab& lab) const
{
    if (!m_saved.empty())
    {
        return lab.wantsScenario ? std::optional(OwnScenario(lab)) : std::nullopt;
    }
    const auto file = m_directory / "given.json";
    return fs::exists(file) ? std::optional(ReadScenarioFile(file, lab.settings)) : std::nullopt;
}

std::vector<StudentsLab::Line>
Submission::GradedBy(StudentsLab& marker, const Lab& lab) const
{
    return marker.Check([&] { return Answers(lab); }, [&] { return OwnScenario(lab); });
}

} // namespace etcdlab::study
