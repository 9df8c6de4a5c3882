// SPDX-License-Identifier: GPL-2.0-only
// The narration of a report's animation. Its run is cut to one request, or to one election.
import type { Request } from "../run/history";
import type { Run } from "../run/run";
import { campaigns } from "./campaigns";
import { faults } from "./faults";
import { leaders } from "./leaders";
import { failures, oneRequest } from "./requests";
import type { Step } from "./step";
import { inOrder, opening } from "./story";
import { capital, clientName } from "./words";

/** @param request of an election: the first write that is answered after it */
export const filmStoryOf = (run: Run, of: "request" | "election", request?: Request): Step[] => {
  const own = !request
    ? []
    : of === "request"
      ? oneRequest(run, request)
      : [
          {
            t: request.end,
            says: `${capital(clientName(run.cluster, request.client))} receives a response from ${request.via}. Writes succeed again.`,
          },
        ];
  const steps = [opening(run), ...faults(run), ...campaigns(run), ...leaders(run), ...own, ...failures(run)];
  return inOrder(steps.filter(({ t }) => t >= 0 && t <= run.history.until));
};
