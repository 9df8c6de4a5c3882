// SPDX-License-Identifier: GPL-2.0-only
// What every open lesson has: a breadcrumb, a title, and a link to the next one.
import { html } from "../../shared/dom";
import { type Course, type Entry, type Kind, linkTo, listOf } from "./course";

const NOUNS: Record<Kind, string> = {
  story: "Story",
  topic: "Topic",
  lab: "Lab",
  lesson: "Challenge",
  lecture: "Lecture",
};

/** @param lab the lab that the student left to read this topic */
export const heading = (course: Course, { kind, name }: Entry, title: string, lab?: string): Node[] => {
  const all = listOf(course, kind);
  const at = all.findIndex((each) => each.name === name);
  const assigned = kind === "lab" && name === course.task?.name;
  const place = assigned
    ? course.task?.hand_in?.student && `Assigned to ${course.task.hand_in.student}`
    : at >= 0 && `${NOUNS[kind]} ${at + 1} of ${all.length}`;
  const minutes = all[at]?.minutes;
  const back = lab
    ? html("a", { href: linkTo({ kind: "lab", name: lab }) }, "Back to the lab")
    : html("a", { href: "#view=learn" }, "All lessons");
  return [
    html(
      "nav",
      { class: "crumbs", "aria-label": "Breadcrumb" },
      !assigned && back,
      html("span", {}, [place, minutes && `${minutes} min`].filter(Boolean).join(" · ")),
      assigned &&
        Boolean(course.task?.variants) &&
        html("button", { class: "linked", id: "sign-out", click: () => location.reload() }, "Sign out"),
    ),
    html("h2", { tabindex: -1 }, title),
  ];
};

/** @returns nothing after the last lesson of its kind */
export const nextLink = (course: Course, { kind, name }: Entry): HTMLElement | undefined => {
  const all = listOf(course, kind);
  const next = all.find((_, i) => all[i - 1]?.name === name);
  return (
    next &&
    html(
      "a",
      { class: "framed onwards", rel: "next", href: linkTo({ kind, name: next.name }) },
      kind === "lab" ? "Next lab" : `Next: ${next.title}`,
    )
  );
};
