// SPDX-License-Identifier: GPL-2.0-only
import { html } from "../../explore/page/dom";
import type { Film } from "./report";

export const filmOf = (_: Film): HTMLElement => html("div");
