// SPDX-License-Identifier: GPL-2.0-only
// A lecture's plan with the speaker notes. Its links show a part here, or in a separate window for the projector.
import { html } from "../../shared/dom";
import { sum } from "../../shared/run/run";
import type { Lecture, Part } from "./lectures";
import { paragraph } from "./prose";

export const minutesOf = (parts: Part[]): number => sum(parts.map(({ minutes }) => minutes));

/** @param part counted from 1, as in links. Any other value selects the first part */
export const partOf = ({ parts }: Lecture, part?: string): Part => parts[Number(part) - 1] ?? parts[0];

export const lectureView = (lecture: Lecture, shown?: string): Node[] => [
  html(
    "small",
    {},
    "Each part can be opened in a separate window without these notes. Step through it with the arrow keys or a presentation remote.",
  ),
  ...lecture.parts.map((part, i) => {
    const [href, begins] = [`#lecture=${lecture.name}&part=${i + 1}`, minutesOf(lecture.parts.slice(0, i))];
    return html(
      "div",
      { class: "part", "aria-current": part === partOf(lecture, shown) && "step" },
      html("small", {}, `Minutes ${begins} to ${begins + part.minutes}`),
      html("h3", {}, html("a", { href }, part.title)),
      ...part.notes.map(paragraph),
      html("a", { href: `${href}&present=1`, target: "projector" }, "Open in the projector window"),
    );
  }),
];
