// The map shows trouble where it happens: on the replica, on the client and on the link.

import assert from 'node:assert/strict';
import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, drag, linkOf, openTool, settled } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const CITIES = [['Ashburn', '39.0', '-77.5', 'Ada'], ['London', '51.5', '-0.1', 'Bo'], ['Tokyo', '35.7', '139.7', 'Chie']];

/** A node and a client in each of three cities. After 2 s, the two `groups` are partitioned from each other. */
function world(protocol, groups) {
  const places = CITIES.map(([city, latitude, longitude, client], index) => `
[[sites]]
name = "${city}"
latitude = ${latitude}
longitude = ${longitude}
[[nodes]]
name = "n${index + 1}"
site = "${city}"
[[clients]]
name = "${client}"
site = "${city}"
pace = { kind = "open", per_second = 8 }
timeout_ms = 5000`);
  const script = groups ? `[[script]]\nat_ms = 2000\naction = "partition"\ngroups = ${JSON.stringify(groups)}` : '';
  return `seed = 7\n[protocol]\n${protocol}${places.join('')}\n${script}\n`;
}

const SYNCHRONOUS = 'name = "primary-backup"\nacks = 2';

/** Opens a scenario, paused after 5.9 s. */
async function open(scenario, viewport = { width: 1280, height: 720 }) {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(scenario, 5900)}`, { newcomer: true, viewport });
  await waitForApp(page);
  await page.waitForSelector('[data-run-time-ns="5900000000"][data-replaying="false"]');
  return page;
}

const states = (page, hook) => page.locator(`#stage [${hook}]`).evaluateAll((all) => all.map((one) => one.dataset.state));
const words = (page, name) => page.locator(`.site:has([data-node="${name}"], [data-client="${name}"])`).textContent();

journey('a cut that blocks synchronous writes shows on every replica and every client', async () => {
  const page = await open(world(SYNCHRONOUS, [['n1', 'Ada'], ['n2', 'Bo']]));
  assert.deepEqual(await states(page, 'data-node'), ['uncommitted', 'unreachable', 'uncommitted']);
  assert.deepEqual(await states(page, 'data-client'), ['waiting', 'waiting', 'waiting']);
  assert.match(await words(page, 'n1'), /^\+\d+uncommittedprimary$/);
  assert.equal(await words(page, 'Ada'), 'Adawrites waiting 3 s');
  assert.equal(await page.locator('[data-limiting]').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('a stale client leads to Why?, and its replica lists the keys that are behind', async () => {
  const page = await open(world('name = "gossip"', [['n1', 'n2', 'Ada', 'Bo'], ['n3', 'Chie']]));
  assert.deepEqual(await states(page, 'data-node'), ['behind', 'behind', 'behind']);
  const [, behind] = /^(\d+)writes behind/.exec(await words(page, 'n3'));
  await page.locator('[data-node="n3"]').press('m');
  assert.match(await page.locator('.menu .replica-facts').textContent(), new RegExp(`${behind} writes behind`));
  await page.keyboard.press('Escape');
  await page.locator('.client.stale [data-why="Chie"]').click();
  await page.waitForSelector('.why-chart');
  assertClean(page);
  await closePage(page);
});

test('a drag shows the limiting round trip before and after, as an estimate until the drop', async () => {
  const page = await open(world(SYNCHRONOUS));
  assert.equal(await page.locator('[data-link="n1-n3"]').getAttribute('data-limiting'), '109 ms');
  assert.match(await words(page, 'Ada'), /^Adaread 0\.\d mswrite 1[01]\d ms$/);
  const from = await centre(page.locator('[data-node="n3"]'));
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 70, from.y + 220, { steps: 4 });
  await page.waitForSelector('[data-limiting^="109 → 1"]');
  assert.match(await page.locator('#stage').textContent(), /was Tokyo.*estimate.*moves its clients too/s);
  await page.mouse.up();
  await page.waitForFunction(() => !document.querySelector('.limit').textContent.includes('estimate'));
  assert.doesNotMatch(await page.locator('[data-site="Tokyo"]').textContent(), /Tokyo/);
  assertClean(page);
  await closePage(page);
});

/** Presses an arrow key 40 times, with a frame after every fourth. Returns the number of presses by which the focus was lost, if it was. */
const moveFocused = (page, key) => page.evaluate(async (key) => {
  const node = document.activeElement;
  for (let press = 1; press <= 40; press++) {
    node.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    if (press % 4 === 0) await new Promise(requestAnimationFrame);
    if (document.activeElement !== node) return press;
  }
  return undefined;
}, key);

test('a node keeps the focus wherever the keyboard moves it', async () => {
  const page = await open(world(SYNCHRONOUS));
  const hint = page.locator('#stage .map-hint', { hasText: 'moves its clients' });
  for (const name of ['n1', 'n2', 'n3']) {
    const node = page.locator(`[data-node="${name}"]`);
    const place = () => node.locator('..').getAttribute('transform');
    await node.focus();
    for (const [key, end] of [['ArrowLeft', 'Escape'], ['ArrowUp', 'Escape'], ['ArrowDown', 'Escape'], ['ArrowRight', 'Enter']]) {
      await page.keyboard.press('Enter');
      const start = await place();
      assert.equal(await moveFocused(page, key), undefined, `${name}, ${key}`);
      assert.notEqual(await place(), start);
      await expect(hint).toHaveCount(1);
      await page.keyboard.press(end);
      await expect(hint).toHaveCount(0);
      await expect(node).toBeFocused();
    }
  }
  assertClean(page);
  await closePage(page);
});

test('the map grows with the screen, and its words stay inside their cards on a phone', async () => {
  const widths = [];
  for (const [width, height] of [[1280, 720], [1920, 1080], [390, 844]]) {
    const page = await open(world(SYNCHRONOUS, [['n1', 'Ada'], ['n2', 'Bo']]), { width, height });
    widths.push((await page.locator('[data-site="London"] .floor').boundingBox()).width);
    const overflowing = await page.locator('#stage .site').evaluateAll((all) => all.filter((one) => {
      const frame = one.matches('.client') ? one.querySelector('.body') : null;
      const room = (frame ?? document.querySelector('.plate .floor')).getBoundingClientRect().width;
      return [...one.querySelectorAll('text')].some((text) => text.getBoundingClientRect().width > room);
    }).map((one) => one.textContent));
    assert.deepEqual(overflowing, []);
    await closePage(page);
  }
  assert.ok(Math.abs(widths[1] / widths[0] - 1.5) < 0.02 && widths[2] > 70, String(widths));
});

test('on a phone, the map’s buttons cover none of nine cities’ cards', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, viewport: { width: 390, height: 844 } });
  await waitForApp(page);
  for (const text of ['3 nodes', '9 nodes', 'on three continents', 'around the world']) {
    await page.getByText(text, { exact: true }).locator('visible=true').first().click();
  }
  await expect(page.locator('#stage .plate')).toHaveCount(9);
  const notice = page.locator('.notice:has([data-control="keep-timeouts"])');
  const [text, whole] = await Promise.all([notice.locator('p'), notice].map((part) => part.boundingBox()));
  assert.ok(text.width > whole.width / 2, 'the offer squeezes the notice’s text');
  await page.locator('[data-node="n1"]').click();
  await page.getByText('Crash', { exact: true }).click();
  const covered = () => page.evaluate(() => {
    const buttons = [...document.querySelectorAll('.map-link')].map((button) => button.getBoundingClientRect());
    return [...document.querySelectorAll('#stage :is(.floor, .client .body)')].filter((card) => {
      const { left, right, top, bottom } = card.getBoundingClientRect();
      return buttons.some((button) => button.left < right && left < button.right && button.top < bottom && top < button.bottom);
    }).length;
  });
  await expect(page.locator('[data-story]')).toHaveCount(1);
  await settled(page);
  await expect.poll(covered).toBe(0);
  await closePage(page);
});

test('on a low map, sites that are close together stay near their positions', async () => {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, viewport: { width: 1280, height: 720 } });
  await waitForApp(page);
  await settled(page);
  await drag(page, await centre(page.locator('[data-site="Tokyo"] text').first()), { x: 250, y: 210 });
  await openTool(page, 'setup');
  await settled(page);
  const [west, east] = await Promise.all(['Ashburn', 'London'].map((name) => page.locator(`[data-site="${name}"]`).boundingBox()));
  assert.ok(west.x > 60 && east.x > 300, JSON.stringify([west, east]));
  await closePage(page);
});

test('dense messages are drawn as one image, in the colours of the theme', async () => {
  // Above 200 requests a second the map shows only a sample, so a slow network keeps the messages in flight instead.
  const link = linkOf(world('name = "quorum"\n[network]\nbase_ms = 300').replaceAll('per_second = 8', 'per_second = 66'), 1500);
  const page = await openPage(site.browser, `${site.url}#/lab/${link}`, {
    newcomer: true,
    // Without arcs, only the image can put dots on the canvas.
    prepare: (blank) => blank.addInitScript(() => { CanvasRenderingContext2D.prototype.arc = () => {}; }),
  });
  await page.waitForSelector('[data-run-time-ns="1500000000"][data-replaying="false"]');
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme });
    await page.waitForFunction(() => {
      const canvas = document.querySelector('#stage canvas');
      // Chromium warns if one canvas is read repeatedly.
      const copy = canvas.cloneNode().getContext('2d');
      copy.drawImage(canvas, 0, 0);
      const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
      const [ink] = new Uint32Array(Uint8Array.of(...getComputedStyle(document.body).color.match(/\d+/g), 255).buffer);
      return new Uint32Array(data.buffer).filter((pixel) => pixel === ink).length > 500;
    });
  }
  assertClean(page);
  await closePage(page);
});
