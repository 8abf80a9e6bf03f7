// What fingers, wheels and keys do on the lab's page, and what they leave alone: by the browser's own events, on phones, on a
// projector and in a frame of another page, and with keyboards that are not American.

import assert from 'node:assert/strict';
import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import {
  centre, control, fullMenuOf, linkOf, openLab, openPresent, openSettings, openTool, play, playUntil, run, settled, touchDrag,
} from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

const PHONE = { viewport: { width: 360, height: 740 }, touch: true };
const SCENARIO = `
version = 1
title = "Two of three"
seed = 5
keys = 2
[protocol]
name = "quorum"
[[nodes]]
name = "n1"
[[nodes]]
name = "n2"
x_km = 900
[[nodes]]
name = "n3"
x_km = 400
y_km = 700
[[clients]]
name = "c1"
x_km = -300
pace = { kind = "closed", think_ms = 5 }
`;

/** Moves fingers on the page: each call says which come, move or leave, by number; without any, all leave. */
async function fingers(page) {
  const session = await page.context().newCDPSession(page);
  return (type, ...points) => session.send('Input.dispatchTouchEvent', { type, touchPoints: points });
}

/** Presses a key of any keyboard: what it writes, where it lies, and what is held. */
async function press(page, key, code, { alt = 0, ctrl = 0, shift = 0 } = {}) {
  const session = await page.context().newCDPSession(page);
  const modifiers = alt + 2 * ctrl + 8 * shift;
  await session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, code, modifiers });
  await session.send('Input.dispatchKeyEvent', { type: 'keyUp', key, code, modifiers });
  await settled(page);
}

/** How far the page is scrolled. */
const scrolled = (page) => page.evaluate(() => scrollY);

/** All sliders and the numbers beside them. */
const fields = (page) => page.locator('input[type="range"], input[type="number"]').evaluateAll((all) => all.map((one) => one.value));

test('a finger that scrolls leaves every slider and the time as they were', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, PHONE);
  await playUntil(page, 80);
  await openSettings(page);
  const [before, values] = [await run(page), await fields(page)];
  const sliders = await page.locator('input[type="range"]:visible').all();
  assert.ok(sliders.length > 10);
  for (const [place, slider] of sample('sliders under a scrolling finger', [...sliders.entries()], ([place]) => place % 7 === 0)) {
    await slider.evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));
    const [box, top] = [await slider.boundingBox(), await scrolled(page)];
    const far = top > 200 ? 90 : -90;
    const from = { x: box.x + box.width * (place % 2 ? 0.2 : 0.6), y: box.y + box.height / 2 };
    await touchDrag(page, from, { x: from.x + 9, y: from.y + far }, { steps: 4 });
    assert.notEqual(await scrolled(page), top, 'the page is scrolled');
  }
  await settled(page);
  assert.deepEqual(await fields(page), values);
  assert.deepEqual(await run(page), before);
  assert.ok(await control(page, 'undo').isDisabled(), 'nothing was done');

  // A finger along a slider moves it, and so does a press.
  await control(page, 'time').scrollIntoViewIfNeeded();
  const time = await control(page, 'time').boundingBox();
  const at = (share) => ({ x: time.x + time.width * share, y: time.y + time.height / 2 });
  const share = async () => Number((await run(page)).ns) / 1e6 / Number(await control(page, 'time').getAttribute('max'));
  await touchDrag(page, at(0.9), at(0.5));
  await settled(page);
  assert.ok(Math.abs(await share() - 0.5) < 0.05, `${await share()}`);
  await page.touchscreen.tap(at(0.25).x, at(0.25).y);
  await settled(page);
  assert.ok(Math.abs(await share() - 0.25) < 0.05, `${await share()}`);
  const slider = page.locator('.control:has([data-control="base_ms"]) input[type="range"]');
  await slider.scrollIntoViewIfNeeded();
  const [{ x, y }, old] = [await centre(slider), await control(page, 'base_ms').inputValue()];
  await page.touchscreen.tap(x, y);
  await page.waitForFunction((old) => document.querySelector('input[data-control="base_ms"]').value !== old, old);
  assertClean(page);
  await closePage(page);
});

test('a finger along the shards drags a border between them, and one across scrolls', async () => {
  const split = SCENARIO.replace('keys = 2', 'keys = 100').replace('[protocol]', '[partitioning]\nscheme = "range"\n[protocol]');
  const page = await openLab(site.browser, site.url, split, PHONE);
  await openTool(page, 'metrics');
  const border = page.locator('[data-split]').first();
  await border.evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const top = await scrolled(page);
  const on = async () => {
    const box = await border.boundingBox();
    return { x: box.x + box.width / 2, y: box.y + 20 };
  };
  const from = await on();
  await touchDrag(page, from, { x: from.x + 9, y: from.y - 90 });
  await settled(page);
  assert.notEqual(await scrolled(page), top);
  assert.ok(await control(page, 'undo').isDisabled(), 'nothing was done');
  const again = await on();
  await touchDrag(page, again, { x: again.x + 40, y: again.y + 9 });
  await page.waitForSelector('[data-control="undo"]:enabled');
  assertClean(page);
  await closePage(page);
});

test('the wheel over a field scrolls the page and turns no number', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, { viewport: { width: 600, height: 700 } });
  await openSettings(page);
  for (const name of ['base_ms', 'loss', 'nodes', 'seed']) {
    const field = control(page, name);
    await field.focus();
    await field.evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));
    const [value, top, { x, y }] = [await field.inputValue(), await scrolled(page), await centre(field)];
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, -120);
    await page.waitForFunction((top) => scrollY !== top, top);
    assert.equal(await field.inputValue(), value, name);
  }
  assertClean(page);
  await closePage(page);
});

test('a shortcut cancels the browser’s default action even if its command has to wait', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO);
  // Nothing else runs during this script, as during a slow render.
  const cancelled = await page.evaluate(() => [{ key: 'z', ctrlKey: true }, { key: ' ' }, { key: 'Tab' }].map(
    (key) => !document.body.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true })),
  ));
  assert.deepEqual(cancelled, [true, true, false]);
  assertClean(page);
  await closePage(page);
});

/** Waits until a playing run has drawn its panels again. They are drawn at most five times a second, so at least every 20 frames. */
const redrawn = (page) => page.evaluate(async () => {
  for (let frames = 0; frames < 20; frames += 1) await new Promise(requestAnimationFrame);
});

test('what is being typed stays while the run plays', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, { viewport: { width: 1280, height: 800 } });
  await page.keyboard.press('f');
  await fullMenuOf(page, 'n1');
  await play(page, true);
  const fields = [[page.locator('.menu [data-place="x"]'), '-9'], [page.locator('[data-branch="1"] input'), 'ab'], [control(page, 'base_ms'), '7']];
  for (const [field, text] of fields) {
    if (text === '7') await openSettings(page);
    await field.focus();
    await page.keyboard.press('ControlOrMeta+a');
    for (const key of text) {
      await page.keyboard.type(key);
      await redrawn(page);
    }
    assert.equal(await field.inputValue(), text, 'as it was typed');
    await page.keyboard.press('Enter');
    await redrawn(page);
    assert.equal(await field.inputValue(), text, 'as it is now');
    // The open menu may cover the tabs.
    if (text === '-9') await page.locator('.menu [aria-label="Close"]').click();
  }
  assertClean(page);
  await closePage(page);
});

test('a finger cuts links by a tap or sideways; up and down it scrolls, and changes nothing', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, PHONE);
  await openSettings(page);
  await page.evaluate(() => scrollTo(0, 0));
  const top = await scrolled(page);
  const [a, b] = [await centre(page.locator('[data-node="n1"]')), await centre(page.locator('[data-node="n2"]'))];
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  // What is being typed ends where the finger goes on, as it does with a mouse.
  await control(page, 'base_ms').evaluate((one) => { one.focus({ preventScroll: true }); });
  await page.touchscreen.tap(middle.x, middle.y);
  await page.waitForSelector('.link.cut', { state: 'attached' });
  assert.equal(await page.evaluate(() => document.activeElement.tagName), 'BODY');
  assert.equal(await scrolled(page), top);
  await page.touchscreen.tap(middle.x, middle.y);
  await page.waitForSelector('.link.cut', { state: 'detached' });
  // It begins on the link, and crosses another.
  await touchDrag(page, middle, { x: middle.x, y: middle.y - 160 });
  await page.waitForFunction((top) => scrollY > top, top);
  await settled(page);
  assert.equal(await page.locator('.link.cut').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('the “…” beside a node opens its menu by a tap, which presses nothing in it', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, PHONE);
  for (const name of ['n1', 'n2', 'n3', 'c1']) {
    const site = await centre(page.locator(`[data-node="${name}"], [data-client="${name}"]`));
    await page.touchscreen.tap(site.x, site.y);
    const more = await centre(page.locator(`[data-menu="${name}"]`));
    await page.touchscreen.tap(more.x, more.y);
    await page.waitForSelector('.menu');
    await settled(page);
    assert.match(await page.locator('.menu').getAttribute('aria-label'), new RegExp(name));
    await page.locator('.menu [aria-label="Close"]').tap();
    await page.waitForSelector('.menu', { state: 'detached' });
  }
  assert.ok(await control(page, 'undo').isDisabled(), 'nothing was done');
  assertClean(page);
  await closePage(page);
});

test('while one holds a node, another presses pause', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, PHONE);
  await play(page, true);
  const node = page.locator('[data-node="n3"]');
  const from = await centre(node);
  const touch = await fingers(page);
  const held = { x: from.x + 30, y: from.y + 20, id: 1 };
  await touch('touchStart', { ...from, id: 1 });
  await touch('touchMove', held);
  await page.getByText('Action: moved n3').first().waitFor();
  await settled(page);
  const pause = await centre(control(page, 'play'));
  for (const playing of [false, true, false]) {
    await touch('touchStart', { ...pause, id: 2 });
    await touch('touchEnd', { ...pause, id: 2 });
    await page.waitForSelector(`[data-playing="${playing}"]`);
  }
  const further = { x: from.x + 60, y: from.y - 30, id: 1 };
  await touch('touchMove', further);
  await touch('touchEnd');
  await settled(page);
  const to = await centre(node);
  assert.ok(Math.hypot(to.x - further.x, to.y - further.y) < 4, 'the node is where the first finger left it');
  assert.equal((await run(page)).playing, false);

  // And the other way round: the first finger may rest on something else.
  await touch('touchStart', { x: pause.x + 90, y: pause.y, id: 3 });
  await touch('touchStart', { ...to, id: 4 });
  await touch('touchMove', { ...from, id: 4 });
  await touch('touchEnd');
  await settled(page);
  const back = await centre(node);
  assert.ok(Math.hypot(back.x - from.x, back.y - from.y) < 4, 'the node is back');
  assertClean(page);
  await closePage(page);
});

test('shortcuts are found by what a key writes or where it lies', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO);
  await playUntil(page, 50);
  await page.evaluate(() => document.activeElement.blur());
  const speed = async () => Number(await control(page, 'speed').inputValue());
  const first = await speed();
  for (const [by, key, code, held] of /** @type {[number, string, string, object?][]} */ ([
    [-1, '[', 'BracketLeft'], // American
    [-1, '[', 'Digit8', { alt: 1, ctrl: 1 }], // German, AltGr
    [1, ']', 'Digit9', { alt: 1, ctrl: 1 }],
    [1, ']', 'Minus', { alt: 1, shift: 1 }], // French on a Mac, Option
    [-1, 'х', 'BracketLeft'], // Russian
    [1, 'ъ', 'BracketRight'],
  ])) {
    const before = await speed();
    await press(page, key, code, held);
    await page.waitForFunction((speed) => Number(document.querySelector('input#speed').value) === speed, before + by);
  }
  assert.equal(await speed(), first);

  const cuts = (count) => page.waitForFunction((count) => document.querySelectorAll('.link.cut').length === count, count);
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await cuts(1);
  for (const [undo, redo] of [
    [['я', 'KeyZ', { ctrl: 1 }], ['Я', 'KeyZ', { ctrl: 1, shift: 1 }]], // Russian
    [['Z', 'KeyZ', { ctrl: 1 }], ['Y', 'KeyY', { ctrl: 1 }]], // with CapsLock
    [['z', 'KeyY', { ctrl: 1 }], ['y', 'KeyZ', { ctrl: 1 }]], // German
  ]) {
    await press(page, ...undo);
    await cuts(0);
    await press(page, ...redo);
    await cuts(1);
  }
  // With CapsLock, and in a view that has keys of its own.
  await press(page, 'I', 'KeyI');
  await page.waitForSelector('[data-view="inside"]');
  await press(page, 'с', 'KeyC');
  await page.waitForSelector('[data-view="clients"]');
  // Alt with a letter is the browser's.
  await press(page, 'i', 'KeyI', { alt: 1 });
  assert.equal(await page.locator('[data-view]').getAttribute('data-view'), 'clients');
  assertClean(page);
  await closePage(page);
});

/** Opens the scenario in each way that a stage is shown, and stands still. */
const SHOWN = {
  'in the lab': (options) => openLab(site.browser, site.url, SCENARIO, options),
  'on a projector': async (options) => {
    const page = await openLab(site.browser, site.url, SCENARIO, options);
    await openPresent(page);
    await control(page, 'present-run').click();
    await page.waitForSelector('.present-bar');
    return page;
  },
  'in a frame of another page': async (options) => {
    const page = await openPage(site.browser, `${site.url}#/embed/${linkOf(SCENARIO)}`, { ...options, viewport: { width: 380, height: 260 } });
    await waitForApp(page);
    return page;
  },
};

for (const [where, open] of sample('places to zoom in', Object.entries(SHOWN), ([where]) => where === 'on a projector')) {
  test(`what is under the pointer or between two fingers stays there when one looks closer, ${where}`, async () => {
    for (const touches of [false, true]) {
      const page = await open({ viewport: { width: 1280, height: 800 }, touch: touches });
      await settled(page);
      const place = async (name) => centre(page.locator(`[data-node="${name}"] .body`));
      for (const name of ['n2', 'n1']) {
        const [at, other] = [await place(name), await place('n3')];
        if (touches) {
          const touch = await fingers(page);
          const around = (half) => [{ x: at.x - half, y: at.y, id: 1 }, { x: at.x + half, y: at.y, id: 2 }];
          await touch('touchStart', around(20)[0]);
          await touch('touchStart', ...around(20));
          for (const half of [22, 25, 28, 30]) await touch('touchMove', ...around(half));
          await touch('touchEnd');
        } else {
          await page.mouse.move(at.x, at.y);
          await page.keyboard.down('Control');
          for (let notch = 0; notch < 2; notch++) await page.mouse.wheel(0, -100);
          await page.keyboard.up('Control');
        }
        await settled(page);
        const [now, then] = [await place(name), await place('n3')];
        const grown = Math.hypot(now.x - then.x, now.y - then.y) / Math.hypot(at.x - other.x, at.y - other.y);
        assert.ok(grown > 1.4 && grown < 1.7, `${name} looks closer: ${grown}`);
        assert.ok(Math.hypot(now.x - at.x, now.y - at.y) < 1.5, `${name} stays: ${JSON.stringify([at, now])}`);
        await control(page, 'fit').click();
        await settled(page);
      }
      assertClean(page);
      await closePage(page);
    }
  });
}
