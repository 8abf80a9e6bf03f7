// The site as it is deployed: optimised, and so compiled in another way than what the other tests look at.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { BUDGETS, visits } from '../support/budgets.mjs';
import { deployed } from '../support/deployed.mjs';
import { assertClean, closePage, launch, openPage, problems } from '../support/harness.mjs';
import { control, linkOf, netsplit, run, settled } from '../support/lab.mjs';
import { randomScenario } from '../support/scenarios.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';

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

for (const budget of BUDGETS) {
  test(`a first visit to ${budget.name} keeps its budget`, async (t) => {
    const [{ path, brotli }, ...others] = await visits(browser, budget);
    t.diagnostic(`/${path}, the heaviest of ${others.length + 1}, takes ${(brotli / 1000).toFixed(0)} kB of ${budget.limit / 1000} kB`);
    assert.ok(brotli <= budget.limit, `/${path} takes ${brotli} bytes; \`make size\` lists its files`);
  });
}

test('the start page’s pictures load once the reader scrolls, or arrives further down', async () => {
  const shown = () => [...document.querySelectorAll('img')].every((image) => image.naturalWidth > 0 && image.getBoundingClientRect().top + scrollY > 0);
  const page = await openPage(browser, server.url, { viewport: { width: 1280, height: 720 }, prepare: () => {} });
  assert.equal(await page.evaluate(shown), false);
  await page.click('a[href="#chapters"]');
  await page.waitForFunction(shown);
  await page.goto('about:blank');
  await page.goto(`${server.url}#chapters`);
  await page.waitForFunction(shown);
  await closePage(page);
});

test('the optimised page starts, and comes to the hash of the native run', async () => {
  for (const seed of [1, 2, 3]) {
    const link = linkOf(randomScenario(seed), 2000);
    const page = await openPage(browser, `${server.url}lab/#/lab/${link}`);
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
  const page = await openPage(browser, `${server.url}lab/`, { newcomer: true, prepare: (page) => page.route(tools, (route) => route.abort()) });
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
  for (const [hash, shown] of [['#/chapter/4/leader', '[data-lesson="leader"]'], ['#/history', 'main.page']]) {
    const page = await openPage(browser, `${server.url}lab/${hash}`);
    await page.waitForSelector(shown);
    assertClean(page);
    await closePage(page);
  }
});
