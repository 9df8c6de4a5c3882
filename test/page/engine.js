#!/usr/bin/env node
// SPDX-License-Identifier: GPL-2.0-only
// The page's engine (build/page/engine.js) with the command line of `etcdlab run`, as far as test/same-bytes.sh needs it:
//   engine.js run FILE --out DIRECTORY [--set SETTING=VALUE]...
const fs = require("node:fs");
const path = require("node:path");

const [, , , file, , out, ...options] = process.argv;
const name = path.basename(file, ".json");
const scenario = { extends: name };
for (const setting of options.filter((each) => each !== "--set")) {
  const [, where, value] = setting.match(/^([^=]*)=(.*)$/);
  const keys = where.split(".");
  const last = keys.pop();
  let at = scenario;
  for (const key of keys) at = at[key] ??= {};
  at[last] = /^\d+$/.test(value) ? Number(value) : value;
}

const tell = (line) => {
  const answer = JSON.parse(line);
  if (answer.error) throw new Error(answer.error);
  fs.mkdirSync(out, { recursive: true });
  for (const [file, text] of Object.entries(answer.files)) {
    // A run is named after its scenario's file, which the page's has not.
    fs.writeFileSync(path.join(out, file), text.replace('"scenario": "scenario"', `"scenario": "${name}"`));
  }
};
require("../../build/page/engine.js")({ tell }).then((engine) =>
  engine.ccall(
    "Answer",
    null,
    ["string", "string"],
    ["results", JSON.stringify({ scenario: JSON.stringify(scenario) })],
  ),
);
