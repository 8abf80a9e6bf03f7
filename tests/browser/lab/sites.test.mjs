// Clusters on the map, as an engineer, a lecturer and a student on a phone use them.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { accessibilityProblems, assertClean, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, fullMenuOf, goTo, play, run, settled, stepToAnswer } from '../support/lab.mjs';

const site = useSite();

async function begin(title, options = {}, plays = true) {
  const page = await openPage(site.browser, `${site.url}#/lab`, { newcomer: true, ...options });
  await waitForApp(page);
  if (title.startsWith('#')) await page.evaluate((hash) => new Promise((done) => { addEventListener('hashchange', () => done()); location.hash = hash; }), title);
  else await control(page, 'example').selectOption({ label: await page.locator('option', { hasText: title }).first().textContent() });
  await play(page, plays);
  return page;
}

async function type(page, name, text) {
  await control(page, name).fill(text);
  await page.keyboard.press('Enter');
}

test('an incident with lost writes is rebuilt, named and shared', async () => {
  const page = await begin('PostgreSQL');
  await hurry(page, 5);
  await page.getByText('will be lost').first().waitFor();
  await control(page, 'mend').click();
  // PostgreSQL's old primary doesn't step down by itself.
  await fullMenuOf(page, 'n1');
  await page.locator('[data-group="commands"] summary').click();
  await page.locator('[data-group="commands"] [data-action="demote"]').click();
  await page.locator('#status').getByText(/(is|are) lost[,:.]$/).locator('visible=true').waitFor();
  await play(page, false);
  assert.deepEqual(await accessibilityProblems(page), []);
  const lost = await page.getAttribute('#status [data-lost]', 'data-lost');
  await type(page, 'title', 'Last Friday');
  await control(page, 'share').click();
  const colleague = await openPage(site.browser, await control(page, 'link').inputValue(), { newcomer: true });
  await colleague.locator('#status').getByText(/(is|are) lost[,:.]$/).locator('visible=true').waitFor();
  await colleague.waitForSelector(`#status [data-lost="${lost}"]`, { state: 'attached' });
  assert.equal(await control(colleague, 'title').inputValue(), 'Last Friday');
  assertClean(page);
  await closePage(colleague);
  await closePage(page);
});

test('four presses cut off the leader of Raft, and its old entries are seen to go', async () => {
  // Paused, so that the partition begins at the same moment every time.
  const page = await begin('Raft leader crashes', {}, false);
  await page.locator('[data-node="n2"][data-leads="true"]').waitFor();
  await page.locator('[data-site="London"] .title').click();
  await page.locator('.menu [data-action="cut-site-off"]').click();
  await play(page, true);
  await hurry(page, 5);
  await page.getByText(/n’t (being )?served/).first().waitFor();
  // Why? pauses the run, so the new leader has to have committed something first.
  await page.locator('[data-node="n2"][data-state="behind"]').waitFor();
  await control(page, 'why').click();
  await stepToAnswer(page);
  await page.locator('.two-logs .doomed').first().waitFor();
  await control(page, 'story-close').click();
  await play(page, false);
  await settled(page);
  const later = Number((await run(page)).ns / 1_000_000n) + 1500;
  await control(page, 'mend').click();
  await settled(page);
  await play(page, true);
  await page.getByText(/[Ww]rites paused for/).first().waitFor();
  await page.waitForFunction(() => document.querySelectorAll('[data-node][data-leads="true"]').length === 1);
  await page.waitForFunction((ms) => Number(document.querySelector('#stage').dataset.runTimeNs) > (ms + 1000) * 1e6, later);
  await play(page, false);
  await settled(page);
  await goTo(page, later);
  await control(page, 'why').click();
  await stepToAnswer(page);
  await page.getByText('has replaced').first().waitFor();
  assert.equal(await page.locator('.two-logs .doomed, [data-lost]').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('a machine is carried to another site and named there, and Ctrl+Z in the field undoes the run', async () => {
  const page = await begin('Raft leader crashes');
  await play(page, false);
  const tokyo = page.locator('[data-site="Tokyo"] text');
  await drag(page, await centre(page.locator('[data-node="n4"]')), await centre(tokyo));
  await settled(page);
  await tokyo.click();
  await page.click('[data-action="go-inside"]');
  await control(page, 'to-the-map').waitFor();
  assert.deepEqual(await page.locator('[data-node]').evaluateAll((all) => all.map((one) => one.dataset.node)), ['n3', 'n4']);
  await page.click('[data-node="n4"]');
  await type(page, 'name', 'etcd 4');
  await page.waitForSelector('[data-node="etcd-4"]');
  await settled(page);
  await page.keyboard.press('Control+z');
  await page.waitForSelector('[data-node="n4"]');
  assertClean(page);
  await closePage(page);
});

test('on a phone a view opens in sight, and closing it brings the stage back', async () => {
  const page = await begin('#/example/two-shops', { viewport: { width: 390, height: 844 }, touch: true });
  await play(page, false);
  const inSight = (part) => page.waitForFunction((part) => {
    const { top, bottom } = document.querySelector(part)?.getBoundingClientRect() ?? {};
    return top >= -1 && bottom <= innerHeight + 1;
  }, part);
  for (const name of ['open-spacetime', 'open-clients']) {
    await control(page, name).tap();
    await inSight('.panel-head');
    await control(page, 'panel-close').tap();
    await inSight('#stage');
  }
  await page.locator('[data-client="Ada"]').tap();
  await page.waitForSelector('.menu');
  const small = await page.locator('button, summary, input').evaluateAll((all) =>
    all.filter((one) => one.checkVisibility() && one.getBoundingClientRect().height < 44).map((one) => one.outerHTML));
  assert.deepEqual(small, []);
  assertClean(page);
  await closePage(page);
});
