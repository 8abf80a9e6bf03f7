// Measures the wait for a year, as a ratio to the same trials in one bare WebAssembly module. Each round opens a new page with a
// warm cache, so no trial is remembered.

import { readFile } from 'node:fs/promises';

import { closePage, launch, openPage, startServer } from '../support/harness.mjs';

const ROUNDS = 5;
/** The tools are prefetched after the first click. */
const READING_MS = 1000;
const CASES = [[3, 'synchronous'], [3, 'raft'], [9, 'synchronous'], [9, 'raft']];

const { instance: { exports: probe } } = await WebAssembly.instantiate(await readFile(process.env.NETSPLIT_PROBE_WASM), {});
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

function bareMs(code) {
  const bytes = new TextEncoder().encode(code);
  const address = probe.input(bytes.length);
  new Uint8Array(probe.memory.buffer, address, bytes.length).set(bytes);
  const began = performance.now();
  if (probe.year() === 0) throw new Error(`The probe can't play ${code}`);
  return performance.now() - began;
}

/** Runs in the page. */
function waitForYear() {
  return new Promise((done) => {
    const began = performance.now();
    new MutationObserver(() => {
      if (document.querySelector('[data-year="final"]')) done(performance.now() - began);
    }).observe(document.body, { attributes: true, childList: true, subtree: true });
    document.querySelector('[data-control="year"]').click();
  });
}

const [server, browser] = [await startServer({ maxAge: 600 }), await launch()];
console.log(`\nA year: from the click until its table is final (medians of ${ROUNDS} rounds)`);
for (const [nodes, mode] of CASES) {
  const page = await openPage(browser, `${server.url}lab/`, { newcomer: true, viewport: { width: 1280, height: 720 } });
  const rounds = [];
  for (let round = 0; round <= ROUNDS; round += 1) {
    await page.evaluate(() => [sessionStorage, localStorage].forEach((storage) => storage.clear()));
    await page.goto('about:blank');
    await page.goto(`${server.url}lab/#/example/three-cities`);
    for (const [phrase, choice] of [['#word-machines', nodes], ['#word-rule', mode]]) {
      await page.click(phrase);
      await page.click(`[data-choice="${choice}"]`);
    }
    await page.waitForTimeout(READING_MS);
    const waitMs = await page.evaluate(waitForYear);
    await page.waitForSelector('[data-control="stay-up-longer"]', { timeout: 120_000 });
    await page.click('[data-control="share"]');
    const code = /#\/lab\/([^?]+)/.exec(await page.inputValue('[data-control="link"]'))[1];
    // The first round fills the cache, and lets V8 optimise the probe.
    const bare = bareMs(code);
    if (round > 0) rounds.push({ waitMs, bare, ratio: waitMs / bare });
  }
  const [waitMs, bare, ratio] = ['waitMs', 'bare', 'ratio'].map((field) => median(rounds.map((round) => round[field])));
  console.log(`${`${nodes} nodes, ${mode}`.padEnd(24)} ${waitMs.toFixed(0)} ms, bare ${bare.toFixed(0)} ms: ${ratio.toFixed(1)} times`);
  await closePage(page);
}
await browser.close();
await server.close();
