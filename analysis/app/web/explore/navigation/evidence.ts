// SPDX-License-Identifier: GPL-2.0-only
// Import: logs, metrics and the output of tools from a real cluster become a verdict and a scenario.
import { find, html, press, set, write, writeMessage } from "../../shared/dom";
import { onPicked } from "../../shared/files";
import type { Input, Reader } from "../core/reader";
import type { Session } from "../core/session";
import type { Ask } from "../engine/engines";
import { inputsOf } from "./pasted";

interface Imported {
  headline: string;
  results: string[]; // paragraphs, of which some may be empty
  details: string; // laid out in columns
  scenario: string;
  of_other_clusters: number; // so many of the first inputs are left out
}

const MAX_MEGABYTES = 10;

export const showEvidence = (ask: Ask, session: Session): Reader => {
  const dialog = find<HTMLDialogElement>("evidence");
  const [text, seconds] = [find<HTMLTextAreaElement>("evidence-text"), find<HTMLInputElement>("evidence-seconds")];
  let files: Input[] = [];
  let textAt = 0; // its place among the files, in the order in which they came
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
    const inputs = [
      ...files.slice(0, textAt),
      ...(text.value.trim() ? [{ text: text.value }] : []),
      ...files.slice(textAt),
    ];
    write(find("evidence-names"), files.map(({ name }) => name).join(", "));
    try {
      const period = Number(seconds.value.replace(",", "."));
      if (!(period >= 0)) throw new Error(`Expected a number of seconds, found "${seconds.value}".`);
      if (new Blob(inputs.map((input) => input.text)).size > 1e6 * MAX_MEGABYTES)
        throw new Error(
          `The input is larger than ${MAX_MEGABYTES} MB, which is the web app's limit. The program etcdlab imports logs of any size.`,
        );
      const imported = inputs.length > 0 ? await ask<Imported>("import", { inputs, seconds: period }) : undefined;
      if (turn !== latest) return;
      show(imported);
      const others = inputs.slice(0, imported?.of_other_clusters).map(({ name }: Input) => name ?? "the pasted text");
      if (others.length > 0)
        find("findings").prepend(
          html("p", { class: "bad" }, `Left out as evidence of another cluster: ${others.join(", ")}.`),
        );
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
  const clear = () => {
    [files, textAt, text.value, seconds.value] = [[], 0, "", ""];
  };
  /** What is pasted or dropped while the dialog is closed begins another import. */
  const take = (inputs: Input[]) => {
    if (!dialog.open) clear();
    for (const input of inputs) {
      if (input.name) files.push(input);
      else [text.value, textAt] = [`${text.value}${text.value && "\n"}${input.text}`, files.length];
    }
    open();
  };

  press("to-evidence", open);
  onPicked("pick-evidence", "evidence-files", async (picked) => take(await inputsOf(picked)));
  text.addEventListener("input", () => {
    textAt = files.length;
    read();
  });
  seconds.addEventListener("input", read);
  press("clear-evidence", () => {
    clear();
    read();
  });
  press("leave-evidence", () => dialog.close());
  press("open-cluster", () => {
    if (scenario === undefined) return;
    dialog.close();
    session.take({ scenario });
  });
  return { dialog, take };
};
