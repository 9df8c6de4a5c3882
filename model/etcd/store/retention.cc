// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/store/retention.h"

#include "model/base/from-chars.h"

#include <stdexcept>

namespace etcdlab
{

Retention::Retention(const std::string& mode, const std::string& text)
{
    const auto number = NumberFromText<std::uint64_t>(text);
    if (mode == "revision")
    {
        if (!number)
        {
            throw std::invalid_argument(
                "expected a number of revisions, such as \"25000\", found \"" + text + "\"");
        }
        revisions = *number;
        return;
    }
    constexpr std::uint64_t MOST_HOURS = 24 * 365;
    if (number && *number > MOST_HOURS)
    {
        throw std::invalid_argument(
            "expected a duration such as \"8h\", or at most 8760 hours, found \"" + text +
            "\"; a number of revisions needs auto_compaction_mode \"revision\"");
    }
    time = number ? Duration(std::chrono::hours(*number)) : ParseDuration(text);
}

} // namespace etcdlab
