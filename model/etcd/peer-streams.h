// SPDX-License-Identifier: GPL-2.0-only
// This header has moved. Its old name stays for programs of earlier releases.
#pragma once

#include "model/etcd/peers/peer-streams.h"
