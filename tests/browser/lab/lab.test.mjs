// The main job, end to end in a real browser: drag a node and latency changes, cut a link and
// consistency or availability suffers, copy the link and it opens as the same run.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, linkOf, metric, netsplit, openLab, openSettings, play, playUntil, run, settled } from '../support/lab.mjs';
import { expect } from '../support/timing.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite();

/** Two nodes 400 km apart, a client beside each; n1 is the primary. */
const pair = ({ acks, reads }) => `
keys = 1
seed = 5

[protocol]
name = "primary-backup"
acks = ${acks}
reads = "${reads}"

[[nodes]]
name = "n1"
x_km = 0
y_km = 0

[[nodes]]
name = "n2"
x_km = 400
y_km = 0

[[clients]]
name = "c1"
x_km = -40
y_km = 60
home = "n1"
pace = { kind = "closed", think_ms = 5 }
timeout_ms = 300
mix = { read = 1, write = 1, cas = 0 }

[[clients]]
name = "c2"
x_km = 440
y_km = 60
home = "n2"
pace = { kind = "closed", think_ms = 5 }
timeout_ms = 300
mix = { read = 1, write = 0, cas = 0 }
`;

const SYNCHRONOUS = pair({ acks: 1, reads: 'any' });
const ASYNCHRONOUS = pair({ acks: 0, reads: 'any' });

/** One-way milliseconds as the link's label says. */
async function linkMs(page, link) {
  const label = await page.locator(`[data-link="${link}"]`).first().getAttribute('aria-label');
  return Number(label.match(/([\d.]+) ms one way/)[1]);
}

/** Clicks in the middle of a link, where a person would. */
async function clickLink(page, a, b) {
  const from = await centre(page.locator(`[data-node="${a}"]`).first());
  const to = await centre(page.locator(`[data-node="${b}"]`).first());
  await page.mouse.click((from.x + to.x) / 2, (from.y + to.y) / 2);
}

journey('dragging a node with the mouse raises write latency by the added light', async () => {
  const page = await openLab(site.browser, site.url, SYNCHRONOUS);
  const measure = async () => ({ p50: await metric(page, 'write.p50_ms', 'recent'), ms: await linkMs(page, 'n1-n2') });
  await playUntil(page, 2000);
  const old = await measure();
  const from = await centre(page.locator('[data-node="n2"]').first());
  await drag(page, from, { x: from.x, y: from.y - 220 });
  const { ns } = await run(page);
  await playUntil(page, Number(ns / 1_000_000n) + 3000);
  const now = await measure();
  const light = 2 * (now.ms - old.ms);
  assert.ok(light > 0.3, `the node moved away: ${old.ms} ms to ${now.ms} ms one way`);
  const rise = now.p50 - old.p50;
  assert.ok(Math.abs(rise - light) < 0.1, `latency rose by ${rise} ms, light by ${light} ms`);
  assertClean(page);
  await closePage(page);
});

test('moving a node with the keyboard lengthens its link', async () => {
  const page = await openLab(site.browser, site.url, SYNCHRONOUS);
  await play(page, false);
  const node = page.locator('[data-node="n2"]').first();
  const before = await linkMs(page, 'n1-n2');
  await node.press('Enter');
  for (let i = 0; i < 30; i++) await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(control(page, 'undo')).toBeEnabled();
  await expect.poll(() => linkMs(page, 'n1-n2')).toBeGreaterThan(before + 0.15);
  assertClean(page);
  await closePage(page);
});

journey('a run with gestures travels in its link: the same hash in a fresh profile and on the command line', async () => {
  const page = await openLab(site.browser, site.url, ASYNCHRONOUS);
  await playUntil(page, 700);
  const from = await centre(page.locator('[data-node="n2"]').first());
  await drag(page, from, { x: from.x - 60, y: from.y + 90 });
  await clickLink(page, 'n1', 'n2');
  const { ns } = await run(page);
  await playUntil(page, Number(ns / 1_000_000n) + 700);
  await control(page, 'share').click();
  const link = await control(page, 'link').inputValue();
  await page.getByText('The link is on your clipboard.').first().waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), link);
  const here = await run(page);
  const there = await openPage(site.browser, link);
  await waitForApp(there);
  await there.waitForFunction(
    (time) => document.querySelector('[data-run-hash]')?.dataset.runTimeNs === time,
    String(here.ns),
  );
  assert.deepEqual(await run(there), here);
  await settled(there);
  assert.equal(await there.locator('[data-notice]').count(), 0, 'a matching hash needs no notice');
  const native = JSON.parse(netsplit('run', link, '--json'));
  assert.equal(native.hash, here.hash);
  assert.equal(BigInt(native.time_ns), here.ns);
  assertClean(page);
  assertClean(there);
  await closePage(page);
  await closePage(there);
});

test('bad links get their sentence and the page stays usable', async () => {
  const good = linkOf(SYNCHRONOUS);
  /** @type {[string, string, RegExp][]} */
  const bad = [
    ['truncated', good.slice(0, -20), /damaged|truncated|cut|incomplete|end/i],
    ['too long', `1.${'A'.repeat(100_000)}`, /long|characters|most/i],
    ['nonsense', '1.§§§', /character/i],
  ];
  const page = await openPage(site.browser, `${site.url}#/lab`);
  await waitForApp(page);
  await page.waitForSelector('[data-run-hash]');
  for (const [name, payload, words] of bad) {
    await page.evaluate((hash) => { location.hash = hash; }, `#/lab/${payload}`);
    const notice = page.locator('[data-notice]').first();
    await notice.waitFor();
    assert.match(await notice.textContent(), words, name);
    await notice.getByRole('button').first().click();
    await notice.waitFor({ state: 'detached' });
  }
  await playUntil(page, 50);
  assertClean(page);
  await closePage(page);
});

test('a refused clipboard still shows the link', async () => {
  const page = await openLab(site.browser, site.url, SYNCHRONOUS, {
    prepare: async (page) => {
      await page.context().clearPermissions();
      // Whatever is not in this list is denied.
      await page.context().grantPermissions([]);
    },
  });
  await control(page, 'share').click();
  await page.getByText('blocked access to the clipboard').first().waitFor();
  assert.match(await control(page, 'link').inputValue(), /#\/lab\/3\./);
  await closePage(page);
});

test('crash and restart from the menu of a node', async () => {
  const page = await openLab(site.browser, site.url, SYNCHRONOUS);
  await play(page, false);
  const node = page.locator('[data-node="n2"]').first();
  const at = await centre(node);
  await page.mouse.click(at.x, at.y, { button: 'right' });
  await page.locator('[data-action="crash"]').first().click();
  await page.waitForFunction(() => /crashed|down/i.test(document.querySelector('[data-node="n2"]').ariaLabel));
  await page.mouse.click(at.x, at.y, { button: 'right' });
  await page.locator('[data-action="restart"]').first().click();
  await page.waitForFunction(() => !/crashed|down/i.test(document.querySelector('[data-node="n2"]').ariaLabel));
  assertClean(page);
  await closePage(page);
});

test('an earlier link plays with every fix, and says so once', async () => {
  // At revision 1, east deposed west when it returned.
  const old = '3.eTFutYHIr6AlTwOs8LKlUn_-FCbzb9xxXuDeSC3EduBPTfa-fubqJeUErX05NRJo9SgaKYq8QaHI8Ageqcgfct0ZDqQz9w3hreBwAiiEaCzxXXuwlB7u';
  const page = await openPage(site.browser, `${site.url}#/lab/${old}`);
  await waitForApp(page);
  const { hash } = JSON.parse(netsplit('run', old, '--json'));
  await page.waitForSelector(`[data-run-hash="${hash}"]`);
  await page.waitForSelector('[data-node="west"][data-leads="true"]');
  await expect(page.locator('[data-notice="plain"]')).toContainText('earlier version');
  // The page records the run in its history entry within a second. Until then, a reload opens the link anew.
  await page.waitForFunction(() => history.state !== null);
  await page.reload();
  await page.waitForSelector(`[data-run-hash="${hash}"]`);
  await settled(page);
  // Counted once, because a retrying assertion would pass when the notice expires.
  assert.equal(await page.locator('[data-notice]').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('a deliberate flaw is marked above the map, and can be switched off and on', async () => {
  const page = await openLab(site.browser, site.url, `
protocol = { name = "raft", flaw = "votes-for-any-log" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 2000 }, { name = "n3", y_km = 2000 }]
clients = [{ name = "c1" }]`);
  const warning = page.locator('[data-flaw]');
  assert.match(await warning.innerText(), /With a deliberate flaw: votes for any log/);
  await control(page, 'switch-off-flaw').click();
  await warning.waitFor({ state: 'detached' });

  await openSettings(page);
  const setting = page.locator('.flaw-setting select');
  assert.equal(await setting.inputValue(), 'none');
  await setting.selectOption('forgets-vote');
  assert.match(await warning.innerText(), /forgets its vote in a crash/);
  assert.match(await page.locator('.flaw-setting').innerText(), /can vote twice/);
  assertClean(page);
  await closePage(page);
});
