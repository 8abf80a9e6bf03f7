// A response, with its fuel, depends only on the script and its inputs: not on the pool, on images, or on where the engine runs.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';

import { assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { BUSY_SCRIPT, HOST, MODULE, START, TOUR, busyInputs, call, engineFile, liveRequests, newEngine } from '../support/scripted.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();
const expected = TOUR.map(call);

test('a live instance, a replay, an image and a reused instance give the same responses', async () => {
  // With the larger size, the memory grows on the way.
  for (const [size, lines] of [[10, false], [60_000, false], [60_000, true]]) {
    const inputs = busyInputs(20, size);
    const requests = liveRequests(BUSY_SCRIPT, inputs, lines);
    const live = requests.map(await newEngine());
    assert.ok(live.every(({ error }) => !error));
    // This engine's spare instances have trapped, grown, and run other scripts.
    assert.deepEqual(requests.map((request, turn) => call({ ...request, save: 100 + turn })), live);
    for (let turn = 1; turn < inputs.length; turn++) {
      const input = inputs[turn];
      assert.deepEqual(call({ instance: 2, image: 99 + turn, input }), live[turn], `the image before turn ${turn}`);
      if (turn % 10 !== 0) continue;
      assert.deepEqual(call({ instance: 3, source: BUSY_SCRIPT, lines, replay: inputs.slice(0, turn), input }), live[turn]);
      assert.deepEqual(call({ instance: 4, image: 105, replay: inputs.slice(6, turn), input }), live[turn]);
    }
  }
});

test('an instance is missing once it is freed or evicted, and an image only once it is freed', async () => {
  const ask = await newEngine();
  const [, input] = busyInputs(1, 1);
  for (let instance = 1; instance <= 60; instance++) ask({ instance, source: BUSY_SCRIPT, input: START, save: 100 + instance });
  const response = ask({ instance: 60, input });
  assert.deepEqual(ask({ instance: 1, input }), { missing: true });
  assert.deepEqual(ask({ instance: 1, image: 101, input }), response);
  assert.deepEqual(ask({ free: [59, 101, 999], instance: 59, input }), { missing: true });
  assert.deepEqual(ask({ instance: 1, image: 101, input }), { missing: true });
});

test('the engine still counts the fuel that published scripts and grades rely on', () => {
  const digest = createHash('sha256').update(JSON.stringify(expected)).digest('hex').slice(0, 16);
  assert.equal(digest, 'b192931fa3eaac1b', 'see “Changing the engine” in src/scripting/lib.rs');
});

/** The lines with which node.js answers. */
function commandLine(module, requests, options = []) {
  const input = [{ module, host: HOST, guest: engineFile('guest') }, ...requests].map((line) => `${JSON.stringify(line)}\n`).join('');
  const { stdout, stderr, status } = spawnSync(process.execPath, [...options, '-e', engineFile('node')], { input, encoding: 'utf8' });
  assert.deepEqual({ stderr, status }, { stderr: '', status: 0 });
  return stdout.trimEnd().split('\n').map((line) => JSON.parse(line));
}

test('the command line’s process gives the same responses, even with 400 kB of stack', () => {
  const long = { instance: 1, source: 'node.disk.set("b", node.disk.get("a"));', input: { ...START, disk: [['a', JSON.stringify('€'.repeat(50_000))]] } };
  assert.deepEqual(commandLine(MODULE, [...TOUR, long], ['--stack-size=400']), [{ ready: true }, ...expected, call(long)]);
});

test('if the host’s own stack overflows first, the error is the same', () => {
  const request = { instance: 1, source: '\nfunction f() { f(); } f();', input: START };
  const [, overflowed, next] = commandLine(MODULE, [request, TOUR[0]], ['--stack-size=80']);
  assert.notEqual(overflowed.fuel, call(request).fuel);
  assert.deepEqual([overflowed.error, next], [call(request).error, expected[0]]);
});

test('the command line’s process refuses another module', () => {
  assert.match(commandLine(fileURLToPath(import.meta.url), [])[0].problem, /is not the module of quickjs-wasi 3\.11\.0/);
  assert.match(commandLine(`${MODULE}.missing`, [])[0].problem, /no such file/);
});

test('a page and a worker give the same responses, after a first download has failed', async () => {
  async function tour(files, requests) {
    const failure = await globalThis.netsplitEngine.load(async () => new Response('', { status: 503 })).catch((error) => error.message);
    await globalThis.netsplitEngine.load((path) => fetch(files + path));
    return [failure, ...requests.map((request) => JSON.parse(globalThis.netsplitEngine.call(JSON.stringify(request))))];
  }
  const body = `onmessage = async ({ data }) => { importScripts(data[0] + 'static/engine.js'); postMessage(await (${tour})(...data)); };`;
  const page = await openPage(site.browser, site.url, { prepare: (page) => page.route('**/tour.js', (route) => route.fulfill({ contentType: 'text/javascript', body })) });
  const files = await page.evaluate(() => new URL(document.documentElement.dataset.files ?? '../', location.href).href);
  await page.addScriptTag({ url: `${files}static/engine.js` });
  const inPage = await page.evaluate(`(${tour})(...${JSON.stringify([files, TOUR])})`);
  const inWorker = await page.evaluate((data) => new Promise((resolve, reject) => {
    Object.assign(new Worker('tour.js'), { onmessage: (event) => resolve(event.data), onerror: reject }).postMessage(data);
  }), [files, TOUR]);
  for (const responses of [inPage, inWorker]) assert.deepEqual(responses, ['engine/quickjs.wasm: the host answered 503', ...expected]);
  assertClean(page);
  await closePage(page);
});
