// The GitHub workflows can't run here, so this only reads them.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { test } from '../support/tiers.mjs';

test('every job that builds installs the tested tools first', () => {
  for (const name of ['test', 'pages', 'release']) {
    const text = readFileSync(new URL(`../../../.github/workflows/${name}.yml`, import.meta.url), 'utf8');
    const jobs = text.split('steps:').flatMap((job) => /^[^]*?run: (?:make|cargo|\.ci\/)/.exec(job) ?? []);
    assert.ok(jobs.length > 0, name);
    for (const steps of jobs) assert.match(steps, /uses: \.\/\.github\/actions\/tools$/m, name);
  }
});
