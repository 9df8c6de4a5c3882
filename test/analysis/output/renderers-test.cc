// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/renderers.h"

#include <gtest/gtest.h>

namespace etcdlab::output
{
namespace
{

Document
TwoMembers()
{
    const Table table{.rows = Rows{{"member", "ms"}, {"e1", "710"}, {"a|b", "5"}},
                      .caption = "Writes",
                      .notes = "Means."};
    return {
        .headline = {"It is <slow>.", "e1 is far away."},
        .remarks = {"Disks take no time."},
        .parts = {TextPart(""), {table}, DrawingPart("<svg/>"), CommandPart("etcdlab run lan")},
        .sections = {{"Links", "", {TablePart({{"rtt", "loss", "rate"}, {2.3456, nullptr, 7}})}}},
        .foot = "Simulated."};
}

TEST(Renderers, AlignColumnsForATerminal)
{
    EXPECT_EQ(TerminalText(TwoMembers()), R"(It is <slow>.
e1 is far away.
Disks take no time.

Writes
member   ms
e1      710
a|b       5
Means.

    etcdlab run lan

Links

rtt   loss  rate
2.35     -     7

Simulated.
)");
}

TEST(Renderers, SetTablesApartInMarkdown)
{
    EXPECT_EQ(MarkdownText(TwoMembers()), R"(# It is <slow>.
e1 is far away.
Disks take no time.

Writes

| member | ms  |
|--------|-----|
| e1     | 710 |
| a\|b   | 5   |

Means.

    etcdlab run lan

## Links
| rtt  | loss | rate |
|------|------|------|
| 2.35 | -    | 7    |

Simulated.
)");
}

TEST(Renderers, PutEveryTextAndAllDigitsIntoHtml)
{
    const auto page = HtmlPage(TwoMembers());
    for (const auto* text : {"<h1>It is &lt;slow&gt;.</h1>",
                             "e1 is far away. Disks take no time.",
                             R"("caption":"Writes")",
                             R"({"kind":"text","text":"Means."})",
                             R"("svg":"\u003csvg/>")",
                             "[2.3456,null,7]",
                             R"("foot":"Simulated.")"})
    {
        EXPECT_NE(page.find(text), std::string::npos) << text;
    }
}

TEST(Renderers, WrapProseButNotTablesAndCommands)
{
    const Table table{.rows = Rows{{"the first column", "second"}, {"e1", "7"}},
                      .notes = "One two three four five."};
    const Document document{
        .headline = {"The leader crashed at 20 s.", "It was in a far region."},
        .warnings = {"Warning: the run is short."},
        .parts = {{table},
                  CommandPart("etcdlab run a-long-name"),
                  TextPart("- one two three four five\n    typed as it is here")},
        .foot = "Simulated, not measured."};
    EXPECT_EQ(TerminalText(document, {.width = 20}), R"(The leader crashed
at 20 s.
It was in a far
region.

the first column  second
e1                     7
One two three four
five.

    etcdlab run a-long-name

- one two three four
  five
    typed as it is here

Warning: the run is
  short.

Simulated, not
measured.
)");
}

TEST(Renderers, DoNotWrapPreformattedText)
{
    EXPECT_EQ(TerminalText({.parts = {PreformattedPart("aaa  bbb")}}, {.width = 4}), "aaa  bbb\n");
}

TEST(Renderers, AlignFieldsWithAHangingIndent)
{
    const Document document{
        .parts = {FieldsPart({{"Failed", "3 of 10 writes"}, {"Nothing", ""}, {"", "more"}}),
                  Indented(ColumnsPart({{"a", "b"}, {"1", "2"}}))}};
    EXPECT_EQ(TerminalText(document, {.width = 20}), R"(  Failed   3 of 10
           writes
           more

  a  b
  1  2
)");
    EXPECT_TRUE(MarkdownText(document).starts_with("- Failed: 3 of 10 writes\n  more\n"));
    EXPECT_EQ(PartJson(document.parts[0])["text"], "Failed: 3 of 10 writes\nmore");
}

TEST(Renderers, ColourByStructureAndLineByLine)
{
    const Document document{.headline = {"One two three.", "Why."},
                            .remarks = {"Warning."},
                            .warnings = {"", "Careful."},
                            .parts = {ColumnsPart({{"a", "b"}, {"1", "2"}})}};
    EXPECT_EQ(TerminalText(document, {.width = 8, .colour = true}),
              "\033[1mOne two\033[0m\n\033[1mthree.\033[0m\nWhy.\nWarning.\n"
              "\n\033[1ma  b\033[0m\n1  2\n\n\033[33mCareful.\033[0m\n");
    EXPECT_EQ(TerminalText(document).find('\033'), std::string::npos);
}

TEST(Renderers, ShowWarningsInEveryFormat)
{
    const Document document{.headline = {"Slow.", "Why."}, .warnings = {"Careful."}};
    EXPECT_EQ(MarkdownText(document), "# Slow.\nWhy.\n\nCareful.\n");
    EXPECT_NE(HtmlPage(document).find(">Why.</p>"), std::string::npos);
    EXPECT_NE(HtmlPage(document).find(R"("text":"Careful.")"), std::string::npos);
}

TEST(Renderers, LeaveOutWhatIsEmpty)
{
    EXPECT_EQ(TerminalText({.parts = {ColumnsPart({{"only", "a", "header"}}), CommandPart("")}}),
              "");
}

} // namespace
} // namespace etcdlab::output
