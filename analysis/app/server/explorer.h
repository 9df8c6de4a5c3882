// SPDX-License-Identifier: GPL-2.0-only
// Answers what the page of `etcdlab explore` asks. The page has the state: a scenario.
#pragma once

#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"

#include <string>

namespace etcdlab::app
{

/**
 * Answers the page's requests. All but the page itself are POSTs with a JSON object, whose
 * `scenario` is the text of a scenario:
 *
 * | path | more | answer |
 * |---|---|---|
 * | | | the page (a GET) |
 * | explain | | `map` (film.h), `forms` (ExplainJson), `settings` (EffectiveScenario), `warnings` |
 * | cluster | `conditions` | nodes, links, settings and costs (web/shared/run/cluster.ts) |
 * | change | `changes` (docs/reference/command-line.md) | `scenario`: the text after them |
 * | simulate | | `text` (run-text.h), `summary` (summary.h), `timeline` (timeline-picture.h) |
 * | history | `from`: ms, 0 if left out | `Told` (web/shared/run/history.ts): `history`, and as "simulate" or `trouble` |
 * | results | | `files`: those that `etcdlab run` writes, by name |
 * | film | `of`: "slowest", "first" or "leader-loss" | a film (film.h) |
 * | advise | no `scenario`, but `AdviceQuestion`, `simulate`, `also`: choices' names, and `placed`: the members' sites of one more choice | `Advice` (web/shared/run/advice.ts), also as each partial answer; with `report`, `html` |
 * | placement | `sites`: an `AdviceQuestion`, if there is one | `Placement` (web/shared/run/advice.ts) |
 * | move | `onto`: the scenario of a placement | `scenario`, and what it has `dropped` |
 * | setup | `settings`, as for `--set` | `Setup` (web/explore/compare/pair/answers.ts) |
 * | side | `settings` | `Result` (likewise) |
 * | point | `settings` | `Point` (likewise) |
 * | verdict | no `scenario`, but two `sides`, each with its `summary` or the `summaries` of several seeds | `Verdict` (likewise) |
 * | curves | no `scenario`, but the name of a `setting`, its `values`, a `metric` and its `path`, and one or two `sides`, each with a `name` and `results` by value and seed | `Finding` (likewise) |
 * | report | no `scenario`, but one or two `sides`, each with `scenario`, `settings` and a `title` | `html` |
 * | review | `sides` likewise; `objectives`, `failure_rates`, `pairs`, `results` by key, `html` | `pending` trials; if there is none, `review` (review-json.h) and `html` |
 * | trials | `trials` | their `results` |
 * | import | no `scenario`, but `inputs`, each with `name` and `text`, and `seconds` | `Imported` (web/explore/navigation/evidence.ts) |
 * | recognize | no `scenario`, but a `text` | its `kind`: "scenario", "table" or "evidence" |
 * | lab | `lab`: its name | `Task` (web/explore/lessons/lab.ts), and `scenario` |
 * | student | `student`: a name or an ID | `keys`: see StudentKeys |
 * | rules | `given`: a scenario, `may_change` | `forbidden`: see study::ForbiddenChanges |
 * | check | `lab`, `answers`, `student` if any | `lines`: what, points, of, says, asks |
 *
 * What is wrong comes as `error`, with the status 400 for a malformed question, 422 for one that has
 * no answer, and 500 for a bug in etcdlab. A scenario cannot name files, only what is built in.
 *
 * With `"live": true` in the question, the answer is lines of JSON (application/x-ndjson):
 * `{"partial": {…}}` up to four times a second, then `{"status": 200, "answer": {…}}`. A partial answer has `ended`
 * and `total` (0: unknown), the requests of the simulation that goes on; that to "simulate" also has the
 * answer's fields for the requests that have ended. So have the 1st, 2nd, 4th, 8th … to "history".
 */
class Explorer
{
  public:
    /// @param start the scenario that the page begins with
    /// @param program, engine, sites see StartElement
    explicit Explorer(const Scenario& start,
                      bool program = false,
                      bool engine = false,
                      const StartSites& sites = {});

    /// @param tell gets the lines of a live answer but the last, which is returned; empty: they are left out
    PageAnswer Answer(const PageRequest& request, const SendPartial& tell = {}) const;

  private:
    std::string Page() const;

    std::string m_start; //!< see StartElement
};

} // namespace etcdlab::app
