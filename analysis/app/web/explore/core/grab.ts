// SPDX-License-Identifier: GPL-2.0-only
// Things that can be pressed and dragged: by mouse, by finger, or with Shift and the arrow keys.

/** Gets how far the thing is from where it was taken, in px. */
export type Drag = (dx: number, dy: number, dropped: boolean) => void;

const TREMBLE = 6; // px
const ARROWS: Record<string, [number, number] | undefined> = {
  ArrowLeft: [-15, 0],
  ArrowRight: [15, 0],
  ArrowUp: [0, -15],
  ArrowDown: [0, 15],
};

/** @param take called when a drag begins */
export const grab = (element: HTMLElement, pressed: () => void, take: () => Drag): void => {
  let from: PointerEvent | undefined;
  let drag: Drag | undefined;
  let way: [number, number] = [0, 0];
  let dragged = false;
  const move = (dx: number, dy: number) => {
    way = [dx, dy];
    drag ??= take();
    drag(dx, dy, false);
  };
  const drop = () => {
    drag?.(...way, true);
    [from, drag, way] = [undefined, undefined, [0, 0]];
  };
  element.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    [from, dragged] = [event, false];
    element.setPointerCapture(event.pointerId);
  });
  element.addEventListener("pointermove", ({ pageX, pageY }) => {
    if (!from) return;
    dragged ||= Math.hypot(pageX - from.pageX, pageY - from.pageY) >= TREMBLE;
    if (dragged) move(pageX - from.pageX, pageY - from.pageY);
  });
  element.addEventListener("keydown", (event) => {
    const step = ARROWS[event.key];
    if (!step || !event.shiftKey) return;
    event.preventDefault();
    move(way[0] + step[0], way[1] + step[1]);
  });
  element.addEventListener("keyup", ({ shiftKey }) => shiftKey || from || drop());
  for (const end of ["pointerup", "pointercancel", "blur"]) element.addEventListener(end, drop);
  element.addEventListener("click", ({ detail }) => (dragged && detail > 0) || pressed());
};
