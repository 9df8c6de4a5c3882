// SPDX-License-Identifier: GPL-2.0-only
// Beside the map: the list of all that there is to learn from, or the one that is open.
import { find, html, set, write } from "../../shared/dom";
import type { Ask } from "../engine/engines";
import type { Situation } from "../link/situation";
import type { Player } from "../core/player";
import { latest } from "../../shared/run/members";
import type { Session } from "../core/session";
import { complain, state, watch, watchRun } from "../core/state";
import { keep, recall } from "./kept";
import { labView, type Task } from "./lab";
import { lectureView, minutesOf } from "./lecture";
import { LECTURES } from "./lectures";
import { LESSONS, type Lesson } from "./lessons";
import { STORIES } from "./stories";
import { type Topic, topicView } from "./topics";

export interface Listed {
  name: string;
  title: string;
  minutes?: number;
}

/** What the program gives the page. */
export interface Course {
  topics: Topic[];
  labs: Listed[];
  task?: Task; // a lab that this page was made for
}

/** Stories and settings have the names of some topics. */
const keyOf = (kind: string, name: string) => (kind === "topic" ? `topic ${name}` : name);

const solve = (name: string) => keep(name, "solved");

const openLesson = () => LESSONS.find(({ name }) => name === state.situation.lesson);

const judge = ({ name, because, question }: Lesson, right: boolean) => {
  set(find("verdict"), { class: right && "right" });
  write(find("verdict"), right ? `Right. ${because}` : (question?.helps ?? ""));
  if (right) solve(name);
};

const lessonView = (lesson: Lesson) => [
  html("h2", {}, lesson.title),
  html("p", {}, lesson.text),
  ...(lesson.question?.choices ?? []).map((choice, i) =>
    html(
      "label",
      {},
      html("input", { type: "radio", name: "choice", change: () => judge(lesson, i === lesson.question?.right) }),
      choice,
    ),
  ),
  html("div", { id: "verdict", role: "status" }, lesson.goal && "Not yet."),
];

export const showLessons = (
  session: Session,
  player: Player,
  ask: Ask,
  { topics, labs, task: handedOut }: Course,
): void => {
  const panel = find("lessons");
  const open = (situation: Situation) => session.open(situation).then(() => situation.lecture || player.goOn());
  const list = (heading: string, kind: string, all: Listed[]) => [
    html("h2", {}, heading),
    html(
      "ol",
      {},
      ...all.map(({ name, title, minutes }) =>
        html(
          "li",
          {},
          html(
            "button",
            { class: "lesson", "data-key": keyOf(kind, name), click: () => open({ [kind]: name }) },
            html("span", { class: "done" }, recall(name) && "✓"),
            title,
            html("small", {}, Boolean(minutes) && `${minutes} min`),
          ),
        ),
      ),
    ),
  ];
  const lists = () => [
    ...list("Find out yourself", "lesson", LESSONS),
    ...list("What you need to know", "topic", topics),
    ...list("Watch", "story", STORIES),
    ...list("Labs", "lab", labs),
    ...list(
      "Lectures",
      "lecture",
      LECTURES.map((lecture) => ({ ...lecture, minutes: minutesOf(lecture.parts) })),
    ),
  ];

  let left: Situation | undefined; // a lab that was left for one of its topics
  const before = ({ topics: names, follows }: Task) => [
    ...topics
      .filter(({ name }) => names.includes(name))
      .map(({ name, title }) =>
        html(
          "button",
          {
            class: "linked",
            click: () => {
              left = state.situation;
              open({ topic: name });
            },
          },
          title,
        ),
      ),
    ...follows.map((name) => html("span", {}, `Lab ${name}`)),
  ];
  const backTo = (name: string) => {
    const lab = state.situation.lab ? undefined : (left ?? (handedOut && { lab: handedOut.name }));
    const click = () =>
      lab
        ? session.open(lab)
        : session.note({ lesson: undefined, lab: undefined, topic: undefined, lecture: undefined, part: undefined });
    return (
      (lab || !handedOut) &&
      html("button", { class: "plain", "data-key": name, click }, lab ? "‹ Back to the lab" : "‹ All lessons")
    );
  };
  const viewOf = ({ topic, lecture, part }: Situation): Node[] => {
    const [lesson, at, plan] = [
      openLesson(),
      topics.findIndex(({ name }) => name === topic),
      LECTURES.find(({ name }) => name === lecture),
    ];
    if (lesson) return lessonView(lesson);
    if (at >= 0) return topicView(topics[at], topics[at + 1]);
    return plan ? lectureView(plan, part) : [];
  };
  const taskOf = async (lab: string) => (handedOut?.name === lab ? handedOut : ask<Task>("lab", { lab }));

  let last = ""; // the focus comes back to it
  watch(
    () => ["lesson", "lab", "topic", "lecture", "part"].map((key) => state.situation[key]),
    () => {
      const [{ lab, topic, lecture }, lesson, focused] = [
        state.situation,
        openLesson(),
        panel.contains(document.activeElement),
      ];
      const name = lesson?.name ?? (topic && keyOf("topic", topic)) ?? lab ?? lecture;
      last = name ?? last;
      if (!topic) left = undefined;
      const task = html("div", { id: "task" }, name && backTo(name));
      panel.replaceChildren(...(name ? [task] : lists()));
      set(panel, { class: name ? false : "list of-cluster" });
      document.documentElement.classList.toggle("reading", Boolean(name && !lesson));
      panel.scrollTop = 0;
      if (focused) panel.querySelector<HTMLElement>(`[data-key="${CSS.escape(last)}"]`)?.focus();
      task.append(...viewOf(state.situation));
      task.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" });
      if (lab && name === lab)
        taskOf(lab).then((told) => task.append(...labView(session, told, before(told), () => solve(lab))), complain);
    },
  );
  watchRun(
    ({ run, steps, now, busy }) => [latest(steps, now), latest(run.phases, now), busy],
    ({ run, now, busy }) => {
      const lesson = openLesson();
      if (!busy && lesson?.goal?.(run, now)) judge(lesson, true);
    },
  );
};
