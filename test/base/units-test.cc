// SPDX-License-Identifier: GPL-2.0-only
// Quantities: exact, strict, and the same after writing and reading.

#include "model/base/units.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <bit>
#include <cmath>
#include <limits>
#include <random>
#include <regex>
#include <stdexcept>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

template <class Parse>
std::string
ErrorIn(Parse parse)
{
    return WhatIsThrown<std::invalid_argument>([&] { parse(); });
}

TEST(Units, DurationsAreExact)
{
    EXPECT_EQ(ParseDuration("250ms"), 250ms);
    EXPECT_EQ(ParseDuration("1.5s"), 1500ms);
    EXPECT_EQ(ParseDuration("0.1us"), 100ns);
    EXPECT_EQ(ParseDuration("301.1ms"), 301'100us); // no binary fraction: doubles would be off
    EXPECT_EQ(ParseDuration("2m"), 120s);
    EXPECT_EQ(ParseDuration("1.25h"), 75min);
    EXPECT_EQ(ParseDuration("0s"), 0ns);
    EXPECT_EQ(ParseDuration("1.500000000000000000000000s"), 1500ms);
}

TEST(Units, DurationsAsGoWritesThem)
{
    EXPECT_EQ(ParseDuration("1m30s"), 90s);
    EXPECT_EQ(ParseDuration("1h0m0s"), 1h);
    EXPECT_EQ(ParseDuration("2h45m0.5s"), 2h + 45min + 500ms);
    EXPECT_EQ(ParseDuration("1m5ms"), 1min + 5ms);
    EXPECT_EQ(ParseDuration("500\u00b5s"), 500us);
    EXPECT_EQ(ParseDuration("1ms500\u03bcs"), 1500us);
    EXPECT_EQ(ParseDuration("2562047h47m16.854775807s"), Duration::max());

    const auto error = [](const char* text) { return ErrorIn([text] { ParseDuration(text); }); };
    EXPECT_EQ(error("1m30"), R"("1m30": expected a number and a unit in each of its parts)");
    EXPECT_TRUE(error("1m30x").starts_with(R"("1m30x": unknown unit "x")"));
    EXPECT_TRUE(error("2562047h47m16.854775808s").ends_with("can be represented"));
}

TEST(Units, AsPeopleTypeThem)
{
    EXPECT_EQ(ParseDuration("20 ms"), 20ms);
    EXPECT_EQ(ParseDuration("20\u00a0ms"), 20ms);
    EXPECT_EQ(ParseDuration(".5ms"), 500us);
    EXPECT_EQ(ParseDuration("1min"), 60s);
    EXPECT_EQ(ParseDuration("1 hour 30 minutes"), 5400s);
    EXPECT_EQ(ParseDuration("250 msec"), 250ms);
    EXPECT_EQ(ParseDataRate("1Gbit/s").bitsPerSecond, 1'000'000'000U);
    EXPECT_EQ(ParseDataRate("100mbit").bitsPerSecond, 100'000'000U);
    EXPECT_EQ(ParseDataRate("1GBps").bitsPerSecond, 8'000'000'000U);
    EXPECT_EQ(ParseDataRate("125 MB/s").bitsPerSecond, 1'000'000'000U);
    EXPECT_EQ(ParseDataRate("1 KiB/s").bitsPerSecond, 8192U);
    EXPECT_EQ(ParseByteSize("1.5 KiB").bytes, 1536U);
    EXPECT_EQ(ParseShare(".5 %").value, 0.005);
    EXPECT_EQ(ParseCount("100 p", "p"), 100U);
    EXPECT_EQ(ParseNumber("6000/m", "/s"), 100);
    EXPECT_EQ(ParseNumber("1800 /hour", "/s"), 0.5);
}

TEST(Units, AmbiguousOnesAreRefusedWithTheirReadings)
{
    EXPECT_EQ(ErrorIn([] { ParseByteSize("1K"); }),
              R"("1K" is ambiguous: write "1k" or "1Ki" (i means powers of 1024 instead of 1000))");
    EXPECT_EQ(
        ErrorIn([] { ParseByteSize("8 gb"); }),
        R"("8 gb" is ambiguous: write "8GB" or "8GiB" (i means powers of 1024 instead of 1000))");
    EXPECT_EQ(
        ErrorIn([] { ParseDataRate("1GBPS"); }),
        R"("1GBPS" is ambiguous: write "1Gbps" or "1GBps" (b means bits, and B means bytes))");
    EXPECT_EQ(ErrorIn([] { ParseShare("0.01"); }),
              R"(0.01 has no unit: write "0.01%", or "1%" if it is a fraction)");
    EXPECT_EQ(ErrorIn([] { ParseDuration("1,500ms"); }),
              R"("1,500ms" has a comma, which can mark decimals or thousands: write a decimal )"
              "point, and no thousands separator");
    EXPECT_THROW(ParseDataRate("500mb/s"), std::invalid_argument);
    EXPECT_THROW(ParseDuration("1 500 ms"), std::invalid_argument);
}

TEST(Units, ErrorsSuggestNoOtherValue)
{
    EXPECT_EQ(ErrorIn([] { ParseDuration("100"); }),
              "100 has no unit: add one of ns, us, ms, s, m, h");
    EXPECT_EQ(ErrorIn([] { ParseDuration("2d"); }),
              R"("2d": unknown unit "d" of a duration. Known: ns, us, ms, s, m, h)");
    EXPECT_EQ(ErrorIn([] { ParseNumber("5/d", "/s"); }),
              R"("5/d": unknown unit "/d" of a number. Known: /s)");
    EXPECT_EQ(ErrorIn([] { ParseShare("5"); }), "5 has no unit: add %");
}

TEST(Units, SizesAsKubernetesWritesThem)
{
    EXPECT_EQ(ParseByteSize("2Gi"), ParseByteSize("2GiB"));
    EXPECT_EQ(ParseByteSize("512Mi"), ParseByteSize("512MiB"));
    EXPECT_EQ(ParseByteSize("1.5Ki").bytes, 1536U);
    EXPECT_EQ(ParseByteSize("1k").bytes, 1000U);
    EXPECT_EQ(ParseByteSize("100M").bytes, 100'000'000U);
    EXPECT_EQ(Format(ParseByteSize("1Ti")), "1024GiB");
    EXPECT_EQ(Format(ParseByteSize("1G")), "1GB");
    for (const auto* text : {"100m", "1K", "1Gi512Mi"}) // to Kubernetes, "m" is a thousandth
    {
        EXPECT_THROW(ParseByteSize(text), std::invalid_argument) << text;
    }
}

TEST(Units, OtherQuantities)
{
    EXPECT_EQ(ParseDataRate("1Gbps").bitsPerSecond, 1'000'000'000U);
    EXPECT_EQ(ParseDataRate("0.5kbps").bitsPerSecond, 500U);
    EXPECT_EQ(ParseByteSize("1024B"), ParseByteSize("1KiB"));
    EXPECT_EQ(ParseByteSize("1.5MB").bytes, 1'500'000U);
    EXPECT_EQ(ParseByteSize("1.5MiB").bytes, 1'572'864U);
    EXPECT_EQ(ParseShare("0.1%").value, 0.001); // the very double that 0.001 is
    EXPECT_EQ(ParseShare("100%").value, 1);
    EXPECT_EQ(ParseCount("1000p", "p"), 1000U);
    EXPECT_EQ(ParseNumber("12.5/s", "/s"), 12.5);
}

TEST(Units, FormatIsTheShortestText)
{
    EXPECT_EQ(Format(Duration(250ms)), "250ms");
    EXPECT_EQ(Format(Duration(1500ms)), "1.5s");
    EXPECT_EQ(Format(Duration(90s)), "90s"); // shorter than 1.5m
    EXPECT_EQ(Format(Duration(60s)), "1m");  // as short as 60s, and larger
    EXPECT_EQ(Format(Duration(0)), "0s");
    EXPECT_EQ(Format(Duration(-250ms)), "-250ms");
    EXPECT_EQ(Format(Duration(1234567ns)), "1234567ns");
    EXPECT_EQ(Format(DataRate{1'000'000'000}), "1Gbps");
    EXPECT_EQ(Format(DataRate{0}), "0bps");
    EXPECT_EQ(Format(ByteSize{1024}), "1KiB");
    EXPECT_EQ(Format(ByteSize{1536}), "1536B"); // shorter than 1.5KiB
    EXPECT_EQ(Format(Share{0.001}), "0.1%");
    EXPECT_EQ(Format(Share{0}), "0%");
    EXPECT_EQ(Format(Share{1}), "100%");
    EXPECT_EQ(FormatNumber(1e6, "/s"), "1000000/s");
}

TEST(Units, ErrorsSayWhatWasExpectedAndFound)
{
    const auto duration = [](const char* text) { return ErrorIn([text] { ParseDuration(text); }); };
    EXPECT_EQ(duration("-1ms"), R"("-1ms" is negative: a duration starts at zero)");
    EXPECT_EQ(duration("nan"), R"(expected a duration such as "250ms", found "nan")");
    EXPECT_EQ(duration("inf"), R"(expected a duration such as "250ms", found "inf")");
    EXPECT_EQ(duration(""), R"(expected a duration such as "250ms", found "")");
    EXPECT_EQ(duration("."), R"(expected a duration such as "250ms", found ".")");
    EXPECT_EQ(duration("1.ms"), R"(expected a duration such as "250ms", found "1.ms")");
    EXPECT_EQ(duration("1e3ms"),
              R"("1e3ms": unknown unit "e3ms" of a duration. Known: ns, us, ms, s, m, h)");
    EXPECT_EQ(duration("0.1ns"), R"("0.1ns" is finer than 1ns)");
    EXPECT_EQ(ErrorIn([] { ParseShare("101%"); }), R"("101%" is more than 100%)");
}

TEST(Units, LimitsOfTheTypes)
{
    // 2^63 - 1 ns and 2^64 - 1 B are the largest values there are.
    EXPECT_EQ(ParseDuration("9223372036854775807ns").count(),
              std::numeric_limits<std::int64_t>::max());
    EXPECT_EQ(
        ErrorIn([] { ParseDuration("9223372036854775808ns"); }),
        R"("9223372036854775808ns" is too large: at most 9223372036854775807ns can be represented)");
    EXPECT_EQ(
        ErrorIn([] { ParseDuration("9223372036.854775808s"); }),
        R"("9223372036.854775808s" is too large: at most 9223372036854775807ns can be represented)");
    EXPECT_EQ(ParseByteSize("18446744073709551615B").bytes,
              std::numeric_limits<std::uint64_t>::max());
    EXPECT_NE(ErrorIn([] { ParseByteSize("18446744073709551616B"); }), "(none)");
    EXPECT_NE(ErrorIn([] { ParseByteSize(std::string(5000, '9') + "GiB"); }), "(none)");
    EXPECT_NE(ErrorIn([] { ParseNumber(std::string(5000, '9') + "/s", "/s"); }), "(none)");
    EXPECT_EQ(Format(Duration(std::numeric_limits<std::int64_t>::min())),
              "-9223372036.854775808s"); // as short as in ns
}

TEST(Units, WhatIsFormattedReadsBackTheSame)
{
    std::mt19937_64 random(7);
    for (int i = 0; i < 20000; ++i)
    {
        const auto bits = random() >> (random() % 64);
        const auto rounded = bits - bits % (i % 2 == 0 ? 1 : 1000);
        const Duration duration(static_cast<std::int64_t>(rounded >> 1));
        ASSERT_EQ(ParseDuration(Format(duration)), duration) << duration.count();
        ASSERT_EQ(ParseDataRate(Format(DataRate{rounded})).bitsPerSecond, rounded);
        ASSERT_EQ(ParseByteSize(Format(ByteSize{rounded})).bytes, rounded);
        ASSERT_EQ(ParseCount(std::to_string(rounded) + "p", "p"), rounded);
        const double share = std::ldexp(static_cast<double>(random() >> 11), -53 - i % 60);
        ASSERT_EQ(ParseShare(Format(Share{share})).value, share);
        // Any finite number without a sign.
        const double number = std::bit_cast<double>(random() >> 1);
        if (std::isfinite(number))
        {
            ASSERT_EQ(ParseNumber(FormatNumber(number, "/s"), "/s"), number) << i;
        }
    }
}

TEST(Units, PatternsAgreeWithTheParsers)
{
    const auto check = [](const QuantitySyntax& syntax, auto parse) {
        const std::regex pattern(syntax.pattern);
        for (const std::string number : {"", "1", "007", "1.0", ".0", "1.", "-1", "1e3", "1,0"})
        {
            for (const std::string space : {"", " ", "\u00a0", "\t"})
            {
                for (const auto* unit :
                     {"",      "ms",     "MS",    "min",    "seconds", "\u00b5s", "\u03bcs", "ms ",
                      "m30s",  "m 30 s", "m.5s",  "m30",    "KiB",     "Kib",     "Gi",      "K",
                      "bytes", "Gi2Mi",  "Gbps",  "Gbit/s", "GBps",    "GBPS",    "mb/s",    "MiB/s",
                      "%",     "p",      "/s",    "/min",   "/",       "/d"})
                {
                    const auto text = number + space + unit;
                    EXPECT_EQ(std::regex_match(text, pattern),
                              ErrorIn([&] { parse(text); }) == "(none)")
                        << syntax.what << ": " << text;
                }
            }
        }
    };
    check(SyntaxOf(Duration{}), ParseDuration);
    check(SyntaxOf(DataRate{}), ParseDataRate);
    check(SyntaxOf(ByteSize{}), ParseByteSize);
    check(SyntaxOf(Share{}), ParseShare);
    check(SyntaxOfCount("p"), [](const std::string& text) { return ParseCount(text, "p"); });
    check(SyntaxOfNumber("/s"), [](const std::string& text) { return ParseNumber(text, "/s"); });
}

} // namespace

} // namespace etcdlab
