// SPDX-License-Identifier: GPL-2.0-only
// An accent is part of its letter, or a character of its own, as macOS writes it. Both are one name.
#pragma once

#include "helper/scenario/document.h"

#include <string>

namespace etcdlab
{

/// A text with its accents as parts of their letters (NFC of Unicode, section 3.11).
std::string Composed(const std::string& text);

/// Compose the keys and texts of a scenario. Paths of files stay: a file system may tell them apart.
/// @throws InputError if an object has a key in both forms
void ComposeNames(Document& document);

} // namespace etcdlab
