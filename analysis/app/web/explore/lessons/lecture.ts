// SPDX-License-Identifier: GPL-2.0-only
// A lecture's plan with the speaker's notes. Its links show a part here, or in a window of its own for the projector.
import { html } from "../../shared/dom";
import { sum } from "../../shared/run/run";
import type { Lecture, Part } from "./lectures";
import { paragraph } from "./prose";

export const minutesOf = (parts: Part[]): number => sum(parts.map(({ minutes }) => minutes));

/** @param part from 1 on, as links have it. Any other is the first */
export const partOf = ({ parts }: Lecture, part?: string): Part => parts[Number(part) - 1] ?? parts[0];

export const lectureView = (lecture: Lecture, shown?: string): Node[] => [
  html("h2", {}, lecture.title),
  html(
    "small",
    {},
    "The projector gets a window without these notes. Go through it with the arrow keys or a presenter's remote.",
  ),
  ...lecture.parts.map((part, i) => {
    const [href, begins] = [`#lecture=${lecture.name}&part=${i + 1}`, minutesOf(lecture.parts.slice(0, i))];
    return html(
      "div",
      { class: "part", "aria-current": part === partOf(lecture, shown) && "step" },
      html("small", {}, `minute ${begins} to ${begins + part.minutes}`),
      html("h3", {}, html("a", { href }, part.title)),
      ...part.notes.map(paragraph),
      html("a", { href: `${href}&present=1`, target: "projector" }, "On the projector"),
    );
  }),
];
