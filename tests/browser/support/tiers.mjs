// Decides which browser tests run. `make test` runs each `journey`. CI adds each `test`, but only a `sample` of each sweep.
// Every other command runs the whole sweeps.

import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { test as declare } from 'node:test';

const { NETSPLIT_TIER: tier, NETSPLIT_LEFT_OUT: leftOutLog } = process.env;
// The other tier's tests aren't declared at all, because Node would count them as skipped.
const omit = () => {};

export const journey = tier === 'rest' ? omit : declare;
export const test = tier === 'journeys' ? omit : declare;

/**
 * The variants of a sweep that this run tries. In CI they are those that `isChosen` accepts, by default the first, and the rest
 * are reported as left out. `noun` describes them in that report, such as “screens”.
 */
export function sample(noun, variants, isChosen = (_, index) => index === 0) {
  const chosen = variants.filter(isChosen);
  assert.ok(chosen.length > 0, `CI would try none of the ${noun}`);
  if (tier !== 'ci') return variants;
  const file = `${basename(dirname(process.argv[1]))}/${basename(process.argv[1], '.test.mjs')}`;
  if (leftOutLog) appendFileSync(leftOutLog, `${file}: ${variants.length - chosen.length} of ${variants.length} ${noun}\n`);
  return chosen;
}
