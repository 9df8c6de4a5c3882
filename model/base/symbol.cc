// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/symbol.h"

#include <mutex>
#include <ostream>
#include <unordered_set>

namespace etcdlab
{

namespace
{

struct TextHash : std::hash<std::string_view>
{
    using is_transparent = void;
};

} // namespace

const std::string Symbol::EMPTY;

Symbol::Symbol(std::string_view text)
{
    static std::mutex mutex; // `emulate` records requests in several threads.
    static std::unordered_set<std::string, TextHash, std::equal_to<>> texts;
    if (!text.empty())
    {
        const std::scoped_lock lock(mutex);
        const auto found = texts.find(text);
        m_text = found != texts.end() ? &*found : &*texts.emplace(text).first;
    }
}

std::ostream&
operator<<(std::ostream& out, const Symbol& symbol)
{
    return out << symbol.Text();
}

} // namespace etcdlab
