// SPDX-License-Identifier: GPL-2.0-only
// Texts that the user pastes, drops or opens, and the dialogs that read them.

export interface Input {
  name?: string; // of a file
  text: string;
}

/** A dialog that takes inputs. While it is open, it gets all of them. */
export interface Reader {
  dialog: HTMLDialogElement;
  take(inputs: Input[]): void;
}
