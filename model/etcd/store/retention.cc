// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/store/retention.h"

#include <charconv>
#include <stdexcept>

namespace etcdlab
{

Retention::Retention(const std::string& mode, const std::string& text)
{
    const auto* const end = text.data() + text.size();
    std::uint64_t number = 0;
    const bool isNumber = std::from_chars(text.data(), end, number).ptr == end && !text.empty();
    if (mode == "revision")
    {
        if (!isNumber)
        {
            throw std::invalid_argument(
                "expected a number of revisions, such as \"25000\", found \"" + text + "\"");
        }
        revisions = number;
        return;
    }
    constexpr std::uint64_t MOST_HOURS = 24 * 365;
    if (isNumber && number > MOST_HOURS)
    {
        throw std::invalid_argument(
            "expected a duration such as \"8h\", or at most 8760 hours, found \"" + text +
            "\"; a number of revisions needs auto_compaction_mode \"revision\"");
    }
    time = isNumber ? Duration(std::chrono::hours(number)) : ParseDuration(text);
}

} // namespace etcdlab
