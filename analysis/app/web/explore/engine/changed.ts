// SPDX-License-Identifier: GPL-2.0-only
// Only the engine edits a scenario's text.
import type { Change } from "../../shared/run/cluster";
import type { Ask } from "./engines";

/** The text of a scenario after some changes. */
export const changed = async (ask: Ask, scenario: string, changes: Change[]): Promise<string> =>
  changes.length === 0 ? scenario : (await ask<{ scenario: string }>("change", { scenario, changes })).scenario;
