// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/stored/reference.h"

#include "analysis/results/summary.h"
#include "helper/scenario/document.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <stdexcept>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

/// Reads one object of the document. Keys that nobody asks for are errors.
class Object
{
  public:
    Object(const Document& document, std::string pointer, const Json& json)
        : m_document(document),
          m_pointer(std::move(pointer)),
          m_json(json)
    {
        if (!json.is_object())
        {
            document.Fail(m_pointer, Mismatch("an object {...}", Found(json)));
        }
    }

    /// The value of a key; nullptr if it is missing.
    const Json* Take(const std::string& key)
    {
        m_known.push_back(key);
        const auto found = m_json.find(key);
        return found == m_json.end() ? nullptr : &*found;
    }

    const Json& Need(const std::string& key)
    {
        const Json* value = Take(key);
        if (value == nullptr)
        {
            m_document.Fail(m_pointer, "\"" + key + "\" is missing");
        }
        return *value;
    }

    std::string Text(const std::string& key, const std::string& otherwise)
    {
        const Json* value = Take(key);
        return value == nullptr ? otherwise : TextOf(key, *value);
    }

    std::string Text(const std::string& key)
    {
        return TextOf(key, Need(key));
    }

    double Number(const std::string& key, double otherwise)
    {
        const Json* value = Take(key);
        return value == nullptr ? otherwise : NumberOf(key, *value);
    }

    std::vector<std::string> Texts(const std::string& key)
    {
        std::vector<std::string> texts;
        if (const Json* value = Take(key))
        {
            Expect(value->is_array(), key, "a list of strings", *value);
            for (const Json& text : *value)
            {
                texts.push_back(TextOf(key, text));
            }
        }
        return texts;
    }

    /// One number, or a list of numbers.
    std::vector<double> Numbers(const std::string& key)
    {
        const Json& value = Need(key);
        if (!value.is_array())
        {
            return {NumberOf(key, value)};
        }
        Expect(value.size() > 1, key, "a number, or a list of two or more", value);
        std::vector<double> numbers;
        for (const Json& number : value)
        {
            numbers.push_back(NumberOf(key, number));
        }
        return numbers;
    }

    /// Read each object in a list.
    template <class Function>
    void Each(const std::string& key, Function read)
    {
        const Json& list = Need(key);
        Expect(list.is_array() && !list.empty(), key, "a list of objects", list);
        for (std::size_t i = 0; i < list.size(); ++i)
        {
            Object item(m_document, Below(Below(m_pointer, key), std::to_string(i)), list[i]);
            read(item);
            item.Finish();
        }
    }

    void Finish() const
    {
        for (const auto& [key, value] : m_json.items())
        {
            if (std::find(m_known.begin(), m_known.end(), key) == m_known.end())
            {
                m_document.Fail(Below(m_pointer, key), UnknownKey(key, m_known));
            }
        }
    }

    [[noreturn]] void Fail(const std::string& key, const InputProblem& problem) const
    {
        m_document.Fail(Below(m_pointer, key), problem);
    }

  private:
    void Expect(bool holds,
                const std::string& key,
                const std::string& what,
                const Json& found) const
    {
        if (!holds)
        {
            Fail(key, Mismatch(what, Found(found)));
        }
    }

    std::string TextOf(const std::string& key, const Json& value) const
    {
        Expect(value.is_string(), key, "a string", value);
        return value.get<std::string>();
    }

    double NumberOf(const std::string& key, const Json& value) const
    {
        Expect(value.is_number(), key, "a number", value);
        return value.get<double>();
    }

    const Document& m_document;
    std::string m_pointer;
    const Json& m_json;
    std::vector<std::string> m_known;
};

/// The defaults that a group gives its figures.
struct Common
{
    Observation run;
    std::vector<std::string> less;
};

Observation
WithSettings(Observation run, const std::vector<std::string>& more)
{
    run.settings.insert(run.settings.end(), more.begin(), more.end());
    return run;
}

Common
ReadCommon(Object& object, Common common)
{
    common.run.kind = object.Text("observe", common.run.kind);
    common.run.scenario = object.Text("scenario", common.run.scenario);
    common.run = WithSettings(common.run, object.Texts("settings"));
    const auto less = object.Texts("less");
    common.less = less.empty() ? common.less : less;
    return common;
}

ReferenceFigure
ReadFigure(Object& object, const Common& ofGroup)
{
    ReferenceFigure figure;
    const auto common = ReadCommon(object, ofGroup);
    figure.run = common.run;
    if (figure.run.scenario.empty())
    {
        object.Fail("scenario", "no scenario is specified, either here or in the group");
    }
    if (!common.less.empty())
    {
        figure.less = WithSettings(common.run, common.less);
    }
    if (const auto baseline = object.Texts("relative_to"); !baseline.empty())
    {
        figure.less = WithSettings(ofGroup.run, baseline);
        figure.isRatio = true;
    }
    figure.shows = object.Text("shows");
    figure.metric = object.Text("metric");
    const Json* per = object.Take("per");
    if (per != nullptr && per->is_number())
    {
        figure.divisor = per->get<double>();
    }
    else if (per != nullptr)
    {
        figure.per = object.Text("per");
    }
    figure.times = object.Number("times", 1);
    figure.plus = object.Number("plus", 0);
    figure.measured = object.Numbers("measured");
    figure.unit = object.Text("unit");
    if (figure.IsRange())
    {
        figure.margin = object.Number("margin", 0);
    }
    else
    {
        figure.tolerance = object.Number("tolerance_percent", 0) / 100;
        if (figure.tolerance <= 0)
        {
            object.Fail("tolerance_percent", "expected a number above 0");
        }
    }
    figure.resolution = object.Number("resolution", 0);
    figure.fitted = object.Text("fitted", "");
    figure.missed = !object.Text("missed", "").empty();
    object.Take("more"); // other measured values, for readers of the file
    return figure;
}

} // namespace

Reference
ReadReference(const std::filesystem::path& path)
{
    return ReadReferenceText(AsUtf8(ReadFile(path)), path);
}

Reference
ReadReferenceText(std::string_view text, const std::filesystem::path& path)
{
    const auto document = ParseDocument(text, path.string());
    Object root(document, "", document.value);
    Reference reference;
    reference.name = path.stem().string();
    reference.description = root.Text("description");
    root.Take("conditions"); // for readers of the file, and for tests of the scenarios
    root.Each("groups", [&](Object& object) {
        ReferenceGroup group;
        group.title = object.Text("title");
        group.regime = object.Text("regime", "");
        group.text = object.Text("text", "");
        const auto common = ReadCommon(object, {});
        object.Each("figures",
                    [&](Object& row) { group.figures.push_back(ReadFigure(row, common)); });
        reference.groups.push_back(std::move(group));
    });
    root.Finish();
    return reference;
}

std::vector<Reference>
ReadReferences(const std::filesystem::path& directory)
{
    std::error_code error;
    std::vector<std::filesystem::path> paths;
    for (const auto& entry : std::filesystem::directory_iterator(directory, error))
    {
        if (entry.path().extension() == ".json")
        {
            paths.push_back(entry.path());
        }
    }
    if (paths.empty())
    {
        throw FileError(directory, error ? error.message() : "contains no reference file (*.json)");
    }
    std::sort(paths.begin(), paths.end());
    std::vector<Reference> references;
    for (const auto& path : paths)
    {
        references.push_back(ReadReference(path));
    }
    return references;
}

const ReferenceFigure&
FigureThatShows(const Reference& reference, const std::string& shows)
{
    for (const auto& group : reference.groups)
    {
        for (const auto& figure : group.figures)
        {
            if (figure.shows == shows)
            {
                return figure;
            }
        }
    }
    throw std::out_of_range("no reference value is called " + shows);
}

} // namespace etcdlab
