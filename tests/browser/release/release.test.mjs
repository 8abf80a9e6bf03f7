// The site as it is deployed: optimised, and so compiled in another way than what the other tests look at.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { BUDGETS, OFFLINE_BUDGETS, TOUR, tour, visits } from '../support/budgets.mjs';
import { deployed } from '../support/deployed.mjs';
import { assertClean, closePage, launch, openPage, problems } from '../support/harness.mjs';
import { control, linkOf, netsplit, run } from '../support/lab.mjs';
import { expect } from '../support/timing.mjs';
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

test('the tour keeps its budget, and downloads each program once', async (t) => {
  const { files, brotli } = await tour(browser);
  t.diagnostic(`the tour takes ${(brotli / 1000).toFixed(0)} kB of ${TOUR.limit / 1000} kB`);
  const programs = files.map(({ name }) => name).filter((name) => name.endsWith('.wasm'));
  assert.deepEqual(programs.sort(), ['engine/quickjs.wasm', 'netsplit-course_bg.wasm', 'netsplit-front_bg.wasm']);
  assert.ok(brotli <= TOUR.limit, `the tour takes ${brotli} bytes; \`make size\` lists its files`);
});

for (const { name, limit, bytes } of OFFLINE_BUDGETS) {
  test(`${name} keeps its budget`, (t) => {
    const size = bytes();
    t.diagnostic(`${name} takes ${(size / 1e6).toFixed(1)} MB of ${limit / 1e6} MB`);
    assert.ok(size <= limit, `${name} takes ${size} bytes`);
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

const THREE_NODES = `
nodes = [{ name = "n1" }, { name = "n2", x_km = 900 }, { name = "n3", x_km = 400, y_km = 500 }]
clients = [{ name = "c1", mix = { read = 1, write = 1 }, pace = { kind = "closed", think_ms = 20 } }]
`;
const LATER_MODULES = /netsplit-(?!lab-page)[\w-]+\.wasm$/;

/** Opens the lab, and records the names of the modules that it requests, except for shared chunks. */
async function openRecording(hash, prepare = () => {}) {
  const modules = [];
  const page = await openPage(browser, `${server.url}lab/${hash}`, {
    newcomer: true,
    prepare: (page) => {
      page.on('request', (request) => {
        if (LATER_MODULES.test(request.url()) && !request.url().includes('chunk')) modules.push(/netsplit-([\w-]+)\.wasm$/.exec(request.url())[1]);
      });
      return prepare(page);
    },
  });
  return { page, modules };
}

async function assertReplays(page, link) {
  await expect(page.locator('[data-run-hash]')).toHaveAttribute('data-run-time-ns', '2000000000');
  await expect(page.locator('[data-run-hash]')).toHaveAttribute('data-run-hash', JSON.parse(netsplit('run', link, '--json')).hash);
}

test('a link of any protocol loads only its own modules, and replays', async () => {
  const protocols = JSON.parse(netsplit('protocols', '--json')).protocols.map(({ id }) => id);
  const cases = [...protocols.map((id) => [id, '']), ['primary-backup', 'ring'], ['raft', 'range']];
  // One page opens them all, so that the browser can reuse the compiled lab. This host lets it keep no file.
  const { page, modules } = await openRecording('');
  await page.waitForSelector('[data-run-hash]');
  for (const [id, scheme] of cases) {
    const clients = /^(broadcast|lock)$/.test(id) ? THREE_NODES.replace('read = 1, ', '') : THREE_NODES;
    const link = linkOf(`protocol = { name = "${id}" }\n${scheme && `partitioning = { scheme = "${scheme}" }`}${clients}`, 2000);
    await page.goto('about:blank');
    modules.length = 0;
    await page.goto(`${server.url}lab/#/lab/${link}`);
    await assertReplays(page, link);
    assert.equal(modules.length, Number(id !== 'primary-backup') + Number(scheme !== ''), `${id} ${scheme}: ${modules}`);
    assertClean(page);
  }
  await closePage(page);
});

test('a shared link fetches its modules while the lab is still downloading', async () => {
  const link = linkOf(`protocol = { name = "raft" }\npartitioning = { scheme = "ring" }${THREE_NODES}`, 2000);
  const sender = (await openRecording(`#/lab/${link}`)).page;
  await assertReplays(sender, link);
  await control(sender, 'share').click();
  const shared = new URL(await control(sender, 'link').inputValue()).hash;
  await closePage(sender);

  let release;
  const held = new Promise((resolve) => { release = resolve; });
  const { page, modules } = await openRecording(shared, (page) => page.route(/lab-page_bg/, (route) => held.then(() => route.continue())));
  await expect.poll(() => modules.toSorted()).toEqual(['raft', 'sharding']);
  release();
  await assertReplays(page, link);
  assert.deepEqual(modules.toSorted(), ['raft', 'sharding'], 'each is fetched once');
  await closePage(page);
});

test('a watched key needs only its own module, which a link fetches while the lab is still downloading', async () => {
  const link = linkOf(`protocol = { name = "primary-backup" }${THREE_NODES}`, 2000);
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  const { page, modules } = await openRecording(`#/lab/${link}?key=x`, (page) => page.route(/lab-page_bg/, (route) => held.then(() => route.continue())));
  await expect.poll(() => modules).toEqual(['watch']);
  release();
  await page.waitForSelector('.watch-bar');
  await page.waitForSelector('.value-strip');
  assert.deepEqual(modules, ['watch']);
  assertClean(page);
  await closePage(page);
});

test('a link whose protocol fails to download says so, and opens after a retry', async () => {
  const link = linkOf(`protocol = { name = "paxos" }${THREE_NODES}`, 2000);
  const { page } = await openRecording(`#/lab/${link}`, (page) => page.route(LATER_MODULES, (route) => route.fulfill({ body: '<h1>Log in to the Wi-Fi</h1>' })));
  await expect(page.locator('#boot-status')).toContainText('didn’t download');
  await page.unroute(LATER_MODULES);
  await control(page, 'try-again').click();
  await assertReplays(page, link);
  await closePage(page);
});

test('a choice whose protocol fails to download keeps the run, and can be cancelled or retried', async () => {
  const { page, modules } = await openRecording('', (page) => page.route(LATER_MODULES, (route) => route.abort()));
  const sentence = page.locator('.headline h2');
  await sentence.waitFor();
  assert.deepEqual(modules, [], 'the first screen needs no other module');
  const [before, { hash }] = [await sentence.textContent(), await run(page)];
  const failure = page.locator('[data-notice="bad"]', { hasText: 'didn’t download' });
  await page.click('#word-rule');
  await page.click('[data-choice="quorum"]');
  await failure.getByRole('button', { name: 'Dismiss' }).click();
  await expect(failure).toHaveCount(0);
  await page.click('#word-rule');
  await page.click('[data-choice="raft"]');
  await failure.waitFor();
  assert.deepEqual([await sentence.textContent(), (await run(page)).hash], [before, hash]);

  await page.unroute(LATER_MODULES);
  await control(page, 'try-again').click();
  await expect(sentence).toContainText('Raft');
  await expect(failure).toHaveCount(0);
  assert.deepEqual(problems(page).pageErrors, []);
  await closePage(page);
});
