// A fork reuses its compiled programs while their digest stays the same, so the digest has to cover all of their sources.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import { cli } from '../support/lab.mjs';
import { root } from '../support/machine.mjs';
import { test } from '../support/tiers.mjs';

const output = (program, ...words) => execFileSync(program, words, { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] }).trim();

/** The sources that Cargo lists beside a program, in make's syntax. */
const sourcesOf = (program) => readFileSync(`${program}.d`, 'utf8').trim().split(/(?<!\\) /).slice(1).map((path) => path.replaceAll('\\ ', ' '));
const filesIn = (path) => (statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => filesIn(join(path, name))) : [path]);

test('the digest covers every file that was compiled into a program', () => {
  const covered = new Set(output('make', 'programs-sources').split('\n'));
  const target = output('.ci/setup/with-wasm', `.tools/wasm32-${process.env.NETSPLIT_WASM ?? 'auto'}`, 'sh', '-c', 'echo "${CARGO_TARGET_DIR:-target}"'); // eslint-disable-line no-template-curly-in-string
  const modules = ['front', 'course', 'search', 'lab-page'].map((name) => resolve(root, target, `wasm32-unknown-unknown/release/netsplit-${name}`));
  const compiled = [...modules, join(dirname(cli), 'netsplit-site')].flatMap(sourcesOf).flatMap(filesIn).map((path) => relative(root, path));
  assert.ok(compiled.includes('static/examples.toml'));
  const isGenerated = (path) => /\/build\/[^/]+\/out\//.test(path);
  assert.deepEqual([...new Set(compiled)].filter((path) => !covered.has(path) && !isGenerated(path)), []);
});
