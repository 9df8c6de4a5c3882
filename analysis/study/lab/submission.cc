// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/submission.h"

#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "analysis/results/name-key.h"
#include "analysis/study/lab/lab-directories.h"
#include "helper/scenario/plan-reader.h"
#include "model/base/json-text.h"
#include "model/base/regular-expression.h"
#include "model/base/versions.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

/// The files in a directory that the page has saved, by student. A browser numbers the later ones:
/// "ada.hand-in (2).json".
std::map<std::string, fs::path>
SavedIn(const fs::path& directory)
{
    static const RegularExpression SAVED(R"((.+)\.hand-in(?: ?\((\d{1,4})\))?\.json)",
                                         RegularExpression::Case::IGNORED);
    std::map<std::string, int> numbers;
    std::map<std::string, fs::path> files;
    std::error_code unreadable; // then the marks say that answers.json is missing
    for (const auto& entry : fs::directory_iterator(directory, unreadable))
    {
        const auto name = entry.path().filename().string();
        const auto match = SAVED.Match(name);
        if (name.starts_with('.') || !match)
        {
            continue;
        }
        const auto& parts = *match;
        const int number = parts[2].empty() ? 0 : std::stoi(parts[2]);
        if (number >= numbers[parts[1]])
        {
            numbers[parts[1]] = number;
            files[parts[1]] = entry.path();
        }
    }
    return files;
}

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

Submission::Submission(const fs::path& path)
    : m_name(path.filename().string())
{
    if (!fs::is_directory(path))
    {
        m_saved = path;
        return;
    }
    m_directory = path;
    if (const auto saved = SavedIn(path); !saved.empty())
    {
        m_saved = saved.rbegin()->second;
    }
}

std::vector<Submission>
Submission::AllIn(const fs::path& directory)
{
    std::vector<Submission> all;
    for (const auto& entry : fs::directory_iterator(directory))
    {
        const auto name = entry.path().filename().string();
        if (entry.is_directory() && !name.starts_with('.') && name != "__MACOSX")
        {
            all.emplace_back(entry.path());
        }
    }
    for (const auto& [student, file] : SavedIn(directory))
    {
        all.emplace_back(file).m_name = student;
    }
    std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) {
        return std::tie(a.m_name, a.m_saved) < std::tie(b.m_name, b.m_saved);
    });
    return all;
}

std::string
Submission::Release() const
{
    if (m_saved.empty())
    {
        return ReleaseOfWork(m_directory);
    }
    try
    {
        const auto document = DocumentIn(m_saved);
        const auto named = PlanReader(document, "").Text("release");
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
    return {text("student"), owner.Has("exam") && owner.Truth("exam"), text("seal")};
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
