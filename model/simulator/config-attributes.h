// SPDX-License-Identifier: GPL-2.0-only
// Makes ns-3 attributes from a configuration struct's Describe (see knob.h). What is
// "election_timeout" in scenarios is "ElectionTimeout" in ns-3 programs.
#pragma once

#include "model/base/knob.h"
#include "model/base/policy.h"
#include "model/base/units.h"
#include "model/simulator/clock.h"

#include <ns3/attribute.h>
#include <ns3/boolean.h>
#include <ns3/double.h>
#include <ns3/nstime.h>
#include <ns3/string.h>
#include <ns3/type-id.h>
#include <ns3/uinteger.h>

#include <cstddef>
#include <functional>
#include <limits>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/**
 * The visitor. Adds an attribute to a TypeId for every field that Describe names. The name of a
 * field in a group begins with the group's name ("CpuCores").
 *
 * Durations are TimeValues, numbers UintegerValues or DoubleValues, switches BooleanValues. All
 * others are StringValues, written as in scenarios ("1Gbps", "1024B"). Lists are separated by
 * blanks. An optional switch is "", "true" or "false", an optional number "" or its digits.
 */
class AttributeDeclarer
{
  public:
    /// @param member the configuration struct, in the class that gets the attributes
    template <class Object, class Config>
    AttributeDeclarer(ns3::TypeId& tid, Config Object::*member)
        : m_tid(tid),
          m_find([member](const ns3::ObjectBase& object) -> const void* {
              const auto* found = dynamic_cast<const Object*>(&object);
              return found == nullptr ? nullptr : &(found->*member);
          })
    {
        Config defaults;
        m_defaults = &defaults;
        Describe(*this, defaults);
    }

    void Field(const char* key, Duration& field, const Knob& knob)
    {
        const auto checker = ns3::MakeTimeChecker(ToTime(Duration(Bound(knob.min))),
                                                  ToTime(Duration(Bound(knob.max))));
        Add<ns3::TimeValue>(
            key, field, knob, checker, ToTime, [](const ns3::Time& value, Duration& to) {
                to = ToDuration(value);
                return true;
            });
    }

    void Field(const char* key, bool& field, const Knob& knob)
    {
        Add<ns3::BooleanValue>(key, field, knob, ns3::MakeBooleanChecker());
    }

    void Field(const char* key, std::uint64_t& field, const Knob& knob)
    {
        const auto checker =
            ns3::MakeUintegerChecker<std::uint64_t>(static_cast<std::uint64_t>(Bound(knob.min)),
                                                    static_cast<std::uint64_t>(Bound(knob.max)));
        Add<ns3::UintegerValue>(key, field, knob, checker);
    }

    void Field(const char* key, double& field, const Knob& knob)
    {
        Add<ns3::DoubleValue>(key, field, knob, ns3::MakeDoubleChecker<double>(knob.min, knob.max));
    }

    void Field(const char* key, std::string& field, const Knob& knob)
    {
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker());
    }

    void Field(const char* key, std::vector<std::string>& field, const Knob& knob)
    {
        const auto write = [](const std::vector<std::string>& list) {
            std::string text;
            for (const auto& item : list)
            {
                text += (text.empty() ? "" : " ") + item;
            }
            return text;
        };
        const auto read = [](const std::string& text, std::vector<std::string>& to) {
            std::istringstream items(text);
            to.clear();
            for (std::string item; items >> item;)
            {
                to.push_back(item);
            }
            return true;
        };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    void Field(const char* key, std::optional<bool>& field, const Knob& knob)
    {
        const auto write = [](const std::optional<bool>& flag) -> std::string {
            return !flag ? "" : *flag ? "true" : "false";
        };
        const auto read = [](const std::string& text, std::optional<bool>& to) {
            to = text.empty() ? std::nullopt : std::optional(text == "true");
            return text.empty() || text == "true" || text == "false";
        };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    template <class Number>
    void Field(const char* key, std::optional<Number>& field, const Knob& knob)
    {
        const auto write = [](const std::optional<Number>& number) {
            std::ostringstream text;
            if (number)
            {
                text << *number;
            }
            return text.str();
        };
        const auto read = [](const std::string& text, std::optional<Number>& to) {
            Number number = 0;
            std::istringstream digits(text);
            const bool valid = digits >> number && digits.eof() && !text.starts_with('-');
            to = text.empty() ? std::nullopt : std::optional(number);
            return text.empty() || valid;
        };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    void Field(const char* key, std::optional<Duration>& field, const Knob& knob)
    {
        const auto write = [](const std::optional<Duration>& time) {
            return time ? Format(*time) : "";
        };
        const auto read = [](const std::string& text, std::optional<Duration>& to) {
            try
            {
                to = text.empty() ? std::nullopt : std::optional(ParseDuration(text));
                return true;
            }
            catch (const std::invalid_argument&)
            {
                return false;
            }
        };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    void Field(const char* key, std::optional<std::string>& field, const Knob& knob)
    {
        const auto write = [](const std::optional<std::string>& text) { return text.value_or(""); };
        const auto read = [](const std::string& text, std::optional<std::string>& to) {
            to = text.empty() ? std::nullopt : std::optional(text);
            return true;
        };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    /// A workload profile is read from a file, so its application declares the attributes itself.
    template <class Read, class Parameters>
    void Profile(const char*, const char*, const Read&, const Parameters&, const Knob&)
    {
    }

    void Field(const char* key, DataRate& field, const Knob& knob)
    {
        AddQuantity(key, field, knob, ParseDataRate);
    }

    void Field(const char* key, ByteSize& field, const Knob& knob)
    {
        AddQuantity(key, field, knob, ParseByteSize);
    }

    void Field(const char* key, Share& field, const Knob& knob)
    {
        AddQuantity(key, field, knob, ParseShare);
    }

    /// "pinned", or with settings "pinned[PinnedEndpoint=e2]".
    void Policy(const char* key, PolicyConfig& field, const Knob& knob)
    {
        const auto read = [kind = knob.kind](const std::string& text, PolicyConfig& to) {
            try
            {
                to = ParsePolicy(kind, text);
                return true;
            }
            catch (const std::invalid_argument&)
            {
                return false;
            }
        };
        const auto write = [](const PolicyConfig& policy) { return Format(policy); };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    template <class Inner>
    void Group(const char* key, Inner& inner, const Knob&)
    {
        const auto outer = std::exchange(m_prefix, m_prefix + AttributeName(key));
        Describe(*this, inner);
        m_prefix = outer;
    }

    /// A group that may be absent has no attributes. Programs set it in the configuration.
    template <class Inner>
    void Optional(const char*, std::optional<Inner>&, const Knob&)
    {
    }

  private:
    using Find = std::function<const void*(const ns3::ObjectBase&)>;

    /// Reads and writes one field, which is `offset` bytes behind the start of its struct.
    template <class T, class Value, class Write, class Read>
    class Accessor : public ns3::AttributeAccessor
    {
      public:
        Accessor(Find find, std::ptrdiff_t offset, Write write, Read read)
            : m_find(std::move(find)),
              m_offset(offset),
              m_write(write),
              m_read(read)
        {
        }

        bool Set(ns3::ObjectBase* object, const ns3::AttributeValue& value) const override
        {
            const auto* field = Field(object);
            const auto* typed = dynamic_cast<const Value*>(&value);
            return field && typed && m_read(typed->Get(), const_cast<T&>(*field));
        }

        bool Get(const ns3::ObjectBase* object, ns3::AttributeValue& value) const override
        {
            const auto* field = Field(object);
            auto* typed = dynamic_cast<Value*>(&value);
            if (field && typed)
            {
                typed->Set(m_write(*field));
            }
            return field && typed;
        }

        bool HasGetter() const override
        {
            return true;
        }

        bool HasSetter() const override
        {
            return true;
        }

      private:
        const T* Field(const ns3::ObjectBase* object) const
        {
            const auto* config = static_cast<const std::byte*>(m_find(*object));
            return config ? reinterpret_cast<const T*>(config + m_offset) : nullptr;
        }

        Find m_find;
        std::ptrdiff_t m_offset;
        Write m_write;
        Read m_read;
    };

    /// The attribute has the field's own value.
    struct Same
    {
        template <class T>
        const T& operator()(const T& field) const
        {
            return field;
        }

        template <class From, class T>
        bool operator()(const From& value, T& field) const
        {
            field = value;
            return true;
        }
    };

    /// @param write converts the field to the attribute's value
    /// @param read converts it back; returns false for an invalid value, which ns-3 reports
    template <class Value, class T, class Write = Same, class Read = Same>
    void Add(const char* key,
             const T& field,
             const Knob& knob,
             const ns3::Ptr<const ns3::AttributeChecker>& checker,
             Write write = {},
             Read read = {})
    {
        const auto offset =
            reinterpret_cast<const std::byte*>(&field) - static_cast<const std::byte*>(m_defaults);
        m_tid.AddAttribute(
            m_prefix + AttributeName(key),
            std::string(knob.help),
            Value(write(field)),
            ns3::Create<Accessor<T, Value, Write, Read>>(m_find, offset, write, read),
            checker);
    }

    template <class T>
    void AddQuantity(const char* key, T& field, const Knob& knob, T (*parse)(std::string_view))
    {
        const auto read = [parse](const std::string& text, T& to) {
            try
            {
                to = parse(text);
                return true;
            }
            catch (const std::invalid_argument&)
            {
                return false;
            }
        };
        const auto write = [](const T& quantity) { return Format(quantity); };
        Add<ns3::StringValue>(key, field, knob, ns3::MakeStringChecker(), write, read);
    }

    /// A knob's bound as an integer; "no bound" becomes the largest one.
    static std::int64_t Bound(double bound)
    {
        const auto largest = std::numeric_limits<std::int64_t>::max();
        return bound >= static_cast<double>(largest) ? largest : static_cast<std::int64_t>(bound);
    }

    ns3::TypeId& m_tid;
    Find m_find;
    const void* m_defaults = nullptr; //!< the struct that Describe visits
    std::string m_prefix;             //!< names of the groups around the present field
};

} // namespace etcdlab
