// The practice page. src/learning/practice tests the questions and their answers.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { journey, sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: 'practice/' });
const PHONE = { viewport: { width: 360, height: 740 }, touch: true, colorScheme: 'dark' };

const FROZEN = readFileSync(new URL('../../../src/learning/practice/tests/quizzes.txt', import.meta.url), 'utf8').split(/^(?=#)/m).map((quiz) => quiz.trim().split(/\r?\n/));

/**
 * A quiz as native code generates it. An answer is a digit for each choice, or else the numbers to type.
 * @param {string} link
 */
const questionsOf = (link) => FROZEN.find(([first]) => first === link).slice(1).map((line) => ({ kind: line.split(' ')[0], answer: line.split(' => ')[1] }));
const QUIZ = '#/quiz/v1/r8/0';
const CHAPTER_QUIZ = '#/quiz/v2/r12/c1/0';
const QUESTIONS = questionsOf(QUIZ);

journey('a shared quiz has the native answers, and can be finished by keyboard, reloaded and printed', async () => {
  const page = await openPage(site.browser, site.url + QUIZ);
  const question = page.locator('.question');
  for (const [index, { kind, answer }] of QUESTIONS.entries()) {
    await expect(question).toHaveAttribute('data-kind', kind);
    const fields = await question.locator('[data-field]').all();
    if (index === 0) {
      await control(page, 'submit').press('Enter');
      await expect(question.getByRole('status')).toContainText('first');
      await control(page, 'give-up').press('Enter');
    } else {
      for (const [place, field] of fields.entries()) await field.fill(answer.split(' ')[place]);
      for (const { index: place } of fields.length ? [] : answer.matchAll(/1/g)) await question.locator(`[data-choice="${place}"]`).press('Space');
      await page.keyboard.press('Enter');
    }
    await expect(question).toHaveAttribute('data-result', index === 0 ? 'wrong' : 'right');
    await expect(control(page, 'submit')).toBeFocused();
    await (index === 4 ? page.reload() : page.keyboard.press('Enter'));
  }
  await expect(page.locator('[data-quiz-score]')).toContainText('9 of 10');
  await expect(page.locator(`[data-topic-score="${QUESTIONS[0].kind}"]`)).toHaveText('0 of 1 right');
  await page.getByRole('button', { name: 'Copy the quiz’s link' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(site.url + QUIZ);

  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.question-figure:visible')).toHaveCount(10);
  await expect(page.locator('.answer-sheet li:visible')).toHaveCount(10);
  await expect(page.locator('.answer-sheet')).toHaveCSS('break-before', 'page');
  await page.emulateMedia({ media: null });
  await control(page, 'retake').click();
  await expect(question).toHaveAttribute('data-kind', QUESTIONS[0].kind);

  await page.goto(`${site.url}#/quiz/v99/r8/1`);
  await expect(page.getByRole('alert')).toContainText('version 99');
  assertClean(page);
  await closePage(page);
});

test('a right choice that was missed is labelled, and only a selected one gets a tick', async () => {
  const page = await openPage(site.browser, site.url + QUIZ, PHONE);
  const key = (index) => page.locator(`.question [data-choice="${index}"]`);
  for (const index of [0, 3]) await key(index).press('Space');
  await control(page, 'submit').tap();
  for (const [index, sign] of [[0, '✗'], [3, '✓'], [4, 'missed']]) await expect(key(index).locator('.sign')).toHaveText(sign);
  await closePage(page);
});

test('on a phone, a topic’s link shows its question, and a miss plays the run', async () => {
  // A topic draws its question at random, and a test has to ask the same one in every run.
  const prepare = (page) => page.addInitScript(() => { Math.random = () => 0.5; });
  const page = await openPage(site.browser, `${site.url}#raft-election`, { ...PHONE, reducedMotion: 'no-preference', prepare });
  await expect(page.locator('#ask')).toBeInViewport();
  await control(page, 'give-up').tap();
  await expect(page.locator('.playback input')).toHaveValue('100');
  await expect(page.locator('.playback .sd-events')).toContainText('leader');
  await page.locator('#topics a[href="#chapter-1"]').tap();
  await expect(page.locator('.question')).toHaveAttribute('data-kind', /availability|stale-read|partition/);
  await expect(page.locator('#ask')).toBeInViewport();
  assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.practice')), 'raft-election=0');
  assertClean(page);
  await closePage(page);
});

test('a chapter’s practice starts its quiz, and Back returns from the scene to the missed question', async () => {
  const page = await openPage(site.browser, `${site.url}#chapter-1`, PHONE);
  await control(page, 'start-quiz').tap();
  await expect(page).toHaveURL(/#\/quiz\/v4\/r\d+\/c1\/\d+$/);
  await expect(page.locator('.practice-bar h2')).toContainText('Question 1 of 5');
  await control(page, 'give-up').tap();
  await control(page, 'review').tap();
  await expect(page).toHaveURL(/book\/1\/latency\/$/);
  await page.goBack();
  await expect(page.locator('[data-taught-by="news"]')).toHaveAttribute('data-result', 'wrong');
  await control(page, 'submit').tap();
  await page.reload();
  await expect(page.locator('.practice-bar h2')).toContainText('Question 2 of 5');
  assert.equal(await page.evaluate(() => localStorage.getItem('netsplit.practice')), 'stale-read=0');
  assertClean(page);
  await closePage(page);
});

test('a chapter’s quiz page keeps its quiz, and reports a score only for that chapter', async () => {
  const address = new URL('../book/1/quiz/', site.url).href;
  const page = await openPage(site.browser, address, PHONE);
  await expect(page).toHaveURL(/\/c1\/\d+$/);
  const first = page.url();
  await page.reload();
  await expect(page.locator('.question')).toBeVisible();
  assert.equal(page.url(), first);

  await page.goto(address + QUIZ);
  await expect(page.getByRole('alert')).toContainText('a different quiz');
  await page.goto(address + CHAPTER_QUIZ);
  for (const [index, { answer }] of questionsOf(CHAPTER_QUIZ).entries()) {
    for (const { index: place } of answer.matchAll(/1/g)) await page.locator(`[data-choice="${place}"]`).tap();
    await control(page, index ? 'submit' : 'give-up').tap();
    await page.locator('.question[data-result] [data-main]').tap();
  }
  await expect(page.locator('html[data-end] [data-quiz-score]')).toHaveAttribute('data-quiz-score', '3');
  await expect(page.locator('.quiz-results .review')).toHaveCount(4);
  await expect(page.locator('#practice .filled')).toHaveCount(0);
  await assertGood(page, '#practice');
  await control(page, 'new-quiz').tap();
  await expect(page.locator('html:not([data-end]) .question')).toBeVisible();
  const storedScore = () => page.evaluate(() => /quiz-1=(\d+)/.exec(localStorage.getItem('netsplit.practice'))[1]);
  assert.equal(await storedScore(), '1110');
  while (await page.locator('.question').count()) {
    await control(page, 'give-up').tap();
    await page.locator('.question[data-result] [data-main]').tap();
    await page.locator('html[data-end], [data-control="give-up"]').waitFor();
  }
  await page.goBack();
  await expect(page.locator('html[data-end] [data-quiz-score]')).toHaveAttribute('data-quiz-score', '3');
  assert.match(await storedScore(), /^0+$/, 'going back to an older score keeps the latest one');
  assertClean(page);
  await closePage(page);
});

for (const [screen, options] of sample('devices', [['a laptop', {}], ['a dark phone', PHONE]], ([, { touch }]) => touch)) {
  test(`every kind of question is accessible on ${screen}, before and after its answer`, async () => {
    const page = await openPage(site.browser, site.url + QUIZ, options);
    for (const link of sample('quizzes', [QUIZ, CHAPTER_QUIZ], (link) => link === CHAPTER_QUIZ)) {
      await page.goto(site.url + link);
      for (const { kind } of questionsOf(link)) {
        await expect(page.locator('.question')).toHaveAttribute('data-kind', kind);
        await assertGood(page, '#practice');
        await control(page, 'give-up').click();
        await expect(page.locator('.explanation')).toBeVisible();
        await assertGood(page, '#practice');
        await control(page, 'submit').click();
      }
    }
    await expect(page.locator('[data-quiz-score]')).toBeVisible();
    await assertGood(page);
    assertClean(page);
    await closePage(page);
  });
}
