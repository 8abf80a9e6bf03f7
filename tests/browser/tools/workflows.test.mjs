// The GitHub workflows can't run here, so this only reads them, and runs their scripts.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { test } from '../support/tiers.mjs';

test('every job that builds installs the tested tools first', () => {
  for (const name of ['test', 'pages', 'release']) {
    const text = readFileSync(new URL(`../../../.github/workflows/${name}.yml`, import.meta.url), 'utf8');
    const jobs = text.split('steps:').flatMap((job) => /^[^]*?run: (?:make|cargo|\.ci\/)/.exec(job) ?? []);
    assert.ok(jobs.length > 0, name);
    for (const steps of jobs) assert.match(steps, /uses: \.\/\.github\/actions\/tools$/m, name);
  }
});

test('a release is refused unless its tag names the command’s version', () => {
  const check = (tag) => spawnSync(fileURLToPath(new URL('../../../.ci/check-tag', import.meta.url)), [tag], { encoding: 'utf8' });
  const version = /^name = "netsplit-cli"\nversion = "(.+)"/m.exec(readFileSync(new URL('../../../Cargo.lock', import.meta.url), 'utf8'))[1];
  assert.deepEqual([`v${version}`, version, 'v0.0.0'].map((tag) => check(tag).status), [0, 1, 1]);
  assert.match(check('v0.0.0').stderr, new RegExp(`expected 'v${version}'`));
});
