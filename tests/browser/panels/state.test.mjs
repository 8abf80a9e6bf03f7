// The State panel: what it shows without scrolling, and how it shares the selection and the key with the map.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, useSite } from '../support/harness.mjs';
import { centre, control, openLab, openTool, playUntil } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();
const DESK = { viewport: { width: 1280, height: 720 } };

const scenario = (protocol, count, script) => `keys = 4
protocol = { ${protocol} }
nodes = [${Array.from({ length: count }, (_, node) => `{ name = "n${node + 1}", x_km = ${(node % 3) * 600}, y_km = ${Math.floor(node / 3) * 600} }`)}]
clients = [${['Ada', 'Bo'].map((name, node) => `{ name = "${name}", home = "n${node + 1}", x_km = ${node * 600}, y_km = -300, pace = { kind = "silent" } }`)}]
script = [${script.map(([ms, client, key]) => `{ at_ms = ${ms}, action = "write", client = "${client}", key = ${key} }`)}]`;

/** Whether the middle of each element is on screen, and nothing covers it. */
const areInView = (locator) => locator.evaluateAll((all) => all.map((one) => {
  const { left, right, top, bottom } = one.getBoundingClientRect();
  return one.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
}));

test('five Raft logs are in view at once, and the selection is shared with the map', async () => {
  const page = await openLab(site.browser, site.url, scenario('name = "raft"', 5, [[700, 'Ada', 1], [800, 'Bo', 2]]), DESK);
  await playUntil(page, 1200);
  await openTool(page, 'inside');
  const lastWrites = page.locator('.node-rows .entry.committed', { hasText: 'k2=v2' });
  await lastWrites.nth(4).waitFor();
  assert.deepEqual(await areInView(lastWrites), Array(5).fill(true));
  assert.equal(await page.locator('.node-rows .timer rect').count(), 4, 'every follower has an election timer');

  const n2 = await centre(page.locator('[data-node="n2"]'));
  await page.mouse.click(n2.x, n2.y);
  await page.waitForSelector('[data-row="n2"] .who [aria-pressed="true"]');
  await page.locator('[data-row="n4"] .who button').click();
  await page.waitForSelector('[data-node="n4"][aria-pressed="true"]');
  await assertGood(page, '.node-state');
  assertClean(page);
  await closePage(page);
});

test('on a phone, the panel opens on the key with siblings, and another key can be chosen', async () => {
  const text = scenario('name = "quorum", versions = "vectors"', 3, [[50, 'Ada', 2], [100, 'Ada', 3], [100, 'Bo', 3], [150, 'Ada', 2]]);
  const page = await openLab(site.browser, site.url, text, { viewport: { width: 390, height: 844 }, touch: true });
  await playUntil(page, 300);
  await openTool(page, 'inside');
  await page.waitForSelector('[data-row="n3"] [data-of="k3"]');
  assert.deepEqual((await page.locator('[data-row="n3"] .value').allTextContents()).toSorted(), ['v2n1:1', 'v3n2:1']);
  await assertGood(page, '.node-state');
  await control(page, 'state-key').selectOption({ label: 'k2' });
  await page.waitForSelector('[data-row="n3"] [data-of="k2"] [data-value="v4"]');
  assertClean(page);
  await closePage(page);
});
