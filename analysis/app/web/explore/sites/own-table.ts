// SPDX-License-Identifier: GPL-2.0-only
// The user's own RTTs: pasted anywhere, dropped, or opened. The engine reads them while they are typed.
import { find, html, press, set, write, writeMessage } from "../../shared/dom";
import { onPicked, textOf } from "../../shared/files";
import type { Session } from "../core/session";
import { state } from "../core/state";
import type { Reader } from "../core/reader";
import { ms } from "../../shared/story/words";
import type { Advice, AdviceQuestion } from "../../shared/run/advice";
import type { Adviser } from "./adviser";
import { withTable } from "./decisions";
import { pairsOf } from "./layout";
import type { Example } from "./tables";

const gist = ({ table: { sites, rtt_ms, warnings } }: Advice) => {
  const [longest] = pairsOf([...sites.keys()])
    .map(([a, b]) => [rtt_ms[a][b] ?? 0, a, b])
    .sort((one, other) => other[0] - one[0]);
  const way = longest
    ? `Found ${sites.length} sites. The highest RTT is ${ms(longest[0])}, between ${sites[longest[1]]} and ${sites[longest[2]]}.`
    : "Found one site.";
  return [way, ...warnings.map((warning) => `Warning: ${warning}.`)].join("\n");
};

export const showOwnTable = (session: Session, adviser: Adviser, examples: Example[]): Reader => {
  const [dialog, text, price] = [
    find<HTMLDialogElement>("paste"),
    find<HTMLTextAreaElement>("csv"),
    find<HTMLInputElement>("price"),
  ];
  let base: Partial<AdviceQuestion> = {};
  let isEdit = false; // of the table that Regions shows. Any other table begins a new document.
  let reading: Promise<AdviceQuestion | undefined> = Promise.resolve(undefined);
  const judge = async () => {
    const dollars = Number(price.value.replace(",", ".").replace("$", ""));
    if (!(dollars >= 0)) throw new Error(`Expected a price such as 0.02, found "${price.value}".`);
    const plain = {
      table: text.value,
      members: base.members,
      topology: base.topology,
      settings: base.settings,
      price_per_gb: dollars || undefined,
    };
    const advice = await adviser.quickly(plain);
    write(find("read"), gist(advice));
    // API servers stay where they are while the table has their sites.
    return base.api_servers?.every((site) => advice.table.sites.includes(site))
      ? { ...plain, api_servers: base.api_servers }
      : plain;
  };
  const read = () => {
    reading = reading.then(judge).catch((error) => void writeMessage(find("read"), error.message));
    reading.then((question) => {
      set(find("read"), { class: !question && "bad" });
      set(find("use"), { "aria-disabled": String(!question) });
    });
  };
  const open = (question: Partial<AdviceQuestion> = {}, edits = false) => {
    [base, isEdit] = [question, edits];
    write(find("use"), edits ? "Use these RTTs" : "Find the best placement");
    text.value = question.table ?? "";
    price.value = String(question.price_per_gb ?? "");
    if (!dialog.open) dialog.showModal();
    text.select();
    read();
  };
  for (const field of [text, price]) field.addEventListener("input", read);
  find("examples").append(
    ...examples.map(({ name, title, question }) =>
      html("button", { class: "framed", "data-key": name, click: () => open(question) }, title),
    ),
  );
  for (const id of ["own-table", "doubts", "any-table"])
    press(id, () => open(state.placement?.question ?? state.work.sites, Boolean(state.placement)));
  press("leave", () => dialog.close());
  press("use", async () => {
    const sites = await reading;
    if (!sites) return;
    dialog.close();
    const members = isEdit ? state.placement?.members : undefined;
    // A lecture keeps its notes next to the audience's table.
    if (isEdit || state.route.lecture)
      session.edit((work) => withTable(adviser, work, sites, members), { view: "sites", at: 0 });
    else session.take({ sites });
  });
  onPicked("open-table", "table-file", async ([file]) => open({ table: await textOf(file) }));
  return { dialog, take: ([{ text: table }]) => open({ table }) };
};
