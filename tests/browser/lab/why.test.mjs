// The headline, explanations in the stepper, and replays under another protocol.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, run, settled, stepToAnswer } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const PHONE = { width: 390, height: 844 };

const cities = (protocol, script) => `
protocol = { ${protocol} }
sites = [{ name = "Ashburn", latitude = 39, longitude = -77.5 }, { name = "London", latitude = 51.5, longitude = -0.1 },
  { name = "Tokyo", latitude = 35.7, longitude = 139.7 }]
nodes = [{ name = "n1", site = "Ashburn" }, { name = "n2", site = "London" }, { name = "n3", site = "Tokyo" }]
clients = [${[['Ada', 'Ashburn'], ['Bo', 'London'], ['Chie', 'Tokyo']].map(([name, city]) =>
    `{ name = "${name}", site = "${city}", timeout = "1650ms", mix = { read = 1, write = 2 }, pace = { kind = "open", per_second = 4 } }`).join(', ')}]
script = [${script}]`;

const OUTAGE = cities('name = "primary-backup", acks = 2', '{ at = "3s", action = "cut", between = ["n1", "n2"] }');
const STALE = cities('name = "quorum", r = 1, w = 1', '{ at = "3s", action = "isolate", site = "Tokyo" }');
const LOST = cities('name = "primary-backup", acks = 0', `{ at = "3s", action = "isolate", site = "Ashburn" },
  { at = "4s", action = "command", node = "n2", command = "force" }, { at = "6s", action = "heal-all" }`);

async function open(text, options = {}, route = 'lab') {
  const page = await openPage(site.browser, `${site.url}#/${route}/${linkOf(text, 7000)}`, { newcomer: true, ...options });
  await waitForApp(page);
  await page.waitForSelector('[data-run-time-ns="7000000000"][data-replaying="false"]');
  return page;
}

const says = (page, words) => page.locator('[data-status]').filter({ hasText: words }).first().waitFor();

async function askWhy(page, within = ':is(#status, .actions)') {
  await page.locator(`${within} [data-control="why"]`).first().click();
  await stepToAnswer(page);
  return page.locator('#why [data-bar]').evaluateAll((bars) => bars.map((bar) => bar.getAttribute('data-bar')));
}

test('an outage is explained, healed and reset, and Back returns to it', async () => {
  const page = await open(OUTAGE);
  await says(page, /No write can commit.*can’t reach London/);
  assert.deepEqual(await askWhy(page), ['fault', 'failed', 'plain']);
  await assertGood(page, '#why');
  await page.keyboard.press('Escape');
  await page.waitForSelector('#status:focus');
  await control(page, 'mend').click();
  await control(page, 'mend').waitFor({ state: 'detached' });
  await control(page, 'reset').click();
  await control(page, 'reset').waitFor({ state: 'detached' });
  await page.goBack();
  await control(page, 'reset').waitFor();
  await page.waitForSelector('[data-run-time-ns="7000000000"]');
  assertClean(page);
  await closePage(page);
});

test('a crash offers failover and a restart, which fit on a phone', async () => {
  const page = await open(cities('name = "quorum"', '{ at = "3s", action = "crash", node = "n1" }'), { viewport: PHONE, touch: true });
  // The first click loads the tools, which try out failover.
  await page.locator('[data-status]').click();
  const failover = control(page, 'offer-failover');
  assert.equal(await failover.textContent(), 'Let Ada use London');
  await assertGood(page, '#status');
  await failover.click();
  await page.locator('[data-designs="final"]').waitFor();
  await failover.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Restart Ashburn', exact: true }).click();
  await control(page, 'restart-replicas').waitFor({ state: 'detached' });
  assertClean(page);
  await closePage(page);
});

test('on a phone, the More menu has the manual, the load and Reset', async () => {
  const page = await open(OUTAGE, { viewport: PHONE, touch: true });
  const manual = await page.request.get(await control(page, 'manual').evaluate((link) => link.href));
  assert.ok(manual.ok(), manual.url());
  for (const name of ['more', 'more-load']) await control(page, name).tap();
  await expect(page.locator('[data-meter="throughput"]')).toBeVisible();
  await expect(page.locator('.link.cut')).toHaveCount(1);
  for (const name of ['more', 'more-reset']) await control(page, name).tap();
  await expect(page.locator('.link.cut')).toHaveCount(0);
  assertClean(page);
  await closePage(page);
});

test('a button ends a pause, and a long list of steps unfolds and is replayed', async () => {
  const slowdowns = Array.from({ length: 18 }, (_, n) => `{ at_ms = ${3000 + n}, action = "slow-disk", node = "n2", delay_ms = ${17 - n} }`);
  const page = await open(cities('name = "quorum"', `${slowdowns.join(', ')}, { at = "4s", action = "pause", node = "n3" }`));
  await page.getByRole('button', { name: 'Resume Tokyo', exact: true }).click();
  await control(page, 'end-faults').waitFor({ state: 'detached' });
  await page.locator('.step-marks [title^="Tokyo continued"]').click();
  await page.locator('#why [aria-current]', { hasText: 'Tokyo continued' }).waitFor();
  assert.equal(await page.locator('[data-story-step="9"]').count(), 0);
  await control(page, 'story-unfold').click();
  await page.locator('[data-story-step="9"]').waitFor();
  await control(page, 'watch').click();
  await expect(page.locator('#stage')).toHaveAttribute('data-playing', 'true');
  assertClean(page);
  await closePage(page);
});

/** The open stepper shows its key on the map, with `value` among the tiles. Done removes it and returns to the run `before`. */
async function expectKeyUntilDone(page, value, before) {
  await expect(page.locator('[data-held]')).toHaveCount(3);
  await expect(page.locator(value)).toHaveCount(1);
  await expect(page.locator('#stage [data-arrow]')).not.toHaveCount(0);
  await expect(control(page, 'watch-done')).toHaveCount(0);
  await control(page, 'story-close').click();
  await page.waitForSelector(`[data-run-hash="${before.hash}"]`);
  await expect(page.locator('[data-held], #stage [data-arrow], .step-number')).toHaveCount(0);
}

async function explainStaleRead(page) {
  await says(page, /reads are stale/);
  const before = await run(page);
  assert.deepEqual(await askWhy(page), ['fault', 'plain', 'stale']);
  assert.match(await page.innerText('.step-headline'), /^Linearizability is violated/);
  await expect(page.locator('#why [data-bar] .number')).toHaveText(['1', '2', '3']);
  await expect(page.locator('#stage .step-number')).toHaveText(['3', '2', '1']);
  await assertGood(page, '#why');
  await expectKeyUntilDone(page, '.client.stale [data-look="old"]', before);
}

test('a stale read shows three numbered bars and its key on the map, and its violated guarantee goes to the witness', async () => {
  const page = await open(STALE, { colorScheme: 'dark' });
  await explainStaleRead(page);
  await control(page, 'open-clients').click();
  assert.equal((await askWhy(page, '[data-verdict="linearizable"]')).at(-1), 'stale');
  assert.ok((await run(page)).ns < 7_000_000_000n);
  await control(page, 'story-close').click();
  await page.waitForSelector('[data-run-time-ns="7000000000"]');
  assertClean(page);
  await closePage(page);
});

test('an embed explains a stale read in the same way', async () => {
  const page = await open(STALE, { colorScheme: 'dark' }, 'embed');
  await explainStaleRead(page);
  assertClean(page);
  await closePage(page);
});

test('lost writes are listed and shown on the map, and replayed with a design that loses none', async () => {
  const page = await open(LOST, { reducedMotion: 'no-preference' });
  await says(page, /writes are lost/);
  const lost = await page.getAttribute('[data-lost]', 'data-lost');
  const before = await run(page);
  await askWhy(page);
  assert.equal(await page.getAttribute('#why [data-lost]', 'data-lost'), lost);
  await expect(page.locator('#why [data-lost] dd').first()).toHaveText(/\d/);
  await expectKeyUntilDone(page, '[data-held="n1"] [data-look="overwritten"]', before);
  await page.locator('[data-trade-details]', { hasText: `lost writes fall from ${lost} to 0` }).waitFor();
  await page.getByRole('button', { name: 'Keep every write' }).click();
  await page.locator('[data-designs="counting"]').waitFor();
  await hurry(page, 5);
  await page.locator('[data-designs="final"]').waitFor();
  assert.equal(await page.locator('[data-lost]').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('on a phone the headline keeps its height', async () => {
  const heights = new Set();
  for (const text of sample('sentences on a phone', [OUTAGE, STALE, LOST], (text) => text !== STALE)) {
    const page = await open(text, { viewport: PHONE, touch: true });
    await control(page, 'why').waitFor();
    await settled(page);
    heights.add((await page.locator('#status').boundingBox()).height);
    await askWhy(page);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
    await assertGood(page, '#why');
    await closePage(page);
  }
  assert.equal(heights.size, 1);
});
