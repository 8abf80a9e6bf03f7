// The hash ring, and the keys that a change moves. The counts are checked against the cluster natively (src/pictures/shards/moves/tests.rs).

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, hurry, openPage, overlappingTexts, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, openTool, play, run, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

async function sharded(scheme, options = {}) {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, viewport: { width: 1280, height: 720 }, ...options });
  await waitForApp(page);
  await page.click('#word-sharding');
  await page.click(`[data-choice="${scheme}"]`);
  await control(page, 'add-node').waitFor();
  await settled(page);
  return page;
}

const dots = (page, which = '') => page.locator(`[data-ring] .key-dot${which}`);
const finished = (page) => page.locator('[data-keys-moved][data-done="true"]');

/** The pages ask for reduced motion, so the run waits for Play. */
async function change(page, button) {
  await button.click();
  await play(page, true);
}

async function addNode(page) {
  await control(page, 'add-node').click();
  await change(page, page.locator('[data-add-at]').first());
}

for (const [screen, options] of sample('devices', [['a laptop', {}], ['a phone', { viewport: { width: 390, height: 844 }, touch: true }]], ([screen]) => screen === 'a phone')) {
  test(`on ${screen}, a node joins the ring and takes 20 of 72 keys while the run continues, and modulo moves more`, async () => {
    const page = await sharded('ring', options);
    await control(page, 'show-ring').click();
    await dots(page).nth(71).waitFor();
    const before = await run(page);
    await addNode(page);
    await page.locator('[data-keys-moved="20"][data-done="false"]').waitFor();
    await hurry(page, 5);
    await finished(page).waitFor();
    await play(page, false);
    assert.ok((await run(page)).ns > before.ns);
    assert.equal(await finished(page).innerText(), '20 of 72 keys moved to Mumbai. Modulo would move 53.');
    assert.equal(await dots(page, '.arrived').count(), 20);
    assert.match(await page.getAttribute('[data-node="n4"]', 'aria-label'), /20 keys/);
    assert.ok((await page.locator('[data-ring] .ring-arc.moving').count()) > 0);
    assert.match(await page.locator('.headline h2').innerText(), /^4 nodes on three continents/);
    assert.deepEqual(await overlappingTexts(page), []);
    assert.deepEqual(await accessibilityProblems(page, '.stage-frame'), []);

    assert.match(await page.locator('[data-meter="keys-moved"]').innerText(), /Hash ring\s+20 \(28%\)\s+Modulo\s+53 \(74%\)/);
    await control(page, 'try-scheme').click();
    await page.locator('[data-keys-moved="53"]').waitFor();
    assert.equal(await page.locator('[data-ring]').count(), 0);
    assertClean(page);
    await closePage(page);
  });
}

test('a key on the ring names its node, the menu sets the virtual nodes, and a hot key is marked', async () => {
  const page = await sharded('ring');
  await control(page, 'show-ring').click();
  const ring = control(page, 'ring');
  const shows = (text) => page.locator(`[data-control="ring"][aria-valuetext^="${text}"]`).waitFor();
  const dot = await dots(page).nth(6).boundingBox();
  await page.mouse.click(dot.x + dot.width / 2, dot.y + dot.height / 2);
  await shows('k7, hash at ');
  await ring.press('ArrowRight');
  await page.locator('[data-control="ring"]:not([aria-valuenow="7"])').waitFor();
  await ring.press('Escape');
  await shows('No key');

  await control(page, 'virtual-nodes').selectOption('1');
  await page.getByText('Nodes own 108 to 714 keys.').waitFor();
  assert.equal(await page.locator('.ring-point').count(), 3);
  await control(page, 'load').click();
  await control(page, 'load-keys').selectOption('hot');
  await page.getByText('The hot key, k1, is on').waitFor();
  await page.locator('.ring-walk').waitFor();
  assertClean(page);
  await closePage(page);
});

test('in a comparison a node joins both runs', async () => {
  const page = await sharded('ring');
  await openTool(page, 'compare');
  await addNode(page);
  await hurry(page, 5);
  await finished(page).nth(1).waitFor();
  assert.equal(await page.locator('[data-keys-moved="20"]').count(), 2);
  assertClean(page);
  await closePage(page);
});

test('an embed without sites can add a node', async () => {
  const link = linkOf(`
keys = 24
protocol = { name = "raft" }
partitioning = { scheme = "range" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", x_km = 400, y_km = 500 }]
clients = [{ name = "c1", x_km = -400 }]
`);
  const page = await openPage(site.browser, `${site.url}#/embed/${link}`, { viewport: { width: 800, height: 600 } });
  await waitForApp(page);
  await addNode(page);
  await page.locator('[data-keys-moved="12"]').waitFor();
  assert.equal(await page.locator('[data-node]').count(), 4);
  assertClean(page);
  await closePage(page);
});
