// SPDX-License-Identifier: GPL-2.0-only
// What is said of a placement, and of a power cut while it plays.
import type { Run } from "../../shared/run/run";
import { capital, count, list, ms, seconds } from "../../shared/story/words";
import type { Advice, Choice, Leader } from "../../shared/run/advice";
import { byCost, type PowerCut, powerCutOf, sitesAt } from "./placement";

export type Said = [headline: string, why: string, says: string];

/** Two digits are enough to choose by. */
export const rough = (value: number): string => String(value < 9.95 ? Number(value.toPrecision(2)) : Math.round(value));

/**
 * The best and the worst that leaders make of a write: "11 to 14 ms".
 * @param between joins two values
 * @param range joins the first and the last of more than two
 */
export const spread = (leaders: Record<string, Leader> | undefined, between: string, range = between): string => {
  const figures = [...new Set(byCost(leaders).map(([, cost]) => rough(cost)))];
  return `${figures.length < 3 ? figures.join(between) : `${figures[0]}${range}${figures.at(-1)}`}\u00a0ms`;
};

export const counted = ({ sites }: Choice): string[] =>
  sites
    .filter(({ members }) => members.length > 0)
    .map(({ name, members }) => (members.length > 1 ? `${members.length}\u00a0×\u00a0${name}` : name));

export const fatalOf = ({ losses }: Choice): string[] =>
  Object.keys(losses).filter((site) => !losses[site].writes_go_on);

const costOf = (choice: Choice): string => {
  const leaders = byCost(choice.leaders);
  const [[, least], [worst, most]] = [leaders[0], leaders[leaders.length - 1]];
  if (leaders.length > 1 && most > 3 * leaders[leaders.length - 2][1]) {
    const { [worst]: _, ...others } = choice.leaders;
    return `A write takes ${spread(others, " to ")}, but ${rough(most)}\u00a0ms if ${worst} leads, and nothing keeps it from leading.`;
  }
  return `A write takes ${spread(choice.leaders, " to ")}${rough(least) === rough(most) ? "" : ", depending on who leads"}.`;
};

export const ofPlacement = (advice: Advice, choice: Choice): [headline: string, why: string] => {
  const [[best], fatal, names] = [advice.choices, fatalOf(choice), list(counted(choice))];
  if (advice.third_site && fatal.length === 1 && choice.sites.every(({ api_servers }) => api_servers.length > 0)) {
    return [
      `Two sites do not survive the loss of ${fatal[0]}.`,
      `${fatal[0]} has ${choice.losses[fatal[0]].takes}. ${advice.third_site.says}`,
    ];
  }
  const ties = advice.choices.filter(({ as_good }) => as_good).length - 1;
  const external = choice.endpoints === "all" ? " etcd is external: API servers ask all members in turn." : "";
  const why = `${costOf(choice)}${external} ${fatal.length > 0 ? `${list(fatal)} must not die.` : "Any one site may die."}`;
  if (choice === best)
    return [
      `Members go to ${names}.`,
      ties > 0 ? `${why} ${capital(count(ties))} more ${ties === 1 ? "is" : "are"} as good.` : why,
    ];
  const worse =
    fatal.length > fatalOf(best).length ? "it survives less" : `${rough(choice.mean_ms - best.mean_ms)}\u00a0ms more`;
  return [`${names}: ${choice.as_good ? "as good" : worse}.`, why];
};

const failures = ({ history }: Run, { site, start, end }: PowerCut): string => {
  const others = history.requests.filter(
    (request) => !site.api_servers.includes(request.client) && request.start >= start && request.start < end,
  );
  if (others.some(({ via }) => site.members.includes(via)))
    return `API servers still send some to ${site.name}, until they give up on it.`;
  const failed = others.find(({ outcome }) => outcome !== "ok" && outcome !== "waits");
  return failed ? `Some writes fail after ${seconds(failed.end - failed.start, 0)}, and must be tried again.` : "";
};

const compared = (now: number, before = now) =>
  `write takes ${ms(now)}, ${ms(now) === ms(before) ? "as before" : `not ${ms(before)}`}.`;

const withoutPower = (run: Run, choice: Choice, cut: PowerCut, t: number): Said => {
  const {
    site: { name },
    start,
    answered,
  } = cut;
  const [loss, { leader, mean }, before] = [choice.losses[name], sitesAt(run, choice, t), sitesAt(run, choice, 0).mean];
  const gone = `The power at ${name} is gone`;
  if (!loss.writes_go_on)
    return ["Writes stop.", `Until ${name} is back. ${loss.way_out ?? ""}`, `${gone}, and with it ${loss.takes}.`];
  if (!leader || mean === undefined || t < (answered ?? 0)) {
    const rest = list(
      choice.sites.filter((site) => site.name !== name && site.members.length > 0).map((site) => site.name),
    );
    return [
      "Writes wait.",
      `The members at ${rest} are a majority: as soon as one of them leads, writes go on.`,
      `${gone}. ${leader ? `${leader.name} has just been elected.` : "Nobody leads, and nobody is answered."}`,
    ];
  }
  const cost = compared(mean, before);
  const [usual, most] = [loss.pause_s, loss.longest_pause_s].map((pause) => pause && seconds(1000 * pause));
  if (answered === undefined) {
    const led =
      usual && cut.site.members.length > 0
        ? `Had it led: ${usual} on average, then ${spread(loss.leaders, " or ", " to ")}.`
        : "";
    return [
      "Writes go on.",
      `${name} did not lead, so nobody has to be elected. ${failures(run, cut) || led}`,
      `${gone}. ${leader.name} still leads: a ${cost}`,
    ];
  }
  const [other] = byCost(loss.leaders)
    .filter(([site, time]) => site !== leader.name && Math.abs(time / mean - 1) > 0.2)
    .reverse();
  return [
    `Writes go on, ${seconds(answered - start)} later.`,
    `${usual ? `Ten such losses took ${usual} on average, ${most} at most. ` : ""}${failures(run, cut)}`,
    `${leader.name} leads now. A ${cost}${other ? ` Had ${other[0]} won: ${ms(other[1])}.` : ""}`,
  ];
};

export const ofMoment = (advice: Advice, choice: Choice, run: Run, t: number): Said => {
  const [cut, { leader, mean = 0, waited }] = [powerCutOf(run, choice), sitesAt(run, choice, t)];
  const leads = `${leader?.name ?? "Nobody"} leads`;
  if (!cut)
    return [
      ...ofPlacement(advice, choice),
      leader ? `${leads}: a write takes ${ms(mean)}. What if a site dies?` : `${leads}.`,
    ];
  if (t < cut.start)
    return [
      ...ofPlacement(advice, choice),
      `All sites are up, and ${leads}. The power at ${cut.site.name} is about to go.`,
    ];
  if (t < cut.end) return withoutPower(run, choice, cut, t);
  const before = sitesAt(run, choice, 0);
  const rest =
    leader === before.leader
      ? "All is as before."
      : `${leader?.name} still leads: nobody gives the lead back. A ${compared(mean, before.mean)}`;
  const answered = leader && choice.sites.every((site) => !waited(site)) && t > cut.end + 1000;
  return [
    "The power is back.",
    `What stands at ${cut.site.name} starts, and gets what it missed. ${leads}.`,
    answered ? rest : `${cut.site.name} starts, and finds the others again.`,
  ];
};
