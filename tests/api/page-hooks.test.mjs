// Never edit this test: it is written against the release at 7495b363, so a failure shows a break of the page's hooks.
// It drives the lab as an outsider's script would, with stored links and docs/develop/page-hooks.md. It reads no wording, and uses
// none of the other tests' gestures, because those follow the page when it changes.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { launch, startServer } from '../browser/support/harness.mjs';
import { expect } from '../browser/support/timing.mjs';

/** Synchronous replication from n1 in Ashburn to n2 in London and n3 in Tokyo, with the clients Ada, Bo and Chie, after 4 s. */
const THREE_CITIES = '3.VrknBoGg2eYdOvpk9Pw8_l78JUR0hmGFIri29LaBcsmUdmk0';
/** A link of each format. */
const STORED = [
  { hash: 'af67c1a13d1e64a2', timeNs: '2123456789', code: '1.DMAO5M3WSw6AIAwE0L2HMWHEEo7T-Ln_EdRglKIkrW7YQ0jI60wzLdh99AnIZYZXCpNjN8xuIc-QZk4fXsXju4q7vVC2Fxr4QhtalaFR4TTmY6_zTwdNsaWgWGEqcfYvzewJGgwZLc8-66LyRBTXXtsolRa6DQ' },
  { hash: 'eaa7d33def6396c6', timeNs: '1746913578', code: '2.gipD1K2XTQ7CIBCFr2LcSwoDM3APL1C1Rjcuar2_Q2wbEn617lsC5L35PkJaEg8nJ8GQXZk59D1dAJiWCA7PmGHm8TYOw44pM9092p4rRJVcIGqSDB3767T_EZicpg9CtsTnn7HlOzu9xkdTXUrJKMRWRV8tCFQL1Q5mS5IbexGUbD11NcbzjptURRdV5eu0h5tMKbHwptjJxikbCS8xor1b2vocTxqvZjair16WE4W_SYKgDqhTFRQV1rBWCwdWocsqd6JVOmqVmWEQv28NCknKAjbc8Rs' },
  { hash: '3afa64f4fc3cfe5e', timeNs: '4000000000', code: THREE_CITIES },
];
/** Each tab, and the panel that it opens. */
const TABS = { inside: 'inside', spacetime: 'spacetime', clients: 'clients', compare: 'modes', setup: 'setup' };
const METRICS = { latency: 'meters.write_ms', consistency: 'meters.fresh_reads', availability: 'meters.availability' };

let server;
let browser;
before(async () => {
  server = await startServer();
  browser = await launch();
});
after(async () => {
  await browser?.close();
  await server?.close();
});

const control = (page, name) => page.locator(`[data-control="${name}"]:visible`).first();
const node = (page, name) => page.locator(`[data-node="${name}"]`);
const map = (page) => page.locator('[data-run-hash][data-replaying="false"]');

async function open(t, code = THREE_CITIES) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });
  t.after(() => page.close());
  await page.goto(`${server.url}lab/#/lab/${code}`);
  await expect(map(page)).toHaveAttribute('data-run-time-ns', STORED.find((link) => link.code === code).timeNs);
  return page;
}

async function playFaster(page) {
  await control(page, 'tools').click();
  for (let step = 0; step < 2; step += 1) await control(page, 'speed').press('ArrowRight');
  await control(page, 'play').click();
  await expect(map(page)).toHaveAttribute('data-playing', 'true');
}

/** Polls the current value of a meter, which is NaN while nothing is measured. */
const expectMeter = (page, name) => expect.poll(async () => {
  const number = page.locator(`[data-meter="${name}"] [data-metric="${METRICS[name]}"][data-window="meter"]`).first();
  return Number.parseFloat(await number.getAttribute('data-value'));
});

test('a stored link of each format opens paused, with its hash', async (t) => {
  for (const { code, hash } of STORED) {
    const page = await open(t, code);
    await expect(map(page)).toHaveAttribute('data-run-hash', hash);
    await expect(map(page)).toHaveAttribute('data-playing', 'false');
  }
});

test('the meters follow a cut and its heal', async (t) => {
  const page = await open(t);
  await expect(node(page, 'n1')).toHaveAttribute('data-leads', 'true');
  // A write waits for the round trip from Ashburn to Tokyo, which takes 109 ms.
  await expectMeter(page, 'latency').toBeGreaterThan(109);
  await expectMeter(page, 'latency').toBeLessThan(250);
  await expectMeter(page, 'consistency').toBe(1);
  await expectMeter(page, 'availability').toBe(1);

  await page.locator('[data-link="n1-n2"]').press('Enter');
  await expect(page.locator('[data-flag]')).not.toHaveCount(0);
  await playFaster(page);
  await expect(node(page, 'n2')).toHaveAttribute('data-state', 'unreachable');
  await expect(page.locator('[data-client="Bo"]')).toHaveAttribute('data-state', /^(waiting|timed-out)$/);
  await expectMeter(page, 'availability').toBeLessThan(0.7);

  await control(page, 'mend').click();
  await expect(node(page, 'n2')).toHaveAttribute('data-state', 'up-to-date');
  await expectMeter(page, 'availability').toBe(1);
});

test('a node is crashed, and a reset removes the fault', async (t) => {
  const page = await open(t);
  await node(page, 'n3').press('m');
  await page.locator('[data-action="crash"]').click();
  await expect(node(page, 'n3')).toHaveAttribute('data-state', 'down');
  await control(page, 'reset').click();
  await expect(node(page, 'n3')).not.toHaveAttribute('data-state', 'down');
  await control(page, 'undo').click();
  await expect(node(page, 'n3')).toHaveAttribute('data-state', 'down');
});

test('a node is added at the chosen place', async (t) => {
  const page = await open(t);
  await control(page, 'add-node').click();
  const place = page.locator('[data-add-at="London"]');
  await place.waitFor();
  assert.equal(await page.locator('[data-node]').count(), 3, 'the button only offers places');
  await place.click();
  await expect(page.locator('[data-node]')).toHaveCount(4);
  await expect(page.locator('[data-site]')).toHaveCount(3);
});

test('a write to a watched key reaches every replica', async (t) => {
  const page = await open(t);
  await control(page, 'watch-key').click();
  await page.locator('[data-requests="Ada"] [data-send="write"]').click();
  for (const name of ['n1', 'n2', 'n3']) await expect(page.locator(`[data-held="${name}"] [data-look="newest"]`)).not.toHaveCount(0);
  await control(page, 'watch-done').click();
  await expect(page.locator('[data-requests]')).toHaveCount(0);
});

test('each tab opens its panel, and only panel-compare starts a second run', async (t) => {
  const page = await open(t);
  for (const [tab, panel] of Object.entries(TABS)) {
    await control(page, `open-${tab}`).click();
    await expect(page.locator(`[data-view="${panel}"]`)).toBeVisible();
    await expect(map(page)).toHaveCount(1);
  }
  await control(page, 'open-compare').click();
  await control(page, 'panel-compare').click();
  await expect(map(page)).toHaveCount(2);
});

test('the hidden buttons of former tabs open their panels', async (t) => {
  const page = await open(t);
  for (const panel of ['events', 'hunt', 'runs']) {
    await page.locator(`[data-control="open-${panel}"]`).first().evaluate((button) => button.click());
    await expect(page.locator(`[data-view="${panel}"]`)).toBeVisible();
  }
});
