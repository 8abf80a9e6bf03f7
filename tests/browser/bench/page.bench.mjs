// How the page copes with long runs, in a real browser, and how much a first visit transfers.

import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';

import { closePage, dist, launch, openPage, startServer } from '../support/harness.mjs';
import { control, linkOf, openLab, play, run } from '../support/lab.mjs';

/** Nine nodes with 2,300 events a second: the record is full after a quarter of an hour. */
const NINE = [
  '[protocol]\nname = "raft"',
  ...Array.from({ length: 9 }, (_, n) => `[[nodes]]\nname = "n${n + 1}"\nx_km = ${(n % 3) * 500}\ny_km = ${Math.floor(n / 3) * 500}`),
  '[[clients]]\nname = "c1"\npace = { kind = "open", per_second = 35 }',
].join('\n');

const LONG = `
[protocol]
name = "quorum"
[[nodes]]
name = "n1"
[[nodes]]
name = "n2"
x_km = 900
[[nodes]]
name = "n3"
x_km = 400
y_km = 700
[[clients]]
name = "c1"
pace = { kind = "closed", think_ms = 100 }
`;

/** Milliseconds from a move of the slider until the run stands there and is drawn. */
const scrub = (page, ms) => page.evaluate(async (ms) => {
  const slider = document.querySelector('input[data-control="time"]');
  const began = performance.now();
  slider.value = String(ms);
  slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
  const stage = document.querySelector('[data-run-hash]');
  do await new Promise((done) => requestAnimationFrame(done));
  while (Math.abs(Number(stage.dataset.runTimeNs) / 1e6 - Number(slider.value)) > 1 || stage.dataset.replaying !== 'false');
  await new Promise((done) => requestAnimationFrame(done));
  return (performance.now() - began).toFixed(0);
}, ms);

/** Of the next second, in milliseconds. */
const longestFrame = (page) => page.evaluate(async () => {
  let longest = 0;
  for (const began = performance.now(); performance.now() - began < 1000;) {
    const before = performance.now();
    await new Promise((done) => requestAnimationFrame(done));
    longest = Math.max(longest, performance.now() - before);
  }
  return longest.toFixed(0);
});

/** Plays nine nodes at top speed, and says at some minutes what that takes. */
async function longRun(browser, url) {
  const prepare = (page) => page.addInitScript(() => {
    const instantiate = WebAssembly.instantiateStreaming;
    WebAssembly.instantiateStreaming = async (...all) => {
      const made = await instantiate(...all);
      globalThis.memory ??= made.instance.exports.memory;
      return made;
    };
  });
  const page = await openLab(browser, url, NINE, { viewport: { width: 1280, height: 720 }, pauses: 'natural', prepare });
  await control(page, 'speed').fill('20');
  for (const minutes of [14, 60, 120]) {
    await play(page, true);
    const isThere = (ns) => Number(document.querySelector('[data-run-hash]').dataset.runTimeNs) >= ns || !document.querySelector('[data-playing="true"]');
    const began = performance.now();
    await page.waitForFunction(isThere, minutes * 60e9, { timeout: 600_000, polling: 100 });
    await play(page, false);
    const [seconds, ms] = [(performance.now() - began) / 1e3, Number((await run(page)).ns / 1_000_000n)];
    const megabytes = await page.evaluate(() => globalThis.memory.buffer.byteLength / 1e6);
    console.log(
      `9 nodes at top speed, at ${(ms / 60_000).toFixed(0)} minutes after ${seconds.toFixed(0)} s more: ${megabytes.toFixed(0)} MB of memory; ` +
        `five minutes back in ${await scrub(page, ms - 300_000)} ms, and then the figures in ${await longestFrame(page)} ms`,
    );
  }
  await closePage(page);
}

async function files(folder) {
  const found = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) found.push(...(await files(path)));
    else found.push(path);
  }
  return found;
}

const server = await startServer();
const browser = await launch();
try {
  await longRun(browser, `${server.url}lab/`);

  // A run of ten minutes, from its end to its start by the slider.
  const long = await openPage(browser, `${server.url}lab/#/lab/${linkOf(LONG, 600_000)}`, { viewport: { width: 1280, height: 720 }, pauses: 'natural' });
  await long.waitForFunction(() => document.querySelector('[data-run-hash]')?.dataset.runTimeNs === '600000000000', null, { timeout: 120_000 });
  console.log(`a run of 10 minutes, from the end to the start: ${await scrub(long, 0)} ms until it is drawn`);
  await closePage(long);

  // What a first visit asks for, each file compressed as a static host would.
  const fresh = await browser.newContext();
  const visit = await fresh.newPage();
  const asked = new Set();
  visit.on('requestfinished', (request) => asked.add(new URL(request.url()).pathname));
  await visit.goto(server.url);
  await visit.waitForSelector('.stage');
  let gzip = 0;
  let brotli = 0;
  let raw = 0;
  const all = await files(dist);
  for (const path of asked) {
    const name = path === '/' ? 'index.html' : decodeURIComponent(path.slice(1));
    const file = all.find((candidate) => candidate === join(dist, name));
    if (!file) continue;
    const content = await readFile(file);
    const stored = /\.(woff2|png)$/.test(file);
    raw += content.length;
    gzip += stored ? content.length : gzipSync(content, { level: 9 }).length;
    brotli += stored ? content.length : brotliCompressSync(content).length;
  }
  const kB = (bytes) => `${(bytes / 1000).toFixed(0)} kB`;
  console.log(`first visit: ${asked.size} files, ${kB(raw)} raw, ${kB(gzip)} gzip, ${kB(brotli)} brotli`);
} finally {
  await browser.close();
  await server.close();
}
