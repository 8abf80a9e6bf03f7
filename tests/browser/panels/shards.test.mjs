// Data that is split among nodes, handled with the mouse, a finger and the keyboard. What the page says of it is tested natively
// (src/lab-page/shell/tests/hooks.rs).

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, menuOf, netsplit, openTool, play, playUntil, run, settled, touchDrag } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite();

const RING = 'A fifth node joins: hash ring';
const BLOCKS = 'Shard and replicate: A, B and C';
const RANGE = 'Range or hash sharding';

/** A screen that shows the stage and the whole panel, so that a drag needs no scrolling on the way. */
const TALL = { viewport: { width: 1280, height: 2000 } };
const PHONE = { viewport: { width: 360, height: 740 }, touch: true };

/** Chooses one of the lab's examples. */
async function choose(page, example) {
  await control(page, 'example').selectOption({ label: example });
  await openTool(page, 'split');
  await page.waitForFunction(
    (example) => document.querySelector('select#example').selectedOptions[0]?.textContent === example
      && document.querySelector('[data-map-version]'),
    example,
  );
}

/** Opens the lab on an example; with less motion nothing plays by itself. */
async function openExample(example, options = {}) {
  const page = await openPage(site.browser, `${site.url}#/lab`, { ...TALL, ...options });
  await waitForApp(page);
  await page.waitForSelector('[data-run-hash]');
  await choose(page, example);
  await control(page, 'speed').fill('16');
  return page;
}

/** The split as the page tells it. */
function split(page) {
  return page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const shards = all('.space [data-shard]').map(({ dataset }) => ({
      label: dataset.shard,
      owners: dataset.owner.split(', '),
      keys: Number(dataset.keys),
      reach: dataset.reach,
    }));
    const keysOf = {};
    for (const { owners, keys } of shards) for (const owner of owners) keysOf[owner] = (keysOf[owner] ?? 0) + keys;
    return {
      version: Number(document.querySelector('[data-map-version]').dataset.mapVersion),
      moves: Number(document.querySelector('[data-moves]').dataset.moves),
      shards,
      keysOf,
      inside: all('[data-inside="true"] [data-card]').map(({ dataset }) => dataset.card),
      outside: all('[data-inside="false"] [data-card]').map(({ dataset }) => dataset.card),
    };
  });
}

/** The owners of a shard, as the picture of the space tells them, are these and nothing moves any more; the run plays meanwhile. */
async function untilOwned(page, label, owners) {
  await playWhile(page, ([label, owners]) => {
    const shard = document.querySelector(`.space [data-shard="${label}"]`);
    return shard?.dataset.owner === owners && document.querySelector('[data-moves]').dataset.moves === '0'
      && !document.querySelector('[data-copy]:not([data-copy="serving"])');
  }, [label, owners.join(', ')]);
}

/** Plays until something is true on the page, and stops. */
async function playWhile(page, condition, argument) {
  await control(page, 'speed').fill('16');
  await play(page, true);
  await page.waitForFunction(condition, argument);
  await play(page, false);
}

/** Plays for some virtual time. */
async function playOn(page, ms) {
  const { ns } = await run(page);
  await playUntil(page, Number(ns / 1_000_000n) + ms);
}

const block = (page, label, node) => page.locator(`[data-copy][data-shard="${label}"][data-owner="${node}"]`).first();
const shard = (page, label) => page.locator(`.space [data-shard="${label}"]`);
const card = (page, node) => page.locator(`[data-card="${node}"]`);
const grip = (page, node) => card(page, node).locator('[data-drag]').first();
const zone = (page, inside) => page.locator(`[data-inside="${inside}"]`);
const point = (page, key) => page.locator(`[data-split="${key}"]`);

async function dragTo(page, from, to) {
  await from.scrollIntoViewIfNeeded();
  await drag(page, await centre(from), await centre(to));
}

/** Waits for a notice that says this, and puts it away. */
async function notice(page, words) {
  const shown = page.locator('[data-notice]', { hasText: words });
  await shown.waitFor();
  await shown.getByRole('button').first().click();
  await shown.waitFor({ state: 'detached' });
}

journey('a split point is dragged with the mouse; one undo takes it back', async () => {
  const page = await openExample(RANGE);
  await playOn(page, 300);
  const before = { ...(await run(page)), ...(await split(page)) };
  assert.deepEqual(before.shards.map(({ keys }) => keys), [25, 25, 25, 25]);
  const bar = await page.locator('[data-bar]').boundingBox();
  const from = await centre(point(page, 26));
  await drag(page, from, { x: bar.x + bar.width * 0.1, y: from.y });
  await page.waitForFunction((hash) => document.querySelector('[data-run-hash]').dataset.runHash !== hash, before.hash);
  await playWhile(page, () => document.querySelector('.space [data-shard="A"]').dataset.keys !== '25'
    && document.querySelector('[data-moves]').dataset.moves === '0');
  const after = await split(page);
  assert.deepEqual(after.shards.map(({ keys }) => keys), [10, 40, 25, 25], 'the range begins where the hand let go');
  assert.ok(after.version > before.version);
  assert.equal(await point(page, 11).count(), 1);
  await control(page, 'undo').click();
  await page.waitForFunction(() => document.querySelector('.space [data-shard="A"]').dataset.keys === '25');
  assert.deepEqual((await split(page)).shards, before.shards);
  assertClean(page);
  await closePage(page);
});

test('a split point is moved, removed and made with keys', async () => {
  const page = await openExample(RANGE);
  await playOn(page, 300);
  const sizes = async () => (await split(page)).shards.map(({ keys }) => keys);
  const untilShards = (sizes) => playWhile(page, (sizes) => {
    const keys = [...document.querySelectorAll('.space [data-shard]')].map(({ dataset }) => dataset.keys);
    return keys.join() === sizes.join() && document.querySelector('[data-moves]').dataset.moves === '0';
  }, sizes);
  await point(page, 51).focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Shift+ArrowRight');
  await page.waitForFunction(() => document.querySelector('[data-split="51"]').getAttribute('aria-valuenow') === '63');
  assert.deepEqual(await sizes(), [25, 25, 25, 25], 'nothing is done before it is put down');
  await page.keyboard.press('Enter');
  await untilShards([25, 37, 13, 25]);
  // Delete joins a range to the one before it.
  await point(page, 63).press('Delete');
  await untilShards([25, 50, 25]);
  // Enter opens the card of a shard, which can split it in the middle.
  await shard(page, 'B').focus();
  await page.keyboard.press('Enter');
  await page.locator('[data-chosen="B"]').waitFor();
  await page.locator('[data-action="split-shard"]').focus();
  await page.keyboard.press('Enter');
  await untilShards([25, 25, 25, 25]);
  // And so can a double click, where it is.
  const bar = await page.locator('[data-bar]').boundingBox();
  await page.mouse.dblclick(bar.x + bar.width * 0.9, bar.y + 20);
  await untilShards([25, 25, 25, 15, 10]);
  await shard(page, 'E').click();
  await page.locator('[data-chosen="E"] [data-action="merge-shard"]').click();
  await untilShards([25, 25, 25, 25]);
  assert.equal(await page.locator('[data-refused]').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('a block is dragged to a node of the stage, and copied with Alt held down', async () => {
  const page = await openExample(BLOCKS);
  await playOn(page, 400);
  const before = await run(page);
  const onStage = page.locator('[data-node="n2"]').first();
  await dragTo(page, block(page, 'A', 'n1'), onStage);
  await untilOwned(page, 'A', ['n2']);
  assert.deepEqual((await split(page)).keysOf, { n1: 4, n2: 12 });
  assert.equal(await block(page, 'A', 'n1').count(), 0, 'what was moved is not there any more');
  assert.match(await onStage.getAttribute('data-blocks'), /A.*B.*C/);
  await page.keyboard.down('Alt');
  await dragTo(page, block(page, 'B', 'n2'), page.locator('[data-node="n1"]').first());
  await page.keyboard.up('Alt');
  await untilOwned(page, 'B', ['n2', 'n1']);
  assert.deepEqual((await split(page)).keysOf, { n1: 8, n2: 12 });
  // Both are taken back, the last one first.
  await control(page, 'undo').click();
  await page.waitForFunction(() => document.querySelector('.space [data-shard="B"]').dataset.owner === 'n2');
  await control(page, 'undo').click();
  await page.waitForFunction(() => document.querySelector('.space [data-shard="A"]').dataset.owner === 'n1');
  assert.ok((await run(page)).ns >= before.ns);
  assertClean(page);
  await closePage(page);
});

test('a block is dragged to another node with a finger at 360 px, and copied there', async () => {
  const page = await openExample(BLOCKS, PHONE);
  await playOn(page, 400);
  const bring = (to) => to.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  await bring(card(page, 'n2'));
  await touchDrag(page, await centre(block(page, 'A', 'n1')), await centre(grip(page, 'n2')), { sideways: 24 });
  await untilOwned(page, 'A', ['n2']);
  await control(page, 'copying').tap();
  await page.locator('[data-control="copying"][aria-pressed="true"]').waitFor();
  await bring(card(page, 'n2'));
  await touchDrag(page, await centre(block(page, 'B', 'n2')), await centre(grip(page, 'n1')), { sideways: 24 });
  // Straight up it scrolls, and moves nothing.
  const top = await page.evaluate(() => scrollY);
  const still = await centre(block(page, 'B', 'n2'));
  await touchDrag(page, still, { x: still.x, y: still.y - 200 });
  await page.waitForFunction((top) => scrollY > top, top);
  await untilOwned(page, 'B', ['n2', 'n1']);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  assertClean(page);
  await closePage(page);
});

test('copies are added and taken away, but never the last one', async () => {
  const page = await openExample(BLOCKS);
  await playOn(page, 400);
  await shard(page, 'A').click();
  await page.locator('[data-chosen="A"] [data-action="copy-shard"][data-choice="n2"]').click();
  await untilOwned(page, 'A', ['n1', 'n2']);
  await page.locator('[data-chosen="A"] [data-action="remove-copy"][data-choice="n1"]').click();
  await untilOwned(page, 'A', ['n2']);
  assert.equal(await page.locator('[data-chosen="A"] [data-action="remove-copy"]').count(), 0, 'one is left');
  // A copy is dragged out of the cluster.
  await dragTo(page, block(page, 'C', 'n1'), zone(page, false));
  await untilOwned(page, 'C', ['n2']);
  const before = await run(page);
  await dragTo(page, block(page, 'C', 'n2'), zone(page, false));
  await notice(page, /only replica of shard C/);
  await block(page, 'A', 'n2').focus();
  await page.keyboard.press('Delete');
  await notice(page, /only replica of shard A/);
  assert.equal((await run(page)).hash, before.hash, 'nothing was done');
  assertClean(page);
  await closePage(page);
});

test('nodes are dragged into the cluster and out of it, but the one that keeps the map stays', async () => {
  const page = await openExample(RING);
  await playOn(page, 500);
  await dragTo(page, grip(page, 'n5'), zone(page, true));
  await playWhile(page, () => document.querySelector('[data-inside="true"] [data-card="n5"] [data-copy="serving"]')
    && document.querySelector('[data-moves]').dataset.moves === '0');
  assert.deepEqual((await split(page)).outside, []);
  // What a node holds moves away before it is out.
  await dragTo(page, grip(page, 'n2'), zone(page, false));
  await playWhile(page, () => document.querySelector('[data-inside="false"] [data-card="n2"]')
    && !document.querySelector('[data-card="n2"] [data-copy]') && document.querySelector('[data-moves]').dataset.moves === '0');
  const after = await split(page);
  assert.deepEqual([after.inside, after.outside], [['n1', 'n3', 'n4', 'n5'], ['n2']]);
  assert.equal(after.keysOf.n2, undefined);
  assert.equal(Object.values(after.keysOf).reduce((sum, keys) => sum + keys), 60);
  assert.equal(await page.locator('[data-standing-by="true"]').count(), 1, 'the stage says so too');
  await page.locator('[data-reshape="join"][data-of="n2"]').click();
  await playWhile(page, () => document.querySelector('[data-inside="true"] [data-card="n2"] [data-copy="serving"]'));
  await dragTo(page, grip(page, 'n1'), zone(page, false));
  await playWhile(page, () => document.querySelector('[data-inside="false"] [data-card="n1"]'));
  assertClean(page);
  await closePage(page);
});

test('a run with a join and queries travels in its link: the same hash in a fresh profile and on the command line', async () => {
  const page = await openExample(RING);
  await playOn(page, 600);
  await page.locator('[data-reshape="join"][data-of="n5"]').click();
  await playOn(page, 60);
  await page.locator('.asks [data-action="query-all"]').click();
  await page.locator('.asks [data-action="pair"]').click();
  await dragTo(page, grip(page, 'n3'), zone(page, false));
  await playOn(page, 1000);
  const here = { ...(await run(page)), ...(await split(page)) };
  assert.deepEqual(here.outside, ['n3']);
  await control(page, 'share').click();
  const link = await control(page, 'link').inputValue();
  const there = await openPage(site.browser, link, TALL);
  await waitForApp(there);
  await there.waitForFunction(
    (time) => document.querySelector('[data-run-hash]')?.dataset.runTimeNs === time,
    String(here.ns),
  );
  await settled(there);
  await openTool(there, 'split');
  assert.deepEqual({ ...(await run(there)), ...(await split(there)) }, here);
  const native = JSON.parse(netsplit('run', link, '--json'));
  assert.equal(native.hash, here.hash);
  assert.equal(BigInt(native.time_ns), here.ns);
  assertClean(page);
  assertClean(there);
  await closePage(page);
  await closePage(there);
});

test('the panel fits wide and narrow: nothing is cut off or drawn over something else', async () => {
  for (const options of [{ viewport: { width: 1280, height: 720 } }, PHONE]) {
    const page = await openExample(RING, options);
    for (const example of [RING, RANGE, BLOCKS]) {
      if (example !== RING) await choose(page, example);
      await playOn(page, 1000);
      await page.locator('.asks [data-action="query-all"]').click();
      if (example === RING) await page.locator('[data-reshape="join"]').click();
      if (example === BLOCKS) {
        await menuOf(page, 'n2');
        await page.locator('[data-action="crash"]').first().click();
      }
      await shard(page, 'A').focus();
      await page.keyboard.press('Enter');
      await page.locator('[data-chosen="A"]').waitFor();
      await playOn(page, 60);
      await assertGood(page, '.split');
    }
    assertClean(page);
    await closePage(page);
  }
});
