// SPDX-License-Identifier: GPL-2.0-only
// A student's work on a lab: the answers, their grades and the total. The engine grades, as on the command line.
import { html, set, write } from "../../shared/dom";
import { sum } from "../../shared/run/run";
import type { Session } from "../core/session";
import { state } from "../core/state";
import { inBrowser } from "../document/storage";
import { type Course, type Entry, keyOf, progressOf, saveProgress } from "./course";
import { checkRow, type Grade, questionRow, type Result, type Row, resultOf } from "./grades";
import type { Task } from "../core/task";

/** Each change starts from what is saved, so two browser tabs keep each other's answers. */
interface Sheet {
  edition: string; // the lab that the results are of
  answers: Record<string, string>; // by the key of a row, as the next two
  results: Record<string, Result | undefined>;
  hinted: Record<string, boolean>;
  scenario?: string; // the one that the checks were graded on
  latest?: string; // up to 0.7.0: the cluster of an assigned lab
}

const answerOf = (typed: string) =>
  typed.trim() === "" ? null : /^-?(0?\.\d+|\d+(\.\d+)?)$/.test(typed.trim()) ? Number(typed) : typed.trim();

const storageKey = (course: Course, name: string) => `${keyOf(course, { kind: "lab", name })} work`;

export const checkedScenario = (course: Course, lab: string): string | undefined => {
  const sheet = inBrowser.load<Sheet>(storageKey(course, lab));
  return sheet?.latest ?? sheet?.scenario;
};

export class Worksheet {
  readonly questions: Row[];
  readonly checks: Row[];
  readonly total = html("p", { id: "total", role: "status" });
  private readonly entry: Entry;
  private readonly edition: string;
  private checking = false;

  constructor(
    private readonly session: Session,
    private readonly course: Course,
    readonly task: Task,
  ) {
    this.entry = { kind: "lab", name: task.name };
    this.edition = JSON.stringify([task.text, task.questions, task.checks, task.scenario]);
    if (!progressOf(course, this.entry)) saveProgress(course, this.entry, { done: false });
    this.questions = task.questions.map(questionRow);
    this.checks = task.checks.map(checkRow);
    for (const { key, field } of this.questions) {
      const edit = () => field && this.edit(key, field.value);
      if (field) set(field, { input: edit, change: edit });
    }
    this.show();
  }

  answers(): Record<string, string | number | null> {
    const { answers } = this.read();
    return Object.fromEntries(this.questions.map(({ key }) => [key, answerOf(answers[key] ?? "")]));
  }

  async check(): Promise<void> {
    if (this.checking) return;
    this.checking = true;
    this.show();
    try {
      await this.session.settled();
      const [typed, { scenario }] = [this.read().answers, state.work];
      const { lines } = await this.session.simulation.ask<{ lines: Grade[] }>("check", {
        lab: this.task.name,
        student: this.task.hand_in?.variant ?? this.task.hand_in?.student,
        answers: this.answers(),
      });
      const sheet = this.read();
      const take = (key: string, grades: Grade[]) => {
        sheet.results[key] = resultOf(grades, sheet.hinted[key]);
        sheet.hinted[key] ||= grades.some(({ hint }) => hint);
      };
      const gradesOf = (key: string) => lines.filter(({ answer }) => answer === key);
      for (const { key, points } of this.questions)
        if (points > 0 && typed[key] === sheet.answers[key]) take(key, gradesOf(key));
      for (const [i, { key }] of this.checks.entries()) take(key, [gradesOf("")[i]]);
      this.save({ ...sheet, scenario });
      this.saveScore(sum(lines.map(({ points }) => points)), sum(lines.map(({ of }) => of)));
    } finally {
      this.checking = false;
      this.show();
    }
  }

  /** The grades of the checks hold only for the cluster that they were given for. */
  show(): void {
    const { answers, results, scenario } = this.read();
    for (const { key, field } of this.questions)
      if (field && field.value !== (answers[key] ?? "")) field.value = answers[key] ?? "";
    const rows = [...this.questions, ...this.checks];
    const shown = rows.map((row) =>
      this.checks.includes(row) && scenario !== state.work.scenario ? undefined : results[row.key],
    );
    for (const [i, row] of rows.entries()) row.show(shown[i]);
    const earned = shown.some(Boolean) ? `${sum(shown.map((result) => result?.points ?? 0))} of ` : "";
    write(this.total, this.checking ? "Checking…" : `${earned}${sum(rows.map(({ points }) => points))} points`);
  }

  /** Answers to another edition of the lab are kept, but have to be checked again. */
  private read(): Sheet {
    const saved = inBrowser.load<Sheet>(storageKey(this.course, this.task.name));
    if (saved?.edition === this.edition) return saved;
    return { answers: {}, ...saved, edition: this.edition, results: {}, hinted: {} };
  }

  private save(sheet: Sheet) {
    inBrowser.save(storageKey(this.course, this.task.name), sheet);
  }

  private edit(key: string, typed: string) {
    const sheet = this.read();
    if (typed === sheet.answers[key]) return;
    sheet.answers[key] = typed;
    sheet.results[key] = undefined;
    this.save(sheet);
    this.show();
  }

  private saveScore(points: number, of: number) {
    if (points >= (progressOf(this.course, this.entry)?.score?.points ?? 0))
      saveProgress(this.course, this.entry, { done: points === of, score: { points, of } });
  }
}
