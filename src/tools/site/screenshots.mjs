// Takes the pictures of the lab for the manual, the README and the start page.
//   node screenshots.mjs SITE [NAME …]    what `make screenshots` runs; without names, it takes every picture

import { writeFileSync } from 'node:fs';

import { assertClean, closePage, launch, openPage, waitForApp } from '../../../tests/browser/support/harness.mjs';
import { centre, control, drag, goTo, menuOf, openTool, play, settled } from '../../../tests/browser/support/lab.mjs';
import { serve } from './serve.mjs';

/** @typedef {import('../../../tests/browser/node_modules/playwright-core/index.js').Page} Page */
/**
 * @typedef {object} Screenshot
 * @property {(page: Page) => Promise<unknown>} steps
 * @property {string} [route] the lab's fragment
 * @property {string} [file] from the repository's root, for a picture outside the manual
 * @property {number} [height] in pixels, below the site's header, for a picture at full size
 */

const VIEWPORT = { width: 1280, height: 740 };
/** The offline copies include every picture, so the pictures are as small as legible text allows. */
const [SCALE, QUALITY] = [0.8, 55];

/**
 * Plays at the usual speed, and goes back to the exact moment, so that every take shows the same state.
 * @param {Page} page
 * @param {number} ms
 */
async function playTo(page, ms) {
  await play(page, true);
  await page.waitForFunction((ns) => Number(document.querySelector('[data-run-time-ns]').getAttribute('data-run-time-ns')) >= ns, ms * 1e6);
  await play(page, false);
  await goTo(page, ms);
}

/** @param {Page} page */
async function chooseRaft(page) {
  await page.click('#word-rule');
  await page.click('[data-choice="raft"]');
  await page.locator('#word-rule', { hasText: 'Raft' }).waitFor();
  await settled(page);
}

/** @param {Page} page */
async function cutTokyoLink(page) {
  await page.locator('[data-link="n1-n3"]').press('Enter');
  await playTo(page, 12_000);
  await control(page, 'trade').waitFor();
}

/**
 * Presses the black button, and waits for the table of two designs.
 * @param {Page} page
 * @param {string} name the button's `data-control`
 */
async function trade(page, name) {
  await control(page, name).click();
  await page.waitForSelector('[data-designs="final"]');
}

/** @type {Record<string, Screenshot>} The README shows `tour-trade` too. */
const SCREENSHOTS = {
  'start-page': { file: 'static/images/lab.webp', height: 720, steps: cutTokyoLink },
  'tour-drag': {
    async steps(page) {
      const [ashburn, tokyo] = await Promise.all(['n1', 'n3'].map((name) => centre(page.locator(`[data-node="${name}"]`))));
      await drag(page, tokyo, { x: ashburn.x + 130, y: tokyo.y });
      await playTo(page, 12_000);
    },
  },
  'the-lab': { steps: cutTokyoLink },
  'tour-trade': {
    async steps(page) {
      await cutTokyoLink(page);
      await trade(page, 'trade');
      // The button stays, disabled, until the new design's offers have been tried.
      await page.locator('.offer[aria-disabled="true"]').waitFor({ state: 'hidden' });
    },
  },
  'tour-scale-out': {
    async steps(page) {
      await cutTokyoLink(page);
      await trade(page, 'trade');
      await control(page, 'reset').click();
      await control(page, 'load').click();
      await control(page, 'set-capacity').click();
      await control(page, 'load-rate').press('End');
      await play(page, true);
      await trade(page, 'serve-more');
      await page.mouse.move(0, 0);
      await page.getByRole('button', { name: 'Serve more' }).waitFor({ state: 'hidden' });
      await play(page, false);
    },
  },
  'compare-modes': {
    route: '#/open/all-modes',
    steps: (page) => page.waitForSelector('.modes[data-updating="false"]'),
  },
  'watch-a-key': {
    route: '#/example/read-your-own-write',
    async steps(page) {
      for (const [call, caption] of [['write', 'Tokyo still has 1'], ['read', 'Chie wrote 2, but then read 1']]) {
        await page.click(`[data-requests="Chie"] [data-send="${call}"]`);
        await page.locator('[data-status]', { hasText: caption }).waitFor();
      }
      await control(page, 'watch-offer').waitFor();
    },
  },
  recovery: {
    async steps(page) {
      await chooseRaft(page);
      await menuOf(page, 'n1');
      await page.click('.menu [data-action="crash"]');
      await playTo(page, 12_000);
      await control(page, 'why').click();
      for (let step = 0; step < 2; step++) {
        await control(page, 'story-next').click();
        await settled(page);
      }
      await page.waitForSelector('[data-votes="2"]');
    },
  },
  'follow-a-request': {
    async steps(page) {
      await page.locator('[data-client="Bo"]').click();
      await page.locator('#follow', { hasText: 'The network took' }).waitFor();
    },
  },
  'space-time-diagram': {
    async steps(page) {
      await openTool(page, 'spacetime');
      await control(page, 'panel-enlarge').click();
      const follow = control(page, 'spacetime-follow');
      await follow.selectOption(await follow.locator('option', { hasText: 'Bo’s request was acknowledged' }).first().getAttribute('value'));
    },
  },
  'sharding-in-the-lab': {
    route: '#/example/six-shards',
    steps: (page) => page.waitForSelector('[data-node="n9"]'),
  },
};

const [site, ...names] = process.argv.slice(2);
if (!site || names.some((name) => !(name in SCREENSHOTS))) throw new Error(`expected the site's folder, and any of: ${Object.keys(SCREENSHOTS).join(' ')}`);
const server = await serve(site);
const browser = await launch();
try {
  for (const name of names.length > 0 ? names : Object.keys(SCREENSHOTS)) {
    const { route = '', steps, file = `docs/use/pictures/${name}.webp`, height } = SCREENSHOTS[name];
    const page = await openPage(browser, `${server.url}lab/${route}`, { viewport: VIEWPORT, newcomer: true });
    await waitForApp(page);
    const top = Math.ceil((await page.locator('.site-header').boundingBox()).height);
    if (height) await page.setViewportSize({ width: VIEWPORT.width, height: top + height });
    await settled(page);
    await steps(page).catch((cause) => { throw new Error(`${name}: its steps no longer fit the lab`, { cause }); });
    await page.mouse.move(0, 0);
    await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur());
    await settled(page);
    assertClean(page);
    const clip = { x: 0, y: top, width: VIEWPORT.width, height: height ?? VIEWPORT.height - top, scale: height ? 1 : SCALE };
    // Playwright itself only writes PNG and JPEG.
    const session = await page.context().newCDPSession(page);
    const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: QUALITY, clip });
    writeFileSync(new URL(`../../../${file}`, import.meta.url), data, 'base64');
    await closePage(page);
  }
} finally {
  await browser.close();
  await server.close();
}
