// The generated pages: accessibility, the list of challenges, and the search. The site is served under a sub-path.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { after, before } from 'node:test';

import { assertClean, assertGood, closePage, launch, openPage, startServer } from '../support/harness.mjs';
import { journey, sample, test } from '../support/tiers.mjs';

let server;
let browser;
before(async () => {
  server = await startServer({ prefix: '/course/netsplit/', maxAge: 600 });
  browser = await launch();
});
after(async () => {
  await browser?.close();
  await server?.close();
});

/** The ids of the levels, in order. */
const LEVELS = readdirSync(new URL('../../../static/challenges/', import.meta.url)).sort().flatMap((file) => /^\d+-(.+)\.toml$/.exec(file)?.[1] ?? []);

const ALGORITHMS = readdirSync(new URL('../../../static/algorithms/', import.meta.url)).flatMap((file) => /^(.+)\.toml$/.exec(file)?.[1] ?? []);

test('the footer leads to the notices of what the site includes, without the build’s tools', async () => {
  const page = await openPage(browser, `${server.url}teach/`);
  const address = await page.getByRole('link', { name: 'Licences' }).evaluate(({ href }) => href);
  await closePage(page);
  const text = await (await fetch(address)).text();
  const notices = ['Fabrice Bellard', 'Unicode, Inc.', 'Marijn Haverbeke', 'Open Font', 'Nayuki', '\nyew 0.'];
  assert.deepEqual(notices.filter((notice) => !text.includes(notice)), []);
  assert.doesNotMatch(text, /^(esbuild|proptest|syn|clap) \d/m);
});

const KINDS = ['', 'book/', 'book/1/', 'book/1/takeaways/', 'book/2/', 'book/1/latency/#embed', 'book/4/', 'algorithms/raft/', 'examples/', 'examples/replaced-entry/', 'examples/sync-or-async/', 'glossary/paxos/', 'challenges/', `challenges/${LEVELS.at(-1)}/`, 'exercises/', 'exercises/node-api/', 'glossary/', 'glossary/quorum/', 'teach/', 'teach/consensus/', 'manual/', 'manual/the-lab/', 'manual/publish/', 'offline.html'];

for (const [screen, options] of sample('devices', [['a laptop', {}], ['a dark phone', { viewport: { width: 360, height: 740 }, touch: true, colorScheme: 'dark' }]], ([, { touch }]) => touch)) {
  test(`each kind of page is accessible on ${screen}`, async (t) => {
    for (const path of KINDS) {
      await t.test(path || 'the start page', async () => {
        const page = await openPage(browser, server.url + path, options);
        await page.evaluate(() => scrollTo(0, 0));
        await assertGood(page);
        assertClean(page);
        await closePage(page);
      });
    }
  });
}

test('the lab’s menu and the search lead to the manual, which fits a phone and loads no module', async () => {
  const page = await openPage(browser, `${server.url}lab/`, { viewport: { width: 390, height: 844 }, touch: true });
  await page.locator('[data-control="more"]').tap();
  await page.locator('#more').getByRole('link', { name: 'Manual' }).tap();
  await page.locator('main').getByRole('link', { name: 'The lab', exact: true }).tap();
  await page.locator('main img').first().evaluate((image) => image.decode());
  await page.locator('main').getByRole('link', { name: 'Lab reference' }).tap();
  await page.locator('h1', { hasText: 'Lab reference' }).waitFor();
  assert.deepEqual(await page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.wasm'))), []);
  assert.deepEqual(await page.locator('.table').evaluateAll((tables) => tables.filter((table) => table.scrollWidth > table.clientWidth).length), 0);
  await page.getByRole('searchbox').fill('embed in moodle');
  await page.locator('.site-results a', { hasText: 'Manual' }).first().tap();
  await page.waitForURL(`${server.url}manual/publish/#embed-in-moodle-canvas-or-mkdocs`);
  assertClean(page);
  await closePage(page);
});

test('a link to a section that has moved to another page of the manual leads there', async () => {
  const page = await openPage(browser, `${server.url}manual/`);
  for (const [old, id, anchor] of [['the-lab', 'lab-reference', 'the-meters'], ['scenario-file', 'scenario-fields', 'clients'], ['other-protocols', 'protocols', 'paxos-name--paxos']]) {
    await page.goto(`${server.url}manual/${old}/#${anchor}`, { waitUntil: 'commit' });
    await page.waitForSelector(`#${anchor}:target`);
    assert.equal(page.url(), `${server.url}manual/${id}/#${anchor}`);
  }
  assertClean(page);
  await closePage(page);
});

test('each algorithm fits on one screen', async () => {
  const page = await openPage(browser, 'about:blank', { viewport: { width: 1280, height: 720 } });
  for (const id of ALGORITHMS) {
    await page.goto(`${server.url}algorithms/${id}/`);
    await page.evaluate(() => document.fonts.ready);
    const { y, height } = await page.locator('main').boundingBox();
    assert.ok(y + height <= 720, `${id} ends at ${y + height} px`);
  }
  await closePage(page);
});

test('the header and the chapter stay in view after a jump to a section, which is marked', async () => {
  for (const viewport of [{ width: 1280, height: 720 }, { width: 390, height: 844 }]) {
    const page = await openPage(browser, `${server.url}book/1/#models`, { viewport });
    await page.locator('.sidebar [aria-current]', { hasText: 'Models' }).waitFor();
    const [header, name, heading] = await Promise.all(['.site-header', '.sidebar > b', '#models h2'].map((part) => page.locator(part).boundingBox()));
    assert.ok(header.y === 0 && name.y >= header.height && name.y < 200 && heading.y >= header.height && heading.y < 200);
    await closePage(page);
  }
});

test('the challenges offer the first unsolved level, and name the idea of a level only once it is solved', async () => {
  const page = await openPage(browser, server.url);
  await page.getByRole('link', { name: 'System design challenges' }).click();
  const play = page.getByRole('link', { name: 'Play level' });
  assert.equal(await play.getAttribute('href'), `../lab/#/challenge/${LEVELS[0]}`);
  const solve = async (/** @type {string[]} */ ids) => {
    await page.evaluate((played) => localStorage.setItem('netsplit.played', played), ids.map((id) => `level.${id}`).join(' '));
    await page.reload();
    await page.getByText(`${ids.length} of ${LEVELS.length} done`).waitFor();
    assert.equal(await page.locator('.learned:visible').count(), ids.length);
  };
  await solve(LEVELS);
  await page.getByText('You’ve solved every level.').waitFor();
  assert.equal(await play.count(), 0);
  await solve([LEVELS[0], LEVELS[2]]);
  assert.equal(await play.getAttribute('href'), `../lab/#/challenge/${LEVELS[1]}`);
  await page.locator('.level-cards a').first().click();
  await page.getByText('You’ve solved this level').waitFor();
  await page.getByRole('link', { name: 'Next level' }).click();
  await page.waitForURL(`${server.url}challenges/${LEVELS[1]}/`);
  assert.equal(await page.locator('.learned:visible').count(), 0);
  assertClean(page);
  await closePage(page);
});

journey('the search loads on demand, shows several kinds of results, and works by keyboard', async () => {
  const asked = [];
  const page = await openPage(browser, `${server.url}book/1/latency/`, { prepare: (page) => page.on('request', (request) => asked.push(request.url())) });
  await page.locator('#steps [data-step]').waitFor();
  assert.ok(!asked.some((url) => url.includes('search')));
  // Digits are also a scene's keys.
  await page.getByRole('searchbox').pressSequentially('zzqb1');
  await page.getByText('Nothing found for “zzqb1”').waitFor();
  await page.locator('[data-control="previous-step"]:disabled').waitFor({ state: 'attached' });
  await page.getByRole('searchbox').fill('consensus');
  await page.locator('.site-results a', { hasText: 'Lesson plan' }).first().waitFor();
  assert.ok(new Set(await page.locator('.site-results small').allTextContents()).size >= 3);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.waitForURL(`${server.url}glossary/consensus/`);
  await page.getByRole('searchbox').fill('atomic commit');
  await page.locator('.site-results a', { hasText: 'Lesson plan' }).first().click();
  await page.waitForURL(`${server.url}teach/atomic-commit/`);
  assertClean(page);
  await closePage(page);
});

test('Enter lists the results for a question with the words that matched, and opens the page for a name', async () => {
  const page = await openPage(browser, `${server.url}teach/`);
  await page.getByRole('searchbox').fill('can a node that missed entries win the vote');
  await page.keyboard.press('Enter');
  await page.locator('.site-results a:focus mark').first().waitFor();
  assert.ok(await page.getByRole('searchbox').evaluate((field) => field.scrollWidth <= field.clientWidth), 'the whole question is visible');
  assert.ok(await page.locator('.site-results a').count() >= 3);
  await page.getByRole('searchbox').fill('two-phase com');
  await page.keyboard.press('Enter');
  await page.waitForURL(`${server.url}glossary/two-phase-commit/`);
  assert.equal(await page.locator('figure svg:visible').count(), 1);
  await page.locator('figure .picture').click();
  await page.waitForURL(/book\/4\//);
  assertClean(page);
  await closePage(page);
});

test('a search that fails to load says so, and tries again', async () => {
  const page = await openPage(browser, `${server.url}teach/`, { prepare: (page) => page.route('**/search.txt', (route) => route.abort()) });
  await page.getByRole('searchbox').fill('quorum');
  await page.getByText('The search could not be loaded').waitFor();
  await page.unroute('**/search.txt');
  await page.getByRole('searchbox').fill('quorums');
  await page.locator('.site-results a').first().waitFor();
  await closePage(page);
});
