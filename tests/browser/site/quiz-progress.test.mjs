// An unfinished quiz continues, and its last answer finishes it. src/learning/practice tests which quiz continues.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const QUIZ = 'book/1/quiz/';
const SHARED = '#/quiz/v2/r12/c1/0';

const isAt = (page, number) => expect(page.locator('.practice-bar h2')).toContainText(`Question ${number} of`);

/** Gives up on each of these questions, and moves on to the next. */
async function miss(page, numbers) {
  for (const number of numbers) {
    await isAt(page, number);
    await control(page, 'give-up').click();
    await page.locator('.question[data-result] [data-main]').click();
  }
}

test('an unfinished quiz continues in any tab, and is done after its last answer', async () => {
  const first = await openPage(site.browser, site.url + QUIZ, { prepare() {} });
  await miss(first, [1, 2]);
  const address = first.url();
  await first.goto(`${site.url}book/`);
  await first.getByRole('link', { name: 'Continue: Chapter 1 quiz' }).click();
  await isAt(first, 3);
  assert.equal(first.url(), address);
  await assertGood(first, '#practice');

  const second = await first.context().newPage();
  await second.goto(site.url + QUIZ + SHARED);
  await isAt(second, 1);
  await second.goto(`${site.url}practice/#chapter-1`);
  await second.getByRole('link', { name: 'Continue your quiz' }).click();
  await miss(second, [3, 4]);
  await isAt(first, 5);
  await second.close();

  await control(first, 'give-up').click();
  await first.getByRole('button', { name: 'See your score' }).waitFor();
  await first.goto(`${site.url}book/1/`);
  await expect(first.locator('.main-path .done[data-done="quiz.1"] small')).toHaveText('0 of 5 right');
  await first.goto(site.url + QUIZ);
  await isAt(first, 1);
  assertClean(first);
  await closePage(first);
});

test('starting another quiz replaces the unfinished one, which Back still returns to', async () => {
  const page = await openPage(site.browser, site.url + QUIZ + SHARED);
  await miss(page, [1]);
  await control(page, 'new-quiz').press('Enter');
  await isAt(page, 1);
  assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.quizzes')), '');
  await page.goBack();
  await isAt(page, 2);
  await closePage(page);
});
