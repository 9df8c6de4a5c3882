// SPDX-License-Identifier: GPL-2.0-only
// Shows the catalogue or the open lesson, and records progress. Labs, topics and lectures are shown next to any view,
// challenges and stories inside the cluster view.
import { find, html } from "../../shared/dom";
import { latest } from "../../shared/run/members";
import type { Session } from "../core/session";
import { complain, state, watch, watchRun } from "../core/state";
import { inBrowser, onSavedElsewhere } from "../document/storage";
import { fromLink } from "../link/link";
import { catalogueView } from "./catalogue";
import { challengeView, showVerdict } from "./challenge";
import { type Course, type Entry, entryOf, linkTo, progressOf, saveProgress } from "./course";
import { heading, nextLink } from "./frame";
import { labView } from "./lab";
import { lectureView } from "./lecture";
import { LECTURES } from "./lectures";
import { LESSONS } from "./lessons";
import { paragraph } from "./prose";
import { STORIES } from "./stories";
import type { Task } from "../core/task";
import { topicView } from "./topics";
import { Worksheet } from "./worksheet";

const named = <T extends { name: string }>(all: T[], name?: string) => all.find((each) => each.name === name);

const invitation = () =>
  html(
    "p",
    { id: "invitation" },
    "New to etcd? Watch ",
    html("a", { href: linkTo({ kind: "story", name: STORIES[0].name }) }, "one write, message by message"),
    ", or browse ",
    html("a", { href: "#view=learn" }, "all lessons"),
    ".",
  );

class Lessons {
  private readonly catalogue = find("catalogue");
  private readonly reading = find("reading");
  private readonly inCluster = find("lessons");
  private entry?: Entry; // the open lesson
  private lab?: string; // the open lab, or the one that was left for a topic
  private sheet?: Worksheet;
  private followed = false; // whether the student has followed a link here, so that the focus has to move

  constructor(
    private readonly session: Session,
    private readonly course: Course,
  ) {
    for (const place of [this.catalogue, this.reading, this.inCluster])
      place.addEventListener("click", (event) => this.follow(event).catch(complain));
    watch(
      () => {
        const [{ view, part }, entry] = [state.route, entryOf(state.route)];
        return [Boolean(state.key), view === "learn", entry?.kind, entry?.name, part];
      },
      () => this.show(),
    );
    watch(
      () => [state.work.scenario],
      () => this.sheet?.show(),
    );
    onSavedElsewhere(() => this.sheet?.show());
    watchRun(
      ({ run, steps, now, busy }) => [latest(steps, now), latest(run.phases, now), busy],
      ({ run, steps, now, busy, route: { story, lesson } }) => {
        if (busy) return;
        if (story && latest(steps, now) === steps.at(-1)) this.finish({ kind: "story", name: story });
        const challenge = named(LESSONS, lesson);
        if (challenge?.goal?.(run, now)) {
          showVerdict(challenge, true);
          this.finish({ kind: "lesson", name: challenge.name });
        }
      },
    );
  }

  private async follow(event: MouseEvent) {
    const link = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#"]:not([target])');
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    this.followed = true;
    await this.session.open(await fromLink(link.hash.slice(1)));
  }

  private finish(entry: Entry) {
    saveProgress(this.course, entry, { done: true });
  }

  private show() {
    const [before, entry, followed] = [this.entry, entryOf(state.route), this.followed];
    const isReading = entry !== undefined && entry.kind !== "story" && entry.kind !== "lesson";
    [this.entry, this.sheet, this.followed] = [entry, undefined, false];
    if (entry?.kind !== "topic") this.lab = entry?.kind === "lab" ? entry.name : undefined;
    document.documentElement.classList.toggle("reading", isReading);
    for (const place of [this.catalogue, this.reading, this.inCluster]) place.replaceChildren();
    this.inCluster.dataset.kind = entry?.kind ?? "";
    if (followed) scrollTo(0, 0);

    if (entry) this.open(entry, isReading ? this.reading : this.inCluster, followed);
    else if (state.route.view !== "learn") this.inCluster.append(invitation());
    else {
      this.catalogue.append(...catalogueView(this.course));
      const left = before && this.catalogue.querySelector<HTMLElement>(`.shelf [href="${CSS.escape(linkTo(before))}"]`);
      if (followed) (left ?? this.catalogue.querySelector("a"))?.focus();
    }
  }

  private open(entry: Entry, place: HTMLElement, focus: boolean) {
    if (entry.kind === "lab" && state.lab) this.openLab(entry, state.lab);
    else place.append(...this.viewOf(entry));
    place.scrollTop = 0;
    const part = state.route.part ? place.querySelector("[aria-current]") : undefined;
    part?.scrollIntoView({ block: "nearest" });
    if (focus) (part ?? place).querySelector<HTMLElement>("h2, h3 a")?.focus({ preventScroll: true });
  }

  private openLab(entry: Entry, task: Task) {
    const { course, session } = this;
    if (task !== course.task) inBrowser.save("last lesson", entry);
    this.sheet = new Worksheet(session, course, task);
    this.reading.append(...labView(session, course, this.sheet));
  }

  private viewOf(entry: Entry): Node[] {
    const { course } = this;
    const pick = <T extends { name: string }>(kind: string, all: T[]) =>
      entry.kind === kind ? named(all, entry.name) : undefined;
    const [story, topic] = [pick("story", STORIES), pick("topic", course.topics)];
    const [challenge, lecture] = [pick("lesson", LESSONS), pick("lecture", LECTURES)];
    const title = (story ?? topic ?? challenge ?? lecture)?.title;
    if (!title) return [];
    if (!lecture) inBrowser.save("last lesson", entry);
    if (topic || !progressOf(course, entry)) saveProgress(course, entry, { done: Boolean(topic) });
    return [
      html(
        "div",
        { id: "task" },
        ...heading(course, entry, title, topic && (this.lab ?? course.task?.name)),
        story && paragraph(story.intro),
        ...(topic ? topicView(topic) : []),
        ...(challenge ? challengeView(challenge, () => this.finish(entry)) : []),
        ...(lecture ? lectureView(lecture, state.route.part) : []),
        !lecture && nextLink(course, entry),
      ),
    ];
  }
}

export const showLessons = (session: Session, course: Course): void => {
  new Lessons(session, course);
};
