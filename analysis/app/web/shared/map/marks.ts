// SPDX-License-Identifier: GPL-2.0-only
// Messages on their way. A colour and a shape for each kind; filled marks bring or ask, hollow ones answer.
import { clamp, set, svg, write } from "../dom";
import { has, type Kind, type Message } from "../run/history";
import { INSTANT, momentOf } from "../run/members";
import type { Run } from "../run/run";
import { ms } from "../story/words";
import { distance, type Spot } from "./places";
import type { Sheet } from "./sheet";

const circle = (r: number) => `M-${r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0-${2 * r} 0`;
const [SQUARE, DIAMOND, TRIANGLE, CROSS] = [
  "M-5-5h10v10h-10z",
  "M0-7L7 0L0 7L-7 0z",
  "M0-7L7 5.5H-7z",
  "M-5-5L5 5M5-5L-5 5",
];

type Look = [style: string, shape: string, word: string];
const LOOKS: Record<Kind, Look> = {
  write: ["write full", SQUARE, "write"],
  read: ["write full", DIAMOND, "read"],
  answer: ["write", SQUARE, "response"],
  error: ["error", CROSS, "error"],
  pass: ["pass full", SQUARE, "proposal"],
  safe: ["pass", SQUARE, "commit"],
  "read-index": ["pass full", DIAMOND, "ReadIndex"],
  "read-at": ["pass", DIAMOND, "commit index"],
  copy: ["copy full", circle(6), "append"],
  has: ["copy", circle(5.5), "ack"],
  lacks: ["copy", CROSS, "rejected"],
  snapshot: ["copy full", circle(10), "snapshot"],
  confirm: ["copy full", DIAMOND, "heartbeat"],
  confirmed: ["copy", DIAMOND, "ack"],
  beat: ["beat", circle(2.2), ""],
  "pre-ask": ["vote full", TRIANGLE, "PreVote"],
  "pre-yes": ["vote", TRIANGLE, "granted"],
  "pre-no": ["vote", CROSS, "rejected"],
  ask: ["vote full", TRIANGLE, "vote request"],
  yes: ["vote", TRIANGLE, "vote"],
  no: ["vote", CROSS, "rejected"],
  over: ["vote full", TRIANGLE, "TimeoutNow"],
};
const LOST: Look = ["error", CROSS, "lost"];

/** More would hide each other. */
const MOST_MARKS = 120;

/**
 * A receipt matters until a majority has the entry, a notice only where a client waits for it, a loss only if it is a
 * request's.
 */
const isAwaited = (run: Run, { kind, to, n = 0, sent, arrives, lost, request }: Message): boolean => {
  if (lost) return request !== undefined || (kind === "copy" && Boolean(momentOf(run.lives, sent).get(to)?.up));
  if (kind !== "safe" && kind !== "has") return true;
  const commit = momentOf(run.lives, arrives - INSTANT).get(to)?.commit ?? 0;
  return kind === "has"
    ? commit < n
    : run.history.requests.some(
        ({ via, entry = 0, start, end }) =>
          via === to && entry > commit && entry <= n && start <= sent && end >= arrives,
      );
};

/** A lost message stays to be seen for as long again as it flew. */
const goneAt = ({ kind, lost, sent, arrives }: Message) => (lost && kind !== "beat" ? 2 * arrives - sent : arrives);

/** What TCP delivers after a cut has healed flies only then, and does not creep across the cut. */
const leavesAt = ({ history, cluster }: Run, { from, to, sent, arrives, lost }: Message) => {
  const healed =
    !lost &&
    history.faults.some(
      (fault) => has(fault, "cuts-paths", "cuts-links") && fault.end && sent < fault.end && fault.end < arrives,
    );
  const link = healed && cluster.links.find(({ ends }) => ends.includes(from) && ends.includes(to));
  return link ? Math.max(sent, arrives - link.rtt_ms / 2) : sent;
};

const factsOf = ({ name, from, to, term, bytes, sent, arrives, lost }: Message) =>
  `${name}: ${from} to ${to}${term ? `, term ${term}` : ""}, ${bytes} bytes, ${lost ? "lost" : ms(arrives - sent)}`;

export class Marks {
  private readonly shown = new Map<Message, SVGElement>();
  private pointed?: Message;

  /** @param tip shows what the protocol calls the mark that one points at */
  constructor(
    private readonly layer: SVGElement,
    private readonly tip: HTMLElement,
  ) {}

  /** @param resting whether the keyboard can go from mark to mark */
  draw(run: Run, now: number, resting: boolean, spots: Record<string, Spot>, sheet: Sheet): void {
    const flying = new Set(
      run.history.messages
        .filter((each) => each.sent <= now && now < goneAt(each) && each.from !== each.to && leavesAt(run, each) <= now)
        .slice(0, MOST_MARKS),
    );
    for (const [message, mark] of this.shown) {
      if (flying.has(message)) continue;
      mark.remove();
      this.shown.delete(message);
      if (message === this.pointed) this.point();
    }
    const said: [string, Spot][] = [];
    for (const message of flying) {
      const mark = this.shown.get(message) ?? this.make(run, message);
      const [style, shape, word] = now >= message.arrives ? LOST : LOOKS[message.kind];
      const spot = this.move(
        mark,
        { ...message, sent: leavesAt(run, message) },
        now,
        [spots[message.from], spots[message.to]],
        sheet,
      );
      const silent =
        !word || "idle" in mark.dataset || said.some(([other, where]) => other === word && distance(spot, where) < 70);
      if (!silent) said.push([word, spot]);
      set(mark, { class: `mark ${style}`, tabindex: resting && word !== "" && 0 });
      set(mark.children[1], { d: shape });
      write(mark.children[2], silent ? "" : word);
    }
  }

  private make(run: Run, message: Message) {
    const [on, off] = [() => this.point(message), () => this.point()];
    const mark = svg(
      "g",
      {
        role: "img",
        "aria-label": factsOf(message),
        "data-idle": !isAwaited(run, message),
        pointerenter: on,
        click: on,
        mouseleave: off,
      },
      svg("line"),
      svg("path"),
      svg("text"),
      svg("circle", { r: message.kind === "beat" ? 4 : 10 }),
    );
    if (message.kind !== "beat") set(mark, { focus: on, blur: off });
    this.layer.append(mark);
    this.shown.set(message, mark);
    return mark;
  }

  private move(
    mark: SVGElement,
    { kind, sent, arrives }: Message,
    now: number,
    [a, b]: Spot[],
    { node, zoom }: Sheet,
  ): Spot {
    const length = distance(a, b) || 1;
    const [ux, uy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const flown = Math.min(1, (now - sent) / (arrives - sent)) * Math.max(0, length - node);
    const side = kind === "beat" ? 0 : 7 * zoom; // on the right, so that those who meet stay apart
    const spot = { x: a.x + ux * (node / 2 + flown) - uy * side, y: a.y + uy * (node / 2 + flown) + ux * side };
    set(mark, { transform: `translate(${spot.x.toFixed(1)} ${spot.y.toFixed(1)}) scale(${zoom})` });
    if (kind === "beat") return spot;
    set(mark.children[0], { x2: (-ux * flown) / zoom, y2: (-uy * flown) / zoom });
    set(
      mark.children[2],
      Math.abs(uy) < 0.45
        ? { "text-anchor": "middle", x: 0, y: ux > 0 ? 21 : -12 }
        : { "text-anchor": uy < 0 ? "start" : "end", x: uy < 0 ? 12 : -12, y: 4 + 6 * ux },
    );
    return spot;
  }

  private point(message?: Message) {
    this.pointed = message;
    this.tip.hidden = !message;
    const mark = message && this.shown.get(message);
    if (!mark) return;
    write(this.tip, factsOf(message));
    const [map, { x, y }] = [this.layer, mark.children[1]].map((element) => element.getBoundingClientRect());
    this.tip.style.left = `${clamp(x - map.x - this.tip.offsetWidth / 2, 4, map.width - this.tip.offsetWidth - 4)}px`;
    this.tip.style.top = `${y - map.y + 34}px`;
  }
}
