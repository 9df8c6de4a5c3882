// SPDX-License-Identifier: GPL-2.0-only
// Runs in which an operator has begun another cluster: what may be lost, and what may not.
#include "analysis/check/clusters.h"
#include "test/analysis/check/histories.h"

#include <gtest/gtest.h>

namespace etcdlab::check::test
{

namespace
{

const Change ONE{2, "/k", false, 1};
const Change TWO{3, "/k", false, 2};
const Change THREE{4, "/k", false, 3};

/// e1 has acknowledged three puts. Another cluster goes on with the changes up to `kept`, and puts another value.
std::vector<ClusterLog>
TwoClusters(const std::vector<Change>& data, Revision kept)
{
    ClusterLog old;
    old.history = Story().Put(0, 10, 1, 2).Put(20, 30, 2, 3).Put(40, 50, 3, 4);
    old.stores = {{"e1", {ONE, TWO, THREE}, false}, {"e2", {ONE, TWO, THREE}, false}};
    ClusterLog next;
    next.history = Story().Put(60, 70, 4, kept + 1);
    next.history.initial = {{"/k", data.back().value, data.back().revision, 0}};
    next.stores = {{"e3", data}};
    next.stores[0].changes.push_back({kept + 1, "/k", false, 4});
    next.data = {"e3", data};
    next.kept = next.revision = kept;
    return {old, next};
}

TEST(Clusters, LoseWhatTheNextOneDoesNotBeginWith)
{
    const auto judgement = JudgeClusters(TwoClusters({ONE}, 2));
    EXPECT_TRUE(judgement.violations.empty()) << judgement.violations.front().what;
    EXPECT_EQ(judgement.durability.acknowledged, 4U);
    EXPECT_EQ(judgement.durability.lost, 2U) << "the puts of revisions 3 and 4";
    EXPECT_EQ(JudgeClusters(TwoClusters({ONE, TWO, THREE}, 4)).durability.lost, 0U);
}

TEST(Clusters, KeepAllUpToTheRevisionThatTheNextOneBeginsWith)
{
    // It is at revision 3, and lacks the put of revision 2.
    const auto judgement = JudgeClusters(TwoClusters({TWO}, 3));
    ASSERT_FALSE(judgement.violations.empty());
    EXPECT_EQ(judgement.violations[0].rule, "durability");
    EXPECT_EQ(judgement.durability.lost, 2U);
}

TEST(Clusters, LoseNothingElse)
{
    // The new cluster has lost its own write.
    auto clusters = TwoClusters({ONE}, 2);
    clusters[1].stores[0].changes.pop_back();
    const auto judgement = JudgeClusters(clusters);
    ASSERT_FALSE(judgement.violations.empty());
    EXPECT_EQ(judgement.violations[0].what,
              "An acknowledged write is stored on only 0 of 1 members: put /k = 4 at revision 3");
    // A read there finds a value that went with the old cluster.
    clusters = TwoClusters({ONE}, 2);
    clusters[1].history = Story().Read(60, 70, 3, 2, 3);
    EXPECT_EQ(JudgeClusters(clusters).violations.at(0).rule, "linearizability");
}

TEST(Clusters, CountTheChangesThatWatchesMissWhenRevisionsGoBack)
{
    // A watch has seen revision 4 of the old cluster and asks the new one, at 2, for all from 5 on.
    auto clusters = TwoClusters({ONE}, 2);
    clusters[1].history = Story().Put(60, 70, 4, 3).Put(80, 90, 5, 4).Put(92, 95, 6, 5);
    clusters[1].stores = {
        {"e3", {ONE, {3, "/k", false, 4}, {4, "/k", false, 5}, {5, "/k", false, 6}}}};
    WatchLog watch{"w", "/k", "", 5, false, {}, 0};
    watch.steps.push_back({WatchStep::Type::RESPONSE, 5, {{{5, "/k", false, 6}, {}}}});
    clusters[1].watches = {watch};
    const auto judgement = JudgeClusters(clusters);
    EXPECT_TRUE(judgement.violations.empty()) << judgement.violations.front().what;
    EXPECT_EQ(judgement.unseen, 2U) << "those of revisions 3 and 4";
}

} // namespace

} // namespace etcdlab::check::test
