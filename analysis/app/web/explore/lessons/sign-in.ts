// SPDX-License-Identifier: GPL-2.0-only
// The first screen of a class page: a student enters their name or ID, and gets their variant of the lab.
import { html, write } from "../../shared/dom";
import type { Ask } from "../engine/engines";
import type { Task } from "../core/task";

const UNKNOWN =
  "No student of this class has that name or ID, or several do. Try your student ID or email address, or ask your teacher.";

const taskOf = async (ask: Ask, task: Task, student: string): Promise<Task> => {
  const { keys } = await ask<{ keys: string[] }>("student", { student });
  const own = task.variants?.find((variant) => variant.keys.some((key) => keys.includes(key)));
  if (!own?.hand_in) throw new Error(UNKNOWN);
  return { ...task, ...own, hand_in: { ...own.hand_in, student } };
};

export const signIn = (ask: Ask, task: Task): Promise<Task> =>
  new Promise((resolve) => {
    const field = html("input", { required: true, dir: "auto" });
    const status = html("p", { role: "status" });
    const form = html(
      "form",
      {},
      html("h1", {}, task.title),
      html(
        "p",
        {},
        "Each student has their own numbers in this lab. What you enter stays in your browser, and in the file that you submit.",
      ),
      html("label", {}, "Your full name, student ID or email address", field),
      html("button", { class: "primary" }, "Start"),
      status,
    );
    const screen = html("div", { id: "sign-in", role: "main" }, form);
    form.addEventListener("submit", async (event) => {
      event.preventDefault();
      try {
        resolve(await taskOf(ask, task, field.value.trim()));
        screen.remove();
      } catch (error) {
        write(status, (error as Error).message);
      }
    });
    // Back must not bring a signed-in page out of the browser's cache, because the computer may be shared.
    addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
    document.body.prepend(screen);
    field.focus();
  });
