// The deployed site without a network: saved in the browser, and as one file.

import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { OFFLINE_BUDGETS } from '../support/budgets.mjs';
import { READY, deployed, pack, unpacked, useEverything } from '../support/deployed.mjs';
import { assertClean, assertGood, closePage, launch, openPage } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';
import { startTranslator } from '../support/translators.mjs';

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

async function host(t, folder = deployed, answers) {
  const server = await serve(folder, { prefix: '/some/where/', answers });
  t.after(server.close);
  return server;
}

// Saving over a thousand files can take a minute on a busy machine, so this waits until the attempt ends, either way.
async function save(page, outcome = 'now opens in this browser') {
  await page.click('#keep');
  await page.locator('#remove').waitFor({ timeout: 0 });
  await says(page, outcome);
}

test('nothing is saved unasked; once saved, everything works with the host gone', async (t) => {
  const server = await host(t);
  const page = await open(`${server.url}offline.html`);
  await says(page, 'isn’t saved here yet');
  await assertGood(page);
  assert.equal(page.context().serviceWorkers().length, 0);
  await save(page);
  const stored = await page.evaluate(async () => {
    const responses = await (await caches.open((await caches.keys())[0])).matchAll();
    return (await Promise.all(responses.map((response) => response.blob()))).reduce((sum, { size }) => sum + size, 0);
  });
  const counted = OFFLINE_BUDGETS.find(({ name }) => name === 'the saved copy').bytes();
  assert.ok(stored < counted * 1.02, `the browser stored ${stored} bytes, but the budget counts ${counted}`);
  await server.close();
  const { start_url } = JSON.parse(readFileSync(join(deployed, 'netsplit.webmanifest'), 'utf8'));
  await page.goto(server.url + start_url, { waitUntil: 'commit' });
  await useEverything(page);
  for (const [asked, arrived = asked] of [['book/1/?from=mail'], ['book/1/index.html?from=mail'], ['book/1?from=mail#models', 'book/1/?from=mail#models']]) {
    await page.goto('about:blank');
    await page.goto(server.url + asked);
    assert.equal(page.url(), server.url + arrived);
    assert.match(await page.title(), /^Chapter 1/);
  }
  await page.goto(`${server.url}progress/#broken`);
  await says(page, 'contains no progress');
  await page.goto(`${server.url}manual/the-lab/`);
  await page.locator('main img').first().evaluate((image) => image.decode());
  await page.goto(`${server.url}practice/#merge`);
  await page.waitForSelector(READY.practice);
  await page.goto(`${server.url}exercises/quorum-register/`);
  await page.waitForSelector(READY.exercise);
  await page.goto(`${server.url}theatre.html#/scene/news`, { waitUntil: 'commit' });
  await page.waitForURL(`${server.url}book/1/latency/`);
  await page.waitForSelector(READY.scene);
  assertClean(page);
  await closePage(page);
});

test('half an upload is not saved, saving resumes, an update waits for the last open page, and the copy can be removed', async (t) => {
  const [built, folder] = [join(scratch, 'built'), join(scratch, 'site')];
  // It is packed and saved several times, so it has only what this test opens.
  const needed = /^(|source|(lab|static)(\/.*)?|netsplit-lab-page.*|[^/]+\.(html|css|png|webmanifest))$/;
  cpSync(unpacked, built, { recursive: true, filter: (path) => needed.test(path.slice(unpacked.length)) });
  const deploy = (words) => {
    writeFileSync(join(built, 'source/raft.rs'), words);
    pack(built, folder);
  };
  const source = (page) => page.evaluate(async () => (await fetch(`${document.documentElement.dataset.files}source/raft.rs`)).text());
  const copies = (page) => page.evaluate(async () => (await caches.keys()).length);
  deploy('old');
  const asked = [];
  const { url } = await host(t, folder, (request) => {
    asked.push(.../[^/]+(?=\?v=)/.exec(request.url) ?? []);
    return false;
  });
  const page = await open(`${url}offline.html`);
  const [code, ticket] = [join(folder, await page.getAttribute('html', 'data-files'), 'source/raft.rs'), join(folder, 'ticket.html')];
  const wholeTicket = readFileSync(ticket);
  writeFileSync(code, 'ol');
  writeFileSync(ticket, 'a page of another version');
  await save(page, 'couldn’t be saved');
  assert.equal(asked.filter((name) => name === 'raft.rs').length, 2, 'it retries while it makes progress');
  await page.reload();
  await says(page, 'couldn’t be saved');
  writeFileSync(code, 'old');
  writeFileSync(ticket, wholeTicket);
  asked.length = 0;
  await save(page);
  assert.deepEqual(asked.sort(), ['raft.rs', 'ticket.html']);

  const lab = await page.context().newPage();
  await lab.goto(`${url}lab/`);
  await lab.waitForSelector(READY.lab);
  deploy('new');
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
  assert.equal(await source(lab), 'old');
  await lab.close();
  await untilWaiting(false);
  await page.goto(`${url}offline.html`);
  assert.equal(await source(page), 'new');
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
  assertClean(page);
  await page.goBack();
  await control(page, 'history-example').waitFor();

  writeFileSync(file, readFileSync(file).subarray(0, 100_000));
  await page.reload();
  await says(page, 'damaged or incomplete');
  await closePage(page);
});

test('a scene in the one file stays current while it is translated', async () => {
  const page = await open(`${pathToFileURL(join(deployed, 'netsplit.html'))}?book/1/utilisation/`);
  await page.waitForSelector('.slider-stage ~ .strip button');
  await startTranslator(page, 'Chrome');
  await page.click('.strip button');
  await page.locator('[data-translated] .say', { hasText: /Theç+ workç+ isç+ theç+ same/ }).waitFor();
  assertClean(page);
  await closePage(page);
});

test('links from the one file lead to the site, and not to the disk', async () => {
  const [file, root] = [pathToFileURL(join(deployed, 'netsplit.html')), process.env.SITE_URL.replace(/\/*$/, '/')];
  const page = await open(`${file}?book/1/latency/`);
  await page.locator('.copy-link').click();
  await page.getByRole('button', { name: 'Copied' }).waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), `${root}book/1/latency/`);
  await page.goto(`${file}?lab/`);
  await control(page, 'share').click();
  assert.ok((await control(page, 'link').inputValue()).startsWith(`${root}lab/#/lab/`));
  await page.waitForURL((url) => url.href.startsWith(`${file}?lab/#/lab/`));
  assertClean(page);
  await closePage(page);
});

test('the one file opens its earlier addresses, anchors, and scenes within a presentation', async () => {
  const file = String(pathToFileURL(join(deployed, 'netsplit.html')));
  const page = await open(file);
  const addresses = [
    ['?lab.html#/history', '?lab/#/history', '[data-control="history-example"]'],
    ['?theatre.html#/scene/news', '?book/1/latency/', READY.scene],
    ['#/term/quorum', '?glossary/quorum/', 'h1:text-is("Quorum")'],
    ['?course.html', '?teach/', '#lessons'],
    ['?book/1#models', '?book/1#models', '.sidebar [href="#models"][aria-current]'],
    ['?book/4/split-brain/', '?book/4/split-brain/', READY.scene],
    ['?book/4/split-brain/#deeper', '?book/4/split-brain/#deeper', READY.part],
    ['?progress/#broken', '?progress/#broken', '#import-result.failed'],
    ['?practice/#raft-election', '?practice/#raft-election', '.question[data-kind="raft-election"]'],
    ['?exercises/quorum-register/', '?exercises/quorum-register/', READY.exercise],
    ['?manual/the-lab/', '?manual/the-lab/', '.manual:has(img[src^="blob:"])'],
    ['?manual/the-lab/#the-map', '?manual/lab-reference/#the-map', '.manual [href="#the-map"][aria-current]'],
    ['?no/such/page/', '?no/such/page/', READY.scene],
  ];
  for (const [asked, arrived, shown] of addresses) {
    await page.goto('about:blank');
    await page.goto(file + asked, { waitUntil: 'commit' });
    await page.waitForSelector(shown);
    assert.equal(page.url(), file + arrived);
  }

  await page.goto(`${file}?teach/`);
  await page.click('.sidebar [href="#offline"], a[href="#offline"]');
  assert.equal(page.url(), `${file}?teach/#offline`);
  await page.goto(`${file}?lab/#/present/scene.news~Latency~~3~cluster~0~~~~outcome~0`);
  await page.frameLocator('iframe').locator(READY.scene).waitFor();
  assertClean(page);
  await page.goto(`${file}?teach/`);
  await page.getByRole('link', { name: 'Licences' }).click();
  await says(page, 'Fabrice Bellard');
  await closePage(page);
});
