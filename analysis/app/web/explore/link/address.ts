// SPDX-License-Identifier: GPL-2.0-only
// The browser's history and the page's address. An entry of the history says where the user is, and only names the
// document, so Back and Forward never change one. The address is a link to what is shown.
import type { Route } from "../document/route";
import type { Work } from "../document/work";
import { toLink } from "./link";

export interface Entry {
  route: Route;
  key: string; // of the document
  home?: string; // of the user's own document, to which the tabs return from a lesson
}

/** Whether the address of the web app works only on this machine. */
export const isLocal = (): boolean =>
  location.protocol === "file:" || ["127.0.0.1", "localhost", "[::1]"].includes(location.hostname);

/** A lab's work belongs to its student, so a link has only the lab's name. */
export const addressOf = async (route: Route, work: Work): Promise<string> => {
  const page = location.href.split("#", 1)[0];
  if (route.view === "learn") return `${page}#view=learn`;
  return `${page}#${route.lab ? `lab=${encodeURIComponent(route.lab)}` : await toLink({ ...work, ...route })}`;
};

export class Address {
  private writes = 0; // An address is compressed, so it may be outdated when it is ready.

  /** @param arrived called for the first entry and for each that the browser goes to, with what follows "#" */
  constructor(arrived: (link: string, entry?: Entry) => void) {
    const arrive = () => {
      ++this.writes;
      arrived(location.hash.slice(1), history.state?.key ? history.state : undefined);
    };
    window.addEventListener("popstate", arrive);
    queueMicrotask(arrive); // whoever shows it may need this object
  }

  /** Adds an entry to the history. */
  push(entry: Entry, work: Work): void {
    history.pushState(entry, "");
    this.write(entry, work);
  }

  /** Replaces the current entry. @param work none: the address stays */
  replace(entry: Entry, work?: Work): void {
    history.replaceState(entry, "");
    if (work) this.write(entry, work);
  }

  private async write(entry: Entry, work: Work) {
    const own = ++this.writes;
    const address = await addressOf(entry.route, work).catch(() => location.href); // a browser that cannot compress
    if (own === this.writes && address !== location.href) history.replaceState(entry, "", address);
  }
}
