// SPDX-License-Identifier: GPL-2.0-only
// Where the user is: the tab, the lesson and the playback time. Going elsewhere changes no work.

/** Lessons are shown in the cluster view or the view of sites. */
export type View = "cluster" | "compare" | "sites" | "learn";

export interface Route {
  view: View;
  at?: number; // the moment on screen, in ms
  present?: string; // any: for a projector, and at rest
  lab?: string; // these five are names
  topic?: string;
  lecture?: string;
  lesson?: string;
  story?: string;
  part?: string; // of the lecture
}

export const playsRun = ({ view }: Route): boolean => view === "cluster" || view === "sites";

export const isLesson = ({ lab, topic, lecture, lesson, story }: Omit<Route, "view">): boolean =>
  Boolean(lab || topic || lecture || lesson || story);
