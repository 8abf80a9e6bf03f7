// Measures the time from a gesture until the table of all modes is up to date, while the run plays.

import { closePage, launch, openPage, startServer } from '../support/harness.mjs';
import { centre, control, drag, menuOf, play } from '../support/lab.mjs';

/** Runs in the page. */
function watch() {
  window.durations = [];
  let began = 0;
  addEventListener('pointerup', (event) => { began = event.timeStamp; }, true);
  new MutationObserver(([{ target }]) => {
    if (target.dataset.updating === 'false') window.durations.push(performance.now() - began);
  }).observe(document.querySelector('.modes'), { attributeFilter: ['data-updating'] });
}

async function crash(page, node) {
  await menuOf(page, node);
  await page.click('[data-action="crash"]');
}

async function move(page, node) {
  const from = await centre(page.locator(`[data-node="${node}"]`));
  await drag(page, from, { x: from.x + 30, y: from.y + 40 });
}

const CRASHES = [[crash, 'n1'], [crash, 'n2']];
// A short drag doesn't take a sharded node out of its site.
const GESTURES = { 'three-cities': [[move, 'n2'], [move, 'n3'], ...CRASHES], 'raft-on-a-ring': CRASHES };

const [server, browser] = [await startServer(), await launch()];
console.log('\nAll modes: from a gesture until the table is up to date, for two crashes, and without shards two drags before them');
for (const [example, gestures] of Object.entries(GESTURES)) {
  const page = await openPage(browser, `${server.url}lab/#/example/${example}`, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await control(page, 'open-compare').click();
  await page.waitForSelector('.modes[data-updating="false"]');
  await play(page, true);
  await page.evaluate(watch);
  for (const [round, [gesture, node]] of gestures.entries()) {
    await gesture(page, node);
    await page.waitForFunction((count) => window.durations.length > count, round);
  }
  const durations = await page.evaluate(() => window.durations);
  console.log(example.padEnd(16), durations.map((ms) => `${ms.toFixed(0)} ms`.padStart(9)).join(''));
  await closePage(page);
}
await browser.close();
await server.close();
