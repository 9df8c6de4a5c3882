// SPDX-License-Identifier: GPL-2.0-only
// An open challenge, and its verdict.
import { find, html, set, write } from "../../shared/dom";
import type { Lesson } from "./lessons";
import { paragraph } from "./prose";

export const showVerdict = ({ because, question }: Lesson, right: boolean): void => {
  set(find("verdict"), { class: right && "right" });
  write(find("verdict"), right ? `Correct. ${because}` : `Not quite. ${question?.hint}`);
};

export const challengeView = (lesson: Lesson, solved: () => void): Node[] => {
  const choose = (right: boolean) => {
    showVerdict(lesson, right);
    find("verdict").scrollIntoView({ block: "nearest" });
    if (right) solved();
  };
  return [
    paragraph(lesson.text),
    ...(lesson.question?.choices ?? []).map((choice, i) =>
      html(
        "label",
        { class: "option" },
        html("input", { type: "radio", name: "choice", change: () => choose(i === lesson.question?.right) }),
        choice,
      ),
    ),
    html(
      "div",
      { id: "verdict", role: "status" },
      lesson.goal && "Not solved yet. The goal is checked as the run plays.",
    ),
  ];
};
