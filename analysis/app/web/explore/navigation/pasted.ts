// SPDX-License-Identifier: GPL-2.0-only
// Text and files that are pasted or dropped anywhere. The engine decides what they are.
import { textOf } from "../../shared/files";
import type { Input, Reader } from "../core/reader";
import type { Session } from "../core/session";
import { complain } from "../core/state";
import type { Ask } from "../engine/engines";

/** The start of a log shows what it is. This many characters also fit a table of 150 sites. */
const RECOGNIZED_CHARACTERS = 150_000;

export const inputsOf = (files: File[]): Promise<Input[]> =>
  Promise.all(files.map(async (file) => ({ name: file.name, text: await textOf(file) })));

export const takePasted = (ask: Ask, session: Session, table: Reader, evidence: Reader): void => {
  const take = async (inputs: Input[]) => {
    const open = [table, evidence].find(({ dialog }) => dialog.open);
    if (open || inputs.length > 1) return (open ?? evidence).take(inputs);
    const [{ text }] = inputs;
    const { kind } = await ask<{ kind: "scenario" | "table" | "evidence" }>("recognize", {
      text: text.slice(0, RECOGNIZED_CHARACTERS),
    });
    if (kind === "scenario") await session.take({ scenario: text });
    else ({ table, evidence })[kind].take(inputs);
  };
  document.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text");
    if (!text || document.activeElement?.matches("input:not([type=range]), textarea")) return;
    event.preventDefault();
    take([{ text }]).catch(complain);
  });
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    inputsOf(files).then(take).catch(complain);
  });
};
