// The space-time diagram and the timeline of the operations, as a reader uses them: with a mouse, with the keyboard alone, and
// with a finger on a phone; in both themes.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, linkOf, openTool, play, run, settled, touchDrag } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const CLUSTER = `
seed = 3
keys = 2
[protocol]
name = "primary-backup"
acks = 0
reads = "any"
[network]
base_ms = 1
jitter = { kind = "exponential", mean_ms = 4 }
[[nodes]]
name = "n1"
[[nodes]]
name = "n2"
x_km = 3000
[[nodes]]
name = "n3"
x_km = 1500
y_km = 1200
[[clients]]
name = "c1"
pace = { kind = "closed", think_ms = 5 }
[[clients]]
name = "c2"
x_km = 3000
pace = { kind = "closed", think_ms = 7 }
[[script]]
at_ms = 300
action = "crash"
node = "n3"
[[script]]
at_ms = 420
action = "restart"
node = "n3"
[[script]]
at_ms = 500
action = "cut"
between = ["n1", "n2"]
`;

/** The read at n2 is stale if the write takes long enough to get there. */
const RACE = `
protocol = { name = "primary-backup", acks = 0, reads = "any" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }]
clients = [{ name = "c1", pace = { kind = "silent" } }, { name = "c2", x_km = 2000, pace = { kind = "silent" } }]
script = [{ at_ms = 10, action = "write", client = "c1" }, { at_ms = 40, action = "read", client = "c2" }]
`;
const REPLICATION = '[data-handle^="n1>n2:"]';

const DESK = { viewport: { width: 1280, height: 720 } };
const DARK_PHONE = { viewport: { width: 360, height: 740 }, touch: true, colorScheme: 'dark' };

/** A number that the diagram tells. */
const told = async (page, name) => Number(await page.locator('#spacetime').getAttribute(`data-${name}`));

async function open(view, options) {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(CLUSTER, 2_000)}`, options);
  await waitForApp(page);
  await openTool(page, view);
  await page.locator(view === 'spacetime' ? '#spacetime .sd' : '#operations svg').waitFor();
  return page;
}

/** Waits until an attribute of an element changes from what it was. */
const changes = (page, selector, name, from) => page.waitForFunction(
  ([selector, name, from]) => document.querySelector(selector)?.getAttribute(name) !== from, [selector, name, from],
);

const arrows = async (page) => Number(await page.locator('.sd-view').getAttribute('data-arrows'));
const hashChanges = (page, hash) => changes(page, '[data-run-hash]', 'data-run-hash', hash);
const hashIs = (page, hash) => page.locator(`[data-run-hash="${hash}"]`).waitFor({ state: 'attached' });

async function openRace(route, options) {
  const page = await openPage(site.browser, `${site.url}#/${route}/${linkOf(RACE, 100)}`, options);
  await waitForApp(page);
  if (route === 'lab') await openTool(page, 'spacetime');
  await page.locator(REPLICATION).waitFor();
  await settled(page);
  return page;
}

test('an event is selected, its past and future are shaded and counted, and Enter goes there', async () => {
  const page = await open('spacetime', DESK);
  assert.ok((await arrows(page)) > 5);
  const ground = page.locator('#spacetime');
  await ground.focus();
  await page.keyboard.press('ArrowLeft');
  await changes(page, '#spacetime', 'data-event', null);
  await page.keyboard.press('Home');
  await page.locator('.sd-past').first().waitFor();
  await page.locator('.sd-future').first().waitFor();
  await settled(page);
  const event = await ground.getAttribute('data-event');
  const counts = [await told(page, 'before'), await told(page, 'after'), await told(page, 'concurrent')];
  assert.ok(counts[0] > 0, String(counts));
  const words = await page.locator('.st-causes').textContent();
  assert.ok(words.includes('could have influenced it') && words.includes('concurrent with it'), words);
  // The same place by the mouse.
  const { x, y } = await centre(page.locator('.sd-event.sd-selected'));
  await page.keyboard.press('Escape');
  await changes(page, '#spacetime', 'data-event', event);
  await page.mouse.click(x, y);
  await changes(page, '#spacetime', 'data-before', null);
  const again = [await told(page, 'before'), await told(page, 'after'), await told(page, 'concurrent')];
  assert.equal(again.reduce((a, b) => a + b), counts.reduce((a, b) => a + b), 'every other event is one of the three');
  const { ns } = await run(page);
  await ground.focus();
  await page.keyboard.press('Enter');
  await page.waitForFunction((ns) => BigInt(document.querySelector('[data-run-hash]').dataset.runTimeNs) < BigInt(ns), String(ns));
  assertClean(page);
  await closePage(page);
});

test('the window is dragged, zoomed by wheel and keys, and follows the playhead again while the run plays', async () => {
  const page = await open('spacetime', DESK);
  const ground = page.locator('#spacetime');
  assert.equal(await ground.getAttribute('data-follows'), 'true');
  const window = async () => (await page.locator('#st-summary').textContent()).split(':')[0];
  const before = await window();
  const box = await ground.boundingBox();
  await drag(page, { x: box.x + 200, y: box.y + 30 }, { x: box.x + 380, y: box.y + 30 });
  await changes(page, '#spacetime', 'data-follows', 'true');
  assert.notEqual(await window(), before);
  assert.equal(await ground.getAttribute('data-before'), null, 'a drag selects nothing');
  const drawn = await arrows(page);
  await page.keyboard.down('Control');
  await page.mouse.move(box.x + 300, box.y + 40);
  await page.mouse.wheel(0, 500);
  await page.keyboard.up('Control');
  await page.waitForFunction((drawn) => Number(document.querySelector('.sd-view').dataset.arrows) > drawn, drawn);
  await ground.focus();
  await page.keyboard.press('0');
  await changes(page, '#spacetime', 'data-follows', 'false');
  for (const fault of ['.sd-down', '.sd-tear']) await expect(page.locator(fault)).not.toHaveCount(0);
  await control(page, 'spacetime-kinds').locator('summary').click();
  const count = await page.locator('.st-count').textContent();
  await control(page, 'lane-c2').uncheck();
  await expect(page.locator('.st-count')).not.toHaveText(count);
  await expect(page.locator('.sd text.sd-client')).toHaveCount(1);
  assert.ok((await page.locator('.spacetime ol li').count()) > 5, 'some events in words');
  const paused = await page.locator('.st-count').textContent();
  await play(page, true);
  await expect(page.locator('.st-count')).not.toHaveText(paused);
  await play(page, false);
  assertClean(page);
  await closePage(page);
});

test('the wheel scrolls lanes that do not fit, the time axis stays in view, and a name selects its own lane', async () => {
  const nodes = Array.from({ length: 12 }, (_, n) => `{ name = "n${n + 1}", x_km = ${n * 200} }`);
  const scenario = `protocol = { name = "raft" }\nnodes = [${nodes.join(', ')}]`;
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(scenario, 500)}`, DESK);
  await waitForApp(page);
  await openTool(page, 'spacetime');
  const [ruler, sheet] = [page.locator('.sd-ruler'), page.locator('.sd-sheet')];
  const bottom = async (part) => part.evaluate((element) => element.getBoundingClientRect().bottom);
  assert.ok(Math.abs((await bottom(ruler)) - (await bottom(sheet))) < 2);
  await sheet.hover();
  await page.mouse.wheel(0, 1000);
  await page.waitForFunction((one) => one.scrollTop + one.clientHeight >= one.scrollHeight - 1, await sheet.elementHandle());
  assert.equal(await page.locator('#spacetime').getAttribute('data-follows'), 'true');
  const { x, y } = await centre(page.locator('.sd text.sd-node', { hasText: 'n12' }));
  await page.mouse.click(x, y);
  await page.locator('[data-node="n12"][aria-pressed="true"]').waitFor({ state: 'attached' });
  assertClean(page);
  await closePage(page);
});

test('following an operation leaves its few messages, and saves them as a slide', async () => {
  const page = await open('spacetime', DESK);
  const entry = await control(page, 'spacetime-follow').locator('option[value^="operation-1-"]').first().getAttribute('value');
  await control(page, 'spacetime-follow').selectOption(entry);
  await changes(page, '#spacetime', 'data-follows', 'true');
  assert.match(await page.locator('.st-count').textContent(), /^\d of [\d,]{3,} messages$/);
  assert.deepEqual(await page.locator('.sd text.sd-client').allTextContents(), ['c1']);
  await control(page, 'spacetime-kinds').locator('summary').click();
  await control(page, 'spacetime-timestamps').selectOption('vector');
  await page.locator('.sd-stamp', { hasText: '[1,0,0,0]' }).waitFor();
  await control(page, 'spacetime-kinds').locator('summary').click();
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, 'spacetime-svg').click()]);
  const file = await readFile(await download.path(), 'utf8');
  assert.ok(file.includes('viewBox="0 0 960.0 540.0"') && file.includes('client c1') && !file.includes('data-handle'), file.slice(0, 300));
  assertClean(page);
  await closePage(page);
});

test('dragging an arrowhead makes a read stale and is undone in one step, and the keyboard delays, drops and restores the message', async () => {
  const page = await openRace('lab', DESK);
  const { hash } = await run(page);
  const from = await centre(page.locator(REPLICATION));
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 300, from.y, { steps: 6 });
  await page.locator('.sd-strip.sd-bad').waitFor();
  assert.equal(await page.locator('.sd-strip.sd-good').count(), 1);
  await page.mouse.up();
  await page.locator('option[value="witness"]').waitFor({ state: 'attached' });
  await control(page, 'undo').click();
  await hashIs(page, hash);
  assert.ok(await control(page, 'undo').isDisabled());

  await settled(page);
  await page.locator(REPLICATION).focus();
  await page.keyboard.press('ArrowRight');
  await hashChanges(page, hash);
  await control(page, 'message-drop').press('Enter');
  await page.locator('.sd-cross').first().waitFor();
  await control(page, 'message-restore').press('Enter');
  await hashIs(page, hash);
  await assertGood(page, '#panel');
  assertClean(page);
  await closePage(page);
});

test('a crash, an operation and the ends of a partition are dragged, and each changes the run', async () => {
  const script = `keys = 3
protocol = { name = "two-phase-commit" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 1500 }, { name = "n3", y_km = 2400 }]
clients = [{ name = "c1", x_km = -900, pace = { kind = "silent" } }]
script = [
  { at_ms = 20, action = "pair", client = "c1", first = 2, second = 3 },
  { at_ms = 70, action = "crash", node = "n1" },
  { at_ms = 85, action = "cut", between = ["n2", "n3"] },
  { at_ms = 110, action = "heal-all" },
]`;
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(script, 140)}`, DESK);
  await waitForApp(page);
  await openTool(page, 'spacetime');
  const handles = page.locator('[data-handle^="step"]');
  await handles.nth(3).waitFor();
  for (const name of await handles.evaluateAll((all) => all.map((handle) => handle.getAttribute('aria-label')))) {
    const handle = page.getByRole('slider', { name, exact: true });
    const [{ hash }, from] = [await run(page), await centre(handle)];
    await drag(page, from, { x: from.x - 40, y: from.y });
    await hashChanges(page, hash);
    await settled(page);
    assert.ok(Math.abs((await centre(handle)).x - (from.x - 40)) < 2, name);
  }
  assertClean(page);
  await closePage(page);
});

test('an embedded diagram takes the place of the map, and a finger edits it', async () => {
  const page = await openRace('embed/diagram', DARK_PHONE);
  assert.ok(await page.locator('.sd-vertical').isVisible() && !(await page.locator('#stage').isVisible()));
  const [{ hash }, from] = [await run(page), await centre(page.locator(REPLICATION))];
  await touchDrag(page, from, { x: from.x, y: from.y + 90 });
  await hashChanges(page, hash);
  await assertGood(page, 'main');
  assertClean(page);
  await closePage(page);
});

test('the diagram is a projector view', async () => {
  const page = await openPage(site.browser, `${site.url}#/present/${linkOf(RACE, 100)}~Race~~2~diagram`, DESK);
  await page.locator(`.wall-diagrams ${REPLICATION}`).waitFor();
  assert.ok(!(await page.locator('#stage').isVisible()));
  await assertGood(page, 'main');
  assertClean(page);
  await closePage(page);
});

test('an operation explains itself, and what is selected is one thing in both views', async () => {
  const page = await open('operations', DESK);
  await control(page, 'window-all').click();
  await page.locator('.op-one.witness').first().waitFor();
  await page.locator('.op-one.witness.read').last().click({ force: true });
  const card = page.locator('.op-card');
  await card.waitFor();
  assert.match(await card.textContent(), /is stale|violated/);
  assert.equal(await page.locator('.op-one.selected').count(), 1);
  await assertGood(page, '#panel');
  await page.locator('#operations').focus();
  const op = await card.getAttribute('data-op');
  await page.keyboard.press('ArrowLeft');
  await changes(page, '.op-card', 'data-op', op);
  await openTool(page, 'spacetime');
  await page.locator('.st-selected').waitFor();
  assert.match(await page.locator('.st-words').textContent(), /led from the request to its response/);
  assertClean(page);
  await closePage(page);
});

test('on a phone in the dark, by finger', async () => {
  const page = await open('spacetime', DARK_PHONE);
  const ground = page.locator('#spacetime');
  await ground.scrollIntoViewIfNeeded();
  await page.evaluate(() => document.querySelector('#panel').scrollIntoView());
  const box = await ground.boundingBox();
  await touchDrag(page, { x: box.x + 20, y: box.y + 80 }, { x: box.x + 24, y: box.y + 200 });
  await changes(page, '#spacetime', 'data-follows', 'true');
  // No taps: soon after a drag the browser may take one for the second of a double tap.
  await control(page, 'window-follow').click();
  await changes(page, '#spacetime', 'data-follows', 'false');
  await openTool(page, 'operations');
  await page.locator('.op-one').last().click({ force: true });
  await page.locator('.op-card').waitFor();
  await assertGood(page, '#panel');
  assertClean(page);
  await closePage(page);
});
