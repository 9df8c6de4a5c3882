// SPDX-License-Identifier: GPL-2.0-only
// Tables to begin with. The first two are scenarios/plans' own.
import type { AdviceQuestion } from "../../shared/run/advice";

export interface Example {
  name: string; // links have it
  title: string;
  question: AdviceQuestion;
}

export const examplesOf = (shipped: Record<string, string>): Example[] => [
  { name: "regions", title: "Five cities in Europe", question: { table: shipped.regions } },
  {
    name: "three-regions",
    title: "Three regions of a cloud provider",
    question: { table: shipped["three-regions"], price_per_gb: 0.02 },
  },
  { name: "two-sites", title: "Two data centres", question: { table: ",dc1,dc2\ndc1,,2\ndc2,2,\n" } },
  {
    name: "witness",
    title: "Two data centres and a witness",
    question: { table: ",dc1,dc2,witness\ndc1,,2,40\ndc2,2,,42\nwitness,40,42,\n", api_servers: ["dc1", "dc2"] },
  },
];
