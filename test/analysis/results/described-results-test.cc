// SPDX-License-Identifier: GPL-2.0-only
// What follows from the descriptions of results: the same is read as was written, and the manual.
#include "analysis/results/files/result-tables.h"
#include "analysis/results/summary-visitor.h"
#include "analysis/results/warnings/warnings.h"

#include <gtest/gtest.h>

#include <random>

namespace etcdlab
{
namespace
{

/// Gives every described figure a random value.
class RandomFiller : public SummaryVisitor
{
  public:
    /// @param whole whether every key is there, and no list is empty
    RandomFiller(std::uint64_t seed, bool whole)
        : m_random(seed),
          m_whole(whole)
    {
    }

    void Fill(std::string& text)
    {
        const char* parts[] = {",", "\"", "\n", "\r\n", ";", "|", "\t", "/", "ü", " ", "\\", "e1"};
        text = "a";
        for (auto left = m_random() % 6; left > 0; --left)
        {
            text += parts[m_random() % std::size(parts)];
        }
        text += 'z';
    }

    void Fill(Symbol& symbol)
    {
        std::string text;
        Fill(text);
        symbol = text;
    }

    template <class T>
    void Fill(T& field)
    {
        const auto number = m_random();
        if constexpr (std::is_same_v<T, bool> || std::is_enum_v<T>)
        {
            field = static_cast<T>(number % 2);
        }
        else if constexpr (std::is_arithmetic_v<T>)
        {
            field = static_cast<T>(number >> number % 64) / 3;
        }
        else
        {
            field = Duration(number % 100'000'000'000'000); // a good day
        }
    }

    void FillAll(auto fields)
    {
        std::apply([this](auto&... field) { (this->Fill(field), ...); }, fields);
    }

  private:
    void Value(Place place) override
    {
        std::visit([this](auto* field) { this->Fill(*field); }, place);
    }

    bool Enter(const ResultKey&, InFile in) override
    {
        return m_whole || in == InFile::ALWAYS || m_random() % 3 > 0;
    }

    void Leave() override {}

    Names Keys(std::string_view kind, const Names&) override
    {
        Names names(Length(0));
        for (std::size_t i = 0; i < names.size(); ++i)
        {
            Fill(names[i]);
            names[i] = (kind == "<quantile>" ? "p7" : names[i]) + std::to_string(i);
        }
        return names;
    }

    std::size_t Length(std::size_t) override
    {
        return m_random() % 3 + (m_whole ? 1 : 0);
    }

    std::mt19937_64 m_random;
    bool m_whole;
};

TEST(DescribedResults, AnySummaryIsReadAsItWasWritten)
{
    for (std::uint64_t seed = 1; seed <= 40; ++seed)
    {
        const bool whole = seed % 2 == 0;
        RandomFiller filler(seed, whole);
        Summary written;
        Describe(filler, written);
        const auto text = SummaryText(written);
        const auto read = ParseSummary(text, "summary.json");
        ASSERT_EQ(SummaryText(read), text) << "seed " << seed;
        // With gaps, there are figures that no run has together, as a price per request and no price.
        ASSERT_TRUE(!whole || read == written) << "seed " << seed;
    }
}

TEST(DescribedResults, AnyRowIsReadAsItWasWritten)
{
    const auto ofRequest = [](RequestRecord& r) {
        return std::tie(r.number,
                        r.start,
                        r.end,
                        r.operation,
                        r.client,
                        r.member,
                        r.requestBytes,
                        r.responseBytes,
                        r.outcome,
                        r.warmup);
    };
    const auto ofSample = [](MemberSample& s) {
        return std::tie(s.time,
                        s.member,
                        s.up,
                        s.term,
                        s.leader,
                        s.walBytes,
                        s.clientReceivedBytes,
                        s.clientSentBytes);
    };
    for (std::uint64_t seed = 1; seed <= 200; ++seed)
    {
        RandomFiller filler(seed, true);
        RequestRecord request;
        filler.FillAll(ofRequest(request));
        auto requests = ParseRequests(RequestsCsv({request, request}), "requests.csv");
        ASSERT_TRUE(ofRequest(requests.at(1)) == ofRequest(request)) << "seed " << seed;

        MemberSample sample;
        filler.FillAll(ofSample(sample));
        filler.Fill((seed % 2 == 0 ? sample.dbBytes : sample.dbInUseBytes).emplace());
        sample.time -= sample.time % 1000; // the file has microseconds
        auto read = ParseMembers(MembersCsv({sample, sample}), "members.csv").at(1);
        ASSERT_TRUE(ofSample(read) == ofSample(sample) && read.dbBytes == sample.dbBytes &&
                    read.dbInUseBytes == sample.dbInUseBytes)
            << "seed " << seed;
    }
}

/// If a new figure or column fails here, make its field a std::optional.
TEST(DescribedResults, ThoseOfTheFirstReleaseAreRead)
{
    const std::filesystem::path old = ETCDLAB_SOURCE_DIR "/test/analysis/results/release-0.1.0";
    const auto summary = ReadSummary(old);
    EXPECT_EQ(summary.latency.at("put").at("e2").mean, 7.347241);
    EXPECT_FALSE(summary.facts.outcomes);
    EXPECT_EQ(ParseRequests(ReadFile(old / "requests.csv"), old).at(1).end, Duration(23'870'123));
    const auto sample = ParseMembers(ReadFile(old / "members.csv"), old).at(1);
    EXPECT_EQ(sample.walBytes, 168U);
    EXPECT_FALSE(sample.dbBytes);
}

TEST(DescribedResults, TheManualListsThem)
{
    EXPECT_EQ(FiguresPage() + WarningsSection(),
              ReadFile(ETCDLAB_SOURCE_DIR "/docs/reference/result-keys.md"))
        << "test/renew.sh quick regenerates it";
}

} // namespace
} // namespace etcdlab
