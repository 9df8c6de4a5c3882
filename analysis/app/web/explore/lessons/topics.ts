// SPDX-License-Identifier: GPL-2.0-only
// A topic: a short text next to the story that it explains. The texts are in scenarios/labs/topics.json.
import { html } from "../../shared/dom";
import type { Link } from "../link/link";
import { paragraph } from "./prose";

export interface Topic {
  name: string; // used in links
  title: string;
  shows: Link;
  text: string[];
  sources: Record<string, string>; // URLs, by title
}

export const topicView = ({ text, sources }: Topic): Node[] => [
  ...text.map(paragraph),
  html("h3", {}, "Sources"),
  html(
    "ul",
    { class: "sources" },
    ...Object.entries(sources).map(([source, href]) =>
      html("li", {}, html("a", { href, target: "_blank", rel: "noreferrer" }, source)),
    ),
  ),
];
