// Browsers from 2022 on, played by a new one: the styles are served with the names of what came later misspelt. And pages on
// plain http, which have no clipboard.

import assert from 'node:assert/strict';
import { accessibilityProblems, assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, openPresent } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite({ page: '' });

async function older(page) {
  await page.addInitScript(() => delete HTMLElement.prototype.popover);
  await page.route('**/*.css', async (route) => {
    const response = await route.fetch();
    const later = /light-dark\(|color-mix\(|:has\(|:popover-open|\ddvh/g;
    await route.fulfill({ response, body: (await response.text()).replace(later, (name) => name.replace(/.[a-z]/, 'xx')) });
  });
}

/** The colour in which the first of these is painted. */
const colour = (page, selector, property = 'fill') =>
  page.locator(selector).first().evaluate((element, property) => getComputedStyle(element)[property], property);

for (const [colorScheme, paper, ground, board, upToDate] of sample('themes', [
  ['light', 'rgb(252, 251, 248)', 'rgb(239, 234, 223)', 'rgb(59, 56, 51)', 'rgb(207, 229, 218)'],
  ['dark', 'rgb(23, 24, 27)', 'rgb(36, 39, 44)', 'rgb(14, 15, 17)', 'rgb(36, 70, 59)'],
], ([theme]) => theme === 'dark')) {
  test(`an older browser shows both pages in their ${colorScheme} colours`, async () => {
    const page = await openPage(site.browser, site.url, { colorScheme, prepare: older });
    assert.equal(await colour(page, 'body', 'backgroundColor'), paper);
    assert.equal(await colour(page, '.stage .ground'), ground);
    assert.equal(await colour(page, '.stage .board'), board);

    await page.goto(`${site.url}lab/`);
    await waitForApp(page);
    assert.equal(await colour(page, '[data-node] .body'), upToDate);
    assert.deepEqual(await accessibilityProblems(page), []);
    // The page's own switch wins over the system's.
    const [theme, other] = colorScheme === 'light' ? ['dark', 'rgb(23, 24, 27)'] : ['light', 'rgb(252, 251, 248)'];
    await page.evaluate((theme) => (document.documentElement.dataset.theme = theme), theme);
    assert.equal(await colour(page, 'body', 'backgroundColor'), other);
    assertClean(page);
    await closePage(page);
  });
}

test('in an older browser the lab has its menu, and fills the window', async () => {
  const page = await openPage(site.browser, `${site.url}lab/`, { newcomer: true, prepare: older, viewport: { width: 1000, height: 600 } });
  const menu = page.locator('#more');
  await menu.waitFor({ state: 'hidden' });
  await control(page, 'more').click();
  await menu.waitFor();
  await page.mouse.click(20, 300);
  await menu.waitFor({ state: 'hidden' });
  const { bottom } = await page.locator('.results').evaluate((column) => column.getBoundingClientRect().toJSON());
  assert.equal(Math.round(bottom), 600);
  await closePage(page);
});

test('in an older browser a scene on the cluster fills the window', async () => {
  const page = await openPage(site.browser, `${site.url}lab/#/chapter/1/strong-against-eventual`, { prepare: older, viewport: { width: 1000, height: 600 } });
  await page.locator('[data-lesson] [data-state]').waitFor();
  const { height } = await page.locator('main.guided').boundingBox();
  assert.equal(height, 600 - (await page.locator('.site-header').boundingBox()).height);
  await closePage(page);
});

test('a lesson in an older browser hides the map behind another view, and goes full screen', async () => {
  const page = await openPage(site.browser, `${site.url}lab/`, {
    prepare: async (page) => {
      await older(page);
      await page.addInitScript(() => {
        delete Element.prototype.requestFullscreen;
        delete Document.prototype.exitFullscreen;
        delete Document.prototype.fullscreenElement;
      });
    },
  });
  await openPresent(page);
  await control(page, 'course').click();
  await page.locator('.lesson-rows li:has(b:text-is("Consensus"))').getByRole('link', { name: 'Present' }).click();
  await page.waitForSelector('main.other-view');
  assert.equal(await page.locator('.stages').isVisible(), false);
  for (const isFull of [true, false]) {
    await control(page, 'present-fullscreen').click();
    await page.waitForFunction((isFull) => Boolean(document.webkitFullscreenElement) === isFull, isFull);
  }
  await closePage(page);
});

/** The site at an address that browsers do not trust, and nothing asks the network for it. */
async function onPlainHttp(page) {
  await page.route('http://netsplit.test/**', async (route) => {
    const { pathname } = new URL(route.request().url());
    // A prefetch may still be in progress when the page closes.
    await route.fetch({ url: site.server.url + pathname.slice(1) }).then((response) => route.fulfill({ response })).catch(() => {});
  });
}

/** What a person finds who pastes. */
async function pasted(page) {
  await page.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus());
  await page.keyboard.press('ControlOrMeta+v');
  return page.locator('textarea:focus').inputValue();
}

test('on plain http a chapter and the lab copy their links', async () => {
  const page = await openPage(site.browser, 'http://netsplit.test/book/1/', { prepare: onPlainHttp });
  assert.equal(await page.evaluate(() => isSecureContext), false);
  await page.getByText('Copy link').click();
  await page.getByText('Copied').waitFor();
  assert.equal(await pasted(page), 'http://netsplit.test/book/1/');

  await page.goto('http://netsplit.test/lab/');
  await control(page, 'share').click();
  await page.getByText('The link is on your clipboard.').first().waitFor();
  const link = await control(page, 'link').inputValue();
  assert.match(link, /#\/lab\/3\./);
  assert.equal(await pasted(page), link);
  assertClean(page);
  await closePage(page);
});

test('what the browser refuses to copy is not said to be copied, and can be copied by hand', async () => {
  const page = await openPage(site.browser, 'http://netsplit.test/book/1/', {
    prepare: async (page) => {
      await onPlainHttp(page);
      await page.addInitScript(() => (document.execCommand = () => false));
    },
  });
  await page.getByText('Copy link').click();
  await page.getByText('Please copy the link from the address bar').waitFor();
  assert.equal(await page.getByText('Copied').count(), 0);

  await page.goto('http://netsplit.test/lab/');
  await control(page, 'share').click();
  await page.getByText('blocked access to the clipboard').first().waitFor();
  await closePage(page);
});
