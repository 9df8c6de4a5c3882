// SPDX-License-Identifier: GPL-2.0-only
// Import: logs, metrics and the output of tools from a real cluster become a verdict and a scenario.
import { find, html, press, set, write, writeMessage } from "../../shared/dom";
import { onPicked, textOf } from "../../shared/files";
import type { Player } from "../core/player";
import type { Session } from "../core/session";
import type { Ask } from "../engine/engines";

interface Input {
  name?: string;
  text: string;
}

interface Imported {
  headline: string;
  results: string[]; // paragraphs, of which some may be empty
  details: string; // laid out in columns
  scenario: string;
}

/** Text that is pasted or dropped outside the dialog is taken for a table of RTTs unless it matches this. */
const EVIDENCE =
  /etcd_[a-z]+_|"msg":|[IWE] \| |at term \d|sync percentiles|"fio version"|RAFT TERM|, started, |writes\/s|Loss%|election.timeout/i;

/** @returns a function that takes dropped files if they are evidence, and says whether they were */
export const showEvidence = (ask: Ask, session: Session, player: Player): ((files: File[]) => Promise<boolean>) => {
  const dialog = find<HTMLDialogElement>("evidence");
  const [text, seconds] = [find<HTMLTextAreaElement>("evidence-text"), find<HTMLInputElement>("evidence-seconds")];
  let files: Input[] = [];
  let scenario: string | undefined;
  let latest = 0;
  let reading = Promise.resolve();

  const show = (imported?: Imported, error = "") => {
    scenario = imported?.scenario;
    writeMessage(find("evidence-verdict"), imported?.headline ?? error);
    set(find("evidence-verdict"), { class: Boolean(error) && "bad" });
    find("findings").replaceChildren(
      ...(imported?.results ?? []).filter(Boolean).map((result) => writeMessage(html("p"), result)),
      imported ? writeMessage(html("pre"), imported.details) : "",
    );
    set(find("open-cluster"), { "aria-disabled": String(!imported) });
  };
  const analyze = async (turn: number) => {
    if (turn !== latest) return;
    const inputs = [...files, ...(text.value.trim() ? [{ text: text.value }] : [])];
    write(find("evidence-names"), files.map(({ name }) => name).join(", "));
    try {
      const period = Number(seconds.value.replace(",", "."));
      if (!(period >= 0)) throw new Error(`Expected a number of seconds, found "${seconds.value}".`);
      const imported = inputs.length > 0 ? await ask<Imported>("import", { inputs, seconds: period }) : undefined;
      if (turn === latest) show(imported);
    } catch (error) {
      if (turn === latest) show(undefined, (error as Error).message);
    }
  };
  // One analysis at a time: each needs a worker, and every keystroke asks for another.
  const read = () => {
    const turn = ++latest;
    show();
    find("findings").replaceChildren("Reading…");
    reading = reading.then(() => analyze(turn));
    return reading;
  };
  const open = () => {
    if (!dialog.open) dialog.showModal();
    return read();
  };
  const add = async (added: File[]) => {
    files.push(...(await Promise.all(added.map(async (file) => ({ name: file.name, text: await textOf(file) })))));
    await open();
  };

  press("to-evidence", open);
  onPicked("pick-evidence", "evidence-files", add);
  for (const field of [text, seconds]) field.addEventListener("input", read);
  press("clear-evidence", () => {
    [files, text.value, seconds.value] = [[], "", ""];
    read();
  });
  press("leave-evidence", () => dialog.close());
  press("open-cluster", async () => {
    if (scenario === undefined) return;
    dialog.close();
    await session.open({ view: "messages", scenario });
    player.goOn();
  });
  // This comes first. What it leaves alone goes to the table of RTTs (own-table.ts).
  document.addEventListener("paste", (event) => {
    const pasted = event.clipboardData?.getData("text") ?? "";
    const isInField = document.activeElement?.matches("input:not([type=range]), textarea");
    if (isInField || !(dialog.open || EVIDENCE.test(pasted))) return;
    event.preventDefault();
    text.value += `${text.value && "\n"}${pasted}`;
    open();
  });
  return async (added) => {
    const isEvidence = dialog.open || added.length > 1 || EVIDENCE.test(await textOf(added[0].slice(0, 1e5)));
    if (isEvidence) await add(added);
    return isEvidence;
  };
};
