// SPDX-License-Identifier: GPL-2.0-only
// A table reads as the clean one, however it was saved. What is doubtful or too large is told.
#include "analysis/input/rtt/rtt-samples.h"
#include "analysis/results/files/result-tables.h"
#include "analysis/results/summary.h"
#include "helper/scenario/document.h"
#include "model/base/errors.h"
#include "model/base/file.h"
#include "model/base/table.h"
#include "model/base/utf8.h"
#include "model/etcd/wire/replay-log.h"
#include "test/thrown.h"

#include <boost/nowide/utf/convert.hpp>
#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>
#include <unistd.h>

namespace etcdlab
{
namespace
{

const std::string SAVED_LOG_HEADER =
    "t_s,rpc,operation,resource,origin,request_bytes,response_bytes,response_count\n";

std::string
SavedAsUtf16(const std::string& text, bool isLittleEndian)
{
    std::string bytes = isLittleEndian ? "\xff\xfe" : "\xfe\xff";
    for (const auto unit :
         boost::nowide::utf::convert_string<char16_t>(text.data(), text.data() + text.size()))
    {
        bytes += static_cast<char>(isLittleEndian ? unit & 255 : unit >> 8);
        bytes += static_cast<char>(isLittleEndian ? unit >> 8 : unit & 255);
    }
    return bytes;
}

/// A clean CSV in a random one of the ways in which programs save it.
std::string
SavedAnyhow(const std::string& clean, std::mt19937& random, bool movesColumns)
{
    const auto oneOf = [&random](const std::vector<std::string>& all) {
        return all[random() % all.size()];
    };
    const auto rows = ReadTable(clean, "clean");
    std::vector<std::size_t> order(rows[0].cells.size());
    std::iota(order.begin(), order.end(), 0);
    std::shuffle(order.begin(), movesColumns ? order.end() : order.begin(), random);
    const auto separator = oneOf({",", ";", "\t", "|"});
    const auto end = oneOf({"\n", "\r\n", "\r"});
    const auto last = oneOf({"", separator});
    const char mark = oneOf({".", ","})[0];
    auto text = oneOf({"", end, "Measured in May" + end, "sep=" + separator + end});
    for (const auto& row : rows)
    {
        for (const auto column : order)
        {
            auto cell = row.cells[column];
            std::replace(cell.begin(), cell.end(), '.', mark);
            const auto around = cell.find(separator) != cell.npos ? "\"" : oneOf({"", " ", "\""});
            text.append(around).append(cell).append(around).append(
                column == order.back() ? last : separator);
        }
        text += end + oneOf({"", end, "  " + end, separator + end});
    }
    return oneOf(
        {text, "\xef\xbb\xbf" + text, SavedAsUtf16(text, true), SavedAsUtf16(text, false)});
}

TEST(SavedTables, ALogReadsAsTheCleanOne)
{
    for (unsigned seed = 0; seed < 200; ++seed)
    {
        SCOPED_TRACE(seed);
        std::mt19937 random(seed);
        const auto begin = std::to_string(random() % (seed % 2 == 0 ? 1000 : 2'000'000'000));
        const auto bytes = static_cast<std::int64_t>(random() % 100'000);
        auto clean = SAVED_LOG_HEADER + begin + ".1,Status,Status,,a,-1,-1,-1\n";
        clean += begin + ".373,Txn,Txn-create,pods,\"é, 東; 🙂|x\"," + std::to_string(bytes) +
                 ",29.0,1e+05\n";
        const auto log = ReadReplayLog(SavedAnyhow(clean, random, true), "log.csv");
        ASSERT_EQ(log.size(), 2U);
        ASSERT_EQ(log[0].at.count(), 0);
        ASSERT_EQ(log[0].resource, "");
        ASSERT_EQ(log[1].at.count(), 273'000'000);
        ASSERT_EQ(log[1].origin, "é, 東; 🙂|x");
        ASSERT_EQ(log[1].requestBytes, bytes);
        ASSERT_EQ(log[1].responseBytes, 29);
        ASSERT_EQ(log[1].count, 100'000);
    }
}

TEST(SavedTables, ResultsReadAsTheCleanOnes)
{
    for (unsigned seed = 0; seed < 200; ++seed)
    {
        SCOPED_TRACE(seed);
        std::mt19937 random(seed);
        std::vector<RequestRecord> requests(1 + random() % 4);
        for (auto& request : requests)
        {
            request.client = "Zürich, 1";
            request.start = Duration(random());
            request.end = request.start + Duration(random());
        }
        const auto clean = RequestsCsv(requests);
        ASSERT_EQ(RequestsCsv(ParseRequests(SavedAnyhow(clean, random, true), "r.csv")), clean);
    }
}

TEST(SavedTables, RoundTripsReadAsTheCleanOnes)
{
    for (unsigned seed = 0; seed < 200; ++seed)
    {
        SCOPED_TRACE(seed);
        std::mt19937 random(seed);
        const auto clean = "site,Zürich,\"Rome, IT\",東京\nZürich,0," +
                           std::to_string(random() % 99) +
                           ".5,200\n\"Rome, IT\",7.25,0,210.1\n東京,200,210.1,0\n";
        const auto read = ReadRttSamples(SavedAnyhow(clean, random, false), "t.csv");
        ASSERT_EQ(read.sites, (std::vector<std::string>{"Zürich", "Rome, IT", "東京"}));
        ASSERT_EQ(read.times, ReadRttSamples(clean, "t.csv").times);
    }
}

TEST(SavedTables, MarkupMakesNoFurtherSite)
{
    const auto with = [](const std::string& name) {
        return ReadRttSamples(";fra;ams;par\n" + name + ";0;7;9\nams;7;0;8\npar;9;8;0\n", "t.csv");
    };
    for (const auto* name :
         {"\x1b[1;32mfra\x1b[m\x1b[K", "\"<b>fra</b>&nbsp;\"", "<a href='x'><i>fra</i></a><br>"})
    {
        EXPECT_EQ(with(name).sites, (std::vector<std::string>{"fra", "ams", "par"})) << name;
    }
    EXPECT_THROW(with("Hessen"), InputError);
}

TEST(SavedTables, DoubtsOfALogAreTold)
{
    const auto told = [](const std::string& first, const std::string& second, const char* bytes) {
        const auto rest = std::string(",Range,Range-get,pods,a,1,") + bytes + ",1\n";
        return WhatIsThrown<ReplayLogError>(
            [&] { ReadReplayLog(SAVED_LOG_HEADER + first + rest + second + rest, "l"); });
    };
    EXPECT_TRUE(told("0", "\"1,250\"", "1").starts_with("l:3: \"1,250\" is ambiguous"));
    EXPECT_TRUE(told("\"999,5\"", "1.250", "1").starts_with("l:3: \"1.250\" is ambiguous"));
    EXPECT_TRUE(told("0", "1", "2.000").ends_with("without a thousands separator"));
    EXPECT_TRUE(told("0", "1", "1,301").starts_with("l:2: expected 8 columns, found 9"));
    EXPECT_TRUE(told("1700000000000", "1700000000001", "1").ends_with("or a smaller unit?"));
    EXPECT_TRUE(told("5", "1000006", "1").starts_with("l:3: t_s: expected seconds, at most"));
}

TEST(SavedTables, DamagedUtf16IsFound)
{
    const auto whole = SavedAsUtf16("a🙂", true);
    for (const std::size_t lost : {1U, 2U, 3U})
    {
        EXPECT_EQ(FirstNotUtf8(AsUtf8(whole.substr(0, whole.size() - lost))), 1U);
    }
}

TEST(SavedTables, FilesMayBeUtf16AndHaveLimits)
{
    const auto path = testing::TempDir() + "saved-" + std::to_string(::getpid());
    WriteFileAtomically(path, SavedAsUtf16("{}", true));
    EXPECT_EQ(ReadInputFile(path), "{}");
    std::filesystem::resize_file(path, 1'001'000'000); // a hole, which takes no space
    EXPECT_EQ(WhatIsThrown<InputError>([&] { ReadInputFile(path); }),
              path + ": expected at most 100 MB, found 1001 MB");
    EXPECT_EQ(WhatIsThrown<ReplayLogError>([&] { PlanReplayOfFile(path, 0); }),
              path +
                  ": expected at most 1000 MB, found 1001 MB: replay a part of the request trace");
    std::filesystem::remove(path);
}

TEST(SavedTables, HaveAtMostAThousandSites)
{
    std::string pairs;
    for (int i = 0; i < 1000; ++i)
    {
        pairs += "hub,site" + std::to_string(i) + ",5\n";
    }
    EXPECT_TRUE(WhatIsThrown<InputError>([&] {
                    ReadRttSamples(pairs, "t");
                }).starts_with("t:1000: column 2: expected at most 1000 sites"));
}

} // namespace
} // namespace etcdlab
