// Divides the browser tests in two. `make test` runs each `journey`, and `ALL=1` adds each `test`.
// Without NETSPLIT_TIER, as in `make test-browser`, both run.

import { test as declare } from 'node:test';

const tier = process.env.NETSPLIT_TIER;
// The other tier's tests aren't declared at all, because Node would count them as skipped.
const omit = () => {};

export const journey = tier === 'rest' ? omit : declare;
export const test = tier === 'journeys' ? omit : declare;
