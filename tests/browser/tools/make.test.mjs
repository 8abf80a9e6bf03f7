// The Makefile's quick loop: which packs are rebuilt after a change, the start page without the lab, and `make check`.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { machineWithTools } from '../support/machine.mjs';

/** `callsOf` runs make, expects it to succeed, and returns the tools that it called, with their arguments. */
function checkoutWithLog() {
  const { checkout, make } = machineWithTools();
  const path = (/** @type {string} */ file) => join(checkout, file);
  const callsOf = (/** @type {string[]} */ ...words) => {
    writeFileSync(path('calls'), '');
    const { status, stderr } = make(words);
    assert.equal(status, 0, stderr);
    return readFileSync(path('calls'), 'utf8').split('\n').filter((call) => call && call !== 'cargo --version');
  };
  return { path, make, callsOf };
}

const SCENE_PACKS = ['scenes static/scenes --first', 'scenes static/scenes', 'lessons static/scenes'];
const [TERMS, COURSE] = ['terms static/terms', 'course static/course'];

test('saving a file rebuilds only the packs that use it', () => {
  const { path, callsOf } = checkoutWithLog();
  const afterSaving = (/** @type {string} */ file, text = '') => {
    writeFileSync(path(file), text);
    return callsOf('site');
  };
  const scene = 'static/scenes/999-my draft.toml';
  callsOf('site');
  assert.deepEqual(callsOf('site'), []);
  assert.deepEqual(afterSaving(scene, 'title = "A"\n[[beats]]\nsay = "a"\n'), [...SCENE_PACKS, TERMS, COURSE], 'a new scene');
  assert.deepEqual(afterSaving(scene, 'title = "A"\n[[beats]]\nsay = "b"\n'), SCENE_PACKS, 'a beat');
  assert.deepEqual(afterSaving(scene, 'title = "B"\n[[beats]]\nsay = "b"\n'), [...SCENE_PACKS, TERMS, COURSE], 'a title');
  rmSync(path(scene));
  assert.deepEqual(callsOf('site'), [...SCENE_PACKS, TERMS, COURSE], 'a deleted scene');
  assert.deepEqual(afterSaving('static/terms/draft.toml'), [TERMS]);
  assert.deepEqual(afterSaving('static/course/draft.toml'), [COURSE]);
  assert.deepEqual(afterSaving('static/runs/draft.toml').filter((call) => !call.startsWith('cargo')), [TERMS, COURSE]);
  assert.deepEqual(afterSaving('static/styles/lab/print.css'), []);
  assert.deepEqual(afterSaving('src/tools/site/live.mjs'), []);
  // Emacs locks a file with a link that leads nowhere.
  symlinkSync('nowhere', path('static/course/.#draft.toml'));
  assert.deepEqual(callsOf('site'), [COURSE]);
});

test('a pack with a mistake fails every build until it is fixed, and the site keeps the last good one', () => {
  const { path, make, callsOf } = checkoutWithLog();
  callsOf('site');
  writeFileSync(path('static/terms/broken.toml'), '');
  assert.notEqual(make(['site']).status, 0);
  assert.notEqual(make(['site']).status, 0);
  assert.notEqual(readFileSync(path('target/site/terms.txt'), 'utf8'), '');
  rmSync(path('static/terms/broken.toml'));
  assert.deepEqual(callsOf('site'), [TERMS]);
});

test('the start page is built without the lab, and its packs are not built again for the lab', () => {
  const { path, callsOf } = checkoutWithLog();
  assert.doesNotMatch(callsOf('start-page').join('\n'), /--bin netsplit-lab-page/);
  const has = (/** @type {string} */ file) => existsSync(path(`target/site/${file}`));
  assert.deepEqual(['index.html', 'netsplit-front.js', 'scenes.txt', 'netsplit-lab-page.js'].map(has), [true, true, true, false]);
  assert.deepEqual(callsOf('site').filter((call) => !call.startsWith('cargo')), []);
  assert.ok(has('netsplit-lab-page.js') && has('netsplit-worker.js'));
});

test('make check runs the formatter, the lints and the unit tests, and skips slow tests unless they are named', () => {
  const { callsOf } = checkoutWithLog();
  const calls = callsOf('check');
  assert.deepEqual(calls.map((call) => call.split(' ', 2).join(' ')), ['cargo fmt', 'tsc', 'eslint', 'cargo clippy', 'cargo test']);
  assert.match(calls.at(-1), /--lib .* -- --skip /);
  assert.match(callsOf('check', 'ONLY=literature').at(-1), / -- literature$/);
});
