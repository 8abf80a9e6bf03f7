// Uses a page by keyboard alone, and checks the focus after every key.

import { expect } from './timing.mjs';

/** Runs in the page. It returns an empty text if part of the focused element is visible (WCAG 2.4.11) and the page fits (1.4.10). */
function focusProblem() {
  let [view, offset] = [window, { x: 0, y: 0 }];
  const frame = document.activeElement;
  if (frame instanceof HTMLIFrameElement) [view, offset] = [frame.contentWindow, frame.getBoundingClientRect()];
  if ([window, view].some((one) => one.document.documentElement.scrollWidth > one.innerWidth)) return 'the page scrolls sideways';
  const focused = view.document.activeElement;
  if (focused === view.document.body || focused.matches(':disabled')) return 'the focus is lost';
  // Shapes of one picture overlap each other, and a label may draw its input.
  const own = focused.closest('.stage, .sd-view, svg, label') ?? focused;
  const shares = [0.5, 0.1, 0.9];
  for (const box of focused.getClientRects()) {
    const [left, right] = [Math.max(box.left + offset.x, 0), Math.min(box.right + offset.x, innerWidth)];
    const [top, bottom] = [Math.max(box.top + offset.y, 0), Math.min(box.bottom + offset.y, innerHeight)];
    if (right < left || bottom - top < Math.min(box.height / 2, 16)) continue;
    const shows = (x, y) =>
      (view === window || document.elementFromPoint(x, y) === frame) && own.contains(view.document.elementFromPoint(x - offset.x, y - offset.y));
    if (shares.some((across) => shares.some((down) => shows(left + (right - left) * across, top + (bottom - top) * down)))) return '';
  }
  return `the focus is hidden, on ${focused.outerHTML.slice(0, 160)}`;
}

export const focusIsVisible = (page) => expect.poll(() => page.evaluate(focusProblem), { intervals: [30] }).toBe('');

export async function press(page, key) {
  await page.keyboard.press(key);
  await focusIsVisible(page);
}

/** Presses Tab, or Shift+Tab, until this locator has the focus. */
export async function tabTo(page, target) {
  for (let presses = 0; presses < 100; presses += 1) {
    const key = await target.evaluate((element) => {
      if (element === document.activeElement) return null;
      return document.activeElement.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_PRECEDING ? 'Shift+Tab' : 'Tab';
    });
    if (!key) return;
    await press(page, key);
  }
  throw new Error(`Tab doesn't reach ${target}`);
}
