// Helpers for the pages of drawn scenes and diagram scenes.

/** Waits for a caption that contains these words. */
export const says = (page, words) =>
  page.waitForFunction((words) => document.querySelector('p.say')?.textContent.includes(words), words);

/** Waits until the scene's program has replaced the first picture. */
export const started = (page) => page.waitForSelector('#front :is(.stage:not(.wide, .tall), .sd-view .sd)');

/** Waits for two frames. With reduced motion, a press has had its whole effect by then. */
export const drawn = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

/** Plays a scene to its end card with a clicker, and calls `visit` at each stop before that. */
export async function finish(page, visit = async () => {}) {
  await started(page);
  for (let presses = 0; presses < 60; presses += 1) {
    await drawn(page);
    if (await page.locator('#end-card').isVisible()) return;
    await visit(presses);
    await page.keyboard.press('PageDown');
  }
  throw new Error(`${page.url()} has no end card`);
}
