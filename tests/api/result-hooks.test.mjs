// Never edit this test: it is written against the release at d837e482, so a failure shows a break of the page's hooks.
// It reads the lab's results as an outsider's script would, with stored links and docs/develop/page-hooks.md. It reads no wording and
// no classes. The layout may change, so an element may be hidden, as long as it keeps its value and its `click()` works.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { launch, startServer } from '../browser/support/harness.mjs';
import { expect } from '../browser/support/timing.mjs';

// `netsplit text` prints a link's scenario. Most have n1 and Ada in Ashburn, n2 and Bo in London, and n3 and Chie in Tokyo.

/** Synchronous replication from n1, without faults or jitter. */
const HEALTHY = { ms: 4000, code: '3.oMKeeYGg2eYdy3-Z7nGs5CL-FC3L9qPD-6FnL5PoTpJiQHZ1r77tKYhX' };
/** The same, with n1–n2 cut at 4 s. */
const CUT = { ms: 7000, code: '3.XDndKIGY3JM0b4_1z75gYl3-FC3L9qPD-6FnL5PoTpJJ_FzJTUXzLSjJVz7E' };
/** Asynchronous replication. Ashburn is isolated, n2 is promoted by force, and the heal at 6 s loses 9 writes. */
const LOST_WRITES = { ms: 7000, code: '3.iQzcY4GY3JM0O1ycgEoOVaz-FC3L6SEjlFrXUFgibOhUwkdD7MT26Lkrc0VUkDfZyeA' };
/** The primary n1 crashes at 3 s, and failover is manual. With automatic failover, every client is served again by 6 s. */
const NO_PRIMARY = { ms: 6000, code: '3.k-UJSIHwhdosDVOlqq_nIoL-FC3L-2APN2-V51jztk7rJyYNrRaVdWityhhMzzQ1U8BEPq_F7aI' };
/** Majority quorums. n1 crashes at 3 s, and Ada has no failover. With failover, she is served again by 6 s. */
const STRANDED = { ms: 6000, code: '3.LfLqyoHwhdosZom0cg8k1Eb-FC3Lir62-JvUlk_hYIQ9giYX83B_VlOWerw' };
/** Raft, led by n1. */
const RAFT = { ms: 3000, code: '3.AyG1N4H4gq0WZ8oYAX6CTyr-FC3L5wqHO3Qh9_iuDWwrHC3F0TJEJlbLGYu3G9pMFHLhMlZrZbYs0VcvRw' };
/** The same, after n1 has crashed at 3 s and another node has taken over. */
const ELECTED = { ms: 6000, code: '3.HKEG3IHwhdos6KVBtt5ni0f-FC3L5wqHO3Qh9_iuDWwrHC3F0TJEJlbLGYu3G9pMFHLg_Wlj3Xq1ZbA3a_yD' };
/** Raft with five nodes, without its leader. n2 and n3 are candidates, and requests, a vote and refusals are in flight. */
const RIVALS = { ms: 3460, code: '3.C-efrYGk2-MZRFRawVqSiZn-FC3L5wqHO3Qh9_iuF-O8a57iipZLGP-cNVpdTJIuCNf9NbQ5GlrWXCv-Aq5hMsBioAlBFYTJTTAM6NIWO-Vo0OZ9VJ_EgynsMPFyc3uq2cZ3gJvWpd-x_njunFP2CI5wPnjaNA' };
/** Chie has written the key x, and then read its old value at her replica. */
const STALE_READ = { ms: 2300, code: '3.QzhKMYHcuZERRRJOFfmMrq3-FC3L6jX4oyn4IvR3AQscRdxqummqAvi4ZQJeedZgZYJy5-veoREZpF1jvWaxpwI1oe4vwAvI5FrTVsfWqi55vp4ExMjq6kQ' };
/** Five nodes and three Raft shards, used by Ada and Bo. n4 and n5 crash at 2 s, which leaves A three replicas, B two and C one. */
const SHARDS = { ms: 6000, code: '3.WaMqJYHwhdoskVhQa_NW0GL-FChXEK2aaGwEF3sACDrE3WLBix7E_R4ntM24iP3k46Zyfb890QGErsJzLYrKOZSHwrxL' };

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

const control = (page, name) => page.locator(`[data-control="${name}"]`).first();
const node = (page, name) => page.locator(`[data-node="${name}"]`);
const client = (page, name) => page.locator(`[data-client="${name}"]`);
const map = (page) => page.locator('[data-run-hash][data-replaying="false"]');
const metric = (page, meter, name, window = 'meter') =>
  page.locator(`[data-meter="${meter}"] [data-metric="${name}"][data-window="${window}"]`).first();

const click = (locator) => locator.evaluate((button) => button.click());
const valuesOf = (page, hook) =>
  page.locator(`[${hook}]`).evaluateAll((elements, hook) => elements.map((element) => element.getAttribute(hook)), hook);
/** NaN if the attribute is absent. */
const numberOf = async (locator, hook = 'data-value') => Number.parseFloat(await locator.getAttribute(hook));
const timeMs = async (page) => (await numberOf(map(page), 'data-run-time-ns')) / 1e6;

const expectValue = (locator) => expect.poll(() => numberOf(locator));
/** The element may be hidden or removed. */
const expectGone = (page, selector) => expect(page.locator(`${selector}:visible`)).toHaveCount(0);

async function open(t, { code, ms }, reducedMotion = 'reduce') {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion });
  t.after(() => page.close());
  await page.goto(`${server.url}lab/#/lab/${code}`);
  await expect(map(page)).toHaveAttribute('data-run-time-ns', String(ms * 1e6));
  // The lab may wait for a first click before it looks for offers.
  await click(control(page, 'tools'));
  return page;
}

/** Presses Play whenever the run is paused before `hasArrived()` is true. */
function play(page, message, hasArrived) {
  return expect.poll(async () => {
    if (await hasArrived()) return true;
    if ((await map(page).getAttribute('data-playing')) === 'false') await click(control(page, 'play'));
    return false;
  }, { message, intervals: [200] }).toBe(true);
}

const playUntil = (page, selector) => play(page, `the run reaches ${selector}`, async () => (await page.locator(selector).count()) > 0);
const playTo = (page, ms) => play(page, `the run reaches ${ms} ms`, async () => (await timeMs(page)) >= ms);

/** Clicks an offer, and waits for the run that replaces the current one. */
async function accept(page, offer) {
  const hash = await map(page).getAttribute('data-run-hash');
  await click(control(page, offer));
  await expect(map(page)).not.toHaveAttribute('data-run-hash', hash);
}

async function crash(page, name) {
  await node(page, name).press('m');
  await click(page.locator('[data-action="crash"]'));
  await expect(node(page, name)).toHaveAttribute('data-state', 'down');
}

const leaderOtherThan = (name) => `[data-node][data-leads="true"]:not([data-node="${name}"])`;

test('the story has numbered steps that lead back, and is replayed and closed', async (t) => {
  const page = await open(t, ELECTED, 'no-preference');
  const step = (number) => page.locator(`[data-story-step="${number}"]`).first();
  await expect(page.locator('[data-story]').first()).toHaveAttribute('data-story', '');
  await expect(step(2)).toBeAttached();
  const numbers = [...new Set(await valuesOf(page, 'data-story-step'))].map(Number);
  assert.equal(numbers[0], 1);
  assert.deepEqual(numbers, numbers.toSorted((a, b) => a - b));
  // The crash and the takeover.
  await expect.poll(async () => new Set((await valuesOf(page, 'data-flag')).filter(Boolean)).size).toBeGreaterThanOrEqual(2);

  await click(step(1));
  await expect.poll(() => timeMs(page)).toBeLessThan(ELECTED.ms);
  await expect(map(page)).toHaveAttribute('data-playing', 'false');
  const first = await timeMs(page);
  await click(step(numbers.at(-1)));
  await expect.poll(() => timeMs(page)).toBeGreaterThan(first);

  const last = await timeMs(page);
  await click(control(page, 'watch'));
  await expect(map(page)).toHaveAttribute('data-playing', 'true');
  await expect.poll(() => timeMs(page)).toBeLessThan(last);

  await click(step(1));
  await expect(map(page)).toHaveAttribute('data-playing', 'false');
  await click(control(page, 'story-close'));
  await expectGone(page, '[data-control="story-close"]');
});

test('the story offers automatic failover, and a backup then takes over', async (t) => {
  const page = await open(t, NO_PRIMARY);
  await expect(page.locator(leaderOtherThan('n1'))).toHaveCount(0);
  await accept(page, 'story-offer');
  await playUntil(page, leaderOtherThan('n1'));
  await expect(node(page, 'n1')).toHaveAttribute('data-state', 'down');
});

test('an election has timers, tallies and votes', async (t) => {
  const page = await open(t, RIVALS);
  for (const kind of ['request', 'yes', 'no']) await expect(page.locator(`[data-vote="${kind}"]`)).not.toHaveCount(0);
  // So far, each candidate has only its own vote.
  await expect.poll(async () => [...new Set(await valuesOf(page, 'data-votes'))]).toEqual(['1']);
  await expect(page.locator('[data-timer]')).not.toHaveCount(0);
  const fractions = (await valuesOf(page, 'data-timer')).map(Number.parseFloat);
  assert.ok(fractions.every((left) => left >= 0 && left <= 1) && fractions.some((left) => left > 0), `the timers are at ${fractions}`);
});

test('Skip turns slow motion off for the run, and a crashed node is restarted', async (t) => {
  const page = await open(t, RAFT, 'no-preference');
  await click(control(page, 'play'));
  // Slow motion ends by itself, so the page has to click as soon as the button appears.
  const skipping = page.waitForFunction(() => {
    const skip = document.querySelector('[data-control="skip"]');
    if (!skip || !document.querySelector('[data-node="n1"][data-state="down"]')) return false;
    skip.click();
    return true;
  });
  await Promise.all([skipping, crash(page, 'n1')]);
  await playUntil(page, leaderOtherThan('n1'));
  await expectGone(page, '[data-control="skip"]');

  await click(control(page, 'restart-replicas'));
  await playUntil(page, '[data-node="n1"][data-state="up-to-date"]');

  // Only a second election tells a Skip that works from slow motion that has ended.
  const skips = await page.evaluateHandle(() => {
    const seen = { count: 0 };
    new MutationObserver(() => {
      if (document.querySelector('[data-control="skip"]')?.checkVisibility({ visibilityProperty: true })) seen.count += 1;
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
    return seen;
  });
  const leader = await page.locator('[data-node][data-leads="true"]').first().getAttribute('data-node');
  await crash(page, leader);
  await playUntil(page, leaderOtherThan(leader));
  assert.deepEqual(await skips.jsonValue(), { count: 0 });
});

test('the meters name their metrics and windows, and offer to play when a pause keeps them waiting', async (t) => {
  const page = await open(t, HEALTHY);
  // Without jitter, these values are the same in every window in which all three clients read and write.
  for (const [meter, name, value] of [
    ['latency', 'meters.write_ms', 165.19],
    ['latency', 'meters.read_ms', 56.26],
    ['consistency', 'meters.weighted_fresh_reads', 1],
    ['consistency', 'meters.fresh_reads', 1],
    ['availability', 'meters.weighted_availability', 1],
    ['availability', 'meters.availability', 1],
  ]) {
    const number = metric(page, meter, name);
    await expectValue(number).toBeCloseTo(value, 1);
    const [from, to] = [await numberOf(number, 'data-from-ns'), await numberOf(number, 'data-to-ns')];
    assert.ok(from >= 0 && from < to && to <= HEALTHY.ms * 1e6, `${name} is measured from ${from} to ${to} ns`);
  }
  await expectValue(metric(page, 'latency', 'meters.write_ms.client.Ada', 'client')).toBeCloseTo(109.13, 1);
  assert.deepEqual([...new Set(await valuesOf(page, 'data-latency'))], ['writes', 'reads']);
  for (const [kind, name] of [['writes', 'meters.write_ms'], ['reads', 'meters.read_ms']]) {
    await expect(page.locator(`[data-meter="latency"] [data-latency="${kind}"] [data-metric="${name}"]`)).not.toHaveCount(0);
  }

  // A gesture doesn't resume a run that the user has paused.
  for (const playing of ['true', 'false']) {
    await click(control(page, 'play'));
    await expect(map(page)).toHaveAttribute('data-playing', playing);
  }
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await click(control(page, 'meters-play'));
  await expect(map(page)).toHaveAttribute('data-playing', 'true');
  await expectGone(page, '[data-control="meters-play"]');
});

test('the meters compare a cut with the time before it, and Heal ends it', async (t) => {
  const page = await open(t, CUT);
  const availability = (window) => metric(page, 'availability', 'meters.weighted_availability', window);
  await expectValue(availability('before')).toBe(1);
  await expectValue(availability('meter')).toBeLessThan(0.7);
  assert.ok((await numberOf(availability('before'), 'data-from-ns')) < (await numberOf(availability('meter'), 'data-from-ns')));
  await expect(node(page, 'n2')).toHaveAttribute('data-state', 'unreachable');

  await click(control(page, 'mend'));
  await playUntil(page, '[data-node="n2"][data-state="up-to-date"]');
});

test('the status line and the meters count lost writes, until a reset', async (t) => {
  const page = await open(t, LOST_WRITES);
  await expect.poll(async () => [...new Set(await valuesOf(page, 'data-lost'))]).toEqual(['9']);
  await expectValue(metric(page, 'consistency', 'thrown_away_writes')).toBe(9);

  await click(control(page, 'reset'));
  await expect(page.locator('[data-lost]')).toHaveCount(0);
  await expect(node(page, 'n1')).toHaveAttribute('data-leads', 'true');
});

test('a stranded client is offered failover, and is then served', async (t) => {
  const page = await open(t, STRANDED);
  await expect(client(page, 'Ada')).toHaveAttribute('data-state', /^(waiting|timed-out|refused)$/);
  await accept(page, 'offer-failover');
  // A replay may start before the crash, when Ada is served anyway.
  await playTo(page, STRANDED.ms);
  await playUntil(page, '[data-client="Ada"][data-state="ok"]');
  await expect(node(page, 'n1')).toHaveAttribute('data-state', 'down');
});

test('a watched key keeps the meters, and its offer makes a stale read fresh', async (t) => {
  const page = await open(t, STALE_READ);
  const read = (look) => `[data-requests="Chie"] [data-look="${look}"]`;
  await expect(page.locator(read('old'))).not.toHaveCount(0);
  await expect(control(page, 'all-keys')).toBeAttached();
  await expectValue(metric(page, 'availability', 'meters.weighted_availability')).toBe(1);

  await accept(page, 'watch-offer');
  await playUntil(page, read('newest'));
  await expect(page.locator(read('old'))).toHaveCount(0);
});

test('a sharded cluster has rows by shard and by client, and a request is followed', async (t) => {
  const page = await open(t, SHARDS);
  const row = (shard) => page.locator(`[data-meter="availability"] [data-availability="${shard}"]`).first();
  const expectRows = async () => {
    for (const [shard, condition] of [['A', 'working'], ['B', 'at-risk'], ['C', 'unavailable']]) {
      await expect(row(shard)).toHaveAttribute('data-condition', condition);
    }
  };
  await expectRows();
  await expect(control(page, 'why-shard')).toBeAttached();

  await click(control(page, 'by-client'));
  await expectGone(page, '[data-availability]');
  await expectValue(page.locator('[data-meter="latency"] [data-window="client"][data-value]').first()).toBeGreaterThan(0);
  await click(control(page, 'by-shard'));
  await expectRows();

  await click(control(page, 'restart-replicas'));
  await playUntil(page, '[data-availability="C"][data-condition="working"]');
  await click(control(page, 'follow'));
  await playUntil(page, '[data-request]');
});
