// SPDX-License-Identifier: GPL-2.0-only
// A run's history as the page reads it. web/shared/run/history.ts describes the fields.
#pragma once

#include "analysis/app/server/json-writer.h"
#include "analysis/study/simulator/run-logged.h"

namespace etcdlab::app
{

/// A `History`, as JsonWriter::Written gives it.
nlohmann::ordered_json HistoryJson(const study::LoggedRun& run);

/// Whether the page takes a request for a write. Leases and compactions become entries, too.
bool IsShownAsWrite(const RequestRecord& request);

/// Write the list of its `messages`.
void WriteHistoryMessages(JsonWriter& out, const study::LoggedRun& run);

} // namespace etcdlab::app
