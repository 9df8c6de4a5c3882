// SPDX-License-Identifier: GPL-2.0-only
// What a link holds, and the link: "#1" and zlib's bytes of the JSON. They have a checksum, so that a damaged link is
// noticed.
import type { Route } from "../document/route";
import type { Comparison, SideName, Work } from "../document/work";
import { fromBase64, through, toBase64 } from "./bytes";

/** Any part of a document and a route, or the names from which opener.ts makes them. */
export interface Link extends Partial<Work>, Omit<Route, "view"> {
  view?: Route["view"] | "messages"; // the last one is the cluster view
  example?: string; // the name of one in examples.ts
  settings?: string[]; // as `--set` takes them; they become part of the scenario
  table?: string; // the name of one in tables.ts
  choice?: string; // the placement; none: the best
  leads?: string; // the site that leads at first; none: the best
  lost?: string; // the site whose power is cut
  compare?: Comparison & { failures?: true }; // as 0.7.0 names that pane
  side?: SideName; // in links of 0.6.0 and 0.7.0: the side that is the cluster
}

const isComparison = ({ A, B, vary, criteria }: Comparison) =>
  [
    ...[A, B].flatMap((side) => [side?.title ?? "", side?.scenario ?? ""]),
    ...Object.values(criteria?.objectives ?? {}),
    ...Object.values(criteria?.rates ?? {}).flatMap(Object.values),
  ].every((text) => typeof text === "string") && [vary?.from ?? 0, vary?.to ?? 0].every(Number.isFinite);

const isLink = (value: unknown): value is Link => {
  if (typeof value !== "object" || value === null) return false;
  const {
    scenario = "",
    settings = [],
    places = {},
    at = 0,
    pinned,
    compare,
    lab = "",
    lesson = "",
    story = "",
    topic = "",
    lecture = "",
  } = value as Link;
  return (
    Array.isArray(settings) &&
    [scenario, lab, lesson, story, topic, lecture, ...settings].every((text) => typeof text === "string") &&
    Number.isFinite(at) &&
    at >= 0 &&
    typeof places === "object" &&
    Object.values(places).every((spot) => Number.isFinite(spot?.x) && Number.isFinite(spot?.y)) &&
    (!compare || isComparison(compare)) &&
    (!pinned || (Number.isFinite(pinned.mean ?? 0) && pinned.ways.every(([, , ms]) => Number.isFinite(ms))))
  );
};

/** A link that people can write: "story=partition&at=5.2", with seconds. */
const named = (text: string): Link => {
  const { at, ...names } = Object.fromEntries(new URLSearchParams(text.replace(/\W+$/, "")));
  return at ? { ...names, at: Number(at.replace(",", ".").replace(/s$/, "")) * 1000 } : names;
};

/** What stands in a link after "#". */
export const toLink = async (content: Link): Promise<string> => {
  const packed = await through(new CompressionStream("deflate"), JSON.stringify(content)).arrayBuffer();
  return `1${toBase64(new Uint8Array(packed)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
};

/** Chats encode a link again. Some decode it, and leave a "%" of the text as it is. */
const decode = (text: string): string => {
  const decoded = decodeURIComponent(text.replace(/%(?=..)(?![\da-f]{2})/gis, "%25"));
  return decoded.startsWith("%") && decoded !== text ? decode(decoded) : decoded;
};

/** What has been packed. A "-" or "_" at the end may be the sentence's, not the link's. */
const unpack = async (letters: string): Promise<string> => {
  try {
    const packed = fromBase64(letters.replaceAll("-", "+").replaceAll("_", "/"));
    return await through(new DecompressionStream("deflate"), packed).text();
  } catch (error) {
    if (!/[-_]$/.test(letters)) throw error;
    return unpack(letters.slice(0, -1));
  }
};

/**
 * Reads what stands after "#". Line breaks and marks of quotations in it, and what chats add to its end, do no harm.
 * @throws Error with a sentence for the page
 */
export const fromLink = async (link: string): Promise<Link> => {
  if (link === "") return {};
  try {
    const text = decode(link);
    if (/^[\s{/]/.test(text)) return { scenario: text.replace(/\}[).,;:!?>\]"']+$/, "}") }; // a link of 0.4.0
    const [, format, letters] = text.replace(/[\s>\u00ad\u200b-\u200f\u2060]/g, "").match(/^#?(\d)([\w-]*)/) ?? [];
    const content =
      format === "1"
        ? JSON.parse(await unpack(letters))
        : /^(view|example|lab|lesson|story|topic|lecture|table|at)=/.test(text) && named(text);
    // Up to 0.7.0, a link to the opening comparison held nothing else.
    if (format === "1" && JSON.stringify(content) === '{"view":"compare"}') return { example: "proxy" };
    if (isLink(content)) return content;
  } catch {
    // Cut off, or changed.
  }
  throw new Error(
    "This link is incomplete or damaged, or comes from a newer version of etcdlab. The opening view is shown instead.",
  );
};
