// The generated pages: a crawl without JavaScript, accessibility, and the search. The site is served under a sub-path.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { after, before } from 'node:test';

import { assertClean, assertGood, closePage, launch, openPage, startServer } from '../support/harness.mjs';
import { journey, test } from '../support/tiers.mjs';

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

/** How often a pattern occurs in the content files of a folder. */
function countIn(folder, pattern) {
  const root = new URL(`../../../static/${folder}/`, import.meta.url);
  const files = readdirSync(root, { recursive: true }).filter((file) => file.endsWith('.toml'));
  return files.flatMap((file) => readFileSync(new URL(file, root), 'utf8').match(pattern) ?? []).length;
}

journey('a crawl without JavaScript finds every topic, with no broken link and no repeated title', async () => {
  const page = await openPage(browser, server.url, { javaScript: false });
  await page.route(/\.(wasm|svg|woff2|webp)$/, (route) => route.abort());
  const pages = new Map([[server.url, undefined]]);
  const [files, anchors] = [new Set(), new Set()];
  for (const url of pages.keys()) {
    assert.equal((await page.goto(url, { waitUntil: 'domcontentloaded' })).status(), 200, url);
    const found = await page.evaluate(() => ({
      title: document.title,
      headings: document.querySelectorAll('h1').length,
      header: document.querySelector('.site-header nav').textContent,
      words: document.querySelector('main').innerText.split(/\s+/).length,
      ids: [...document.querySelectorAll('[id]')].map(({ id }) => id),
      links: [...document.links].map(({ href }) => href),
      files: [...document.querySelectorAll('link[href]:not([rel="canonical"]), [src]')].map((part) => part.src ?? part.href),
    }));
    assert.deepEqual([found.headings, found.header], [1, 'ChaptersPracticeLabGlossaryTeach'], url);
    assert.ok(found.words >= 20, `${url} has only ${found.words} words`);
    pages.set(url, found);
    found.files.forEach((file) => files.add(file));
    // Only the deployed site has the single file.
    for (const link of found.links.filter((link) => link.startsWith('http://127.') && !link.endsWith('netsplit.html'))) {
      assert.ok(link.startsWith(server.url), `${url} leaves the sub-path with ${link}`);
      const [target, fragment] = link.split('#');
      if (target.endsWith('.txt')) files.add(target);
      else if (!pages.has(target)) pages.set(target, undefined);
      if (fragment && !/^(\/|deeper$|continue$)/.test(fragment)) anchors.add(link);
    }
  }
  await closePage(page);
  assert.deepEqual([...files].filter((file) => !file.startsWith(server.url)), []);
  for (const file of files) assert.equal((await fetch(file, { method: 'HEAD' })).status, 200, file);
  for (const [target, id] of [...anchors].map((link) => link.split('#'))) assert.ok(pages.get(target).ids.includes(id), `${target}#${id}`);
  const titles = [...pages.values()].map(({ title }) => title);
  assert.deepEqual(titles.filter((title, place) => titles.indexOf(title) !== place), []);

  const count = (pattern) => [...pages.keys()].filter((url) => pattern.test(url.slice(server.url.length))).length;
  assert.equal(count(/^glossary\/.+/), countIn('terms', /^\[\[terms\]\]/gm));
  assert.equal(count(/^algorithms\/.+/), ALGORITHMS.length);
  assert.equal(count(/^challenges\/.+/), LEVELS.length);
  assert.equal(count(/^teach\/.+/), readdirSync(new URL('../../../static/course/', import.meta.url)).filter((file) => file.endsWith('.toml')).length);
  assert.equal(count(/^book\/\d+\/$/), countIn('chapters', /^topics = /gm));
  assert.ok(count(/^book\/\d+\/.+/) >= countIn('chapters', /\bterm = /g));
});

test('the footer leads to the notices of what the site includes, without the build’s tools', async () => {
  const page = await openPage(browser, `${server.url}teach/`);
  const address = await page.getByRole('link', { name: 'Licences' }).evaluate(({ href }) => href);
  await closePage(page);
  const text = await (await fetch(address)).text();
  const notices = ['Fabrice Bellard', 'Unicode, Inc.', 'Marijn Haverbeke', 'Open Font', 'Nayuki', '\nyew 0.'];
  assert.deepEqual(notices.filter((notice) => !text.includes(notice)), []);
  assert.doesNotMatch(text, /^(esbuild|proptest|syn|clap) \d/m);
});

const KINDS = ['', 'book/', 'book/1/', 'book/1/takeaways/', 'book/2/', 'book/1/latency/#embed', 'book/4/', 'algorithms/raft/', 'examples/', 'challenges/', `challenges/${LEVELS.at(-1)}/`, 'exercises/', 'exercises/node-api/', 'glossary/', 'glossary/quorum/', 'teach/', 'teach/consensus/', 'offline.html'];

for (const [screen, options] of [['a laptop', {}], ['a dark phone', { viewport: { width: 360, height: 740 }, touch: true, colorScheme: 'dark' }]]) {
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
  // These letters and digits are also a scene's keys.
  await page.getByRole('searchbox').pressSequentially('zzqb1');
  await page.getByText('Nothing found for “zzqb1”').waitFor();
  assert.equal(await page.locator('.black').count(), 0);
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
