// Every form of address that the site has had leads to the same content.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { linkOf } from '../support/lab.mjs';
import { STARTED } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite({ page: '' });

const RUN = linkOf('title = "An old link"\nprotocol = { name = "quorum" }\nnodes = [{ name = "oslo" }]\n');
const drawn = (id) => `#front[data-scene="scenes/${id}.txt"] :is(${STARTED})`;

/** The old address, the beginning of the new one, and something that is on that page. */
const FORMS = [
  ['theatre.html', '', drawn('start')],
  ['#/scene/start', '', drawn('start')],
  ['#/scene/news', 'book/1/latency/', drawn('news')],
  ['index.html#/scene/band', 'book/1/tail-latency/', drawn('band')],
  ['theatre.html#/scene/count', 'book/5/crdts/', drawn('count')],
  ['theatre.html#/scene/shoes', 'book/1/trade-offs/', drawn('evening')],
  ['theatre.html?embed#/scene/news', 'book/1/latency/?embed', `[data-embed] ${drawn('news')}`],
  ['theatre.html#/snippets/news', 'book/1/latency/#embed', '.snippet'],
  ['theatre.html#/scene/unknown', 'book/1/', '.scene-cards'],
  ['#/cards', 'book/1/', '.scene-cards'],
  ['theatre.html#/chapter/1', 'book/1/', '.scene-cards'],
  ['lab.html#/chapter/1', 'book/1/', '.scene-cards'],
  ['#/chapter/1/light-floor', 'book/1/minimum-latency/#deeper', 'iframe[src$="/light-floor"]'],
  ['lab.html#/chapter/4/leader', 'book/4/isolated-leader/', 'iframe[src$="/leader"]'],
  ['lab.html?embed#/chapter/1/leader', 'lab/?embed#/chapter/1/leader', '[data-embed] [data-lesson="leader"]'],
  ['book/1/batching/#deeper', 'book/1/batching/', drawn('bus')],
  ['book/1/horizontal-scaling/?embed#deeper', 'book/1/horizontal-scaling/deeper/?embed', drawn('big-or-many')],
  ['lab/#/chapter/1/the-card', 'book/1/service-level-agreements/', drawn('promises')],
  ['lab.html?embed#/chapter/1/big-or-many', 'book/1/horizontal-scaling/deeper/?embed', drawn('big-or-many')],
  ['lab/#/present/guided.batching~A~~3~cluster~0~~~~outcome~0', 'lab/#/present/', 'iframe[src$="#/scene/batching"]'],
  ['manual/revisions/', 'manual/interfaces/#revisions', '#revisions'],
  ['manual/two-designs/#the-rows', 'manual/lab-reference/#change-the-design', '#change-the-design'],
  ['theatre.html#/term/', 'glossary/', '.term-list'],
  ['#/term/timeouts', 'glossary/timeout/', '.term'],
  ['lab.html#/term/vector-clock', 'glossary/vector-clock/', '.term'],
  ['course.html', 'teach/', '.lesson-rows'],
  ['teach/consensus/#1', 'lab/#/present/', '.present-bar'],
  ['lab.html', 'lab/', '[data-run-hash]'],
  ['lab.html#/shops', 'lab/', '[data-run-hash]'],
  [`#/lab/${RUN}`, `lab/#/lab/${RUN}`, '[data-node="oslo"]'],
  [`lab.html#${RUN}`, 'lab/#', '[data-node="oslo"]'],
  [`lab.html#%2Flab%2F${RUN}`, 'lab/#', '[data-node="oslo"]'],
  [`theatre.html#/compare/${RUN}/${RUN}`, 'lab/#/compare/', 'main.comparing [data-node="oslo"]'],
  [`lab.html#/embed/${RUN}`, `lab/#/embed/${RUN}`, '[data-embed] [data-node="oslo"]'],
  [`lab.html#/present/${RUN}~A~B`, 'lab/#/present/', '.present-bar'],
  ['#/history', 'lab/#/history', 'h1:text("Check a history")'],
  ['lab.html#/evidence', 'validation/', 'text=Measure everything'],
];

test('each old form of address arrives at the same content', { concurrency: 2 }, async (t) => {
  await Promise.all(FORMS.map(([old, now, content]) => t.test(old.slice(0, 40), async () => {
    const page = await openPage(site.browser, 'about:blank');
    await page.goto(site.url + old, { waitUntil: 'commit' });
    await page.waitForURL((url) => (now ? url.href.startsWith(site.url + now) : url.href === site.url));
    await page.waitForSelector(content);
    await closePage(page);
  })));
});

test('an old assignment link opens its assignment', async () => {
  const link = readFileSync(new URL('../../../src/cli/commands/grade/fixtures/old-task.txt', import.meta.url), 'utf8').split('\n')[0];
  const page = await openPage(site.browser, link.replace('https://your.host/', site.url));
  await page.waitForSelector('[data-run-hash]');
  assert.ok(page.url().startsWith(`${site.url}lab/#/task/`));
  assertClean(page);
  await closePage(page);
});

test('every published name of a term still leads to it', async () => {
  const page = await openPage(site.browser, `${site.url}glossary/`);
  const pages = await page.locator('[data-names]').evaluateAll((links) => links.map(({ pathname, dataset }) => [pathname, dataset.names.split(' ')]));
  const lines = readFileSync(new URL('../../../src/learning/content/terms/addresses.txt', import.meta.url), 'utf8').split('\n').filter((line) => /^\w/.test(line));
  assert.ok(lines.length > 100);
  for (const names of lines.map((line) => line.split(/[:\s]+/).filter(Boolean))) {
    for (const name of names) {
      const found = pages.filter(([, known]) => known.includes(name.replace(/s+$/, ''))).map(([path]) => path);
      assert.deepEqual(found, [`/glossary/${names[0]}/`], name);
    }
  }
  await closePage(page);
});

test('a forwarded address leaves no step in the history', async () => {
  const page = await openPage(site.browser, `${site.url}teach/`);
  await page.goto(`${site.url}#/scene/news`, { waitUntil: 'commit' });
  await page.waitForSelector(drawn('news'));
  await page.goBack();
  await page.waitForURL(`${site.url}teach/`);
  await closePage(page);
});
