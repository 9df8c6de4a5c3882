// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/netanim.h"

#include "analysis/output/html.h"
#include "analysis/output/ladder/topology-drawing.h"
#include "analysis/results/numbers/text.h"

#include <map>
#include <utility>

namespace etcdlab::output
{

namespace
{

constexpr double NODE_SIZE = 24;

/// An XML element without content. Escapes the attributes' values.
std::string
Element(const std::string& name, const std::vector<std::pair<const char*, std::string>>& attributes)
{
    auto text = "<" + name;
    for (const auto& [key, value] : attributes)
    {
        text += std::string(" ") + key + "=\"" + EscapedHtml(value) + "\"";
    }
    return text + "/>\n";
}

std::string
FilmTime(Duration time)
{
    return TrimmedNumber(ToSeconds(time), 9);
}

class Film
{
  public:
    explicit Film(const Scenario& scenario)
    {
        const auto spots = NodeSpots(scenario);
        for (const auto& node : scenario.Nodes())
        {
            const auto id = std::to_string(m_ids.size());
            m_ids[node] = id;
            m_text +=
                Element("node",
                        {{"id", id},
                         {"sysId", "0"},
                         {"locX", TrimmedNumber(spots.at(node).x, 1)},
                         {"locY", TrimmedNumber(spots.at(node).y, 1)}}) +
                Update(node, "d", Duration{0}, {{"descr", node}}) +
                Update(node,
                       "s",
                       Duration{0},
                       {{"w", TrimmedNumber(NODE_SIZE, 0)}, {"h", TrimmedNumber(NODE_SIZE, 0)}});
            Color(node, false, Duration{0});
        }
        for (const auto& [ends, link] : scenario.LinksBetweenNodes())
        {
            const auto rtt = link.DelayFrom(true) + link.DelayFrom(false);
            m_text += Element("link",
                              {{"fromId", m_ids.at(ends.first)},
                               {"toId", m_ids.at(ends.second)},
                               {"fd", ""},
                               {"td", ""},
                               {"ld", TrimmedNumber(Milliseconds(rtt), 3) + " ms"}});
        }
    }

    void Lead(const std::string& leader, Duration time)
    {
        if (!m_leader.empty())
        {
            Color(m_leader, false, time);
        }
        Color(leader, true, time);
        m_leader = leader;
    }

    void Send(const LadderMessage& message)
    {
        m_text +=
            Element("p",
                    {{"fId", m_ids.at(message.from)},
                     {"fbTx", FilmTime(message.sent)},
                     {"lbTx", FilmTime(message.sent)},
                     {"meta-info", message.name + ", " + std::to_string(message.bytes) + " bytes"},
                     {"tId", m_ids.at(message.to)},
                     {"fbRx", FilmTime(message.received)},
                     {"lbRx", FilmTime(message.received)}});
    }

    std::string Finish() const
    {
        return "<anim ver=\"netanim-3.108\" filetype=\"animation\">\n" + m_text + "</anim>\n";
    }

  private:
    std::string Update(const std::string& node,
                       const std::string& property,
                       Duration time,
                       std::vector<std::pair<const char*, std::string>> values) const
    {
        values.insert(values.begin(),
                      {{"p", property}, {"t", FilmTime(time)}, {"id", m_ids.at(node)}});
        return Element("nu", values);
    }

    void Color(const std::string& node, bool leads, Duration time)
    {
        m_text += leads ? Update(node, "c", time, {{"r", "24"}, {"g", "90"}, {"b", "157"}})
                        : Update(node, "c", time, {{"r", "190"}, {"g", "205"}, {"b", "222"}});
    }

    std::map<std::string, std::string> m_ids; //!< by name
    std::string m_leader;
    std::string m_text;
};

} // namespace

std::string
NetAnimXml(const Scenario& scenario,
           const RunFacts& facts,
           const std::vector<LadderMessage>& messages,
           bool background)
{
    Film film(scenario);
    if (facts.outcomes)
    {
        for (const auto& election : facts.outcomes->elections)
        {
            film.Lead(election.leader, election.time);
        }
    }
    else if (!facts.leader.empty())
    {
        film.Lead(facts.leader, Duration{0}); // without faults the leader stays
    }
    for (const auto& message : messages)
    {
        if (background || !message.background)
        {
            film.Send(message);
        }
    }
    return film.Finish();
}

} // namespace etcdlab::output
