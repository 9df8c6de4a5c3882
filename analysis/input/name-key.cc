// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/name-key.h"

#include "model/base/utf8.h"

#include <utf8proc.h>

namespace etcdlab
{

std::string
NameKey(std::string_view name)
{
    return Normalized(name,
                      UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD |
                          UTF8PROC_IGNORE);
}

} // namespace etcdlab
