// SPDX-License-Identifier: GPL-2.0-only
// Finds mistakes in a lab before it is handed out, so that no student meets them.
#pragma once

#include "analysis/study/lab/labs.h"

namespace etcdlab::study
{

/**
 * Refuse a lab that names a setting, a place in summary.json, a topic or a lab that does not exist,
 * or has a formula that cannot be calculated. Nothing is simulated.
 *
 * @param labs those of its directory
 * @throws InputError with the line of lab.json and the nearest name
 */
void ValidateLab(const Lab& lab, const std::vector<Lab>& labs);

} // namespace etcdlab::study
