// SPDX-License-Identifier: GPL-2.0-only
// The answer keys of labs.
#include "analysis/study/lab/labs.h"
#include "model/base/file.h"
#include "test/system/files.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

TEST(StudentsLab, AnRttIsTheSumOfBothDelays)
{
    const TemporaryDirectory directory;
    WriteFileAtomically(directory.Path() / "given.json", R"({"default_link": {"rtt": "1ms"},
        "links": {"e1-e2": {"delay": "10ms", "return_delay": "30ms"}, "e1-e3": {"delay": "7ms"}}})");
    const auto lab = ReadLab(R"({"title": "RTT", "text": ["Add."], "hints": ["Both directions."],
        "scenario": "given.json", "answers": {"a": "to e2", "b": "to e3"},
        "marks": [{"points": 1, "what": "a", "answer": "a", "is": {"calculated": "links.e1-e2.rtt"}},
                  {"points": 1, "what": "b", "answer": "b", "is": {"calculated": "links.e1-e3.rtt"}}]})",
                             directory.Path() / "lab.json");
    StudentsLab own(lab, "", {});
    EXPECT_EQ(own.Value(lab.marks[0].is), 40);
    EXPECT_EQ(own.Value(lab.marks[1].is), 14);
}

} // namespace

} // namespace etcdlab::study
