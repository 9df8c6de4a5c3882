// SPDX-License-Identifier: GPL-2.0-only
// A lab's task, and its marks. The engine gives both, as on the command line.
import { html, set } from "../../shared/dom";
import { fileLink } from "../../shared/files";
import type { Session } from "../core/session";
import { complain, state } from "../core/state";
import { keep, recall } from "./kept";
import { paragraph } from "./prose";

export interface Task {
  name: string;
  title: string;
  goal: string;
  minutes: number;
  topics: string[];
  follows: string[];
  afterwards: string;
  text: string[];
  hints: string[];
  questions: { key: string; ask: string; choices: string[] }[];
  may_change: string[];
  // if `etcdlab lab start --page` has made this page
  hand_in?: { student: string; exam: boolean; seal: string; release: string };
  marked?: boolean; // false: only the teacher can mark it
}

interface Mark {
  what: string;
  points: number;
  of: number;
  says: string;
  asks: string;
}

type Field = HTMLInputElement | HTMLSelectElement;

const answerOf = (typed: string) =>
  typed.trim() === "" ? null : /^-?(0?\.\d+|\d+(\.\d+)?)$/.test(typed.trim()) ? Number(typed) : typed.trim();

const answersIn = (fields: Field[]) => Object.fromEntries(fields.map((field) => [field.name, answerOf(field.value)]));

const placeOf = ({ name, hand_in }: Task, what: string) => `${name} ${hand_in?.student ?? ""} ${what}`;

const fieldsOf = (task: Task): Field[] =>
  task.questions.map(({ key, choices }) => {
    const field =
      choices.length > 0
        ? html("select", {}, ...["", ...choices].map((choice) => html("option", {}, choice)))
        : html("input", { autocomplete: "off" });
    field.value = recall(placeOf(task, key));
    const note = () => keep(placeOf(task, key), field.value);
    set(field, { name: key, input: note, change: note });
    return field;
  });

/** Who is wrong for the first time gets a question, and the reason later. */
const markView = (task: Task, { what, points, of, says, asks }: Mark) => {
  const first = asks !== "" && !recall(placeOf(task, `asked ${what}`));
  if (first) keep(placeOf(task, `asked ${what}`), "yes");
  return html("li", { class: points === of && "right" }, `${points}/${of} ${what}: ${first ? asks : says}`);
};

const save = ({ name, hand_in }: Task, fields: Field[]) => {
  const work = { lab: name, ...hand_in, answers: answersIn(fields), scenario: state.situation.scenario };
  fileLink(`${hand_in?.student || name}.hand-in.json`, `${JSON.stringify(work, null, 2)}\n`).click();
};

/** @param before what comes before it @param solved called when it earns all points */
export const labView = (session: Session, task: Task, before: Node[], solved: () => void): Node[] => {
  const { name, title, goal, minutes, afterwards, text, hints, questions, may_change, hand_in, marked = true } = task;
  const fields = fieldsOf(task);
  const marks = html("ul", { id: "points", "aria-live": "polite" });
  const check = async () => {
    const { lines } = await session.ask<{ lines: Mark[] }>("check", {
      lab: name,
      student: hand_in?.student,
      answers: answersIn(fields),
    });
    marks.replaceChildren(...lines.map((line) => markView(task, line)));
    marks.scrollIntoView({ block: "nearest" });
    if (lines.every(({ points, of }) => points === of)) solved();
  };
  const rule =
    may_change.length === 0
      ? "Change the cluster as you like: only your answers are marked."
      : `The cluster on screen is marked, too. In it only ${may_change.join(", ")} may differ, and no fault may be added.`;
  const fact = (term: string, ...told: (Node | string)[]) =>
    told[0] ? [html("dt", {}, term), html("dd", {}, ...told)] : [];
  const button = (id: string, says: string, click: () => unknown) =>
    html("button", { id, class: "framed", click }, says);
  return [
    html("h2", {}, title),
    html(
      "dl",
      {},
      ...fact("For", hand_in?.student ?? ""),
      ...fact("Goal", goal),
      ...fact("Time", minutes > 0 ? `${minutes} minutes` : ""),
      ...fact("Before", ...before),
      ...fact("After", afterwards),
    ),
    ...text.map(paragraph),
    html("small", {}, `${rule} "Begin again" brings back the given cluster, and keeps your answers.`),
    ...hints.map((hint, i) => html("details", {}, html("summary", {}, `Hint ${i + 1}`), paragraph(hint))),
    ...questions.map(({ ask }, i) => html("label", { class: "asked" }, ask, fields[i])),
    html(
      "div",
      { class: "doings" },
      marked && button("check", "Check", () => check().catch(complain)),
      hand_in && button("hand-in", "Save to hand in", () => save(task, fields)),
      button("again", "Begin again", () => session.open({ lab: name })),
    ),
    marks,
  ];
};
