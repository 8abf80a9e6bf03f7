// After a reset, no page that was open before it brings the old progress back.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { finish, started } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });

const open = (path) => openPage(site.browser, site.url + path, { prepare() {} });
const stored = (page) => page.evaluate(() => ['played', 'predictions', 'practice', 'quizzes'].flatMap((name) => localStorage.getItem(`netsplit.${name}`) ?? []));

async function reset(page) {
  await page.goto(`${site.url}book/`);
  page.once('dialog', (dialog) => dialog.accept());
  await control(page, 'reset-progress').click();
}

test('Back finds a finished scene at its first step', async () => {
  const page = await open('book/1/latency/');
  await started(page);
  await page.getByRole('button', { name: 'About 50' }).click();
  await finish(page);
  await reset(page);
  await page.goBack();
  await expect(page.locator('#steps [data-step]')).toContainText('Step 1');
  assert.deepEqual(await stored(page), []);
  await finish(page);
  assert.deepEqual(await stored(page), ['news'], 'the scene can be finished again');
  assertClean(page);
  await closePage(page);
});

test('Back finds a scene on the cluster at its first step', async () => {
  const page = await open('book/1/break-a-cluster/');
  const step = page.locator('#part-steps [data-step]');
  await step.waitFor();
  await expect(async () => {
    await page.keyboard.press('PageDown');
    assert.notEqual(await step.getAttribute('data-step'), '1');
  }).toPass({ intervals: [20] });
  await reset(page);
  await page.goBack();
  await expect(step).toContainText('Step 1');
  await closePage(page);
});

test('a solved exercise keeps its draft, but is done again only after its tests are run', async () => {
  const solution = readFileSync(new URL('../../exercises/survive-a-crash/reference.js', import.meta.url), 'utf8');
  const page = await open('progress/');
  await page.evaluate((draft) => localStorage.setItem('netsplit.exercise.survive-a-crash', draft), solution);
  await page.goto(`${site.url}exercises/survive-a-crash/`);
  await page.locator('.workbench[data-state="passed"]').waitFor();
  assert.deepEqual(await stored(page), []);
  await control(page, 'run-tests').click();
  await expect.poll(() => stored(page)).toEqual(['exercise.survive-a-crash']);
  await closePage(page);
});

// The test's browser has no back/forward cache, but a page that waits in another tab keeps its memory in the same way.
test('a quiz in another tab starts over, and its next answer restores no score', async () => {
  const page = await open('book/1/quiz/');
  await control(page, 'give-up').click();
  await page.getByRole('button', { name: 'Next question' }).click();
  await reset(await page.context().newPage());
  await expect(page.locator('.practice-bar h2')).toContainText('Question 1 of');
  assert.deepEqual(await stored(page), []);
  await control(page, 'give-up').click();
  await expect.poll(async () => (await stored(page))[0]).toBe('stale-read=0');
  assertClean(page);
  await closePage(page);
});
