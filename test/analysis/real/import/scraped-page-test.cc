// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/scraped-page.h"
#include "model/base/errors.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

TEST(ScrapedPage, RefusesTextThatIsNotUtf8)
{
    EXPECT_EQ(WhatIsThrown<InputError>([] {
                  ReadScrapedPage("# caf\xe9\netcd_server_has_leader 1\n"
                                  "etcd_cluster_version{cluster_version=\"3.5\xe9\"} 1\n",
                                  "e1.txt");
              }),
              "e1.txt:3: not UTF-8: byte 0xe9");
}

} // namespace
} // namespace etcdlab::real
