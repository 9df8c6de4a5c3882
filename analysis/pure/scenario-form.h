// SPDX-License-Identifier: GPL-2.0-only
// The name that this header had in 0.1.0.
#pragma once

#include "analysis/closed-form/scenario-form.h"
