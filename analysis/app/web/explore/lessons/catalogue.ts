// SPDX-License-Identifier: GPL-2.0-only
// The catalogue: every lesson on its shelf, with the student's progress.
import { html } from "../../shared/dom";
import { inBrowser } from "../document/storage";
import { type Course, type Entry, type Kind, type Listed, linkTo, listOf, progressOf } from "./course";

interface Shelf {
  kind: Kind;
  title: string;
  about: string;
  done?: string; // the word for a finished lesson; none: progress is not tracked
}

const SHELVES: Shelf[] = [
  { kind: "story", title: "Stories", about: "Watch a cluster, one step at a time.", done: "watched" },
  { kind: "topic", title: "Topics", about: "Read one concept next to a live cluster.", done: "read" },
  { kind: "lab", title: "Labs", about: "Work through graded exercises, in order.", done: "done" },
  { kind: "lesson", title: "Challenges", about: "Solve a short puzzle on the map.", done: "solved" },
  { kind: "lecture", title: "Lectures", about: "Teach with demos and speaker notes." },
];

/** The first unfinished lesson from the one that was open last, in the order of the shelves. */
const upNext = (course: Course): (Entry & Listed) | undefined => {
  if (course.task) return { ...course.task, kind: "lab" };
  const all = SHELVES.flatMap(({ kind, done }) =>
    done ? listOf(course, kind).map((each) => ({ ...each, kind })) : [],
  );
  const last = inBrowser.load<Entry>("last lesson");
  const from = all.findIndex(({ kind, name }) => kind === last?.kind && name === last.name);
  return [...all.slice(Math.max(0, from)), ...all].find((entry) => !progressOf(course, entry)?.done);
};

const continueLink = (course: Course, next: Entry & Listed) => {
  const number = listOf(course, next.kind).findIndex(({ name }) => name === next.name) + 1;
  const what = course.task ? "your lab" : `${next.kind === "lesson" ? "challenge" : next.kind} ${number}`;
  return html(
    "a",
    { id: "continue", class: "primary onwards", href: linkTo(next), title: next.title },
    `${progressOf(course, next) ? "Continue" : "Start"} ${what}`,
  );
};

const shelfView = (course: Course, { kind, title, about, done }: Shelf, next?: Entry) => {
  const lessons = listOf(course, kind).map((each) => ({ ...each, progress: progressOf(course, { ...each, kind }) }));
  const finished = lessons.filter(({ progress }) => progress?.done).length;
  const rows = lessons.map(({ name, title, minutes, progress }, i) => {
    const [href, score] = [linkTo({ kind, name }), progress?.score];
    const status = progress && (progress.done ? "done" : "started");
    return html(
      "li",
      {},
      html(
        "a",
        { href, "data-key": href, class: kind === next?.kind && name === next.name && "up-next" },
        done && html("b", { class: "tick", "data-status": status }, kind === "lab" && !course.task && `${i + 1}`),
        html("span", {}, title),
        score && html("small", { class: "score" }, `${score.points} of ${score.of} points`),
        Boolean(minutes) && html("small", {}, `${minutes} min`),
        done && status && html("i", { class: "spoken" }, status === "done" ? done : status),
      ),
    );
  });
  const meter = html("div", { class: "meter" });
  meter.style.setProperty("--done", `${(100 * finished) / lessons.length}%`);
  return html(
    "section",
    { class: kind === "lab" ? "shelf card" : "shelf", "data-kind": kind },
    html("h2", { tabindex: -1 }, title),
    done && html("p", { class: "count" }, `${finished} of ${lessons.length} ${done}`),
    html("p", {}, about),
    meter,
    html("ol", {}, ...rows),
  );
};

export const catalogueView = (course: Course): Node[] => {
  const next = upNext(course);
  const shelves = SHELVES.filter(({ kind }) => listOf(course, kind).length > 0);
  const views = shelves.map((shelf) => shelfView(course, shelf, next));
  const jump = (view: HTMLElement) => {
    view.scrollIntoView();
    view.querySelector("h2")?.focus();
  };
  const saving = inBrowser.save("storage", true)
    ? "Your progress is saved in this browser."
    : "This browser cannot save your progress.";
  return [
    html(
      "div",
      { id: "welcome" },
      html("h1", {}, "Learn how etcd replicates, fails and recovers."),
      html("p", {}, `If you are new to etcd, start with the first story. ${saving}`),
      next && continueLink(course, next),
    ),
    html(
      "nav",
      { id: "jump", "aria-label": "Kinds of lessons" },
      ...shelves.map(({ title }, i) => html("button", { class: "linked", click: () => jump(views[i]) }, title)),
    ),
    html("div", { id: "shelves" }, ...views),
  ];
};
