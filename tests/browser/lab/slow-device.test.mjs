// On a slow device, Yew pauses a render after 16 ms and resumes it with a timer. Input and frames can arrive in between.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, openFirstExample, play, playUntil, run, settled } from '../support/lab.mjs';
import { advanceTo, drawn } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

/** Types into the focused field, a few characters per frame, in the pauses of a render. Resolves to the number of pauses. */
const typeDuringRenders = (page, text) =>
  page.evaluate(async (text) => {
    const [keys, later, frame] = [[...text], setTimeout, requestAnimationFrame];
    const type = () => keys.length > 0 && document.execCommand('insertText', false, keys.shift());
    let [pauses, allowed] = [0, 0];
    globalThis.requestAnimationFrame = (draw) =>
      frame((at) => {
        allowed = 6;
        draw(at);
      });
    globalThis.setTimeout = (resume, ms) => {
      if (ms !== 0) return later(resume, ms);
      pauses += 1;
      if (allowed-- > 0) type();
      // A frame during the pause would start the render again.
      return queueMicrotask(resume);
    };
    while (keys.length > 0) {
      type();
      await new Promise((done) => frame(() => later(done)));
    }
    Object.assign(globalThis, { setTimeout: later, requestAnimationFrame: frame });
    return pauses;
  }, text);

test('the slide editor keeps every character that is typed while the page renders', async () => {
  const page = await openFirstExample(site.browser, site.url, { pauses: 'always', prepare: () => {} });
  await playUntil(page, 200);
  for (const name of ['share', 'share-slide', 'stop-add']) await control(page, name).click();
  const text = 'The write is stuck, and one replica is still stale.';
  for (const name of ['entry-title', 'entry-question', 'entry-answer', 'stop-caption']) {
    const field = control(page, name).first();
    await field.fill('');
    assert.ok((await typeDuringRenders(page, text)) > 0, 'Yew still pauses');
    await settled(page);
    assert.equal(await field.inputValue(), text, name);
  }
  assertClean(page);
  await closePage(page);
});

test('a panel gets the focus while the run plays, even if a frame arrives in every pause', async () => {
  const page = await openFirstExample(site.browser, site.url, { pauses: 'always', prepare: () => {} });
  await play(page, true);
  await page.evaluate(() => {
    const later = setTimeout;
    globalThis.setTimeout = (resume, ms) => {
      if (ms !== 0) return later(resume, ms);
      globalThis.onPause?.();
      return requestAnimationFrame(() => later(resume));
    };
  });
  // The click arrives in a different pause each time, so that some clicks interrupt a render that has no panel yet.
  for (let pauses = 0; pauses < 8; pauses += 1) {
    await control(page, 'open-inside').evaluate((tab, left) => {
      globalThis.onPause = () => left-- === 0 && queueMicrotask(() => tab.click());
    }, pauses);
    await page.waitForSelector('#panel:focus');
    await control(page, 'panel-close').click();
    await page.waitForSelector('#panel', { state: 'detached' });
    await page.waitForSelector('#stage:focus');
  }
  const { ns, playing } = await run(page);
  assert.ok(playing);
  await page.waitForFunction((ns) => BigInt(document.querySelector('#stage').dataset.runTimeNs) > BigInt(ns), String(ns));
  assertClean(page);
  await closePage(page);
});

test('a drag in a scene counts once, even if it continues over a picture that is out of date', async () => {
  const page = await openPage(site.browser, `${site.server.url}book/5/crdts/`, { pauses: 'always', prepare: () => {} });
  await advanceTo(page, 'Drag the ends');
  await page.locator('.grab').first().evaluate(async (handle) => {
    const { x, y, width, height } = handle.getBoundingClientRect();
    const pointer = { bubbles: true, buttons: 1, clientX: x + width / 2, clientY: y + height / 2 };
    const send = (type) => handle.dispatchEvent(new PointerEvent(type, pointer));
    const later = setTimeout;
    const resume = await new Promise((paused) => {
      globalThis.setTimeout = (then, ms) => (ms === 0 ? paused(then) : later(then, ms));
      ['pointerdown', 'pointermove'].forEach(send);
    });
    globalThis.setTimeout = later;
    // With reduced motion, one frame plays the whole step.
    await new Promise(requestAnimationFrame);
    ['pointermove', 'pointerup'].forEach(send);
    resume();
  });
  await drawn(page);
  assert.match(await page.innerText('.say'), /both keep the higher count/);
  assertClean(page);
  await closePage(page);
});
