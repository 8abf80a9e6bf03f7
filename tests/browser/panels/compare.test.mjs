// Two runs in lockstep, as a reader meets them: one button puts a second run beside the first, what is done on either stage
// happens on both, one table says what it cost, and the comparison is a link.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, openSettings, openTool, playUntil, run } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

const EXAMPLE = 'example/every-copy';
const DESK = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 360, height: 740 }, touch: true, colorScheme: 'dark' };

async function openRoute(route, options = {}) {
  const page = await openPage(site.browser, `${site.url}#/${route}`, options);
  await waitForApp(page);
  await page.waitForSelector('[data-run-hash]');
  return page;
}

/** Both runs as their stages tell them. */
async function both(page) {
  await page.waitForFunction(() => ['stage', 'b-stage'].every((id) => document.getElementById(id).dataset.replaying === 'false'));
  return page.evaluate(() => ['stage', 'b-stage'].map((id) => {
    const { runHash, runTimeNs } = document.getElementById(id).dataset;
    return { hash: runHash, ns: runTimeNs };
  }));
}

test('a gesture on the one stage happens on the other, and one undo takes back both', async () => {
  const page = await openRoute(EXAMPLE, DESK);
  await openTool(page, 'compare');
  await page.waitForSelector('#b-stage [data-link="n1-n2"]');
  const cuts = () => page.locator('[data-link="n1-n2"]').evaluateAll((links) => links.map((link) => link.ariaPressed));
  await page.locator('#b-stage [data-link="n1-n2"]').focus();
  await page.keyboard.press('Enter');
  await page.waitForSelector('#stage [data-link="n1-n2"][aria-pressed="true"]');
  assert.deepEqual(await cuts(), ['true', 'true']);
  const places = () => page.locator('[data-node="n3"]').evaluateAll(
    (nodes) => nodes.map((node) => node.closest('.site').getAttribute('transform')));
  const before = await places();
  // By mouse on the second stage.
  const from = await centre(page.locator('#b-stage [data-node="n3"]'));
  await drag(page, from, { x: from.x + 30, y: from.y - 30 });
  await page.waitForFunction(
    (old) => document.querySelector('#stage [data-node="n3"]').closest('.site').getAttribute('transform') !== old, before[0]);
  const [a, b] = await both(page);
  assert.deepEqual(a, b, 'the same gestures, and so the same run');
  await control(page, 'undo').click();
  await page.waitForFunction(
    (old) => document.querySelector('#stage [data-node="n3"]').closest('.site').getAttribute('transform') === old, before[0]);
  await control(page, 'undo').click();
  await page.waitForSelector('#b-stage [data-link="n1-n2"][aria-pressed="false"]');
  assert.deepEqual(await cuts(), ['false', 'false']);
  // A menu of the second stage, by keyboard.
  await page.locator('#b-stage [data-node="n2"]').focus();
  await page.keyboard.press('m');
  await page.locator('#b-stage .menu [data-action="crash"]').click();
  await page.waitForSelector('#stage .node.down [data-node="n2"]');
  await page.waitForSelector('#b-stage .node.down [data-node="n2"]');
  assertClean(page);
  await closePage(page);
});

test('a copy is the same run until one parameter differs, and an ended comparison is there again by Back and after a reload', async () => {
  const page = await openRoute(EXAMPLE, DESK);
  await openTool(page, 'compare');
  await page.waitForSelector('#b-stage');
  await page.waitForSelector('.compare-bar[data-same="true"]');
  assert.equal(await page.locator('[data-differs]').getAttribute('data-differs'), '0');
  await control(page, 'compare-with-0').click();
  await playUntil(page, 300);
  await page.waitForSelector('.compare-bar[data-same="false"]');
  const expected = await both(page);
  assert.equal(expected[0].ns, expected[1].ns);
  assert.notEqual(expected[0].hash, expected[1].hash);
  assert.equal(await page.locator('[data-differs]').getAttribute('data-differs'), '1');
  const { a, b, difference, trend } = await page.locator('[data-compare="write.p50_ms"]').first().evaluate(({ dataset }) => ({ ...dataset }));
  assert.ok(Math.abs(Number(b) - Number(a) - Number(difference)) < 1e-9 && Number(difference) !== 0, `${a}, ${b} and ${difference}`);
  assert.equal(trend, Number(difference) > 0 ? 'worse' : 'better');
  const titles = await page.locator('.stage-title').allTextContents();
  assert.ok(titles[0].startsWith('A: ') && titles[1].startsWith('B: ') && titles[0].slice(1) !== titles[1].slice(1));
  await assertGood(page);

  await page.waitForURL((url) => url.hash.startsWith('#/compare/'));
  await control(page, 'keep-b').click();
  await page.waitForSelector('#b-stage', { state: 'detached' });
  assert.equal((await run(page)).hash, expected[1].hash);
  await page.goBack();
  await page.waitForSelector('#b-stage');
  assert.deepEqual(await both(page), expected);
  await page.reload();
  await page.waitForSelector('#b-stage');
  assert.deepEqual(await both(page), expected);
  await control(page, 'undo').click();
  await page.waitForSelector('.compare-bar[data-same="true"]');
  assertClean(page);
  await closePage(page);
});

test('controls change the chosen side, and a comparison is a link that is verified', async () => {
  const page = await openRoute(EXAMPLE, DESK);
  await openTool(page, 'compare');
  await page.waitForSelector('#b-stage');
  await openSettings(page);
  const base = async () => control(page, 'base_ms').inputValue();
  const old = await base();
  await control(page, 'base_ms').fill('9');
  await control(page, 'base_ms').press('Tab');
  assert.equal(await base(), '9');
  await control(page, 'side-a').click();
  await page.waitForFunction((was) => document.querySelector('input[data-control="base_ms"]').value === was, old);
  await control(page, 'side-both').click();
  await playUntil(page, 40);
  const expected = await both(page);
  assert.notEqual(expected[0].hash, expected[1].hash);
  await control(page, 'share').click();
  const address = await page.locator('[data-control="link"]').inputValue();
  assert.match(address, /#\/compare\/[^/]+\/[^/]+$/);
  assertClean(page);
  await closePage(page);

  const other = await openRoute(address.replace(/^.*#\//, ''), DESK);
  assert.deepEqual(await both(other), expected);
  assert.equal(await other.locator('[data-notice]').count(), 0, 'matching hashes need no notice');
  assertClean(other);
  await closePage(other);
});

test('on a phone the stages stand one above the other, and a finger reaches both', async () => {
  const page = await openRoute(EXAMPLE, PHONE);
  await openTool(page, 'compare');
  await page.waitForSelector('#b-stage');
  await control(page, 'compare-with-0').click();
  await playUntil(page, 60);
  const [a, b] = await Promise.all(['#stage', '#b-stage'].map((id) => page.locator(id).boundingBox()));
  assert.ok(b.y >= a.y + a.height && b.width > 300, 'one above the other, each as wide as the phone');
  // No message travels between the backups, so a finger there means the link. The time bar stays at the thumb, so the stage is brought to the top.
  await page.locator('#b-stage').evaluate((stage) => stage.scrollIntoView({ block: 'start' }));
  const link = await page.locator('#b-stage [data-link="n2-n3"] .reach').evaluate((line) => {
    const ground = document.querySelector('#b-stage').getBoundingClientRect();
    const at = (name) => Number(line.getAttribute(name));
    return { x: ground.x + (at('x1') + at('x2')) / 2, y: ground.y + (at('y1') + at('y2')) / 2 };
  });
  await page.touchscreen.tap(link.x, link.y);
  await page.waitForSelector('#stage [data-link="n2-n3"][aria-pressed="true"]');
  await page.waitForSelector('#b-stage [data-link="n2-n3"][aria-pressed="true"]');
  const small = await page.locator('.compare-bar button, .compare-presets button').evaluateAll(
    (buttons) => buttons.map((button) => button.getBoundingClientRect()).filter((box) => box.height < 43.5 || box.width < 43.5).length);
  assert.equal(small, 0, 'a finger can press every button');
  await page.evaluate(() => scrollTo(0, 0));
  await assertGood(page);
  assertClean(page);
  await closePage(page);
});
