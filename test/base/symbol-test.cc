// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/symbol.h"

#include <gtest/gtest.h>

#include <sstream>

namespace etcdlab
{
namespace
{

TEST(Symbol, OutlivesTheTextThatItWasMadeOf)
{
    const std::string_view text =
        Symbol(std::string("a name that is too long ") + "for a short string");
    EXPECT_EQ(text, "a name that is too long for a short string");
    EXPECT_EQ(text.data(), Symbol("a name that is too long for a short string").Text().data());
}

TEST(Symbol, ReadsLikeAString)
{
    const Symbol later = "zz, made first";
    const Symbol earlier = "aa, made second";
    EXPECT_LT(earlier, later);
    EXPECT_TRUE(earlier == "aa, made second");
    EXPECT_TRUE(earlier != std::string("aa"));
    EXPECT_EQ(Symbol(""), Symbol());
    EXPECT_TRUE(Symbol("").empty());
    EXPECT_EQ((std::ostringstream() << later).str(), "zz, made first");
}

} // namespace
} // namespace etcdlab
