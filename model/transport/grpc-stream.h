// SPDX-License-Identifier: GPL-2.0-only
// This header has moved. Its old name stays for programs of earlier releases.
#pragma once

#include "model/transport/grpc/grpc-stream.h"
