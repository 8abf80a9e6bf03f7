// Plays every scene and “Go deeper” part with a clicker, and checks its layout at each step.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { accessibilityProblems, assertClean, closePage, dist, hurry, openPage, useSite } from '../support/harness.mjs';
import { settled } from '../support/lab.mjs';
import { layoutProblems } from '../support/legibility.mjs';
import { drawn, finish } from '../support/scenes.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite({ page: 'book/' });
const SCREENS = [[360, 640], [390, 844], [1280, 720]];
/** A phone held sideways, and a projector. Here the scene only has to fit. */
const OTHER_SCREENS = [[667, 375], [1920, 1080]];

const files = readdirSync(join(dist, 'book'), { recursive: true }).filter((file) => file.endsWith('index.html'));
const having = (text) => files.filter((file) => readFileSync(join(dist, 'book', file), 'utf8').includes(text));

/** Calls `find` on each screen, and adds what it finds to `problems`. */
async function onEach(screens, page, problems, step, find) {
  for (const [width, height] of screens) {
    if (page.viewportSize().width !== width) {
      await page.setViewportSize({ width, height });
      await drawn(page);
    }
    problems.push(...(await find()).map((problem) => `${width}x${height}, ${step}: ${problem}`));
  }
}

/** The captions and buttons that need scrolling. */
const offScreen = (page) =>
  page.evaluate(() => [...document.querySelectorAll('.say, .strip button, #front .stage, #front .sd-view, .slider-stage')].filter((part) => {
    const { top, bottom, left, right } = part.getBoundingClientRect();
    return top < 0 || left < 0 || bottom > innerHeight + 1 || right > innerWidth + 1;
  }).map((part) => `“${part.textContent.slice(0, 30)}” is off the screen`));

/** The strip sticks to the bottom of the screen, so it would cover a picture that is too high. */
const stripProblems = (page) =>
  page.evaluate(() => {
    const [picture, strip, main] = ['#front > *', '.strip', '.strip .pinned'].map((part) => document.querySelector(part)?.getBoundingClientRect());
    const [x, y] = [innerWidth / 2 + 20, innerHeight - 35];
    return [
      picture.bottom > strip.top + 1 && `the caption covers ${Math.round(picture.bottom - strip.top)} px of the picture`,
      main && (main.left > x || main.right < x || main.top > y || main.bottom < y) && 'the main button has moved',
    ].filter(Boolean);
  });

/** One scene of each kind: drawn, with a slider, on a diagram, and on the cluster. */
const SAMPLES = ['1/latency/index.html', '1/utilisation/index.html', '3/happened-before/index.html', '1/nines/index.html#deeper'];
const scenes = having('id="front"');
const parts = [...having('data-main='), ...having('data-deeper=').map((file) => `${file}#deeper`)];
const played = sample('scenes', [...scenes, ...parts].sort(), (path, index) => SAMPLES.includes(path) || index % 4 === 0);
const onAllScreens = sample('played scenes with axe, and on screens other than 360×640', played, (path) => SAMPLES.includes(path));
const screensOf = (path) => (onAllScreens.includes(path) ? SCREENS : SCREENS.slice(0, 1));
const SMALLEST = { viewport: { width: SCREENS[0][0], height: SCREENS[0][1] } };

test('the site has its scenes', () => {
  assert.ok(scenes.length >= 33 && having('slider-stage').length >= 15 && having('data-deeper=').length >= 9);
  for (const path of SAMPLES) assert.ok(files.includes(path.replace('#deeper', '')), path);
});

for (const file of scenes.filter((path) => played.includes(path))) {
  test(`${file} is legible at every step`, async () => {
    const [page, problems] = [await openPage(site.browser, site.url + file, SMALLEST), []];
    const check = () => layoutProblems(page, '.frame');
    await finish(page, async (presses) => {
      await onEach(screensOf(file), page, problems, `stop ${presses}`, async () => (await Promise.all([check(), offScreen(page), stripProblems(page)])).flat());
      if (presses !== 1 || !onAllScreens.includes(file)) return;
      problems.push(...(await accessibilityProblems(page, '#front')));
      await onEach(OTHER_SCREENS, page, problems, `stop ${presses}`, () => offScreen(page));
    });
    await onEach(screensOf(file), page, problems, 'end card', check);
    assert.match(await page.getAttribute('#open-in-lab', 'href'), /lab\/#\/(lab\/3\.|experiment\/)/);
    assertClean(page);
    await closePage(page);
    assert.deepEqual(problems, []);
  });
}

for (const path of parts.filter((path) => played.includes(path))) {
  test(`${path} is legible at every step`, async () => {
    const [page, problems] = [await openPage(site.browser, site.url + path, SMALLEST), []];
    await page.waitForSelector('#part-steps [data-step]');
    const part = page.frame('netsplit-part');
    await hurry(part, 200);
    for (let presses = 0; !(await page.isVisible('#end-card')); presses += 1) {
      await part.waitForSelector('.talk:not([data-state="watching"])');
      await onEach(screensOf(path), page, problems, `stop ${presses}`, async () => {
        await settled(part);
        return [...(await layoutProblems(page, '.where')), ...(await layoutProblems(part, 'main'))];
      });
      const before = await part.innerHTML('.talk');
      await page.keyboard.press('PageDown');
      await part.waitForFunction((before) => document.querySelector('.talk').innerHTML !== before || 'takeaway' in document.documentElement.dataset, before);
    }
    assertClean(page);
    await closePage(page);
    assert.deepEqual(problems, []);
  });
}
