// The deployed lab plays a run exactly as the command line does. A run's hash covers every event and message.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { linkOf, netsplit } from '../support/lab.mjs';
import { randomScenario } from '../support/scenarios.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const SCENARIOS = 40;
const UNTIL_MS = 3000;

test(`${SCENARIOS} random scenarios have the same hash in the lab as natively`, async () => {
  const page = await openPage(site.browser, site.url);
  const map = page.locator(`[data-run-time-ns="${UNTIL_MS * 1e6}"][data-replaying="false"]`);
  const hashes = new Set();
  for (let seed = 1; seed <= SCENARIOS; seed += 1) {
    const link = linkOf(randomScenario(seed), UNTIL_MS);
    const { hash } = JSON.parse(netsplit('run', link, '--json'));
    await page.evaluate((fragment) => { location.hash = fragment; }, `#/lab/${link}`);
    await expect(map, `seed ${seed}`).toHaveAttribute('data-run-hash', hash);
    hashes.add(hash);
  }
  assert.equal(hashes.size, SCENARIOS, 'every scenario is another run');
  assertClean(page);
  await closePage(page);
});
