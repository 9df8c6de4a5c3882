// SPDX-License-Identifier: GPL-2.0-only
// From a link to a route and a document. What a link holds becomes a new document, so it replaces none.
import { toast } from "../../shared/look/frame";
import type { Change } from "../../shared/run/cluster";
import { isLesson, type View } from "../document/route";
import type { Comparison, Work } from "../document/work";
import { newOwnKey, newSceneKey, type Works } from "../document/works";
import type { Opened, Opener } from "../core/session";
import { changed } from "../engine/changed";
import type { Ask } from "../engine/engines";
import type { Course } from "../lessons/course";
import type { Labs } from "../lessons/labs";
import { partOf } from "../lessons/lecture";
import { LECTURES } from "../lessons/lectures";
import { LESSONS } from "../lessons/lessons";
import { STORIES } from "../lessons/stories";
import { withExample } from "./examples";
import type { Adviser } from "../sites/adviser";
import type { Example } from "../sites/tables";
import type { Link } from "../link/link";

/** What the program gives the web app. */
export interface Given {
  start: Pick<Work, "scenario" | "sites">; // what this page begins with
  first: string; // the scenario of lessons and stories
  tables: Example[];
  course: Course;
}

const called = <T extends { name: string }>(kind: string, name: string, all: T[]): T => {
  const known = all.find((each) => each.name === name);
  if (!known) throw new Error(`There is no ${kind} "${name}". There are: ${all.map((each) => each.name).join(", ")}.`);
  return known;
};

const changeOf = (setting: string): Change => {
  const [path, value] = setting.split(/=(.*)/s);
  return { do: "set", path, value };
};

const viewOf = ({ view }: Link): View | undefined =>
  view && (view === "compare" || view === "learn" || view === "sites" ? view : "cluster");

const hasContent = ({ scenario, compare, sites, table }: Link) =>
  scenario !== undefined || Boolean(compare || sites || table);

/** A link to a comparison need not have a cluster. That is then A. */
const withCluster = ({ side, compare, ...link }: Link): Link => {
  if (!compare) return link;
  const { failures, ...kept } = compare;
  const comparison: Comparison = { pane: failures ? "failures" : compare.vary && "vary", ...kept };
  const linked = side ?? (link.scenario === undefined ? "A" : undefined);
  if (!linked) return { ...link, compare: comparison };
  const { title, scenario } = compare[linked] ?? {};
  return { scenario, ...link, compare: { ...comparison, [linked]: { title } } };
};

export class LinkOpener implements Opener {
  constructor(
    private readonly ask: Ask,
    private readonly adviser: Adviser,
    private readonly labs: Labs,
    private readonly works: Works,
    private readonly given: Given,
  ) {}

  async open(asked: Link, home?: string): Promise<Opened> {
    const link = withCluster(withExample(asked));
    const { task } = this.given.course;
    if (link.lab && (task || !hasContent(link))) return this.lab(link, link.lab);
    if (link.lab) toast("This link has someone's cluster from a lab. Your own work on that lab is under Learn.");
    else if (!hasContent(link) && !isLesson(link))
      return task && !home ? this.lab(link, task.name) : this.home(link, home);
    const { lab: _, ...shown } = hasContent(link) ? link : { ...this.shownBy(link), ...link };
    return this.create(shown);
  }

  start(): Link {
    const { start, first } = this.given;
    if (start.sites) return { sites: start.sites };
    return start.scenario === first ? { view: "compare", scenario: first, opening: true } : start;
  }

  private async home(link: Link, key = this.works.latest()): Promise<Opened> {
    const saved = key && this.works.read(key);
    if (!saved) return this.create({ ...this.start(), ...link });
    return { key, route: { view: viewOf(link) ?? saved.view, at: link.at, present: link.present } };
  }

  private async lab(link: Link, name: string): Promise<Opened> {
    const task = await this.labs.task(name);
    const key = this.labs.keyOfCluster(task);
    if (!this.works.read(key))
      this.works.put(key, { view: "cluster", work: { scenario: await this.labs.startOf(task) } });
    return { key, route: { view: viewOf(link) ?? "cluster", at: link.at, present: link.present, lab: task.name } };
  }

  /** Keys that this version does not know stay in the document. */
  private async create(link: Link): Promise<Opened> {
    const { view: _, at, present, topic, lecture, lesson, story, part, ...content } = link;
    const { table, choice, leads, lost, settings = [], ...kept } = content;
    const sites = table && !kept.sites ? called("table", table, this.given.tables).question : kept.sites;
    const view = viewOf(link) ?? (sites && kept.scenario === undefined ? "sites" : "cluster");
    const scenario =
      kept.scenario ??
      (sites
        ? await this.adviser.scenarioOf(sites, { choice, leads, lost, isSlow: view === "cluster" })
        : await this.scenarioOfLesson(link));
    const work = { ...kept, sites, scenario: await changed(this.ask, scenario, settings.map(changeOf)) };
    const start = at ?? STORIES.find(({ name }) => name === story)?.at;
    const route = { view, at: start, present, topic, lecture, lesson, story, part };
    const key = isLesson(route) ? newSceneKey() : newOwnKey();
    this.works.put(key, { view, work });
    return { key, route };
  }

  private shownBy({ topic, lecture, part }: Link): Link {
    if (topic) return called("topic", topic, this.given.course.topics).shows;
    return lecture ? partOf(called("lecture", lecture, LECTURES), part).shows : {};
  }

  private async scenarioOfLesson({ story, lesson }: Link): Promise<string> {
    if (lesson) called("lesson", lesson, LESSONS);
    if (!story) return this.given.first;
    const { title, changes } = called("story", story, STORIES);
    return changed(this.ask, this.given.first, [{ do: "set", path: "description", value: title }, ...changes]);
  }
}
