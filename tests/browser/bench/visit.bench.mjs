// How long a reader waits on a slow line, for the tour, a scene that is opened directly, and the lab.
// NETSPLIT_BASELINE names the folder of another build to compare with.

import { readFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { fileOf } from '../../../src/tools/site/pages.mjs';
import { contentTypes } from '../../../src/tools/site/serve.mjs';
import { TOUR } from '../support/budgets.mjs';
import { READY, deployed } from '../support/deployed.mjs';
import { launch } from '../support/harness.mjs';

const SLOW_LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const ROUNDS = 3;
const VISITS = {
  'the tour': TOUR.pages,
  'a scene': [{ path: 'book/4/paxos/', ready: READY.scene }],
  'the lab': [{ path: 'lab/', ready: READY.lab }],
};

const compressed = new Map();

/** Opens pages in turn with one new cache. Like GitHub Pages, the host uses gzip and allows ten minutes of caching. */
async function visit(site, pages) {
  let [bytes, ms] = [0, 0];
  const server = createServer((request, response) => {
    const file = join(site, fileOf(request.url.slice(1)));
    if (!compressed.has(file)) compressed.set(file, gzipSync(readFileSync(file)));
    bytes += compressed.get(file).length;
    response.writeHead(200, { 'Content-Type': contentTypes[extname(file)], 'Content-Encoding': 'gzip', 'Cache-Control': 'max-age=600' });
    response.end(compressed.get(file));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const browser = await launch();
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  const tools = await page.context().newCDPSession(page);
  await tools.send('Network.emulateNetworkConditions', SLOW_LINE);
  await tools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  for (const { path, ready } of pages) {
    await page.goto(`http://127.0.0.1:${server.address().port}/${path}`, { waitUntil: 'commit' });
    const readyAt = await page.waitForFunction((ready) => document.querySelector(ready) && performance.now(), ready, { polling: 20, timeout: 90_000 });
    ms += await readyAt.jsonValue();
  }
  await browser.close();
  server.close();
  return { bytes, ms };
}

const sites = [deployed, process.env.NETSPLIT_BASELINE].filter(Boolean);
const describe = ({ bytes, ms }) => `${(bytes / 1000).toFixed(0)} kB, ${(ms / 1000).toFixed(1)} s`;
for (const [name, pages] of Object.entries(VISITS)) {
  const results = sites.map(() => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, site] of sites.entries()) results[index].push(await visit(site, pages));
  }
  const [own, other] = results.map((all) => all.toSorted((a, b) => a.ms - b.ms)[ROUNDS >> 1]);
  const ratios = other && `; ${(own.bytes / other.bytes).toFixed(2)} times the bytes and ${(own.ms / other.ms).toFixed(2)} times the wait of the other build (${describe(other)})`;
  console.log(`${name}: ${describe(own)}${ratios ?? ''}`);
}
