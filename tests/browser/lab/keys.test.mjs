// The keys of a sharded cluster on the map. The counts are checked against the cluster natively (src/lab/map/keys/tests.rs).

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, openPage, overlappingTexts, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, play, run, settled } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';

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

const dots = (page, which = '') => page.locator(`.keys > :not(.ring) > .key-dot${which}`);
const finished = (page) => page.locator('[data-keys-moved][data-done="true"]');

/** The pages ask for reduced motion, so the run waits for Play. */
async function change(page, button) {
  await button.click();
  await play(page, true);
}

for (const [screen, options] of [['a laptop', {}], ['a phone', { viewport: { width: 390, height: 844 }, touch: true }]]) {
  test(`on ${screen}, a node joins the ring and takes 6 of 24 keys while the run continues`, async () => {
    const page = await sharded('ring', options);
    assert.equal(await dots(page).count(), 24);
    assert.equal(await page.locator('[data-ring] .key-dot').count(), 24);
    const before = await run(page);
    await change(page, control(page, 'add-node'));
    await page.locator('[data-keys-moved="6"][data-done="false"]').waitFor();
    await finished(page).waitFor();
    await play(page, false);
    assert.ok((await run(page)).ns > before.ns);
    assert.deepEqual(await finished(page).locator('.keys-title, .keys-comparison').allTextContents(), ['6 of 24 keys moved', 'Modulo would move 19.']);
    assert.equal(await page.locator('.membership [role="status"]').textContent(), '6 of 24 keys moved. Modulo would move 19.');
    assert.equal(await dots(page, '.moved').count(), 6);
    assert.match(await page.getAttribute('[data-node="n4"]', 'aria-label'), /, 6 keys/);
    // A phone has room for the dots only.
    assert.equal(await page.locator('#stage').getByText('n4 · 6 keys').count(), options.touch ? 0 : 1);
    assert.ok((await page.locator('[data-ring] .ring-arc.marked').count()) > 0);
    assert.match(await page.locator('.headline h2').innerText(), /^4 nodes on three continents/);
    assert.deepEqual(await overlappingTexts(page), []);
    assert.deepEqual(await accessibilityProblems(page, '.stage-frame'), []);
    assertClean(page);
    await closePage(page);
  });
}

journey('under modulo most keys move when a node leaves, and undo takes that back', async () => {
  const page = await sharded('modulo');
  assert.equal(await page.locator('[data-ring]').count(), 0);
  await change(page, control(page, 'remove-node'));
  await finished(page).waitFor();
  await play(page, false);
  const [title, comparison] = await finished(page).locator('.keys-title, .keys-comparison').allTextContents();
  assert.ok(Number.parseInt(title) > Number(/^A hash ring would move (\d+)\.$/.exec(comparison)[1]), `${title}: ${comparison}`);
  await control(page, 'remove-node').click();
  await page.locator('[data-notice]', { hasText: 'needs at least 2 nodes' }).waitFor();
  await page.keyboard.press('Control+z');
  await page.locator('.headline h2', { hasText: '3 nodes' }).waitFor();
  await finished(page).waitFor({ state: 'detached' });
  assertClean(page);
  await closePage(page);
});

test('in a comparison a node joins both runs', async () => {
  const page = await sharded('ring');
  await control(page, 'open-compare').click();
  await change(page, page.locator('[data-control="add-node"]').nth(1));
  await finished(page).nth(1).waitFor();
  assert.equal(await page.locator('[data-keys-moved="6"]').count(), 2);
  assertClean(page);
  await closePage(page);
});

test('an embed without sites shows the keys and can add a node', async () => {
  const link = linkOf(`
keys = 24
protocol = { name = "raft" }
partitioning = { scheme = "range" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", x_km = 400, y_km = 500 }]
clients = [{ name = "c1", x_km = -400 }]
`);
  const page = await openPage(site.browser, `${site.url}#/embed/${link}`, { viewport: { width: 800, height: 600 } });
  await waitForApp(page);
  await change(page, control(page, 'add-node'));
  await page.locator('[data-keys-moved="12"]').waitFor();
  assert.equal(await page.locator('[data-node]').count(), 4);
  assert.equal(await dots(page).count(), 24);
  assertClean(page);
  await closePage(page);
});
