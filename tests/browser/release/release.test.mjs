// The site as it is deployed: optimised, and so compiled in another way than what the other tests look at.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { DOORS, deployed } from '../support/deployed.mjs';
import { assertClean, closePage, launch, openPage, problems } from '../support/harness.mjs';
import { control, linkOf, netsplit, run, settled } from '../support/lab.mjs';
import { randomScenario } from '../support/scenarios.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';
import { firstVisit } from '../../../src/tools/site/size.mjs';

/** In bytes, compressed with brotli. */
const BUDGET = { front: 415_000, theatre: 670_000, lab: 960_000 };

let browser;
let server;
before(async () => {
  browser = await launch();
  server = await serve(deployed);
});
after(async () => {
  await browser?.close();
  await server?.close();
});

for (const [name, door] of Object.entries(DOORS)) {
  test(`a first visit to the ${name} keeps its budget`, async (t) => {
    const files = await firstVisit(browser, door);
    const sent = files.reduce((all, file) => all + file.brotli, 0);
    t.diagnostic(`it takes ${(sent / 1000).toFixed(0)} kB of ${BUDGET[name] / 1000} kB`);
    assert.ok(sent <= BUDGET[name], `${sent} bytes; \`make size\` tells what weighs`);
  });
}

test('the optimised page starts, and comes to the hash of the native run', async () => {
  for (const seed of [1, 2, 3]) {
    const link = linkOf(randomScenario(seed), 2000);
    const page = await openPage(browser, `${server.url}lab.html#/lab/${link}`);
    await page.waitForFunction(() => document.querySelector('[data-run-hash]')?.dataset.runTimeNs === '2000000000');
    await settled(page);
    const native = JSON.parse(netsplit('run', link, '--json'));
    assert.equal((await run(page)).hash, native.hash, `seed ${seed}`);
    assertClean(page);
    await closePage(page);
  }
});

test('the lab works before its tools have come, says when they fail, and fetches them at the next press', async () => {
  const tools = /netsplit-tools/;
  const page = await openPage(browser, `${server.url}lab.html`, { newcomer: true, prepare: (page) => page.route(tools, (route) => route.abort()) });
  const stage = await page.waitForSelector('[data-run-hash]');
  await page.locator('.headline .choose').first().click();
  await page.locator('.headline li button[aria-pressed="false"]').first().click();
  await control(page, 'share').click();
  await page.locator('[data-tools="failed"]').first().waitFor();
  await page.unroute(tools);
  await page.locator('[data-tools="failed"]').first().click();
  await page.waitForFunction(() => !document.querySelector('[data-tools]'));
  await page.locator('input[value*="#/lab/"], textarea').first().waitFor({ state: 'attached' });
  assert.ok(await stage.evaluate((element) => element.isConnected), 'the stage is the one that hears the pointer');
  assert.deepEqual(problems(page).pageErrors, []);
  await closePage(page);
});

test('addresses that need the tools get them without a press', async () => {
  for (const [hash, shown] of [['#/chapter/1/leader', '[data-lesson="leader"]'], ['#/history', 'main.page']]) {
    const page = await openPage(browser, `${server.url}lab.html${hash}`);
    await page.waitForSelector(shown);
    assertClean(page);
    await closePage(page);
  }
});
