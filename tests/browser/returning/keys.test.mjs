// Keys in lists and menus, and the time bar on short screens. Which entry a key leads to is tested natively (src/lab/state/page/menu_keys.rs).

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, menuOf, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

async function open(route, options = {}) {
  const page = await openPage(site.browser, `${site.url}#/${route}`, { newcomer: true, ...options });
  await waitForApp(page);
  await settled(page);
  return page;
}

test('keys browse a list or a menu until Enter', async () => {
  const page = await open('lab');
  const assertUnchanged = async () => {
    await settled(page);
    assert.ok(await control(page, 'undo').isDisabled());
    assert.equal(await control(page, 'title').inputValue(), 'Three cities');
  };

  await menuOf(page, 'n1');
  const places = control(page, 'move-to');
  await places.press('ArrowDown');
  await places.press('ArrowDown');
  await page.locator('html[data-browsing]').waitFor();
  await assertUnchanged();
  await places.press('Escape');
  assert.equal(await places.inputValue(), '', 'Escape cancels, and leaves the menu open');
  await places.press('Escape');
  await places.waitFor({ state: 'detached' });

  // Escape in the browser's own open list cancels too.
  const examples = control(page, 'example');
  const first = await examples.inputValue();
  await examples.click();
  const closed = await page.evaluateHandle(() => {
    const seen = { change: false };
    addEventListener('change', () => { seen.change = true; }, true);
    return seen;
  });
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Escape');
  await page.waitForFunction(([seen, first]) => seen.change && document.querySelector('select#example').value === first, [closed, first]);
  await assertUnchanged();

  await page.click('#word-rule');
  await page.locator('[data-choice="synchronous"]:focus').waitFor();
  await page.keyboard.press('ArrowDown');
  await page.locator('[data-choice="asynchronous"]:focus').waitFor();
  await page.keyboard.type('Raft c');
  await assertUnchanged();
  assert.equal(await page.getByText('Branch 1').count(), 0, 'F is no shortcut in a menu');
  await page.keyboard.press('Enter');
  await page.locator('.headline h2', { hasText: 'Raft' }).waitFor();

  await control(page, 'load').click();
  const keys = control(page, 'load-keys');
  const shows = (name) => page.locator(`[data-control="load-keys"] [value="${name}"][selected]:checked`).waitFor({ state: 'attached' });
  for (const name of ['skewed', 'rising']) {
    await keys.press('ArrowDown');
    await keys.press('Enter');
    await shows(name);
  }
  await keys.press('Control+z');
  await shows('skewed');
  await keys.press('End');
  await keys.press('Tab');
  await shows('skewed');

  await control(page, 'more').click();
  await page.keyboard.type('hel');
  await page.locator('[data-control="help"]:focus').waitFor();
  await page.keyboard.press('Home');
  await page.locator('[data-control="present"]:focus').waitFor();
  assertClean(page);
  await closePage(page);
});

test('a short screen has a time slider with a track, and three numbers, without scrolling', async () => {
  for (const [width, height, example] of sample('short screens', [[844, 390, 'three-cities'], [640, 360, 'three-cities'], [640, 360, 'six-shards']], ([, , example]) => example === 'six-shards')) {
    const page = await open(`example/${example}`, { viewport: { width, height }, touch: true });
    await page.locator('[data-link]').first().press('Enter');
    await page.locator('[data-control="undo"]:enabled').waitFor();
    await page.evaluate(() => scrollTo(0, 0));
    assert.ok((await control(page, 'time').boundingBox()).width > 200, `${example} at ${width}`);
    for (const meter of ['latency', 'consistency', 'availability']) {
      const box = await page.locator(`[data-meter="${meter}"] .meter-now`).first().boundingBox();
      assert.ok(box.x + box.width <= width && box.y + box.height <= height, `${meter} of ${example} at ${width}`);
    }
    await closePage(page);
  }
});

test('an embed can rewind, labels its speed slider, and fits its time bar', async () => {
  const code = linkOf(readFileSync(new URL('../../../static/runs/replication/three-cities.toml', import.meta.url), 'utf8'), 0);
  for (const [route, width, height] of [['embed', 640, 480], ['embed', 800, 450], ['embed/clients', 800, 450], ['embed', 280, 240]]) {
    const page = await open(`${route}/${code}`, { viewport: { width, height }, touch: true });
    const where = `${route} at ${width}`;
    assert.ok(await control(page, 'start').isVisible(), where);
    const hasSpeed = route === 'embed' && width >= 640;
    assert.equal(await control(page, 'speed').isVisible(), hasSpeed, where);
    assert.equal(await page.locator('label[for="speed"]', { hasText: 'Speed' }).isVisible(), hasSpeed, where);
    const [start, time, link] = await Promise.all(['start', 'time', 'open-whole'].map((name) => control(page, name).boundingBox()));
    assert.ok(start.x >= 0 && time.width >= 60 && time.x + time.width <= link.x, `${where}: ${JSON.stringify({ start, time, link })}`);
    await closePage(page);
  }
});
