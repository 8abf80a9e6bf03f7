// The validation page's comparisons with real systems and with the literature. The numbers themselves are tested natively.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, netsplit, run, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite({ page: 'validation/' });
/** An unoptimised build takes long to run all cases. */
const SIMULATED = { timeout: 120_000 };

test('the plots show what the command line computes, each point opens its run, and figures of the literature are measured', async () => {
  const points = JSON.parse(netsplit('validate', 'real-systems', '--json')).real_systems;
  const failovers = points.filter((point) => point.measure === 'failover').sort((a, b) => a.real.median - b.real.median);
  const misses = points.filter((point) => !point.agrees);
  const page = await openPage(site.browser, site.url, { touch: true, viewport: { width: 1280, height: 1400 } });
  await waitForApp(page);
  const section = page.locator('.real-systems[data-status="done"]');
  await section.waitFor(SIMULATED);
  const score = `${failovers.filter((point) => point.agrees).length} of ${failovers.length} failover times`;
  assert.ok((await section.getByRole('status').innerText()).includes(score));
  assert.equal(await section.locator('.misses li').count(), misses.length);

  assert.ok((await page.locator('.evidence-group').count()) >= 6);
  assert.equal(await page.locator('.evidence-group table').count(), 0, 'nothing stands there that was not measured');
  // The one that is the least work.
  await page.locator('[data-group="k-staleness"]').getByRole('button', { name: 'Measure' }).click();
  await page.locator('.evidence-group[data-state="done"]').waitFor();
  assert.ok((await page.locator('.evidence-group[data-state="done"] tbody tr').count()) >= 3);
  assert.equal(await page.locator('.evidence-group tr[data-agrees="false"]').count(), 0);
  for (const width of [360, 1280]) {
    await page.setViewportSize({ width, height: 1400 });
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await assertGood(page, 'main.page');
  }
  await control(page, 'evidence-all').click();
  await page.locator('.evidence-group[data-state="busy"]').waitFor();
  await control(page, 'evidence-stop').click();
  await page.locator('.evidence-group[data-state="busy"]').waitFor({ state: 'detached' });

  /** Checks that the lab shows the point's run, with the hash that it has natively. */
  const expectRunOf = async (point) => {
    await page.waitForURL((url) => url.hash.startsWith('#/lab/'));
    await waitForApp(page);
    await settled(page);
    assert.equal((await run(page)).hash, JSON.parse(netsplit('run', point.link, '--json')).hash, point.id);
  };
  const goBack = async () => {
    await page.goBack();
    await section.waitFor(SIMULATED);
  };
  const chart = section.locator('[data-chart="real-failover"]');
  const plot = chart.getByRole('slider');
  const slowest = failovers.at(-1);

  await plot.press('End');
  assert.ok((await plot.getAttribute('aria-valuetext')).startsWith(`${slowest.title}: real `));
  await plot.press('Enter');
  await expectRunOf(slowest);

  // Within the lab's own page, going back keeps the results, which saves time.
  await page.goto(`${site.server.url}lab/#/evidence`);
  await section.waitFor(SIMULATED);
  for (const device of sample('input devices', ['mouse', 'touch'])) {
    await plot.press('End');
    const { x, y, width, height } = await chart.locator('.cursor').boundingBox();
    const middle = /** @type {const} */ ([x + width / 2, y + height / 2]);
    await (device === 'mouse' ? page.mouse.click(...middle) : page.touchscreen.tap(...middle));
    await expectRunOf(slowest);
    await goBack();
  }

  await chart.getByText('Data table').click();
  await chart.getByRole('button', { name: failovers[1].title, exact: true }).click();
  await expectRunOf(failovers[1]);

  for (const miss of misses.slice(0, 1)) {
    await goBack();
    await section.locator(`[data-control="${miss.id}"]`).click();
    await expectRunOf(miss);
  }
  assertClean(page);
  await closePage(page);
});
