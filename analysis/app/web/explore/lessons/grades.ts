// SPDX-License-Identifier: GPL-2.0-only
// A lab's numbered rows: its questions and its checks of the cluster, each with a grade and feedback.
import { html, set, write } from "../../shared/dom";
import { sum } from "../../shared/run/run";
import { capital } from "../../shared/story/words";
import type { Check, Question } from "../core/task";
import { inline } from "./prose";

/** A line of the engine's response to "check". */
export interface Grade {
  answer: string; // the key of its question; empty for a check of the cluster
  points: number;
  of: number;
  feedback: string;
  hint: string; // a question that helps without giving the answer away; may be empty
}

/** What a row shows once it has been graded. */
export interface Result {
  points: number;
  feedback: string;
}

/** The engine's messages are clauses. Names such as e1 and etcd keep their case. */
const sentence = (text: string) =>
  text.replace(/^(?!etcd)[a-z](?=[a-z]*[ ,:'’]|[a-z]*$)/, (first) => first.toUpperCase()).replace(/[^.?!]$/, "$&.");

/** @param hinted whether the student has already been given the hint, and now gets the explanation */
export const resultOf = (grades: Grade[], hinted: boolean): Result => ({
  points: sum(grades.map(({ points }) => points)),
  feedback: grades
    .filter(({ points, of }) => points < of)
    .map(({ feedback, hint }) => sentence((!hinted && hint) || feedback))
    .join(" "),
});

export class Row {
  readonly element: HTMLElement;
  private readonly grade: HTMLElement;
  private readonly feedback: HTMLElement;

  /** @param key a question's key, or the number of a check */
  constructor(
    readonly key: string,
    readonly points: number,
    text: string,
    readonly field?: HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement,
  ) {
    const id = `answer-${encodeURIComponent(key)}`;
    this.grade = html("span", { class: "grade", id: `${id}-grade` });
    this.feedback = html("span", { class: "feedback", id: `${id}-feedback` });
    if (field) set(field, { id, name: key, "aria-describedby": `${id}-grade ${id}-feedback` });
    const unit = field && key.endsWith("_ms") && "ms"; // the engine's convention for keys
    this.element = html(
      "li",
      {},
      html(field ? "label" : "span", { class: "asked", for: field && id }, ...inline(text)),
      html(
        "div",
        { class: "reply" },
        field && html("span", { class: "entry" }, field, unit),
        this.grade,
        this.feedback,
      ),
    );
  }

  show(result?: Result): void {
    const right = result?.points === this.points;
    set(this.element, { class: result && (right ? "right" : "wrong") });
    if (this.field) set(this.field, { "aria-invalid": result && !right && "true" });
    write(
      this.grade,
      result
        ? `${right ? "✓" : "✕"} ${result.points} / ${this.points}`
        : this.points === 0
          ? "Not graded automatically"
          : `${this.points} point${this.points === 1 ? "" : "s"}`,
    );
    this.feedback.replaceChildren(...inline(result?.feedback ?? ""));
  }
}

/** "not-shown" is displayed as "Not shown". A name such as "api-e1" stays as it is. */
const readable = (choice: string) =>
  /\d/.test(choice)
    ? choice
    : capital(choice.replace(/[-_]/g, " ").replace(/\b(cpu|rtt|tcp|wal)\b/g, (word) => word.toUpperCase()));

export const questionRow = ({ key, ask, choices, points }: Question): Row =>
  new Row(
    key,
    points,
    ask,
    choices.length > 0
      ? html("select", {}, ...["", ...choices].map((value) => html("option", { value }, readable(value))))
      : html(points > 0 ? "input" : "textarea", { autocomplete: "off", autocapitalize: "off" }),
  );

export const checkRow = ({ what, points }: Check, i: number): Row => new Row(`#${i}`, points, what);
