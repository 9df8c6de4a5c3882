// SPDX-License-Identifier: GPL-2.0-only
// Writes, reads and lists what summaries describe.
#include "analysis/results/summary-visitor.h"

#include "analysis/results/json-node.h"
#include "model/base/json-text.h"

namespace etcdlab
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

class SummaryWriter : public SummaryVisitor
{
  public:
    /// @param part a copy, because descriptions also serve for reading
    static OrderedJson Write(auto part)
    {
        SummaryWriter writer;
        Describe(writer, part);
        return std::move(writer.m_json);
    }

  private:
    bool Enter(const ResultKey& key, InFile in) override
    {
        if (in == InFile::NOT)
        {
            return false;
        }
        auto& here = *m_path.back();
        m_path.push_back(here.is_array() ? &here.emplace_back() : &here[std::string(key.name)]);
        *m_path.back() = OrderedJson::object();
        m_seconds = key.unit == "s";
        return true;
    }

    void Leave() override
    {
        m_path.pop_back();
    }

    Names Keys(std::string_view, const Names& own) override
    {
        return own;
    }

    std::size_t Length(std::size_t own) override
    {
        *m_path.back() = OrderedJson::array();
        return own;
    }

    void Value(Place place) override
    {
        *m_path.back() = std::visit([this](auto* field) { return this->JsonOf(*field); }, place);
    }

    OrderedJson JsonOf(const auto& value) const
    {
        return value;
    }

    OrderedJson JsonOf(double number) const
    {
        return number == FAILED_LATENCY ? OrderedJson(FAILED_LATENCY_TEXT) : OrderedJson(number);
    }

    OrderedJson JsonOf(Duration time) const
    {
        return m_seconds ? ToSeconds(time) : std::round(Milliseconds(time) * 1e6) / 1e6;
    }

    OrderedJson JsonOf(std::optional<Duration> time) const
    {
        return time ? JsonOf(*time) : OrderedJson();
    }

    OrderedJson JsonOf(Accounting accounting) const
    {
        return AccountingName(accounting);
    }

    OrderedJson m_json;
    std::vector<OrderedJson*> m_path{&m_json};
    bool m_seconds = false;
};

class SummaryReader : public SummaryVisitor
{
  public:
    explicit SummaryReader(const JsonNode& root)
        : m_path{{root}}
    {
    }

  private:
    struct Level
    {
        JsonNode node;
        std::vector<JsonNode> elements = {}; //!< of a list
        std::size_t next = 0;
    };

    bool Enter(const ResultKey& key, InFile in) override
    {
        auto& [node, elements, next] = m_path.back();
        const std::string name(key.name);
        if (in == InFile::DERIVED || (in != InFile::ALWAYS && !node.Has(name)))
        {
            return false;
        }
        m_path.push_back({elements.empty() ? node.At(name) : elements.at(next++)});
        m_seconds = key.unit == "s";
        return true;
    }

    void Leave() override
    {
        m_path.pop_back();
    }

    Names Keys(std::string_view, const Names&) override
    {
        Names names;
        for (const auto& item : m_path.back().node.Items())
        {
            names.push_back(item.first);
        }
        return names;
    }

    std::size_t Length(std::size_t) override
    {
        m_path.back().elements = m_path.back().node.Elements();
        return m_path.back().elements.size();
    }

    void Value(Place place) override
    {
        std::visit([this](auto* field) { this->Read(m_path.back().node, *field); }, place);
    }

    template <class T>
    void Read(const JsonNode& node, T& field) const
    {
        if constexpr (std::is_same_v<T, std::string>)
        {
            field = node.Text();
        }
        else if constexpr (std::is_same_v<T, double>)
        {
            field = node.Is(FAILED_LATENCY_TEXT) ? FAILED_LATENCY : node.Number();
        }
        else if constexpr (std::is_same_v<T, bool>)
        {
            field = node.Flag();
        }
        else if constexpr (std::is_integral_v<T>)
        {
            field = static_cast<T>(node.Count());
        }
        else if constexpr (std::is_same_v<T, Accounting>)
        {
            field = node.Text() == "etcd" ? Accounting::ETCD : Accounting::THESIS;
            node.Expect(node.Text() == AccountingName(field), "\"etcd\" or \"thesis\"");
        }
        else if (std::is_same_v<T, Duration> || !node.IsNull())
        {
            field = m_seconds ? node.FromSeconds() : node.FromMilliseconds();
        }
    }

    std::vector<Level> m_path;
    bool m_seconds = false;
};

class SummaryLister : public SummaryVisitor
{
  public:
    std::vector<ListedKey> keys;

  private:
    bool Enter(const ResultKey& key, InFile) override
    {
        m_path.emplace_back(key.name);
        keys.push_back({m_path, key.unit, key.meaning});
        return true;
    }

    void Leave() override
    {
        m_path.pop_back();
    }

    Names Keys(std::string_view kind, const Names&) override
    {
        return {std::string(kind)};
    }

    std::size_t Length(std::size_t) override
    {
        return 1;
    }

    void Value(Place) override {}

    Names m_path;
};

} // namespace

void
SummaryVisitor::Pairs(std::string_view kind,
                      const std::vector<NodePair>& pairs,
                      const std::function<void(const NodePair&, std::size_t)>& entry)
{
    Names firsts;
    std::map<std::string, Names> seconds;
    std::map<NodePair, std::size_t> places;
    for (std::size_t i = 0; i < pairs.size(); ++i)
    {
        const auto& [first, second] = pairs[i];
        if (!seconds.contains(first))
        {
            firsts.push_back(first);
        }
        seconds[first].push_back(second);
        places[pairs[i]] = i;
    }
    for (const auto& first : Keys(kind, firsts))
    {
        Group({first}, InFile::ALWAYS, [&] {
            for (const auto& second : Keys(kind, seconds[first]))
            {
                const NodePair pair{first, second};
                entry(pair, places.try_emplace(pair, places.size()).first->second);
            }
        });
    }
}

OrderedJson
SummaryJson(const Summary& summary)
{
    return SummaryWriter::Write(summary);
}

OrderedJson
TrafficJson(const Traffic& traffic)
{
    return SummaryWriter::Write(traffic);
}

std::vector<ListedKey>
SummaryKeys()
{
    Summary summary;
    SummaryLister lister;
    Describe(lister, summary);
    return std::move(lister.keys);
}

Summary
ParseSummary(std::string_view text, const std::filesystem::path& origin)
{
    OrderedJson json;
    try
    {
        json = DecodeOrderedJson(text);
    }
    catch (const OrderedJson::parse_error& error)
    {
        throw FileError(origin, "invalid JSON near byte " + std::to_string(error.byte));
    }
    catch (const OrderedJson::out_of_range&)
    {
        throw FileError(origin, "contains a number that is out of range");
    }
    Summary summary;
    SummaryReader reader(JsonNode(json, "", origin));
    Describe(reader, summary);
    return summary;
}

Summary
ReadSummary(const std::filesystem::path& path)
{
    std::error_code ignored;
    const auto file = std::filesystem::is_directory(path, ignored) ? path / "summary.json" : path;
    return ParseSummary(ReadFile(file), file);
}

} // namespace etcdlab
