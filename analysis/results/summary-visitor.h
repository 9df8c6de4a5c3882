// SPDX-License-Identifier: GPL-2.0-only
// How the parts of summary.json describe their figures.
//
// Each struct has one function, with a line for each figure:
//
//     void Describe(SummaryVisitor& v, LinkTraffic& l)
//     {
//         v.Field({"ip_bytes", "bytes", "with the headers of IP and TCP"}, l.ipBytes);
//     }
//
// Writing, reading, the manual's table and the figures that sweeps accept follow from it.
#pragma once

#include "analysis/results/result-key.h"
#include "analysis/results/summary.h"
#include "model/base/contains.h"

#include <variant>

namespace etcdlab
{

/// Whether a key is written, and whether a file may lack it. Then its field stays as it is.
enum class InFile
{
    ALWAYS,
    NEWER,   //!< written, but an older release or another run lacks it
    NOT,     //!< not written for this run
    DERIVED, //!< written, and never read
};

constexpr InFile
OnlyIf(bool written)
{
    return written ? InFile::NEWER : InFile::NOT;
}

/// Walks through a summary to write it, to read it, or to list its keys.
class SummaryVisitor
{
  public:
    using Names = std::vector<std::string>;

    virtual ~SummaryVisitor() = default;

    /// A value, a list, or a struct with a Describe of its own. @return whether the file has it
    template <class T>
    bool Field(const ResultKey& key, T& field, InFile in = InFile::ALWAYS)
    {
        return Group(key, in, [&] { Content(field); });
    }

    /// It is written if it has a value.
    template <class T>
    void Field(const ResultKey& key, std::optional<T>& field)
    {
        Group(key, OnlyIf(field.has_value()), [&] { Content(field ? *field : field.emplace()); });
    }

    /// A figure that follows from others.
    template <class T>
    void Derived(const ResultKey& key, T value)
    {
        Field(key, value, InFile::DERIVED);
    }

    /// An object. `inside` describes its keys. @return whether the file has it
    bool Group(const ResultKey& key, InFile in, const auto& inside)
    {
        if (!Enter(key, in))
        {
            return false;
        }
        inside();
        Leave();
        return true;
    }

    /// An object with a key for each entry of a map. @param each its name is the kind of the keys
    void Map(std::string_view name,
             const ResultKey& each,
             auto& map,
             InFile in = InFile::ALWAYS,
             const Names& order = {})
    {
        Group({name}, in, [&] {
            for (const auto& key : KeysOf(each.name, map, order))
            {
                Field({key, each.unit, each.meaning}, map[key]);
            }
        });
    }

    /// The same for a list whose entries have their names in them.
    template <class T>
    void Named(std::string_view name,
               const ResultKey& each,
               std::vector<T>& list,
               std::string T::*key,
               InFile in = InFile::ALWAYS)
    {
        Group({name}, in, [&] {
            Names names;
            for (const auto& entry : list)
            {
                names.push_back(entry.*key);
            }
            names = Keys(each.name, names);
            list.resize(names.size());
            for (std::size_t i = 0; i < names.size(); ++i)
            {
                list[i].*key = names[i];
                Field({names[i], each.unit, each.meaning}, list[i]);
            }
        });
    }

    /// An object of objects, for pairs of names. `entry` describes a pair under its second name. It
    /// also gets the pair's place in `pairs`; those that are read get the next places.
    void Pairs(std::string_view kind,
               const std::vector<NodePair>& pairs,
               const std::function<void(const NodePair&, std::size_t)>& entry);

    /// The keys to visit for a map. Those in `order` are written first.
    Names KeysOf(std::string_view kind, const auto& map, Names order = {})
    {
        std::erase_if(order, [&map](const auto& key) { return !map.contains(key); });
        for (const auto& entry : map)
        {
            if (!Contains(order, entry.first))
            {
                order.push_back(entry.first);
            }
        }
        return Keys(kind, order);
    }

    /// An empty duration is null.
    using Place = std::variant<std::string*,
                               unsigned long*,
                               unsigned long long*,
                               double*,
                               bool*,
                               Duration*,
                               std::optional<Duration>*,
                               Accounting*>;

    /// The value of the key that was entered.
    virtual void Value(Place place) = 0;

  private:
    template <class T>
    void Content(T& field)
    {
        if constexpr (requires { Describe(*this, field); })
        {
            Describe(*this, field);
        }
        else
        {
            Value(&field);
        }
    }

    template <class T>
    void Content(std::pair<std::string, T>& named)
    {
        Content(named.second);
    }

    template <class T>
    void Content(std::vector<T>& list)
    {
        list.resize(Length(list.size()));
        for (std::size_t i = 0; i < list.size(); ++i)
        {
            Field({std::to_string(i)}, list[i]);
        }
    }

    /// Go to a key, or to the next element of a list. @return whether it is there
    virtual bool Enter(const ResultKey& key, InFile in) = 0;
    virtual void Leave() = 0;
    /// The keys to visit here: the summary's own, those of the file, or their kind.
    virtual Names Keys(std::string_view kind, const Names& own) = 0;
    /// Here is a list. @return how many elements to visit
    virtual std::size_t Length(std::size_t own) = 0;
};

void Describe(SummaryVisitor& v, Summary& s);
void Describe(SummaryVisitor& v, Traffic& t);
void Describe(SummaryVisitor& v, KubernetesSummary& k);
void Describe(SummaryVisitor& v, Availability& a);
void Describe(SummaryVisitor& v, Outcomes& o);
void Describe(SummaryVisitor& v, Window& w);
void Describe(SummaryVisitor& v, Timelines& t, Duration harmEnd);
void Describe(SummaryVisitor& v, Settling& s);
void Describe(SummaryVisitor& v, HealthyHarm& h);
void Describe(SummaryVisitor& v, Conditions& c);
void Describe(SummaryVisitor& v, ClientView& c);
void Describe(SummaryVisitor& v, Reading& r);
void Describe(SummaryVisitor& v, LeaderReadings& l);

} // namespace etcdlab
