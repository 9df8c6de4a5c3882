// SPDX-License-Identifier: GPL-2.0-only
// A lab's task, and its marks. The engine gives both, as on the command line.
import { html } from "../dom";
import type { Session } from "../session";
import { complain } from "../state";

export interface Lab {
  title: string;
  text: string[];
  hints: string[];
  questions: { key: string; ask: string; choices: string[] }[];
  may_change: string[];
}

interface Mark {
  what: string;
  points: number;
  of: number;
  says: string;
}

const paragraph = (text: string) => html("p", {}, ...text.split("`").map((part, i) => (i % 2 === 1 ? html("code", {}, part) : part)));

const answerOf = (typed: string) => (typed.trim() === "" ? null : Number.isNaN(Number(typed)) ? typed.trim() : Number(typed));

/** @param solved called when it earns all points */
export const labView = (session: Session, name: string, { title, text, hints, questions, may_change }: Lab, solved: () => void): Node[] => {
  const fields = questions.map(({ key, choices }) =>
    (choices.length > 0 ? html("select", { name: key }, ...["", ...choices].map((choice) => html("option", {}, choice))) : html("input", { name: key, autocomplete: "off" })));
  const marks = html("ul", { id: "points", "aria-live": "polite" });
  const check = async () => {
    const answers = Object.fromEntries(fields.map((field) => [field.name, answerOf(field.value)]));
    const { lines } = await session.ask<{ lines: Mark[] }>("check", { lab: name, answers });
    marks.replaceChildren(...lines.map(({ what, points, of, says }) => html("li", { class: points === of && "right" }, `${points}/${of} ${what}${says && `: ${says}`}`)));
    marks.scrollIntoView({ block: "nearest" });
    if (lines.every(({ points, of }) => points === of)) solved();
  };
  const allowed = may_change.length > 0 ? ` There you may change ${may_change.join(", ")}. What you do to a member on the map is a fault, which is not allowed.` : "";
  const commands = text.some((each) => each.includes("`etcdlab ")) ? " Commands need the program; the map shows what a ladder does." : "";
  return [html("h2", {}, title), ...text.map(paragraph), html("small", {}, `The scenario, its results and their files are under Settings.${allowed}${commands}`),
    ...hints.map((hint, i) => html("details", {}, html("summary", {}, `Hint ${i + 1}`), paragraph(hint))),
    ...questions.map(({ ask }, i) => html("label", { class: "asked" }, ask, fields[i])),
    html("button", { id: "check", class: "framed", click: () => check().catch(complain) }, "Check"), marks];
};
