// SPDX-License-Identifier: GPL-2.0-only
// Beside the map: the list of lessons, stories and labs, or the one that is open.
import { find, html, set, write } from "../dom";
import type { Ask } from "../engine/engines";
import type { Player } from "../player";
import { latest } from "../run/members";
import type { Session } from "../session";
import { complain, state, watch, watchRun } from "../state";
import { type Lab, labView } from "./lab";
import { LESSONS, type Lesson } from "./lessons";
import { STORIES } from "./stories";

export interface Listed {
  name: string;
  title: string;
  minutes?: number;
}

/** What is solved is kept for as long as the tab, where the browser allows that. */
const storage = (): Storage | undefined => {
  try {
    return sessionStorage;
  } catch {
    return undefined;
  }
};
const solve = (name: string) => storage()?.setItem(`etcdlab ${name}`, "solved");
const isSolved = (name: string) => Boolean(storage()?.getItem(`etcdlab ${name}`));

const openLesson = () => LESSONS.find(({ name }) => name === state.situation.lesson);

const judge = ({ name, because, question }: Lesson, right: boolean) => {
  set(find("verdict"), { class: right && "right" });
  write(find("verdict"), right ? `Right. ${because}` : question?.helps ?? "");
  if (right) solve(name);
};

const lessonView = (lesson: Lesson) => [html("h2", {}, lesson.title), html("p", {}, lesson.text),
  ...(lesson.question?.choices ?? []).map((choice, i) =>
    html("label", {}, html("input", { type: "radio", name: "choice", change: () => judge(lesson, i === lesson.question?.right) }), choice)),
  html("div", { id: "verdict", role: "status" }, lesson.goal && "Not yet.")];

export const showLessons = (session: Session, player: Player, ask: Ask, labs: Listed[]): void => {
  const panel = find("lessons");
  const list = (heading: string, kind: string, all: Listed[]) => [html("h2", {}, heading), html("ol", {}, ...all.map(({ name, title, minutes }) => html("li", {},
    html("button", { class: "lesson", "data-key": name, click: () => session.open({ [kind]: name }).then(() => player.goOn()) },
      html("span", { class: "done" }, isSolved(name) && "✓"), title, html("small", {}, minutes !== undefined && `${minutes} min`)))))];
  let last = ""; // the focus comes back to it
  watch(() => [state.situation.lesson, state.situation.lab], () => {
    const [lesson, { lab }, focused] = [openLesson(), state.situation, panel.contains(document.activeElement)];
    const name = lesson?.name ?? lab;
    last = name ?? last;
    const leave = html("button", { class: "plain", "data-key": name, click: () => session.note({ lesson: undefined, lab: undefined }) }, "‹ All lessons");
    const task = html("div", { id: "task" }, leave, ...(lesson ? lessonView(lesson) : []));
    panel.replaceChildren(...(name ? [task] : [...list("Find out yourself", "lesson", LESSONS), ...list("Watch", "story", STORIES), ...list("Labs", "lab", labs)]));
    panel.classList.toggle("list", !name);
    panel.scrollTop = 0;
    if (focused) panel.querySelector<HTMLElement>(`[data-key="${CSS.escape(last)}"]`)?.focus();
    if (lab && !lesson) ask<Lab>("lab", { lab }).then((told) => task.append(...labView(session, lab, told, () => solve(lab))), complain);
  });
  watchRun(({ run, steps, now, busy }) => [latest(steps, now), latest(run.phases, now), busy], ({ run, now, busy }) => {
    const lesson = openLesson();
    if (!busy && lesson?.goal?.(run, now)) judge(lesson, true);
  });
};
