// How the page lives beside other things: other tabs, a printer, a network that does not bring the worker.

import assert from 'node:assert/strict';

import { assertClean, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, netsplit, openFirstExample, openLab, openPresent, openTool, play, playUntil, run, settled } from '../support/lab.mjs';
import { journey, sample, test } from '../support/tiers.mjs';

const site = useSite();

const SMALL = `
seed = 3
[protocol]
name = "primary-backup"
[[nodes]]
name = "n1"
[[nodes]]
name = "n2"
x_km = 3000
[[clients]]
name = "c1"
y_km = 900
pace = { kind = "closed", think_ms = 5 }
`;

/** Another tab of the same browser: what is stored is common to both. */
async function openBeside(page, url) {
  const other = await page.context().newPage();
  await other.goto(url);
  return other;
}

const stored = (page, key) => page.evaluate((key) => localStorage.getItem(key) ?? '', key);

test('the run goes on when its tab is shown again', async () => {
  // A tab out of sight gets no frames; here the test says when.
  const prepare = (page) => page.addInitScript(() => {
    const ask = requestAnimationFrame.bind(globalThis);
    const kept = [];
    let hidden = false;
    Object.defineProperty(document, 'visibilityState', { get: () => (hidden ? 'hidden' : 'visible') });
    globalThis.requestAnimationFrame = (frame) => (hidden ? kept.push(frame) : ask(frame));
    globalThis.hide = (now) => {
      hidden = now;
      document.dispatchEvent(new Event('visibilitychange'));
      if (!hidden) kept.splice(0).forEach(ask);
    };
  });
  const page = await openLab(site.browser, site.url, SMALL, { prepare });
  await play(page, true);
  await page.evaluate(() => globalThis.hide(true));
  const { ns } = await run(page);
  await page.evaluate(() => globalThis.hide(false));
  await page.waitForFunction((then) => Number(document.querySelector('[data-run-hash]').dataset.runTimeNs) > then, Number(ns));
  assert.equal((await run(page)).playing, true);
  await closePage(page);
});

test('a guided run that is played is kept beside those that another tab has kept', async () => {
  const page = await openPage(site.browser, `${site.url}#/chapter/1/a-year-in-a-minute`);
  await page.locator('[data-lesson]').waitFor();
  const other = await openBeside(page, `${site.server.url}teach/`);
  await other.evaluate(() => localStorage.setItem('netsplit.played', 'news'));
  await other.close();
  await hurry(page, 5);
  // Presses whatever leads on, until the scene is over.
  await page.waitForFunction(
    () => {
      const { step, state } = document.querySelector('[data-step]').dataset;
      if (step !== 'meaning' && state !== 'watching') document.querySelector('.strip .row button:not([data-control="again"])')?.click();
      return localStorage.getItem('netsplit.played').includes('a-year-in-a-minute');
    },
    null,
    { polling: 500, timeout: 120_000 },
  );
  assert.deepEqual((await stored(page, 'netsplit.played')).split(' ').sort(), ['a-year-in-a-minute', 'news']);
  await closePage(page);
});

test('two tabs keep one list of runs', async () => {
  const page = await openLab(site.browser, site.url, SMALL);
  const other = await openBeside(page, site.url);
  await waitForApp(other);
  for (const tab of [page, other]) await openPresent(tab);
  for (const [place, tab] of [page, other, page].entries()) {
    await control(tab, 'present-add').click();
    for (const one of [page, other]) await one.locator(`[data-entry="${place + 1}"]`).waitFor();
  }
  assert.equal((await stored(page, 'netsplit.present')).split(',').length, 3);
  await other.close();
  await closePage(page);
});

const MODULE = /netsplit-lab-page_bg/;
const block = (route) => route.abort();
/** How a worker can fail to come: what of it, and what is answered. The journey below blocks it. */
const MISSING = {
  'not found': [/worker\.js/, (route) => route.fulfill({ status: 404, body: '' })],
  'never answered': [MODULE, () => {}],
};

/** Opens the small run at 200 ms. With `prepare`, the page is not reused, so its routes reach no other test. */
async function openPlayed(view, prepare) {
  const page = await openPage(site.browser, `${site.url}#/lab/${linkOf(SMALL, 200)}${view}`, { prepare });
  await waitForApp(page);
  await page.waitForSelector('[data-run-time-ns="200000000"][data-replaying="false"]');
  return page;
}

async function tryAgain(page) {
  await page.context().unrouteAll();
  await control(page, 'try-again').click();
}

for (const [how, missing] of Object.entries(MISSING)) {
  test(`a worker that is ${how} is told of, and asked for again`, async () => {
    const prepare = async (page) => {
      if (how === 'never answered') await page.clock.install();
    };
    const page = await openPlayed('', prepare);
    await page.context().route(...missing);
    await openTool(page, 'models');
    await page.locator('.models[data-busy="true"]').or(control(page, 'try-again')).first().waitFor();
    if (how === 'never answered') {
      // The timeout starts with the worker.
      if (page.workers().length === 0) await page.waitForEvent('worker');
      await page.clock.fastForward(20_000);
    }
    // Well before the page would lose its patience by itself.
    await control(page, 'try-again').waitFor({ timeout: 15_000 });
    await page.locator('.models[data-busy="false"]').waitFor();
    await tryAgain(page);
    await page.locator('[data-model="linearizable"]:not([data-state="new"])').waitFor();
    assert.equal(await page.locator('[data-notice="bad"]').count(), 0);
    await closePage(page);
  });
}

journey('whatever needs the worker is done when it comes at last', async () => {
  // The link skips the Compare tab's first view, which would start a worker.
  const page = await openPlayed('?tab=runs', () => {});
  const lose = async (begin, idle) => {
    await page.context().route(MODULE, block);
    await begin();
    await control(page, 'try-again').waitFor();
    if (idle) await page.locator(idle).first().waitFor();
  };
  await control(page, 'sweep-run').waitFor();
  await lose(() => control(page, 'sweep-run').click(), '.runs[data-running="false"]');
  await tryAgain(page);
  await page.waitForFunction(() => Number(document.querySelector('.runs').dataset.done) > 0);
  await control(page, 'sweep-stop').or(control(page, 'sweep-run')).first().click();

  await control(page, 'share').click();
  await control(page, 'share-files').click();
  await lose(() => control(page, 'export-jsonl').click());
  await Promise.all([page.waitForEvent('download'), tryAgain(page)]);

  const drop = () => page.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'dropped.toml'));
    document.querySelector('main').dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
  }, SMALL);
  await lose(drop);
  await tryAgain(page);
  await page.locator('[data-notice="good"]', { hasText: 'Opened dropped.toml' }).waitFor();

  await page.evaluate(() => { location.hash = '#/history'; });
  await lose(() => control(page, 'history-example').click());
  assert.equal(await page.locator('.judging [role="status"]').count(), 0, 'nothing is being read');
  await tryAgain(page);
  await page.locator('.judging [data-verdict="linearizable"]').waitFor();

  await page.evaluate(() => { location.hash = '#/evidence'; });
  await lose(() => control(page, 'evidence-all').click(), '.evidence:not(:has([data-state="busy"]))');
  await tryAgain(page);
  await page.locator('[data-state="busy"]').waitFor();
  assert.ok((await page.locator('[data-state="waiting"]').count()) > 0, 'all that was asked for');
  await closePage(page);
});

for (const theme of sample('themes in print', ['light', 'dark'], (theme) => theme === 'dark')) {
  test(`on paper there is dark ink on white, from the ${theme} theme`, async () => {
    const page = await openLab(site.browser, site.url, SMALL, { colorScheme: theme });
    await playUntil(page, 40);
    const { href } = await page.evaluate(() => location);
    await page.setViewportSize({ width: 794, height: 1123 });
    await page.emulateMedia({ media: 'print' });
    await settled(page);
    assert.equal(await page.locator('button:visible, input:visible').count(), 0);
    const link = page.locator('.on-paper a');
    assert.ok((await link.innerText()).startsWith(href.slice(0, href.indexOf('#'))), 'the whole address can be read');
    const seen = await page.evaluate(() => {
      const ink = (selector, name) => {
        const [r, g, b] = getComputedStyle(document.querySelector(selector))[name].match(/[\d.]+/g).map(Number);
        return (r + g + b) / 765;
      };
      const stage = document.querySelector('#stage').getBoundingClientRect();
      const sites = [...document.querySelectorAll('#stage .site')].map((site) => site.getBoundingClientRect());
      return {
        paper: ink('body', 'backgroundColor'),
        inks: [ink('body', 'color'), ink('.client text', 'fill'), ink('.link .wire', 'stroke')],
        whole: sites.every((site) => site.left >= stage.left && site.right <= stage.right && site.top >= stage.top && site.bottom <= stage.bottom),
        wide: document.documentElement.scrollWidth,
      };
    });
    assert.equal(seen.paper, 1);
    assert.ok(seen.inks.every((ink) => ink < 0.5), JSON.stringify(seen));
    assert.ok(seen.whole && seen.wide <= 794, JSON.stringify(seen));
    await page.emulateMedia({ media: null });
    await closePage(page);
  });
}

test('what a person did is there after a reload, another example, and a look at the chapter, and can be undone', async () => {
  const page = await openFirstExample(site.browser, site.url);
  await playUntil(page, 40);
  const cut = (pressed) => page.waitForSelector(`[data-link="n1-n2"][aria-pressed="${pressed}"]`);
  const isThere = (hash) => page.waitForFunction((hash) => document.querySelector('[data-run-hash]')?.dataset.runHash === hash, hash);
  const isAnother = (hash) => page.waitForFunction((hash) => document.querySelector('[data-run-hash]').dataset.runHash !== hash, hash);
  const before = (await run(page)).hash;
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await cut(true);
  // The address follows the run, some moments later.
  await page.waitForURL((url) => url.hash && netsplit('text', url.href).includes('"cut"'));
  const { hash } = await run(page);
  await page.reload();
  await isThere(hash);
  await control(page, 'example').selectOption({ label: 'What if there are two primaries?' });
  await isAnother(hash);
  await page.goBack();
  await isThere(hash);
  await page.getByRole('link', { name: 'Chapters' }).click();
  await page.waitForURL('**/book/');
  await page.goBack();
  await isThere(hash);
  await page.goto(`${site.server.url}book/1/minimum-latency/#deeper`);
  await page.frameLocator('#part iframe').locator('[data-lesson]').waitFor();
  await page.getByRole('link', { name: 'Lab', exact: true }).click();
  await isThere(hash);
  // The address follows here, too.
  await page.waitForURL((url) => url.hash.startsWith('#/lab/'));
  await page.keyboard.press('Control+z');
  await cut(false);
  await isThere(before);
  await page.keyboard.press('Control+y');
  await isThere(hash);

  // At once: neither the address nor what is stored has followed yet.
  await page.reload();
  await isThere(hash);
  await page.keyboard.press('Control+z');
  await isThere(before);
  await page.keyboard.press('Control+y');
  await isThere(hash);

  await page.keyboard.press('f');
  await openTool(page, 'story');
  await page.waitForSelector('[data-branch="1"][aria-current="true"]');
  await page.reload();
  await isThere(hash);
  await openTool(page, 'story');
  await page.waitForSelector('[data-branch="1"][aria-current="true"]');
  await control(page, 'branch-0').click();
  await page.waitForSelector('[data-branch="0"][aria-current="true"]');
  await isThere(hash);
  await page.keyboard.press('Control+z');
  await isThere(before);
  await closePage(page);
});

test('a tab that may not store anything works as ever', async () => {
  const prepare = (page) => page.addInitScript(() => {
    Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };
    Storage.prototype.getItem = () => 'run 1 0 0 nonsense\n';
  });
  const page = await openLab(site.browser, site.url, SMALL, { prepare });
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await page.waitForURL((url) => netsplit('text', url.href).includes('"cut"'));
  await page.reload();
  await page.waitForSelector('[data-link="n1-n2"][aria-pressed="true"]', { state: 'attached' });
  await closePage(page);
});

test('an immediate reload keeps the edit that followed an undo', async () => {
  const prepare = (page) => page.addInitScript(() => {
    const [start, intervals] = [setInterval, []];
    Object.assign(globalThis, { intervals, setInterval: (...values) => (intervals[intervals.length] = start(...values)) });
  });
  const page = await openPage(site.browser, site.url, { prepare });
  await waitForApp(page);
  const isCut = (link, pressed) => page.waitForSelector(`[data-link="${link}"][aria-pressed="${pressed}"]`, { state: 'attached' });
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await page.waitForURL((url) => url.hash && netsplit('text', url.href).includes('"partition"'));
  // One of these timers updates the address.
  await page.evaluate(() => globalThis.intervals.forEach((id) => clearInterval(id)));
  await page.keyboard.press('Control+z');
  await isCut('n1-n2', false);
  await page.locator('[data-control="mend"]').waitFor({ state: 'detached' });
  await page.locator('[data-link="n1-n3"]').press('Enter');
  await isCut('n1-n3', true);
  await page.reload();
  await isCut('n1-n3', true);
  await isCut('n1-n2', false);
  assertClean(page);
  await closePage(page);
});
