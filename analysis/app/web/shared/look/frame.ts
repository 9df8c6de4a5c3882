// SPDX-License-Identifier: GPL-2.0-only
// What the page and reports have around them: a short message, and the theme.
import { find, press, write } from "../dom";

let fading: number | undefined;
export const toast = (text: string): void => {
  write(find("toast"), text);
  clearTimeout(fading);
  fading = setTimeout(() => write(find("toast"), ""), 6000);
};

export const showTheme = (): void => {
  const root = document.documentElement;
  const system = matchMedia("(prefers-color-scheme: dark)");
  const darken = (dark?: boolean) => write(find("theme"), root.classList.toggle("dark", dark) ? "Light" : "Dark");
  darken(system.matches);
  system.addEventListener("change", () => darken(system.matches));
  press("theme", () => darken(!root.classList.contains("dark")));
};
