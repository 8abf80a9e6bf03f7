// A user's script in the lab: loading its engine, playing it, and reporting its errors.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, linkOf, netsplit, openTool, playUntil, run, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const ENGINE = /engine|scripting/;

const COPIES_ONCE = `node.on('copy', ({ body }) => node.store.set(body.key, { value: body.value }));
node.serve('read', (request) => request.reply(node.store.get(request.key)?.value ?? null));
node.serve('write', (request) => {
  const { key, value } = request;
  node.store.set(key, { value });
  node.send(node.others, 'copy', { key, value });
  request.reply();
});`;

const cluster = (protocol) => `
keys = 1
nodes = [{ name = "n1" }, { name = "n2", x_km = 3000 }, { name = "n3", x_km = 1500, y_km = 2500 }]
clients = [
  { name = "Ada", home = "n1", x_km = -900, mix = { read = 1, write = 1 }, pace = { kind = "open", per_second = 10 } },
  { name = "Bo", home = "n2", x_km = 3900, mix = { read = 1 }, pace = { kind = "open", per_second = 10 } },
]
[protocol]
${protocol}`;

const scripted = (source) => cluster(`name = "script"\nsource = '''${source}'''`);
const reached = (page, ms) => page.waitForSelector(`[data-run-time-ns="${ms * 1e6}"][data-replaying="false"]`);
const hashOf = (link) => JSON.parse(netsplit('run', link, '--json')).hash;

test('a script replays as on the command line, and can be cut, shared, compared and reloaded', async () => {
  const link = linkOf(scripted(COPIES_ONCE), 1000);
  const page = await openPage(site.browser, `${site.url}#/lab/${link}`);
  await reached(page, 1000);
  assert.equal((await run(page)).hash, hashOf(link));

  await page.locator('[data-link="n1-n2"]').focus();
  await page.keyboard.press('Enter');
  await playUntil(page, 3000);
  await page.waitForSelector('[data-node="n2"][data-state="behind"]');
  await openTool(page, 'code');
  await page.waitForSelector('[data-lines="found"]');
  const { hash } = await run(page);
  await control(page, 'share').click();
  const shared = await control(page, 'link').inputValue();
  assert.match(shared, /\?scripting/);
  assert.equal(hashOf(shared), hash);
  await page.keyboard.press('Escape');

  await openTool(page, 'compare');
  await control(page, 'compare-with-0').click();
  await settled(page);
  const hashes = () => page.locator('[data-run-hash]').evaluateAll((maps) => maps.map((map) => map.dataset.runHash));
  await expect.poll(async () => new Set(await hashes()).size).toBe(2);
  const compared = await hashes();
  await page.waitForURL(/#\/compare\//);
  await page.reload();
  await expect.poll(hashes).toEqual(compared);
  assertClean(page);
  await closePage(page);
});

test('the engine is requested only for a script, and a failed download can be retried', async () => {
  const requested = [];
  const prepare = (page) => page.context().on('request', (request) => requested.push(new URL(request.url()).pathname));
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(cluster('name = "raft"'), 1000)}`, { prepare });
  await reached(page, 1000);
  await openTool(page, 'models');
  await page.waitForSelector('[data-busy="false"]');
  assert.ok(requested.some((path) => path.endsWith('worker.js')));
  assert.deepEqual(requested.filter((path) => ENGINE.test(path)), []);

  await page.route('**/quickjs.wasm', (route) => route.abort(), { times: 1 });
  const link = linkOf(scripted("node.after(500, () => {\n  for (;;) {}\n});"), 0);
  await page.evaluate((hash) => { location.hash = hash; }, `#/lab/${link}`);
  await control(page, 'try-again').click();
  await reached(page, 0);
  await control(page, 'speed').fill('15');
  await control(page, 'play').click();
  await expect(page.locator('[data-script-error]')).toContainText('on line 2');
  await assertGood(page, '[data-script-error]');
  await control(page, 'rewind-error').click();
  await page.waitForSelector('[data-script-error]', { state: 'detached' });
  await closePage(page);
});
