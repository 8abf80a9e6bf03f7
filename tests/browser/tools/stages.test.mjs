// What `make test` and `.ci/run` run, and how they report it. Compilers and test runners are small scripts here.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { machineWithTools, root, writePrograms } from '../support/machine.mjs';
import { test } from '../support/tiers.mjs';

/** A checkout with two files of browser tests, one of release tests, and one for other browsers. Each test logs its name and its site in `calls`. */
function checkoutWithTests({ fails = false } = {}) {
  const { home, checkout, make } = machineWithTools();
  writePrograms(join(home, 'bin'), { firefox: '', WebKitWebDriver: '', Xvfb: '', micromamba: 'exit 1', actionlint: '', 'cargo-deny': '' });
  const logs = (kind, name) => `${kind}('${name}', () => { appendFileSync('calls', 'ran ${name} on ' + (process.env.NETSPLIT_SITE ? 'release' : 'dev') + '\\n'); if (${fails}) throw new Error(); });`;
  const file = (imports, ...tests) => ['import { appendFileSync } from "node:fs";', `import ${imports};`, ...tests].join('\n');
  const files = {
    'lab/both.test.mjs': file('{ journey, sample, test } from "../support/tiers.mjs"', logs('journey', 'a journey'), logs('test', 'a detail'),
      `if (sample('screens', [1, 2, 3]).includes(3)) ${logs('test', 'another screen')}`),
    'lab/plain.test.mjs': file('{ after, test } from "node:test"', logs('test', 'another detail')),
    'release/size.test.mjs': file('{ test } from "node:test"', logs('test', 'a budget')),
    'cross-browser/run.mjs': file('{ test } from "node:test"', logs('test', 'other browsers')),
  };
  for (const [name, text] of Object.entries(files)) {
    writePrograms(checkout, { [`tests/browser/${name}`]: '' });
    writeFileSync(join(checkout, 'tests/browser', name), text);
  }
  cpSync(join(root, 'tests/browser/support/tiers.mjs'), join(checkout, 'tests/browser/support/tiers.mjs'));
  for (const stamp of ['.tools/chromium', 'src/tools/site/previews.mjs']) writeFileSync(join(checkout, stamp), '');
  const calls = () => readFileSync(join(checkout, 'calls'), 'utf8').split('\n');
  const ci = (words = [], env = {}) => spawnSync('.ci/run', words, { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: `${join(home, 'bin')}:${process.env.PATH}`, ...env } });
  return { home, checkout, make, ci, calls };
}

const starting = (calls, start) => calls.filter((call) => call.startsWith(start));
/** The rows of the closing table, without their times. */
const table = (output) => output.slice(output.lastIndexOf('\nstage ')).trim().split('\n').slice(1).map((row) => row.replace(/ +\d+:\d\d/, '').replace(/ +/g, ' '));

test('make test compiles natively once, runs the quick tests and the journeys, and says what it left out', () => {
  const { make, calls } = checkoutWithTests();
  const { status, stdout, stderr } = make(['test']);
  assert.equal(status, 0, stderr);
  assert.deepEqual(starting(calls(), 'ran '), ['ran a journey on dev']);
  assert.deepEqual(starting(calls(), 'seeds '), ['seeds 20', 'seeds 20', 'seeds 20']);
  assert.deepEqual(calls().filter((call) => call.includes('--bin netsplit-site')).map((call) => call.includes('--profile dev')), [true]);
  assert.match(starting(calls(), 'cargo test')[1], / --ignored --exact a::script$/);
  assert.match(stdout, /^== native build: \d+ s$/m);
  const rows = table(stdout);
  assert.deepEqual(rows.slice(0, 4), ['set up the script engine', 'native build', 'native tests 2', 'doc tests 3']);
  assert.deepEqual(rows.slice(-6, -2), ['browser journeys 1', 'total 6', '', '6 passed, 0 failed, 1 skipped']);
  assert.match(rows.slice(-2).join(' '), /^Left out: 1 slow native .* 3 browser tests\. .* make test ALL=1$/);
});

test('a failed native test fails make test, whether or not it needs Node', () => {
  for (const failure of ['failing-test', 'failing-script']) {
    const { checkout, make } = checkoutWithTests();
    writeFileSync(join(checkout, failure), '');
    const { status, stdout } = make(['test']);
    assert.notEqual(status, 0, failure);
    assert.match(stdout, /native tests \(failed\)/);
  }
});

test('CI runs the lints and a fixed selection on the release build, whatever the environment says, and lists what it left out', () => {
  const { checkout, ci, calls } = checkoutWithTests();
  const { status, stdout, stderr } = ci([], { ALL: '1', ONLY: 'plain', SEED_PERCENT: '1' });
  assert.equal(status, 0, stderr);
  assert.deepEqual(['dist', 'target/tested'].map((site) => existsSync(join(checkout, site))), [false, true]);
  assert.deepEqual(starting(calls(), 'ran ').sort(), ['a budget', 'a detail', 'a journey', 'another detail', 'other browsers'].map((name) => `ran ${name} on release`));
  assert.deepEqual(starting(calls(), 'seeds '), ['seeds 20', 'seeds 20']);
  assert.match(stdout, /^Left out:\n {2}80% of .* seeds\n[^]* lab\/both: 2 of 3 screens$/m);
  assert.deepEqual(calls().filter((call) => call.includes('--target wasm32') && !call.includes('--release')), []);
  const rows = table(stdout);
  for (const row of ['formatting', 'clippy', 'rustdoc', 'actionlint', 'dependencies', 'pack the site']) assert.equal(rows.filter((one) => one === row).length, 1, row);
  assert.equal(rows.at(-1), '11 passed, 0 failed');
  assert.deepEqual(calls().filter((call) => call.includes('--profile dev')), [], 'the tests are compiled in one profile');
});

test('ALL=1 adds the other seeds and the whole sweeps', () => {
  const { ci, calls } = checkoutWithTests();
  const { status, stdout, stderr } = ci(['ALL=1']);
  assert.equal(status, 0, stderr);
  assert.deepEqual(starting(calls(), 'seeds '), ['seeds 100', 'seeds 100']);
  assert.ok(calls().includes('ran another screen on release'));
  assert.equal(table(stdout).at(-1), '12 passed, 0 failed');
  assert.doesNotMatch(stdout, /Left out/);
});

test('CI reports every failure in one run, and a failed lint alone fails it', () => {
  for (const [fails, stages] of [[true, ['actionlint', 'browser tests', 'Firefox and WebKit']], [false, ['actionlint']]]) {
    const { home, ci } = checkoutWithTests({ fails });
    writePrograms(join(home, 'bin'), { actionlint: 'exit 1' });
    const { status, stdout } = ci();
    assert.equal(status, 1);
    assert.deepEqual(table(stdout).flatMap((row) => /^.*(?= \(failed\))/.exec(row) ?? []), stages);
    assert.ok(table(stdout).includes('rustdoc'));
    assert.match(stdout, /^Left out:/m);
  }
});

test('a failed stage fails the run, which still ends with the table', () => {
  const { make } = checkoutWithTests({ fails: true });
  const { status, stdout } = make(['test']);
  assert.notEqual(status, 0);
  assert.deepEqual(table(stdout).slice(-4), ['browser journeys (failed) 1', 'total 6', '', '5 passed, 1 failed, 1 skipped']);
});

test('the set-up takes a recent wasm-opt from the PATH, else from conda-forge, else from npm', () => {
  const chosen = (version, micromamba) => {
    const { home, checkout, make } = machineWithTools();
    writePrograms(join(home, 'bin'), { 'wasm-opt': `echo "wasm-opt version ${version} (version_${version})"`, micromamba });
    assert.equal(make(['.tools/wasm-opt']).status, 0);
    return readFileSync(join(checkout, '.tools/wasm-opt'), 'utf8').trim();
  };
  assert.match(chosen(123, ''), /home-\w+\/bin\/wasm-opt$/);
  assert.match(chosen(108, ''), /\.tools\/conda\/wasm-opt\/bin\/wasm-opt$/);
  assert.match(chosen(108, 'exit 1'), /node_modules\/\.bin\/wasm-opt$/);
});
