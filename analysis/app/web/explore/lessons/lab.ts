// SPDX-License-Identifier: GPL-2.0-only
// An open lab: its text and hints, the worksheet, and its commands.
import { html } from "../../shared/dom";
import { fileLink } from "../../shared/files";
import { list } from "../../shared/story/words";
import type { Session } from "../core/session";
import { complain, state } from "../core/state";
import { type Course, type Kind, linkTo, listOf } from "./course";
import { heading, nextLink } from "./frame";
import type { Row } from "./grades";
import { inline, paragraph } from "./prose";
import type { Task } from "../core/task";
import type { Worksheet } from "./worksheet";

const outline = (course: Course, { goal, topics, follows, afterwards }: Task) => {
  const links = (kind: Kind, names: string[]) =>
    listOf(course, kind).flatMap(({ name, title }, i) =>
      names.includes(name) ? html("a", { href: linkTo({ kind, name }) }, kind === "lab" ? `Lab ${i + 1}` : title) : [],
    );
  const fact = (term: string, parts: (Node | string)[]) =>
    parts.some(Boolean) ? [html("dt", {}, term), html("dd", {}, ...parts)] : [];
  return html(
    "dl",
    {},
    ...fact("Goal", inline(goal)),
    ...fact("Before", [...links("topic", topics), ...links("lab", follows)]),
    ...fact("After", inline(afterwards)),
  );
};

const rules = ({ may_change }: Task) =>
  may_change.length === 0
    ? "Only your answers are graded, so you can change the cluster freely."
    : `The cluster in the cluster view is graded too. It may differ from the given one only in ${list(may_change.map((path) => `\`${path}\``))}.`;

/** Each hint reveals the next one. */
const hintsOf = ([hint, ...later]: string[], label = "Show a hint"): HTMLElement | false =>
  hint !== undefined &&
  html("details", {}, html("summary", {}, label), paragraph(hint), hintsOf(later, "Another hint"));

/** The answers stay, and Undo brings the cluster back. */
export const startOver = (session: Session, { scenario }: Task): Promise<boolean> =>
  session.edit(() => ({ scenario }), { view: "cluster", at: 0 });

const saveSubmission = async (session: Session, sheet: Worksheet) => {
  const { name, hand_in, may_change, scenario: given } = sheet.task;
  await session.settled();
  const { scenario } = state.work;
  const open = Object.values(sheet.answers()).filter((answer) => answer === null).length;
  if (open > 0 && !confirm(`You have not answered ${open} of ${sheet.questions.length} questions. Save it anyway?`))
    return;
  if (may_change.length > 0) {
    const { forbidden } = await session.simulation.ask<{ forbidden: string[] }>("rules", { given, may_change });
    const warning = `Your cluster will earn no points, because it differs from the given one in more than this lab allows: ${list(forbidden.slice(0, 3))}. Save it anyway?`;
    if (forbidden.length > 0 && !confirm(warning.replaceAll("`", ""))) return;
  }
  const work = { lab: name, ...hand_in, saved: new Date().toISOString(), answers: sheet.answers(), scenario };
  fileLink(`${hand_in?.student || name}.hand-in.json`, `${JSON.stringify(work, null, 2)}\n`).click();
};

export const labView = (session: Session, course: Course, sheet: Worksheet): Node[] => {
  const { name, title, text, hints, hand_in, marked = true } = sheet.task;
  const button = (id: string, look: string, label: string, click: () => unknown) =>
    html("button", { type: "button", id, class: look, click }, label);
  const rows = (id: string, all: Row[]) => all.length > 0 && html("ol", { id }, ...all.map(({ element }) => element));
  const form = html(
    "form",
    { id: "worksheet", "aria-label": "Your answers" },
    rows("questions", sheet.questions),
    sheet.checks.length > 0 && html("h3", {}, "Checks of your cluster"),
    rows("checks", sheet.checks),
    html(
      "div",
      { id: "rules" },
      html("small", {}, ...inline(rules(sheet.task)), " Start over restores the given cluster and keeps your answers."),
      button("again", "framed", "Start over", () => startOver(session, sheet.task)),
    ),
    html(
      "div",
      { id: "sum" },
      sheet.total,
      marked && html("button", { id: "check", class: "primary" }, "Check answers"),
      hand_in &&
        button("hand-in", marked ? "framed" : "primary", "Save to submit", () =>
          saveSubmission(session, sheet).catch(complain),
        ),
      nextLink(course, { kind: "lab", name }),
    ),
  );
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (marked) sheet.check().catch(complain);
  });
  // The bar with the points must not hide a field.
  form.addEventListener("focusin", ({ target }) => {
    if ((target as Element).matches("textarea")) (target as Element).scrollIntoView({ block: "nearest" });
  });
  return [
    html(
      "div",
      { id: "task" },
      ...heading(course, { kind: "lab", name }, title),
      outline(course, sheet.task),
      ...text.map(paragraph),
      hintsOf(hints),
    ),
    form,
  ];
};
