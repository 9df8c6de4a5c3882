// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/expression.h"

#include "helper/scenario/document.h"
#include "model/base/json-text.h"
#include "model/base/units.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

using Kind = PlanValue::Kind;
using Lookup = Expression::Lookup;
using Node = Expression::Node;

[[noreturn]] void
Refuse(const std::string& what)
{
    throw std::invalid_argument(what);
}

PlanValue
Truth(bool holds)
{
    return {Kind::TRUTH, holds ? 1.0 : 0.0, holds ? "true" : "false"};
}

bool
IsTrue(const PlanValue& value)
{
    if (value.kind != Kind::TRUTH)
    {
        Refuse("expected true or false, found " + KindName(value.kind) + ": " + Quoted(value.text));
    }
    return value.number != 0;
}

/// Numbers, shares, and conditions, which count as 1 and 0.
bool
IsPlain(const PlanValue& value)
{
    return value.kind == Kind::NUMBER || value.kind == Kind::SHARE || value.kind == Kind::TRUTH;
}

/// Whether two values can be added and compared. Zero is zero in any unit.
bool
Match(const PlanValue& a, const PlanValue& b)
{
    const auto isZero = [](const PlanValue& value) {
        return value.kind == Kind::NUMBER && value.number == 0;
    };
    return a.kind == b.kind || (IsPlain(a) && IsPlain(b)) || (isZero(a) && b.IsQuantity()) ||
           (isZero(b) && a.IsQuantity());
}

PlanValue
Compared(const std::string& sign, const PlanValue& a, const PlanValue& b)
{
    // A label such as "10ms" is a string, although the same characters in quotes are a quantity.
    const auto isLabelAndQuantity = [](const PlanValue& label, const PlanValue& other) {
        return label.kind == Kind::TEXT && other.IsQuantity() && other.kind != Kind::NUMBER;
    };
    if ((sign == "==" || sign == "!=") && (isLabelAndQuantity(a, b) || isLabelAndQuantity(b, a)))
    {
        return Truth((a.text == b.text) == (sign == "=="));
    }
    if (!Match(a, b))
    {
        Refuse("cannot compare " + KindName(a.kind) + " with " + KindName(b.kind) + ": " +
               Quoted(a.text) + " " + sign + " " + Quoted(b.text));
    }
    const bool numbers = a.IsQuantity() || b.IsQuantity();
    if (sign == "==" || sign == "!=")
    {
        const bool equal = numbers ? a.number == b.number : a.text == b.text;
        return Truth(equal == (sign == "=="));
    }
    if (!numbers)
    {
        Refuse("cannot order " + KindName(a.kind) + ": only == and != can compare such values");
    }
    return Truth(sign == "<"    ? a.number < b.number
                 : sign == "<=" ? a.number <= b.number
                 : sign == ">"  ? a.number > b.number
                                : a.number >= b.number);
}

/// A kind's unit as powers of seconds and bits, and its base unit in these.
struct Unit
{
    Kind kind;
    int seconds;
    int bits;
    double size;
};

constexpr std::array<Unit, 5> UNITS = {{{Kind::DURATION, 1, 0, 1e-9},
                                        {Kind::DATA_RATE, -1, 1, 1},
                                        {Kind::BYTE_SIZE, 0, 1, 8},
                                        {Kind::RATE, -1, 0, 1},
                                        {Kind::NUMBER, 0, 0, 1}}};

/// Multiply or divide quantities by their units: 10 MB / 1 Gbps is 80 ms. Empty: no kind has the result's.
std::optional<PlanValue>
Combined(char sign, const PlanValue& a, const PlanValue& b)
{
    const auto unit = [](const PlanValue& value) {
        const auto kind = IsPlain(value) ? Kind::NUMBER : value.kind;
        return std::find_if(
            UNITS.begin(), UNITS.end(), [kind](const Unit& u) { return u.kind == kind; });
    };
    const auto first = unit(a);
    const auto second = unit(b);
    if (first == UNITS.end() || second == UNITS.end())
    {
        return {};
    }
    const int power = sign == '*' ? 1 : -1;
    const auto result = std::find_if(UNITS.begin(), UNITS.end(), [&](const Unit& u) {
        return u.seconds == first->seconds + power * second->seconds &&
               u.bits == first->bits + power * second->bits;
    });
    if (result == UNITS.end())
    {
        return {};
    }
    const double other = b.number * second->size;
    const double number = a.number * first->size * (sign == '*' ? other : 1 / other) / result->size;
    return PlanValue{result->kind, number, EncodeJson(nlohmann::json(number))};
}

/// What a product of two values is, if one is plain: the other's kind; a share of a number is a share.
Kind
KindOfProduct(const PlanValue& a, const PlanValue& b)
{
    const auto& other = !IsPlain(a) || (a.kind == Kind::SHARE && IsPlain(b)) ? a : b;
    return other.kind == Kind::TRUTH ? Kind::NUMBER : other.kind;
}

/// What a sum is, if the values match.
Kind
KindOfSum(const PlanValue& a, const PlanValue& b)
{
    if (a.kind == b.kind && a.kind != Kind::TRUTH)
    {
        return a.kind;
    }
    return !IsPlain(a) ? a.kind : !IsPlain(b) ? b.kind : Kind::NUMBER;
}

/// Intermediate results may be negative or fractions of a unit. Only the final value must be valid.
PlanValue
Calculate(char sign, const PlanValue& a, const PlanValue& b)
{
    const auto result = [](Kind kind, double number) {
        return PlanValue{kind, number, EncodeJson(nlohmann::json(number))};
    };
    const auto counts = [](const PlanValue& value) { return value.IsQuantity() || IsPlain(value); };
    if (counts(a) && counts(b))
    {
        if ((sign == '+' || sign == '-') && Match(a, b))
        {
            return result(KindOfSum(a, b), sign == '+' ? a.number + b.number : a.number - b.number);
        }
        if (sign == '*' && (IsPlain(a) || IsPlain(b)))
        {
            return result(KindOfProduct(a, b), a.number * b.number);
        }
        if (sign == '/' && b.number == 0)
        {
            Refuse("division by zero");
        }
        if (sign == '/' && (a.kind == b.kind || IsPlain(b)))
        {
            const bool number = a.kind == b.kind || a.kind == Kind::TRUTH;
            return result(number ? Kind::NUMBER : a.kind, a.number / b.number);
        }
        if (const auto combined = Combined(sign, a, b); combined && (sign == '*' || sign == '/'))
        {
            return *combined;
        }
    }
    Refuse("cannot calculate " + KindName(a.kind) + " " + sign + " " + KindName(b.kind));
}

bool
IsNameCharacter(char c)
{
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '.' || c == '-' ||
           c == '$' || static_cast<unsigned char>(c) >= 0x80;
}

/// A recursive descent parser with a function for each rule of the grammar.
class Parser
{
  public:
    Parser(std::string_view text, std::vector<std::string>& names)
        : m_text(text),
          m_names(names)
    {
    }

    Node Parse()
    {
        auto node = Or();
        if (Skip(); m_at < m_text.size())
        {
            Expected("the end");
        }
        return node;
    }

  private:
    Node Or()
    {
        auto left = And();
        while (TakeWord("or"))
        {
            left = [a = left, b = And()](const Lookup& l) {
                return Truth(IsTrue(a(l)) || IsTrue(b(l)));
            };
        }
        return left;
    }

    Node And()
    {
        auto left = Not();
        while (TakeWord("and"))
        {
            left = [a = left, b = Not()](const Lookup& l) {
                return Truth(IsTrue(a(l)) && IsTrue(b(l)));
            };
        }
        return left;
    }

    Node Not()
    {
        if (TakeWord("not"))
        {
            Deeper deeper(*this);
            return [a = Not()](const Lookup& l) { return Truth(!IsTrue(a(l))); };
        }
        auto left = Sum();
        for (const char* sign : {"<=", "<", "==", "!=", ">=", ">"})
        {
            if (Take(sign))
            {
                return [sign = std::string(sign), a = left, b = Sum()](const Lookup& l) {
                    return Compared(sign, a(l), b(l));
                };
            }
        }
        return left;
    }

    Node Sum()
    {
        auto left = Product();
        for (;;)
        {
            const char sign = Take("+") ? '+' : Take("-") ? '-' : '\0';
            if (sign == '\0')
            {
                return left;
            }
            left = [sign, a = left, b = Product()](const Lookup& l) {
                return Calculate(sign, a(l), b(l));
            };
        }
    }

    Node Product()
    {
        auto left = Factor();
        for (;;)
        {
            const char sign = Take("*") ? '*' : Take("/") ? '/' : '\0';
            if (sign == '\0')
            {
                return left;
            }
            left = [sign, a = left, b = Factor()](const Lookup& l) {
                return Calculate(sign, a(l), b(l));
            };
        }
    }

    Node Factor()
    {
        Deeper deeper(*this);
        if (Take("-"))
        {
            return [a = Factor()](const Lookup& l) {
                return Calculate('*', {Kind::NUMBER, -1, "-1"}, a(l));
            };
        }
        if (Take("("))
        {
            auto inside = Or();
            if (!Take(")"))
            {
                Expected("\")\"");
            }
            return inside;
        }
        return Operand();
    }

    Node Operand()
    {
        Skip();
        const char first = m_at < m_text.size() ? m_text[m_at] : '\0';
        if (first == '"' || first == '\'')
        {
            return Constant(QuotedText(first));
        }
        const auto start = m_at;
        while (m_at < m_text.size() && (IsNameCharacter(m_text[m_at]) || m_text[m_at] == '%'))
        {
            ++m_at;
        }
        const std::string word(m_text.substr(start, m_at - start));
        if (word.empty() || word == "and" || word == "or" || word == "not")
        {
            m_at = start;
            Expected("a parameter or a value");
        }
        if (word == "true" || word == "false")
        {
            return Constant(Truth(word == "true"));
        }
        if (std::isdigit(static_cast<unsigned char>(word[0])) != 0)
        {
            return Constant(Quantity(word, start));
        }
        m_names.push_back(word);
        return [word](const Lookup& l) { return l(word); };
    }

    PlanValue Quantity(const std::string& word, std::size_t start)
    {
        const auto value = ValueOfText(word);
        if (value.IsQuantity())
        {
            return value;
        }
        const auto number = TryDecodeJson(word);
        if (!number.is_number())
        {
            m_at = start;
            Expected("a number, with or without a unit");
        }
        return ValueOf(number);
    }

    PlanValue QuotedText(char quote)
    {
        const auto start = m_at;
        const auto end = m_text.find(quote, m_at + 1);
        if (end == std::string_view::npos)
        {
            Expected("a string with a closing quotation mark");
        }
        m_at = end + 1;
        return ValueOfText(m_text.substr(start + 1, end - start - 1));
    }

    static Node Constant(PlanValue value)
    {
        return [value = std::move(value)](const Lookup&) { return value; };
    }

    void Skip()
    {
        while (m_at < m_text.size() && m_text[m_at] == ' ')
        {
            ++m_at;
        }
    }

    bool Take(std::string_view sign)
    {
        Skip();
        const bool there = m_text.substr(m_at).starts_with(sign);
        m_at += there ? sign.size() : 0;
        return there;
    }

    bool TakeWord(std::string_view word)
    {
        Skip();
        const auto rest = m_text.substr(m_at);
        if (!rest.starts_with(word) ||
            (rest.size() > word.size() && IsNameCharacter(rest[word.size()])))
        {
            return false;
        }
        m_at += word.size();
        return true;
    }

    [[noreturn]] void Expected(const std::string& what) const
    {
        const auto rest = m_text.substr(m_at);
        Refuse("expected " + what + " at character " + std::to_string(m_at + 1) + ", found " +
               (rest.empty() ? "the end" : Quoted(rest)));
    }

    /// Limits nested brackets, which could exhaust the stack.
    struct Deeper
    {
        explicit Deeper(Parser& it)
            : parser(it)
        {
            if (++parser.m_depth > 50)
            {
                Refuse("expected at most 50 levels of parentheses and unary operators");
            }
        }

        ~Deeper()
        {
            --parser.m_depth;
        }

        Parser& parser;
    };

    std::string_view m_text;
    std::vector<std::string>& m_names;
    std::size_t m_at = 0;
    int m_depth = 0;
};

} // namespace

Expression::Expression(std::string_view text)
    : m_root(Parser(text, m_names).Parse())
{
}

bool
Expression::Holds(const Lookup& lookup) const
{
    return IsTrue(Evaluate(lookup));
}

} // namespace etcdlab::study
