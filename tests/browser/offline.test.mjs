// The deployed site without a network: saved in the browser, and as one file.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { assertClean, assertGood, closePage, launch, openPage } from './harness.mjs';
import { control, playUntil } from './lab.mjs';
import { serve } from './serve.mjs';
import { DOORS, deployed } from './size.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'netsplit-'));
let browser;
before(async () => {
  browser = await launch();
  // A Chromium that has just started puts off updates of service workers, unless an ordinary tab has shown something.
  await (await browser.newBrowserCDPSession()).send('Target.createTarget', { url: 'data:text/html,started' });
});
after(async () => {
  await browser?.close();
  rmSync(scratch, { recursive: true });
});

// A page that is prepared shares its storage with no other test.
const open = (url) => openPage(browser, url, { prepare: () => {} });
const says = (page, words) => page.getByText(words).waitFor();
const goTo = (page, hash) => page.evaluate((hash) => { location.hash = hash; }, hash);

async function host(t, folder = deployed) {
  const server = await serve(folder, { prefix: '/some/where/' });
  t.after(server.close);
  return server;
}

async function save(page, outcome = 'now opens in this browser') {
  await page.click('#keep');
  await says(page, outcome);
}

/** From the start page through all three programs, and to everything that they fetch late. */
async function useEverything(page) {
  await page.waitForSelector(DOORS.front.ready);
  await page.click('a.shelf');
  await page.waitForSelector(DOORS.theatre.ready);
  await goTo(page, '#/term/quorum');
  await page.click('.terms article a[href*="lab.html#/lab/"]');
  await page.waitForSelector(DOORS.lab.ready);
  await page.goto(page.url().replace(/#.*/, ''));
  await playUntil(page, 900);
  await control(page, 'dock-events').click();
  await page.locator('.happened-row[data-kind="handled"]', { hasText: /n\d handled/ }).last().click();
  await control(page, 'dock-code').click();
  await page.waitForSelector('.code-note[data-compiled="true"]');
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
  await goTo(page, '#/history');
  await control(page, 'history-example').click();
  await page.waitForSelector('.judging [data-verdict="linearizable"][data-state="broken"]');
  assert.ok(page.workers().length > 0, 'a worker has judged');
  await page.click('h1 a');
  await page.waitForSelector(DOORS.front.ready);
  assertClean(page);
}

test('nothing is saved unasked; once saved, everything works with the host gone', async (t) => {
  const server = await host(t);
  const page = await open(`${server.url}offline.html`);
  await says(page, 'isn’t saved here yet');
  await assertGood(page);
  assert.equal(page.context().serviceWorkers().length, 0);
  await save(page);
  await server.close();
  const { start_url } = JSON.parse(readFileSync(join(deployed, 'netsplit.webmanifest'), 'utf8'));
  await page.goto(server.url + start_url, { waitUntil: 'commit' });
  await useEverything(page);
  await closePage(page);
});

test('half an upload is not saved, an update waits for the last open page, and the copy can be removed', async (t) => {
  const folder = join(scratch, 'site');
  // It is packed and saved several times, so it has only what this test opens.
  cpSync(deployed, folder, { recursive: true, filter: (path) => !/source\/.|netsplit-(front|theatre|worker)/.test(path.slice(deployed.length)) });
  const change = (words) => appendFileSync(join(folder, 'source/raft.rs'), words);
  const pack = () => execFileSync(process.execPath, [fileURLToPath(new URL('pack.mjs', import.meta.url)), folder]);
  const lastLine = (page) => page.evaluate(async () => (await (await fetch('source/raft.rs')).text()).split('\n').pop());
  const copies = (page) => page.evaluate(async () => (await caches.keys()).length);
  const { url } = await host(t, folder);
  const page = await open(`${url}offline.html`);
  change('\nold');
  await save(page, 'couldn’t be saved');
  pack();
  await save(page);

  const lab = await page.context().newPage();
  await lab.goto(`${url}lab.html`);
  await lab.waitForSelector(DOORS.lab.ready);
  change('\nnew');
  pack();
  // The browser decides when it looks for an update, so this has no time limit of its own.
  const untilWaiting = (wanted) => page.evaluate(async ({ url, wanted }) => {
    const saved = await navigator.serviceWorker.getRegistration(url);
    while (Boolean(saved.waiting) !== wanted) {
      if (wanted) await saved.update();
      await new Promise((done) => setTimeout(done, 50));
    }
  }, { url, wanted });
  await untilWaiting(true);
  await page.reload();
  await says(page, 'A new version is ready');
  // The same host, but no page of the site.
  await page.goto(new URL('/elsewhere', url).href);
  assert.equal(await lastLine(lab), 'old');
  await lab.close();
  await untilWaiting(false);
  await page.goto(`${url}offline.html`);
  assert.equal(await lastLine(page), 'new');
  assert.equal(await copies(page), 1);

  await page.click('#remove');
  await says(page, 'isn’t saved here yet');
  assert.equal(await copies(page), 0);
  await save(page);
  await closePage(page);
});

test('the one file is downloaded, and everything works from a folder, under any name', async (t) => {
  const server = await host(t);
  const offer = await open(`${server.url}offline.html`);
  const [download] = await Promise.all([offer.waitForEvent('download'), offer.click('a[download]')]);
  const file = join(scratch, 'week 1 (copy).html');
  await download.saveAs(file);
  await closePage(offer);
  await server.close();
  const page = await open(String(pathToFileURL(file)));
  await useEverything(page);
  await page.goBack();
  await control(page, 'history-example').waitFor();

  writeFileSync(file, readFileSync(file).subarray(0, 100_000));
  await page.reload();
  await says(page, 'damaged or incomplete');
  await closePage(page);
});
