// The lab's layout: the sentence, the map and three meters, with the tools in tabs under the map.

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, openPage, overlappingTexts, useSite, waitForApp } from '../support/harness.mjs';
import { PANELS, centre, control, drag, linkOf, openPresent, openTool, play, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

async function open(options = {}) {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, ...options });
  await waitForApp(page);
  await play(page, true);
  await latency(page).waitFor();
  return page;
}

const latency = (page) => page.locator('[data-latency="writes"] .meter-now [data-value]');

test('a first visitor meets the sentence, the map, three meters, five tabs, and at most nineteen other controls', async () => {
  const page = await open();
  assert.equal(await page.locator('.headline .choose').count(), 4);
  assert.equal(await page.locator('[data-meter]').count(), 3);
  assert.deepEqual(await page.locator('.tabs button').allInnerTexts(), ['State', 'Timeline', 'Results', 'Compare', 'Settings']);
  assert.equal(await page.locator('[data-violated]').count(), 0);
  const pressed = await page.locator('#app').locator('a[href], button:not(.tabs *), select, input, summary, [tabindex="0"]').evaluateAll((elements) =>
    elements.filter((element) => element.checkVisibility()).map((element) => element.dataset.control ?? element.id));
  assert.ok(pressed.length <= 19, `${pressed.length} things: ${pressed.join(', ')}`);
  await play(page, false);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(await overlappingTexts(page), []);
  assertClean(page);
  await closePage(page);
});

const box = (page, part) => page.locator(part).first().boundingBox();
const overlap = (a, b) =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 1 && Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 1;

test('every panel opens between the map and its tab, covers nothing, and scales with the screen', async () => {
  const sizes = [];
  const page = await open();
  await play(page, false);
  for (const [width, height] of [[1280, 720], [1920, 1080]]) {
    await page.setViewportSize({ width, height });
    await settled(page);
    const meters = await box(page, '.meter-list');
    // The table of all modes opens beside the map instead, which all-modes.test.mjs checks.
    for (const name of sample('panels', PANELS.filter((one) => one !== 'modes'), (one) => ['inside', 'spacetime', 'setup'].includes(one))) {
      await openTool(page, name);
      const [map, panel, tabs] = [await box(page, '#stage'), await box(page, '#panel'), await box(page, '.tabs')];
      assert.ok(map.height > height / 5 && map.y + map.height <= panel.y, `${name}: ${JSON.stringify([map, panel])}`);
      assert.ok(panel.y + panel.height <= tabs.y + 1 && tabs.y + tabs.height <= height + 1, name);
      assert.ok(!overlap(panel, meters), name);
      // A comparison has the meters of both runs instead of the list.
      if (await page.locator('main.comparing').count() === 0) assert.deepEqual(await box(page, '.meter-list'), meters, name);
      assert.match(await page.locator('.panel-head > p').textContent(), /^[A-Z].{15,}\.$/, name);
    }
    assert.ok(await page.locator('.tabs').evaluate((tabs) => tabs.scrollWidth <= tabs.clientWidth), 'every tab is in view');
    sizes.push(await page.locator('[data-view] label').first().evaluate((label) => parseFloat(getComputedStyle(label).fontSize)));
    await control(page, 'open-setup').click();
    await page.waitForSelector('#panel', { state: 'detached' });
  }
  assert.ok(Math.abs(sizes[1] / sizes[0] - 1.5) < 0.01, String(sizes));
  assertClean(page);
  await closePage(page);
});

test('a reload keeps a panel’s dragged height and all controls, the controls can be hidden again, and the panel can replace the map', async () => {
  const page = await open({ viewport: { width: 1280, height: 720 } });
  await play(page, false);
  await openTool(page, 'events');
  const [before, edge] = [await box(page, '#panel'), await centre(control(page, 'panel-height'))];
  await drag(page, edge, { x: edge.x, y: edge.y - 80 });
  await settled(page);
  const taller = await box(page, '#panel');
  assert.ok(Math.abs(taller.height - before.height - 80) < 10, JSON.stringify([before, taller]));
  await control(page, 'tools').click();
  for (const name of ['step', 'speed', 'closer']) await control(page, name).waitFor();
  await page.reload();
  await waitForApp(page);
  await control(page, 'step').waitFor();
  await control(page, 'tools').click();
  await control(page, 'step').waitFor({ state: 'detached' });
  await openTool(page, 'events');
  assert.equal((await box(page, '#panel')).height, taller.height);
  for (let step = 0; step < 3; step++) await control(page, 'panel-height').press('ArrowUp');
  await page.locator('#stage').waitFor({ state: 'hidden' });
  assert.ok((await box(page, '#panel')).height > 500 && await page.locator('.meter-list').isVisible());
  await control(page, 'panel-enlarge').click();
  await page.locator('[data-node]').first().waitFor();
  assertClean(page);
  await closePage(page);
});

test('a notice covers neither the map nor the headline', async () => {
  for (const [width, height] of sample('screens with a notice', [[1280, 720], [844, 390], [390, 844]])) {
    const page = await open({ viewport: { width, height } });
    await play(page, false);
    await page.evaluate(() => { location.hash = '#/lab/1.nonsense'; });
    const notice = await box(page, '[data-notice]');
    assert.ok(notice.y >= 0 && notice.y + notice.height <= height, `in view at ${width}: ${JSON.stringify(notice)}`);
    for (const part of ['#stage', '#status', '.headline']) assert.ok(!overlap(notice, await box(page, part)), `${part} at ${width}`);
    await closePage(page);
  }
});

const STALE_READS = `
keys = 1
protocol = { name = "primary-backup", acks = 0, reads = "any" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 3000 }]
clients = [{ name = "c1", home = "n1", mix = { write = 1 }, pace = { kind = "closed", think_ms = 9 } },
  { name = "c2", home = "n2", x_km = 3000, mix = { read = 1 }, pace = { kind = "closed", think_ms = 7 } }]`;

test('the Results tab counts the violated guarantees', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(STALE_READS, 100)}`);
  await page.waitForSelector('[data-run-time-ns="100000000"][data-replaying="false"]');
  await settled(page);
  const count = Number(await page.locator('[data-violated]').getAttribute('data-violated'));
  await openTool(page, 'clients');
  assert.equal(await page.locator('[data-verdict][data-state="broken"]').count(), count);
  await closePage(page);
});

test('a class that has guessed is shown the same meters', async () => {
  const page = await open();
  await openPresent(page);
  await page.locator('.present-panel').getByText('Present this run').click();
  await page.locator('.present-bar').waitFor();
  assert.equal(await latency(page).isVisible(), false);
  await page.keyboard.press('PageDown');
  await latency(page).waitFor();
  assertClean(page);
  await closePage(page);
});

for (const [name, width, height, touch] of sample('unusual screens', [
  ['a phone on its side', 844, 390, true], ['a laptop at 200 %', 640, 360, false], ['a board of 4K', 3840, 2160, false],
])) {
  test(`${name} shows the whole stage and the bar, and nothing covers anything`, async () => {
    const page = await open({ viewport: { width, height }, touch });
    await play(page, false);
    for (const part of ['[data-node]', '[data-client]', '[data-control="play"]', '[data-control="time"]']) {
      for (const box of await page.locator(part).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()))) {
        assert.ok(box.left >= 0 && box.top >= 0 && box.right <= width && box.bottom <= height, `${part}: ${JSON.stringify(box)}`);
      }
    }
    assert.deepEqual(await overlappingTexts(page), []);
    await closePage(page);
  });
}

test('a phone and a page enlarged four times scroll one way only', async () => {
  const page = await open({ viewport: { width: 390, height: 844 }, touch: true });
  await play(page, false);
  for (const viewport of [{ width: 390, height: 844 }, { width: 320, height: 180 }]) {
    await page.setViewportSize(viewport);
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    await openTool(page, 'setup');
    assert.deepEqual(await overlappingTexts(page), []);
    await control(page, 'open-setup').press('Enter');
    await page.waitForSelector('#panel', { state: 'detached' });
  }
  await closePage(page);
});
