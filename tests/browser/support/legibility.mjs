// Finds text that a reader can't read, and parts of a picture that stick out of it.

import { overlappingTexts } from './harness.mjs';

const SMALLEST_PX = 11;

/** One description for each text in `within` that is too small, covered or cut off, and for each shape outside its picture. */
export async function layoutProblems(page, within) {
  const found = await page.evaluate(([within, smallest]) => {
    const problems = new Set();
    const isShown = (element) => element.getClientRects().length > 0 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    const isOutside = (box, frame, slack) => box.left < frame.left - slack || box.right > frame.right + slack || box.top < frame.top - slack || box.bottom > frame.bottom + slack;
    // A drawn scene is centred in its element, so its own frame is the view box.
    const viewBoxOf = (picture) => {
      const [{ width, height }, { a, e, f }] = [picture.viewBox.baseVal, picture.getScreenCTM()];
      return new DOMRect(e, f, width * a, height * a);
    };
    const framesOf = (element) => {
      const frames = [new DOMRect(0, -scrollY, innerWidth, document.documentElement.scrollHeight)];
      for (let parent = element.parentElement; parent !== document.documentElement; parent = parent.parentElement) {
        if (parent.matches('#front > .stage')) frames.push(viewBoxOf(parent));
        else if (getComputedStyle(parent).overflow !== 'visible') frames.push(parent.getBoundingClientRect());
      }
      return frames;
    };
    for (const root of document.querySelectorAll(within)) {
      const walk = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      for (let node = walk.nextNode(); node; node = walk.nextNode()) {
        const [words, parent] = [node.textContent.trim(), node.parentElement];
        if (!words || !isShown(parent) || parent.closest('title, style')) continue;
        // Text for screen readers is in a box of one pixel.
        const frames = framesOf(parent);
        if ([parent.getBoundingClientRect(), ...frames].some(({ width }) => width <= 1)) continue;
        const { a = 1, b = 0 } = parent.getScreenCTM?.() ?? {};
        const size = parseFloat(getComputedStyle(parent).fontSize) * Math.hypot(a, b);
        if (size < smallest - 0.05) problems.add(`“${words}” is ${size.toFixed(1)} px`);
        const range = document.createRange();
        range.selectNodeContents(node);
        const { x, y, width, height } = range.getBoundingClientRect();
        // A line's box includes space above and below its letters.
        const letters = new DOMRect(x, y + size / 4, width, height - size / 2);
        if (frames.some((frame) => isOutside(letters, frame, 1.5))) problems.add(`“${words}” is cut off`);
      }
      for (const picture of root.querySelectorAll('#front > .stage')) {
        const frame = viewBoxOf(picture);
        for (const shape of picture.querySelectorAll(':is(path, rect, circle):not(.hit, [d=""])')) {
          const name = shape.getAttribute('class') || shape.parentElement.getAttribute('class');
          if (isShown(shape) && isOutside(shape.getBoundingClientRect(), frame, 2)) problems.add(`.${name} is outside the picture`);
        }
      }
    }
    return [...problems];
  }, [within, SMALLEST_PX]);
  return [...found, ...(await overlappingTexts(page, within))];
}
