// SPDX-License-Identifier: GPL-2.0-only
// Runs as the page has them, recorded by the program that the variable ETCDLAB names.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { courseOf } from "../../../../../analysis/app/web/shared/run/run";

const program = spawn(process.env.ETCDLAB, ["explore", "--no-browser"], { stdio: ["ignore", "pipe", "ignore"] });
process.on("exit", () => program.kill());
const [address] = String(await once(program.stdout, "data")).match(/http\S+/);
program.unref();
program.stdout.unref();
const first = JSON.parse((await (await fetch(address)).text()).match(/id="start">(.*?)<\/script/)[1]).scenario;

export const ask = async (what, question) => {
  const answer = await (await fetch(address + what, { method: "POST", body: JSON.stringify(question) })).json();
  if (answer.error) throw new Error(answer.error);
  return answer;
};

/** Of the page's first cluster, unless another is given. */
export const runOf = async (changes, start = first) => {
  const { scenario } = await ask("change", { scenario: start, changes });
  const course = courseOf(await ask("history", { scenario }));
  return { ...course, scenario, cluster: await ask("cluster", { scenario, conditions: course.conditions }) };
};

export const set = (path, value) => ({ do: "set", path, value: String(value) });

export const plain = (text) => text.replaceAll("\u00a0", " ");
