// SPDX-License-Identifier: GPL-2.0-only
// What you need to know: a short text, while the page shows what it is about. The texts are in
// scenarios/labs/topics.json.
import { html } from "../../shared/dom";
import type { Situation } from "../link/situation";
import { paragraph } from "./prose";

export interface Topic {
  name: string; // links have it
  title: string;
  shows: Situation;
  text: string[];
  sources: Record<string, string>; // addresses, by title
}

export const topicView = ({ title, text, sources }: Topic, next?: Topic): Node[] => [
  html("h2", {}, title),
  ...text.map(paragraph),
  ...Object.entries(sources).map(([source, href]) => html("a", { href, target: "_blank", rel: "noreferrer" }, source)),
  ...(next ? [html("a", { class: "framed", href: `#topic=${next.name}` }, `Next: ${next.title}`)] : []),
];
