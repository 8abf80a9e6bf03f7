// The page in other engines than that of the tests (`make engines`): in Firefox over WebDriver BiDi, in WebKit over the W3C's
// WebDriver. Both take the same lists of actions, so what a hand does here is written once.

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

import { startServer } from './harness.mjs';
import { linkOf, netsplit } from './lab.mjs';
import { randomScenario } from './scenarios.mjs';

const RUNS = 10;
const MINI_BROWSER = spawnSync('sh', ['-c', 'ls /usr/lib*/*/webkit2gtk-4*/MiniBrowser /usr/lib*/webkit2gtk-4*/MiniBrowser'], { encoding: 'utf8' }).stdout.split('\n')[0];

const ENGINES = [
  { name: 'Firefox', programs: ['firefox-esr', 'firefox'], packages: 'firefox-esr', start: firefox },
  { name: 'WebKit', programs: ['WebKitWebDriver'], also: ['xvfb-run', MINI_BROWSER], packages: 'webkit2gtk-driver xvfb', start: webkit },
];

const has = (program) => program && spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;

/** Starts a program in a group of its own, with which everything that it starts ends too. */
function begin(...words) {
  const child = spawn(words[0], words.slice(1), { detached: true, stdio: ['ignore', 'ignore', 'pipe'] });
  const end = () => { try { process.kill(-child.pid); } catch { /* It has ended by itself. */ } };
  process.once('exit', end);
  return { child, end };
}

async function firefox(program) {
  const profile = mkdtempSync(join(tmpdir(), 'netsplit-firefox-'));
  const { child, end } = begin(program, '--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', '0');
  let address;
  for await (const line of createInterface(child.stderr)) if ((address = line.match(/ws:\S+/)?.[0])) break;
  const socket = new WebSocket(`${address}/session`);
  await once(socket, 'open');
  const asked = new Map();
  socket.addEventListener('message', ({ data }) => {
    const { id, result, message } = JSON.parse(data);
    asked.get(id)?.(result ?? Promise.reject(new Error(message)));
  });
  const ask = (method, params) => new Promise((answered) => {
    const id = asked.size + 1;
    asked.set(id, answered);
    socket.send(JSON.stringify({ id, method, params }));
  });
  const { capabilities } = await ask('session.new', { capabilities: {} });
  const { context } = (await ask('browsingContext.getTree', {})).contexts[0];
  await ask('browsingContext.setViewport', { context, viewport: { width: 1280, height: 800 } });
  return {
    version: capabilities.browserVersion,
    open: (url) => ask('browsingContext.navigate', { context, url, wait: 'complete' }),
    act: (actions) => ask('input.performActions', { context, actions }),
    look: async (expression) => {
      const { result, exceptionDetails } = await ask('script.evaluate', { expression: `JSON.stringify(${expression})`, target: { context }, awaitPromise: false });
      if (exceptionDetails) throw new Error(exceptionDetails.text);
      return JSON.parse(result.value ?? 'null');
    },
    end,
  };
}

async function webkit(program) {
  const place = createServer().listen(0, '127.0.0.1');
  await once(place, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (place.address());
  place.close();
  const { end } = begin('xvfb-run', '-a', '-s', '-screen 0 1280x900x24', program, `--port=${port}`);
  const ask = async (path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}/session${path}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(value.message);
    return value;
  };
  const options = { binary: MINI_BROWSER, args: ['--automation'] };
  const wanted = { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } };
  const session = await until(() => ask('', wanted).catch((error) => { if (!error.cause) throw error; }), 'WebKitWebDriver');
  const id = `/${session.sessionId}`;
  await ask(`${id}/window/rect`, { width: 1280, height: 900 });
  return {
    version: session.capabilities.browserVersion,
    open: (url) => ask(`${id}/url`, { url }),
    act: (actions) => ask(`${id}/actions`, { actions }),
    look: (expression) => ask(`${id}/execute/sync`, { script: `return ${expression}`, args: [] }),
    end,
  };
}

/** Asks again and again until there is an answer. */
async function until(ask, what) {
  for (const began = Date.now(); Date.now() - began < 60_000; await sleep(50)) {
    const answer = await ask();
    if (answer) return answer;
  }
  throw new Error(`waited in vain for ${what}`);
}

const seen = (browser, selector) => until(() => browser.look(`document.querySelector(${JSON.stringify(selector)}) !== null`), selector);

/** The middle of what a selector finds, in view. */
async function middle(browser, selector) {
  await seen(browser, selector);
  return browser.look(`(() => {
    const element = document.querySelector(${JSON.stringify(selector)});
    element.scrollIntoView({ block: 'nearest' });
    const box = element.getBoundingClientRect();
    return { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
  })()`);
}

/** Presses the mouse at a place, and lets go of it there or at another. */
function press(browser, from, to = from) {
  const move = ({ x, y }, duration = 0) => ({ type: 'pointerMove', x, y, duration });
  const actions = [move(from), { type: 'pointerDown', button: 0 }, ...(to === from ? [] : [move(to, 300)]), { type: 'pointerUp', button: 0 }];
  return browser.act([{ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions }]);
}

/** Plays, drags, cuts and reads in the page, and says what came of it. */
async function work(browser, url) {
  const open = async (hash) => {
    // The page before must be gone: another fragment alone loads nothing.
    await browser.open('about:blank');
    await browser.open(`${url}lab/#/${hash}`);
  };
  const began = Date.now();
  for (let seed = 1; seed <= RUNS; seed++) {
    const link = linkOf(randomScenario(seed), 2000);
    await open(`lab/${link}`);
    await seen(browser, '[data-run-time-ns="2000000000"][data-replaying="false"]');
    const hash = await browser.look('document.querySelector("[data-run-hash]").dataset.runHash');
    assert.equal(hash, JSON.parse(netsplit('run', link, '--json')).hash, `the run of seed ${seed}`);
  }
  console.log(`  ${RUNS} runs have the hashes of the command line (${((Date.now() - began) / 1000).toFixed(0)} s)`);

  const node = await middle(browser, '[data-node="n1"]');
  await press(browser, node, { x: node.x + 60, y: node.y + 40 });
  const moved = await middle(browser, '[data-node="n1"]');
  assert.ok(Math.hypot(moved.x - node.x - 60, moved.y - node.y - 40) < 3, `n1 went from ${JSON.stringify(node)} to ${JSON.stringify(moved)}`);
  console.log('  a node was dragged');

  await press(browser, await middle(browser, '[data-link="n1-n2"] .wire'));
  await seen(browser, '[data-link="n1-n2"][aria-pressed="true"]');
  console.log('  a link was cut');

  await open('chapter/1/light-floor');
  await press(browser, await middle(browser, '[data-control="do-for-me"]'));
  await seen(browser, '[data-step="outcome"] [data-outcome]');
  const outcome = await browser.look('document.querySelector("[data-step=outcome] [data-outcome]").textContent');
  console.log(`  a guided run was played, and measured ${outcome}`);
}

const server = await startServer();
const outcomes = [];
for (const { name, programs, also = [], packages, start } of ENGINES) {
  const program = programs.find(has);
  if (!program || !also.every(has)) {
    console.log(`${name} is not here; Debian has it: apt-get install ${packages}`);
    continue;
  }
  const browser = await start(program);
  console.log(`${name} ${browser.version}`);
  outcomes.push(await work(browser, server.url).then(() => true, (error) => console.error(error)));
  browser.end();
}
if (!outcomes.length) console.error('No engine could be tried.');
process.exit(outcomes.length && outcomes.every(Boolean) ? 0 : 1);
