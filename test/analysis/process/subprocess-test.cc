// SPDX-License-Identifier: GPL-2.0-only
// Other programs get their arguments unchanged, and their exit status comes back.
#include "analysis/process/subprocess.h"
#include "test/system/files.h"

#include <gtest/gtest.h>

#include <csignal>

namespace etcdlab
{

namespace
{

TEST(Subprocess, ReturnsOutputAndExitStatus)
{
    const auto result =
        RunProgram({"sh", "-c", "cat; echo \"$0\"; echo err >&2; exit 7", "a 'b' $HOME"});
    EXPECT_EQ(result.status, 7);
    EXPECT_EQ(result.output, "a 'b' $HOME\nerr\n");
    EXPECT_EQ(RunProgram({"sh", "-c", "kill -TERM $$"}).status, 128 + SIGTERM);
    EXPECT_THROW(Subprocess({"etcdlab-no-such-program"}), ProgramNotStarted);
}

TEST(Subprocess, RunsInADirectoryWithALog)
{
    const TemporaryDirectory temporary;
    const auto& directory = temporary.Path();
    const auto result = RunProgram({"sh", "-c", "echo out >file; echo err >&2"},
                                   {.directory = directory, .log = directory / "log"});
    EXPECT_EQ(result.output, "");
    EXPECT_EQ(Contents(directory / "file"), "out\n");
    EXPECT_EQ(Contents(directory / "log"), "err\n");
}

TEST(Subprocess, CanBeKilled)
{
    Subprocess waiting({"cat"});
    EXPECT_TRUE(waiting.Runs());
    waiting.Signal(SIGKILL);
    EXPECT_FALSE(waiting.Runs());
    EXPECT_EQ(waiting.Finish().status, 128 + SIGKILL);
}

} // namespace

} // namespace etcdlab
