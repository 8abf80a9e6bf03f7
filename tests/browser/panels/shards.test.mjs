// The Metrics panel of a sharded run: its queries travel in a link, and it fits every screen. What it says is tested natively
// (src/lab-page/shell/tests/hooks.rs).

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, menuOf, netsplit, openTool, playUntil, run } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

const RING = 'What if a node joins a hash ring?';
const BLOCKS = 'Shard and replicate: A, B and C';
const RANGE = 'What if the popular keys are neighbours?';

const DESK = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 360, height: 740 }, touch: true };

/** Chooses one of the lab's examples. */
async function choose(page, example) {
  if (example === BLOCKS) await page.evaluate(() => { location.hash = '#/example/three-shards'; });
  else await control(page, 'example').selectOption({ label: example });
  await openTool(page, 'metrics');
  await page.waitForFunction(
    (example) => document.querySelector('select#example').selectedOptions[0]?.textContent === example
      && document.querySelector('[data-map-version]'),
    example,
  );
}

/** Opens the lab on the ring's example; with less motion nothing plays by itself. */
async function openRing(options) {
  const page = await openPage(site.browser, `${site.url}#/example/fifth-node-ring`, options);
  await waitForApp(page);
  await openTool(page, 'metrics');
  await page.waitForSelector('[data-map-version]', { state: 'attached' });
  return page;
}

/** Chooses an item in a node's menu. */
async function byMenu(page, node, action) {
  await menuOf(page, node);
  await page.locator(`.menu [data-action="${action}"]`).click();
}

/** Sends a query from the first client's menu, and stops following it. */
async function query(page, action) {
  await byMenu(page, await page.locator('[data-client]').first().getAttribute('data-client'), action);
  await control(page, 'follow-done').click();
  await page.locator(`.asks [data-kind="${action}"]`).first().waitFor();
}

/** Plays for some virtual time. */
async function playOn(page, ms) {
  const { ns } = await run(page);
  await playUntil(page, Number(ns / 1_000_000n) + ms);
}

test('a run with a join and queries travels in its link: the same hash on the command line', async () => {
  const page = await openRing(DESK);
  await byMenu(page, 'n5', 'join');
  await playOn(page, 60);
  await query(page, 'query-all');
  await query(page, 'pair');
  await byMenu(page, 'n3', 'remove-node');
  await playOn(page, 1000);
  const here = await run(page);
  assert.deepEqual(await page.locator('[data-standing-by="true"]').evaluateAll((nodes) => nodes.map(({ dataset }) => dataset.node)), ['n3']);
  await control(page, 'share').click();
  const link = await control(page, 'link').inputValue();
  const native = JSON.parse(netsplit('run', link, '--json'));
  assert.equal(native.hash, here.hash);
  assert.equal(BigInt(native.time_ns), here.ns);
  assertClean(page);
  await closePage(page);
});

test('the panel fits wide and narrow: nothing is cut off or drawn over something else', async () => {
  for (const options of sample('devices', [DESK, PHONE], ({ touch }) => touch)) {
    const page = await openRing(options);
    for (const example of sample('examples', [RING, RANGE, BLOCKS])) {
      if (example !== RING) await choose(page, example);
      await playOn(page, 1000);
      await query(page, 'query-all');
      if (example === RING) await byMenu(page, 'n5', 'join');
      if (example === BLOCKS) await byMenu(page, 'n2', 'crash');
      await playOn(page, 60);
      await assertGood(page, '#panel');
    }
    assertClean(page);
    await closePage(page);
  }
});
