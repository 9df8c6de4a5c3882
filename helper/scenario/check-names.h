// SPDX-License-Identifier: GPL-2.0-only
// The names that a setting accepts: profiles, versions, verbs and policies.
#pragma once

#include "helper/scenario/document.h"

namespace etcdlab
{

/// The values that a text may have: the knob's choices, or its kind's registered names. Empty: any.
std::vector<std::string> AllowedNames(const Knob& knob);

/// A regular expression for names that are allowed, too, but too many to list; empty: there are none.
std::string AllowedPattern(const Knob& knob);

/// @throws InputError at `at`, with the nearest known name, if the knob does not allow this value
void CheckAllowedName(const Document& document,
                      const std::string& at,
                      const std::string& value,
                      const Knob& knob);

} // namespace etcdlab
