// Measures the wait for the table of two designs, for “Serve more” and for a trend, as a ratio to the bare simulation of the same
// runs in WebAssembly. Each round opens a new page with a warm cache, so no trial is remembered.

import { readFile } from 'node:fs/promises';

import { closePage, launch, openPage, startServer } from '../support/harness.mjs';
import { control, linkOf, openSettings } from '../support/lab.mjs';

const ROUNDS = 5;
/** How long a user reads the open menu. */
const READING_MS = 1000;
const CITIES = [['Ashburn', 39, -77.5], ['London', 51.5, -0.1], ['Tokyo', 35.7, 139.7]];

function threeCities({ perSecond, node, client = '', settings, nodes = 3 }) {
  const parts = CITIES.map(([name, latitude, longitude], index) => `
    [[sites]]\nname = "${name}"\nlatitude = ${latitude}\nlongitude = ${longitude}
    [[nodes]]\nname = "n${index + 1}"\nsite = "${name}"\n${node}
    [[clients]]\nname = "c${index + 1}"\nsite = "${name}"\npace = { kind = "open", per_second = ${perSecond} }
    timeout_ms = 1650\nfailover = true\nother_sites = true\n${client}`);
  const more = Array.from({ length: nodes - 3 }, (_, index) => `[[nodes]]\nname = "n${index + 4}"\nsite = "${CITIES[index % 3][0]}"\n${node}`);
  return [settings, ...parts, ...more].join('\n');
}

const TIMEOUTS = 'suspect_after_ms = 800, heartbeat_ms = 200, resend_ms = 400';
const loaded = (nodes, scheme) => threeCities({
  nodes, perSecond: 466.67, node: 'service_ms = 4\nqueue = 25', client: scheme ? 'caches_map = true' : '',
  settings: `keys = 72\nprotocol = { name = "primary-backup", acks = ${scheme ? 1 : 2}, ${TIMEOUTS} }
    ${scheme ? `partitioning = { ${scheme}, replicas = 2, placement = "spread" }` : ''}`,
});
const RANGE = 'scheme = "range"';
const CASES = [
  {
    name: '24 requests/s, synchronous to Raft', phrase: '#word-rule', choice: 'raft',
    scenario: threeCities({ perSecond: 8, node: 'service_ms = 0.15', settings: `keys = 6\nprotocol = { name = "primary-backup", acks = 2, ${TIMEOUTS} }` }),
  },
  // “Serve more” has already tried both designs, so this measures their reuse.
  { name: '1,400 requests/s, 3 to 9 nodes, remembered', phrase: '#word-machines', choice: '9', scenario: loaded(3, RANGE) },
  // The first press shards. The second offer needs trials of the ring, and of six and nine nodes.
  {
    name: '1,400 requests/s, the second “Serve more”', scenario: loaded(3),
    tried: [loaded(3, 'scheme = "ring", virtual_nodes = 4'), loaded(6, RANGE), loaded(9, RANGE)].map((one) => linkOf(one, 0)),
  },
];

const { instance: { exports: probe } } = await WebAssembly.instantiate(await readFile(process.env.NETSPLIT_PROBE_WASM), {});
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

function bareMs(codes, untilNs) {
  const began = performance.now();
  for (const code of codes) {
    const bytes = new TextEncoder().encode(code);
    const address = probe.input(bytes.length);
    new Uint8Array(probe.memory.buffer, address, bytes.length).set(bytes);
    if (probe.run(untilNs) === 0n) throw new Error(`The probe can't play ${code}`);
  }
  return performance.now() - began;
}

/** Runs in the page, and returns the wait for each result. */
function waitAfterClick([button, ...results]) {
  const began = performance.now();
  const waits = results.map((result) => new Promise((done) => {
    new MutationObserver(() => {
      if (document.querySelector(result)) done(performance.now() - began);
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
  }));
  document.querySelector(button).click();
  return Promise.all(waits);
}

const [SERVE_MORE, TABLE] = ['[data-control="serve-more"]', '[data-designs="final"]'];
const [server, browser] = [await startServer({ maxAge: 600 }), await launch()];
console.log(`\nTwo designs: from a click until the table is final, or the next offer is there (medians of ${ROUNDS} rounds)`);
for (const { name, phrase, choice, scenario, tried } of CASES) {
  const address = `${server.url}lab/#/lab/${linkOf(scenario, 5000)}`;
  const page = await openPage(browser, address, { newcomer: true, viewport: { width: 1280, height: 720 } });
  const rounds = [];
  for (let round = 0; round <= ROUNDS; round += 1) {
    await page.evaluate(() => sessionStorage.clear());
    await page.goto('about:blank');
    await page.goto(address);
    await page.waitForSelector('[data-replaying="false"]');
    await (tried ? page.waitForSelector(SERVE_MORE) : page.click(phrase));
    await page.waitForTimeout(READING_MS);
    const [waitMs] = await page.evaluate(waitAfterClick, tried ? [SERVE_MORE, `:has(${TABLE}) ${SERVE_MORE}`] : [`[data-choice="${choice}"]`, TABLE]);
    await page.waitForURL(/before=/);
    const [, current, previous, untilNs] = /#\/lab\/([^?]+).*before=([^&]+).*period=\d+,(\d+)/.exec(page.url());
    // The first round fills the cache, and lets V8 optimise the probe.
    const bare = bareMs(tried ?? [previous, current], BigInt(untilNs) + 1_000_000_000n);
    if (round > 0) rounds.push({ waitMs, bare, ratio: waitMs / bare });
  }
  const [waitMs, bare, ratio] = ['waitMs', 'bare', 'ratio'].map((field) => median(rounds.map((round) => round[field])));
  console.log(`${name.padEnd(42)} ${waitMs.toFixed(0)} ms, bare ${bare.toFixed(0)} ms: ${ratio.toFixed(1)} times`);
  await closePage(page);
}

console.log(`\nA trend of the caches' lifetime: from pinning until its first point, and until its last (medians of ${ROUNDS} rounds)`);
for (const [name, scenario] of [['24 requests/s', CASES[0].scenario], ['1,400 requests/s, with shards', loaded(3, RANGE)]]) {
  const address = `${server.url}lab/#/lab/${linkOf(scenario, 5000)}`;
  const page = await openPage(browser, address, { newcomer: true, viewport: { width: 1280, height: 720 } });
  const rounds = [];
  for (let round = 0; round <= ROUNDS; round += 1) {
    await page.evaluate(() => sessionStorage.clear());
    await page.goto('about:blank');
    await page.goto(address);
    await page.waitForSelector('[data-replaying="false"]');
    await openSettings(page);
    await control(page, 'cache_ms').focus();
    await page.waitForTimeout(READING_MS);
    const [firstMs, waitMs] = await page.evaluate(waitAfterClick, ['[data-control="pin"]', '[data-trend] [data-value]', '[data-trend="final"]']);
    const codes = [];
    let untilNs;
    const current = () => /#\/lab\/([^?]+)/.exec(page.url())[1];
    for (const point of (await page.locator('.trend-plot').first().locator('[data-stop]').all()).toReversed()) {
      const before = current();
      await point.click();
      await page.waitForURL((url) => url.hash.includes('pin=') && !url.hash.includes(`/lab/${before}`));
      codes.push(current());
      untilNs ??= await page.waitForURL(/period=/).then(() => /period=\d+,(\d+)/.exec(page.url())[1]);
    }
    const bare = bareMs(codes, BigInt(untilNs) + 1_000_000_000n);
    if (round > 0) rounds.push({ firstMs, waitMs, bare, ratio: waitMs / bare });
  }
  const [firstMs, waitMs, bare, ratio] = ['firstMs', 'waitMs', 'bare', 'ratio'].map((field) => median(rounds.map((round) => round[field])));
  console.log(`${name.padEnd(42)} ${firstMs.toFixed(0)} ms and ${waitMs.toFixed(0)} ms, bare ${bare.toFixed(0)} ms: ${ratio.toFixed(1)} times`);
  await closePage(page);
}
await browser.close();
await server.close();
