// SPDX-License-Identifier: GPL-2.0-only
// The narration of requests: the first ones hop by hop, and those that fail.
import type { Cluster } from "../run/cluster";
import type { Kind, Message, Request } from "../run/history";
import { leaderOf, majorityOf, momentOf, reachOf, votersOf } from "../run/members";
import { type Run, sum, waysAt } from "../run/run";
import type { Step } from "./step";
import { capital, clientName, count, long, ms } from "./words";

/** How many ways get a sentence, for writes and for reads. */
const MOST_WAYS = 3;

const wordFor = ({ write }: Request) => (write ? "write" : "read");

const choice = ({ endpoints, proxy, settings, nodes }: Cluster, { via, write }: Request, leader: string): string => {
  if (endpoints === "proxy")
    return `A proxy relays it to ${proxy === "leader" && via === leader ? "the leader, " : ""}${via}.`;
  if (endpoints === "local") return "It uses the member on its own node.";
  if (nodes.filter(({ member }) => member).length === 1) return `${via} is its only endpoint.`;
  const balancer = settings["client.balancer"]?.value ?? "";
  const knows = balancer.startsWith("leader-aware");
  if (knows && write)
    return via === leader
      ? `The client sends it directly to the leader, ${via}.`
      : `The client does not know the leader yet and uses ${via}.`;
  if (knows || balancer === "round-robin") return `The client uses round robin, and it is ${via}'s turn.`;
  return ["pinned", "pick-first"].includes(balancer)
    ? `The client always uses ${via}.`
    : `The client's balancer picks ${via}.`;
};

const at = (message: Message | undefined, says: string): Step[] => (message ? [{ t: message.sent, says }] : []);

const during = ({ history }: Run, { start, end }: Request, kind: Kind, fits: (message: Message) => boolean) =>
  history.messages.find(
    (message) => message.kind === kind && message.sent >= start && message.sent <= end && fits(message),
  );

const writeInside = (run: Run, request: Request, leader: string): Step[] => {
  const { via, id, entry = Infinity } = request;
  const moment = momentOf(run.lives, request.start);
  const [majority, voters] = [majorityOf(moment), votersOf(moment).length];
  const safe = run.lives.get(leader)?.find(({ is }) => is.commit >= entry);
  const enough =
    voters === 1
      ? `${leader} has stored the entry and is a quorum by itself`
      : run.cluster.accounting === "thesis" && via !== leader
        ? `Unlike etcd, the thesis' model already counts ${via} toward the quorum`
        : `A quorum (${count(majority)} of ${count(voters)} members) has stored the entry`;
  return [
    ...at(
      during(run, request, "pass", (pass) => pass.request === id),
      `Only the leader can append to the Raft log, so ${via} forwards the write to ${leader}.`,
    ),
    ...at(
      during(run, request, "copy", ({ n = 0 }) => n >= entry),
      `${leader} appends the write to its Raft log and replicates the entry to all followers.`,
    ),
    ...(safe
      ? [
          {
            t: safe.t,
            says: `${enough}, so the write is committed.${via === leader ? "" : ` ${leader} notifies ${via}.`}`,
          },
        ]
      : []),
  ];
};

const readInside = (run: Run, request: Request, leader: string, arrives: number): Step[] => {
  const { via } = request;
  if (request.operation === "serializable_range")
    return [
      { t: arrives, says: `The read is serializable, so ${via} serves it from its local data, which may be stale.` },
    ];
  const asks = during(run, request, "read-index", ({ from, sent }) => from === via && sent >= arrives);
  const after = ({ sent }: Message) => sent >= (asks?.arrives ?? arrives);
  return [
    ...at(asks, `${via} may be behind, so it asks ${leader} for the current commit index (ReadIndex).`),
    ...at(
      during(run, request, "confirm", after),
      `${leader} sends heartbeats so that a quorum confirms its leadership. Nothing is written to the log.`,
    ),
    ...at(
      asks && during(run, request, "read-at", (told) => told.to === via && after(told)),
      `A quorum has confirmed. ${leader} returns the index that ${via} must have applied before it responds.`,
    ),
  ];
};

/** Hops of a formula that are work, not distance. */
export const isWork = (hop: string): boolean => /CPU|disk|handling|apply/.test(hop);

const hopByHop = (run: Run, request: Request, leader: string): Step[] => {
  const { via, id, start, end } = request;
  const client = clientName(run.cluster, request.client);
  const arrives =
    during(run, request, wordFor(request), (call) => call.request === id && call.to === via)?.arrives ?? start;
  const hops =
    waysAt(run, start, wordFor(request)).find((way) => way.member === via && way.client === request.client)?.hops ?? [];
  const distance = sum(hops.filter(({ name }) => !isWork(name)).map((hop) => hop.ms));
  const why =
    distance > 0.99 * (end - start)
      ? "All of it is network delay."
      : `Network delay is ${ms(distance)}, and the rest is processing and queueing.`;
  const answer = during(run, request, "answer", (each) => each.request === id);
  return [
    // The story's opening has the first part of the way.
    {
      t: start > 0 ? start : arrives * 0.4,
      says: `${capital(client)} sends a ${wordFor(request)}. ${choice(run.cluster, request, leader)}`,
    },
    ...(request.write ? writeInside(run, request, leader) : readInside(run, request, leader, arrives)),
    {
      t: answer?.sent ?? end,
      end,
      says: `${via} responds to ${client}. The latency is ${ms(end - start)}.${hops.length > 0 ? ` ${why}` : ""}`,
    },
  ];
};

/** Any request. How it fails is told by `failures`. */
export const oneRequest = (run: Run, request: Request): Step[] => {
  const { client, via, start, end, outcome } = request;
  const [first, leader] = [start, end].map((t) => leaderOf(momentOf(run.lives, t)));
  if (outcome === "ok" && start > 0 && leader && leader === first) return hopByHop(run, request, leader);
  const who = capital(clientName(run.cluster, client));
  return [
    { t: start, says: `${who} sends a ${wordFor(request)}.` },
    ...(outcome === "ok"
      ? [{ t: end, says: `${who} receives the response from ${via} after ${long(end - start)}.` }]
      : []),
  ];
};

const inShort = (request: Request, leader: string): Step => {
  const { via, start, end } = request;
  const how =
    request.operation === "serializable_range"
      ? via
      : via === leader
        ? `the leader, ${via}, so nothing is forwarded`
        : `${via}, which ${request.write ? "forwards it to" : "gets the commit index from"} ${leader}`;
  return { t: start, end, says: `This ${wordFor(request)} goes to ${how}. Its latency is ${ms(end - start)}.` };
};

/** The first request on each way, one after the other. @param until when the first thing goes wrong */
export const firstRequests = (run: Run, until: number): Step[] => {
  const leader = leaderOf(momentOf(run.lives, 0));
  if (leader === undefined || run.history.window[0] > 0) return [];
  const told = { write: new Set<string>(), read: new Set<string>() };
  const steps: Step[] = [];
  let free = 0;
  for (const request of run.history.requests) {
    const ways = told[wordFor(request)];
    const disturbed = request.end > Math.min(until, run.history.window[1]);
    if (request.start < free || !request.via || ways.has(request.via) || ways.size === MOST_WAYS) continue;
    if (disturbed ? ways.size > 0 : request.outcome !== "ok") continue;
    steps.push(...(ways.size === 0 ? hopByHop(run, request, leader) : [inShort(request, leader)]));
    ways.add(request.via);
    free = request.end;
  }
  return steps.filter(({ t }) => t < Math.min(until, run.history.window[1]));
};

const causeOfFailure = (run: Run, { id, via, start, end }: Request): string => {
  if (!via) return "It reached no member.";
  const [moment, later] = [momentOf(run.lives, start), momentOf(run.lives, end).get(via)];
  const member = moment.get(via);
  if (later?.seat === "none") return `It was sent to ${via}, which has been removed.`;
  if (member?.paused || member?.stuck)
    return `It was sent to ${via}, ${member.paused ? "which was paused" : "whose disk was stuck"}.`;
  if (member?.up && reachOf(moment, via).length < majorityOf(moment))
    return `It was sent to ${via}, which could not reach a quorum.`;
  if (!member?.up || run.lives.get(via)?.some(({ t, is }) => t >= start && t <= end && !is.up))
    return `It was sent to ${via}, which went down.`;
  const pass = run.history.messages.find(({ kind, request }) => kind === "pass" && request === id);
  if (pass?.lost) return `${via} forwarded it to ${pass.to}, but it never arrived.`;
  return pass && momentOf(run.lives, pass.arrives).get(pass.to)?.paused
    ? `${via} forwarded it to ${pass.to}, which was paused.`
    : "";
};

/** The first request that fails after each fault. */
export const failures = (run: Run): Step[] => {
  const failed = run.history.requests
    .filter(({ outcome, start }) => start >= 0 && outcome !== "ok" && outcome !== "waits")
    .sort((a, b) => a.end - b.end);
  const firsts = [0, ...run.history.faults.map(({ start }) => start)].flatMap(
    (t) => failed.find(({ end }) => end >= t) ?? [],
  );
  return [...new Set(firsts)].map((request) => {
    const cause = causeOfFailure(run, request) || `The error is "${request.outcome}".`;
    const doubt = request.entry ? " The client cannot tell whether it was committed." : "";
    return {
      t: request.end,
      says: `A ${wordFor(request)} fails after ${long(request.end - request.start)}. ${cause}${doubt}`,
    };
  });
};
