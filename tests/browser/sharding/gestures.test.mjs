// Finding a key, and changing shards with the mouse, a finger and the keyboard. The logic is tested natively
// (src/lab/shell/tests/band.rs).

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, useSite } from '../support/harness.mjs';
import { centre, control, drag, openLab, play, touchDrag } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

const SCENARIO = `
keys = 100
protocol = { name = "single" }
partitioning = { scheme = "range", replicas = 1 }
sites = [{ name = "Frankfurt", latitude = 50.1, longitude = 8.7 }]
nodes = [${[1, 2, 3, 4].map((number) => `{ name = "n${number}", site = "Frankfurt" }`).join(', ')}]
clients = [{ name = "Ada", site = "Frankfurt", pace = { kind = "open", per_second = 20 } }]
`;
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 360, height: 740 }, touch: true };

const chip = (page, label, node) => page.locator(`[data-chip="${label}"][data-holder="${node - 1}"]`).first();
const boundary = (page, key) => page.locator(`[data-split="${key}"]`);

/** Opens the scenario with all controls, so that the speed and Undo are there. */
async function open(options) {
  const page = await openLab(site.browser, site.url, SCENARIO, options);
  await control(page, 'speed').fill('16');
  return page;
}

/** The point of the bar at a key's number. */
async function onBar(page, key) {
  const bar = await page.locator('.key-space').boundingBox();
  return { x: bar.x + bar.width * (key - 0.5) / 100, y: bar.y + 20 };
}

const untilHeadline = (page, words) => page.locator('[data-headline]', { hasText: words }).waitFor();

/** Plays until the bar's segments have these values of a hook, and nothing moves any more. */
async function untilSegments(page, hook, values) {
  await play(page, true);
  await page.waitForFunction(([hook, values]) => {
    const now = [...document.querySelectorAll('.key-space [data-shard]')].map(({ dataset }) => dataset[hook]);
    return now.join('|') === values.join('|') && document.querySelector('[data-moves]').dataset.moves === '0';
  }, [hook, values]);
  await play(page, false);
}

test('a reader finds a key, drags a replica and a boundary, and undoes each in one step', async () => {
  const page = await open(LAPTOP);
  const top = async () => (await page.locator('#stage').boundingBox()).y;
  const before = await top();
  const k30 = await onBar(page, 30);
  await page.mouse.move(k30.x, k30.y);
  await untilHeadline(page, 'k30 → shard B → n2');
  await page.mouse.dblclick(k30.x, k30.y);
  assert.ok(await control(page, 'undo').isDisabled(), 'clicks never split');
  await page.mouse.move(5, 5);
  await control(page, 'find-key').fill('k80');
  await page.keyboard.press('Enter');
  await untilHeadline(page, 'k80 → shard D → n4');
  assert.equal(await top(), before, 'the map stays where it is');
  await control(page, 'deselect').click();

  await drag(page, await centre(boundary(page, 26)), await onBar(page, 10.5));
  await untilSegments(page, 'keys', [10, 40, 25, 25]);
  await drag(page, await centre(chip(page, 'A', 1)), await centre(page.locator('[data-node="n3"]')));
  await untilSegments(page, 'owner', ['n3', 'n2', 'n3', 'n4']);
  await control(page, 'undo').click();
  await untilSegments(page, 'owner', ['n1', 'n2', 'n3', 'n4']);
  await control(page, 'undo').click();
  await untilSegments(page, 'keys', [25, 25, 25, 25]);
  assertClean(page);
  await closePage(page);
});

test('the keyboard shifts, merges and splits ranges, and adds and removes a replica', async () => {
  const page = await open(LAPTOP);
  await boundary(page, 51).focus();
  for (const key of ['ArrowRight', 'ArrowRight', 'Shift+ArrowRight', 'Enter']) await page.keyboard.press(key);
  await untilSegments(page, 'keys', [25, 37, 13, 25]);
  await boundary(page, 63).press('Delete');
  await untilSegments(page, 'keys', [25, 50, 25]);
  await page.locator('.key-space .segments').focus();
  for (const key of ['Home', 'Shift+ArrowRight']) await page.keyboard.press(key);
  await page.locator('[data-chosen="B"] [data-action="split-shard"]').press('Enter');
  await untilSegments(page, 'keys', [25, 25, 25, 25]);
  await control(page, 'change-shard').press('Enter');
  await page.locator('[data-action="copy-shard"][data-choice="n1"]').press('Enter');
  await play(page, true);
  await page.locator('.key-space [data-shard="B"][data-owner="n2, n1"]').waitFor();
  await control(page, 'change-shard').press('Enter');
  await page.locator('[data-action="remove-copy"][data-choice="n2"]').press('Enter');
  await page.locator('.key-space [data-shard="B"][data-owner="n1"]').waitFor();
  assertClean(page);
  await closePage(page);
});

test('a drag with Alt held down adds a replica', async () => {
  const page = await open(LAPTOP);
  await page.keyboard.down('Alt');
  await drag(page, await centre(chip(page, 'B', 2)), await centre(page.locator('[data-node="n1"]')));
  await page.keyboard.up('Alt');
  await untilSegments(page, 'owner', ['n1', 'n2, n1', 'n3', 'n4']);
  assertClean(page);
  await closePage(page);
});

test('a finger selects a key, splits its range and drags a replica at 360 px', async () => {
  const page = await open(PHONE);
  await page.evaluate(() => scrollTo(0, 0));
  await touchDrag(page, await centre(chip(page, 'A', 1)), await centre(page.locator('[data-node="n2"]')));
  await untilSegments(page, 'owner', ['n2', 'n2', 'n3', 'n4']);
  await page.evaluate(() => scrollTo(0, 0));
  const k90 = await onBar(page, 90);
  await page.touchscreen.tap(k90.x, k90.y);
  await page.locator('[data-chosen="D"]').waitFor();
  await assertGood(page, '.shard-band');
  await page.locator('[data-action="split-shard"]').tap();
  await untilSegments(page, 'keys', [25, 25, 25, 14, 11]);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  assertClean(page);
  await closePage(page);
});
