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

TEST(Renderers, LeaveOutWhatIsEmpty)
{
    EXPECT_EQ(TerminalText({.parts = {ColumnsPart({{"only", "a", "header"}}), CommandPart("")}}),
              "");
}

} // namespace
} // namespace etcdlab::output
