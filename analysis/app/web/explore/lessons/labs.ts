// SPDX-License-Identifier: GPL-2.0-only
// The labs' tasks, the cluster with which each begins, and what each lets its student do.
import { state } from "../core/state";
import { changed } from "../engine/changed";
import type { Ask } from "../engine/engines";
import { type Course, keyOf } from "./course";
import type { Task } from "../core/task";
import { checkedScenario } from "./worksheet";

export class Labs {
  private readonly known = new Map<string, Task>();

  constructor(
    private readonly ask: Ask,
    private readonly course: Course,
  ) {}

  /** @param name or a number. On the page of an assigned lab, every name means that lab */
  async task(name: string): Promise<Task> {
    const task = this.course.task ?? this.known.get(name) ?? (await this.ask<Task>("lab", { lab: name }));
    this.known.set(task.name, task);
    return task;
  }

  /** The key of the document in which the student works. */
  keyOfCluster({ name }: Task): string {
    return `${keyOf(this.course, { kind: "lab", name })} cluster`;
  }

  /**
   * Up to 0.7.0, a student's cluster was saved only with their answers. Defaults have changed since, so the settings
   * that the student may change are carried over to today's given cluster.
   */
  async startOf({ name, scenario, may_change }: Task): Promise<string> {
    const saved = checkedScenario(this.course, name);
    if (saved === undefined) return scenario;
    try {
      const changes = may_change.flatMap((path) => {
        const value = path.split(".").reduce((at, key) => at?.[key], JSON.parse(saved));
        return value === undefined ? [] : { do: "set" as const, path, value: JSON.stringify(value) };
      });
      return await changed(this.ask, scenario, changes);
    } catch {
      return saved; // It was typed as YAML, or has a mistake.
    }
  }
}

/** Whether a control for a setting is offered. A lab that grades the cluster offers only what its task needs. */
export const isOffered = (path: string): boolean => {
  const { may_change = [], may_try = [] } = state.lab ?? {};
  return may_change.length === 0 || [...may_change, ...may_try].some((each) => `${path}.`.startsWith(`${each}.`));
};
