// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/name-key.h"

#include <cstdlib>
#include <memory>

#ifndef ETCDLAB_NS3_MODULE
#include <utf8proc.h>
#endif

namespace etcdlab
{

std::string
NameKey(std::string_view name)
{
#ifdef ETCDLAB_NS3_MODULE // it needs no utf8proc
    return std::string(name);
#else
    constexpr auto FOLDED = static_cast<utf8proc_option_t>(
        UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
    utf8proc_uint8_t* folded = nullptr;
    const auto length = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(name.data()),
                                     static_cast<utf8proc_ssize_t>(name.size()),
                                     &folded,
                                     FOLDED);
    const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owned(folded, &std::free);
    return length < 0 ? std::string(name) // no UTF-8
                      : std::string(folded, folded + length);
#endif
}

} // namespace etcdlab
