// SPDX-License-Identifier: GPL-2.0-only
// The lessons of the course by kind, and the student's progress in them.
import type { Route } from "../document/route";
import { inBrowser } from "../document/storage";
import { minutesOf } from "./lecture";
import { LECTURES } from "./lectures";
import { LESSONS } from "./lessons";
import { STORIES } from "./stories";
import type { Task } from "../core/task";
import type { Topic } from "./topics";

/** The keys that name a lesson in a route. A topic or a lecture also shows a story, so those come first. */
const KINDS = ["lesson", "topic", "lab", "lecture", "story"] as const;
export type Kind = (typeof KINDS)[number];

export interface Entry {
  kind: Kind;
  name: string;
}

export interface Listed {
  name: string;
  title: string;
  minutes?: number;
}

/** What the program gives the web app. */
export interface Course {
  topics: Topic[];
  labs: Listed[];
  task?: Task; // the lab that `etcdlab lab start --page` made this file for
}

/** The file of an assigned lab offers only that lab, and the stories and topics that prepare for it. */
export const listOf = ({ topics, labs, task }: Course, kind: Kind): Listed[] =>
  ({
    story: STORIES,
    topic: topics,
    lab: task ? [task] : labs,
    lesson: task ? [] : LESSONS,
    lecture: task ? [] : LECTURES.map((lecture) => ({ ...lecture, minutes: minutesOf(lecture.parts) })),
  })[kind];

export const entryOf = (route: Route): Entry | undefined => {
  const kind = route.view === "learn" ? undefined : KINDS.find((each) => route[each]);
  return kind && { kind, name: String(route[kind]) };
};

export const linkTo = ({ kind, name }: Entry): string => `#${kind}=${encodeURIComponent(name)}`;

interface Progress {
  done: boolean;
  score?: { points: number; of: number }; // a lab's best
}

/** Local files share their storage, so an assigned lab is saved apart from the built-in one and from other students'. */
export const keyOf = ({ task }: Course, { kind, name }: Entry): string =>
  kind === "lab" && name === task?.name
    ? `assigned ${name} ${task.hand_in?.variant ?? task.hand_in?.student} ${task.hand_in?.exam} ${task.hand_in?.seal}`
    : `${kind} ${name}`;

/** @returns nothing for a lesson that has not been started */
export const progressOf = (course: Course, entry: Entry): Progress | undefined => inBrowser.load(keyOf(course, entry));

export const saveProgress = (course: Course, entry: Entry, progress: Progress): void => {
  inBrowser.save(keyOf(course, entry), progress);
};
