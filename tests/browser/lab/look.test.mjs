// How every view looks: axe in both themes, texts that cover each other, and each drawing compared with the picture that is kept.
// UPDATE=1 keeps the new pictures.

import assert from 'node:assert/strict';
import { assertLooksAsBefore } from '../support/baselines.mjs';
import { accessibilityProblems, assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { PANELS, control, linkOf, openTool, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

/** A run with a cut, a crash, stale reads and a bookmark: something to see in every view. */
const EVENTFUL = `
version = 1
title = "A cut and a crash"
seed = 7
keys = 3
[protocol]
name = "quorum"
r = 1
w = 1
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
pace = { kind = "closed", think_ms = 9 }
[[clients]]
name = "c2"
x_km = 1200
y_km = 100
pace = { kind = "closed", think_ms = 7 }
[[script]]
at_ms = 60
action = "cut"
between = ["n1", "n2"]
[[script]]
at_ms = 120
action = "crash"
node = "n3"
[[script]]
at_ms = 180
action = "restart"
node = "n3"
[[script]]
at_ms = 200
action = "heal-all"
[[bookmarks]]
at_ms = 130
caption = "n3 is gone, and n1 can't reach n2"
`;

// The comparisons have their own tests.
const VIEWS = PANELS.filter((name) => !['modes', 'compare'].includes(name));
const SIZES = {
  desk: { viewport: { width: 1280, height: 720 } },
  phone: { viewport: { width: 360, height: 740 }, touch: true },
};
const THEMES = ['light', 'dark'];

const DRAWINGS = {
  stage: '#stage',
  timeline: '.timebar .scrub',
  spacetime: '#spacetime',
  operations: '#operations',
  metrics: '.series .chart > svg',
  models: '.lattice',
};
/** Every drawing is kept at both sizes and in both themes. A canvas reads the theme's colours itself, so it has all four combinations. */
const KEPT = {
  'desk-light': Object.keys(DRAWINGS),
  'phone-dark': Object.keys(DRAWINGS),
  'desk-dark': ['stage'],
  'phone-light': ['stage'],
};

async function open(hash, options) {
  const page = await openPage(site.browser, `${site.url}${hash}`, options);
  await waitForApp(page);
  await settled(page);
  await page.evaluate(() => document.fonts.ready);
  for (const button of await page.locator('.notice button:last-child').all()) await button.click();
  return page;
}

for (const [size, options] of Object.entries(SIZES)) {
  for (const colorScheme of sample(`themes on a ${size}`, THEMES, (theme) => KEPT[`${size}-${theme}`].length > 1)) {
    test(`every view of a run, ${size}, ${colorScheme}: as before, readable, nothing over anything`, async () => {
      const page = await open(`#/lab/${linkOf(EVENTFUL, 250)}`, { ...options, colorScheme });
      const look = `${size}-${colorScheme}`;
      const compare = async (name) => {
        if (KEPT[look].includes(name)) await assertLooksAsBefore(page.locator(DRAWINGS[name]).first(), `${look}-${name}`);
      };
      for (const view of VIEWS) {
        await openTool(page, view);
        await page.mouse.move(2, 2);
        if (view === 'code') await page.locator('.code [data-line]').first().waitFor();
        if (view === 'models') await page.locator('[data-model][data-state="holds"]').first().waitFor();
        await page.locator('#panel').evaluate((panel) => panel.scrollIntoView({ block: innerWidth < 800 ? 'start' : 'nearest' }));
        await settled(page);
        await assertGood(page, '#panel');
        await compare(view);
      }
      await control(page, 'panel-close').click();
      await page.mouse.move(2, 2);
      await page.waitForSelector('#panel', { state: 'detached' });
      await page.evaluate(() => document.activeElement.blur());
      await settled(page);
      await compare('stage');
      await compare('timeline');
      await assertGood(page);
      assertClean(page);
      await closePage(page);
    });
  }
}

test('pages without a stage, the card and the help: readable in each theme', async () => {
  for (const colorScheme of sample('themes of the other pages', THEMES, (theme) => theme === 'dark')) {
    for (const [name, hash] of [['evidence', '#/evidence'], ['history', '#/history'], ['chapter', '#/chapter/1/light-floor']]) {
      const page = await open(hash, { ...SIZES.desk, colorScheme });
      // A guided run comes a moment after the page.
      if (name === 'chapter') await page.locator('[data-step]').waitFor();
      await assertGood(page);
      assertClean(page);
      await closePage(page);
    }
    const page = await open(`#/lab/${linkOf(EVENTFUL, 250)}`, { ...SIZES.desk, colorScheme });
    await control(page, 'share').click();
    await page.locator('.share').waitFor();
    assert.deepEqual(await accessibilityProblems(page), [], 'share');
    await page.keyboard.press('Escape');
    await page.locator('.share').waitFor({ state: 'detached' });
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press('?');
    await page.locator('dialog[open]').waitFor();
    assert.deepEqual(await accessibilityProblems(page), [], 'help');
    await closePage(page);
  }
});
