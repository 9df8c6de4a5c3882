// SPDX-License-Identifier: GPL-2.0-only
// Marks a class, and notices whose work is not his own.
#pragma once

#include "analysis/study/lab/lab-directories.h"

namespace etcdlab
{

/// Print the table of all work in `options.all`. @throws InputError if the word is missing or wrong
void CheckClass(const LabOptions& options, const Lab& today);

} // namespace etcdlab
