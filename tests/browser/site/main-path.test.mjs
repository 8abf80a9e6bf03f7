// The main path through the book, “Continue”, and Practice in the header.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { centre, control, drag } from '../support/lab.mjs';
import { drawn, finish, started } from '../support/scenes.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite({ page: '' });
const PHONE = { viewport: { width: 360, height: 740 }, touch: true };
const visit = (path, options = {}) => openPage(site.browser, site.url + path, { prepare() {}, ...options });
const link = (page, name) => page.getByRole('link', { name });

function entriesOf(chapter) {
  const text = readFileSync(new URL(`../../../static/chapters/${chapter}/chapter.toml`, import.meta.url), 'utf8');
  return /^short_path = \[(.*?)\]/ms.exec(text)[1].match(/[\w.-]+/g).map((id) => (id === 'quiz' ? `quiz.${chapter}` : id));
}

/** The click fails unless exactly one such button is visible. */
async function follow(page, selector) {
  const from = page.url();
  await page.locator(selector).locator('visible=true').click();
  await page.waitForURL((url) => url.href !== from);
}

/** Guesses every answer, and returns the scenes that the questions are about. */
async function takeQuiz(page) {
  const scenes = [];
  const card = page.locator('[data-taught-by]');
  do {
    scenes.push(await card.getAttribute('data-taught-by'));
    for (const field of await card.locator('[data-field]').all()) await field.fill('1');
    await card.locator('[data-choice], [data-field]').first().click();
    await card.locator('[data-main]', { hasText: 'Check' }).click();
    await card.locator('[data-main]', { hasNotText: 'Check' }).click();
    await page.locator('html[data-end], [data-main]:has-text("Check")').waitFor();
  } while (await card.count());
  return scenes;
}

test('on a phone, the main button or Skip leads from the start page through each chapter to the next', async () => {
  const page = await visit('', PHONE);
  await started(page);
  const start = 'button:has-text("Start chapter 1")';
  for (; !(await page.isVisible(start)); await drawn(page)) await page.keyboard.press('PageDown');
  await follow(page, start);
  const met = [];
  const chapters = sample('chapters', [1, 2, 3, 4, 5], (chapter) => chapter <= 2);
  for (const chapter of chapters) {
    if (chapter > 1) await follow(page, '[data-continue]');
    const entries = entriesOf(chapter);
    let [score, skipped] = ['', 0];
    for (const [index, expected] of entries.entries()) {
      const [id] = await page.locator('main').evaluate(({ dataset }) => (dataset.thisCard ?? dataset.thisActivity).split('|'));
      assert.equal(id, expected);
      assert.ok(!met.includes(id), id);
      met.push(id);
      assert.equal(await page.textContent('[data-counter]'), `Chapter ${chapter} · ${index + 1} of ${entries.length} on the main path`);
      if (id.startsWith('level.')) {
        skipped += 1;
        await follow(page, '[data-skip]');
        continue;
      }
      if (id.startsWith('quiz.')) {
        const asked = await takeQuiz(page);
        assert.deepEqual(asked.filter((scene) => !met.includes(scene)), [], id);
        score = `${await page.getAttribute('[data-quiz-score]', 'data-quiz-score')} of ${asked.length} right`;
      } else {
        await finish(page);
      }
      await follow(page, '[data-onward]');
    }
    assert.equal(page.url(), `${site.url}book/${chapter}/takeaways/`);
    assert.equal(await page.innerText('.main-path .tally span'), `${entries.length - skipped} of ${entries.length} done`);
    assert.equal(await page.innerText(`[data-done="quiz.${chapter}"] small`), score);
    await follow(page, '.chapter-choice > :first-child');
  }
  assert.equal(page.url(), site.url + (chapters.includes(5) ? 'book/5/ending/' : 'book/3/'));
  assertClean(page);
  await closePage(page);
});

test('a solved level ends the chapter, whose last page offers an exercise and the remaining scenes', async () => {
  const page = await visit('challenges/shop/', { viewport: { width: 1280, height: 720 } });
  await page.evaluate(() => localStorage.setItem('netsplit.played', 'town news seats'));
  await link(page, 'Play this level').click();
  await page.waitForSelector('[data-level="shop"] [data-solved="false"]');
  assert.match(await control(page, 'skip-level').getAttribute('href'), /book\/1\/takeaways\/$/);
  await drag(page, await centre(page.locator('[data-node="n1"]')), await centre(page.locator('[data-client="Ada"]')));
  await follow(page, '.debrief .primary');
  assert.equal(page.url(), `${site.url}book/1/takeaways/`);
  assert.match(await page.getAttribute('.optional-exercise a', 'href'), /exercises\/survive-a-crash\/$/);
  await assertGood(page);
  await follow(page, '[data-remaining]');
  assert.equal(page.url(), `${site.url}book/1/geographic-scalability/`);
  await finish(page);
  assert.match(await page.innerText('[data-onward]:visible'), /Minimum latency/);
  assertClean(page);
  await closePage(page);
});

test('“Continue” returns to the latest activity of any kind, and moves on once it is done or skipped', async () => {
  const page = await visit('book/');
  const continuesAt = async (path) => {
    await page.goto(site.url);
    await link(page, 'Continue where you left off').click();
    await page.waitForURL(site.url + path);
  };
  for (const [opened, id, path, next] of [
    ['lab/#/challenge/news', 'level.news', 'challenges/news/', 'challenges/payments/'],
    ['exercises/count-once/', 'exercise.count-once', 'exercises/count-once/', 'exercises/last-writer-wins/'],
    ['book/1/quiz/', 'quiz.1', 'book/1/quiz/', 'challenges/shop/'],
  ]) {
    await page.goto(site.url + opened);
    await continuesAt(path);
    await page.evaluate((id) => localStorage.setItem('netsplit.played', id), id);
    await continuesAt(next);
  }
  await follow(page, '[data-skip]');
  await continuesAt('book/2/space-time-diagram/');
  await closePage(page);
});

test('the contents open at the current chapter, fold the optional scenes away, and count as every other page does', async () => {
  const page = await visit('book/2/space-time-diagram/');
  await page.evaluate(() => localStorage.setItem('netsplit.played', 'town batching'));
  await follow(page, '.site-header [data-area="book/"]');
  assert.equal(await page.locator('.chapter-fold[open]').getAttribute('id'), 'chapter-2');
  assert.match(await page.innerText('.stops [aria-current]'), /Space-time diagram/);
  await page.click('#chapter-1 > summary');
  assert.equal(await link(page, 'Batching').isVisible(), false);
  await page.click('#chapter-1 .optional summary');
  assert.match(await link(page, 'Batching').getAttribute('class'), /done/);
  await assertGood(page);
  for (const path of ['book/', 'book/1/', 'book/1/takeaways/', 'book/5/ending/', 'progress/']) {
    await page.goto(site.url + path);
    assert.equal(await page.locator('.tally span').first().innerText(), '1 of 9 done', path);
  }
  await closePage(page);
});

test('a takeaway has three exits in view, and the others under “More on this topic”', async () => {
  const page = await visit('book/5/quorums/');
  await finish(page);
  const exits = page.locator('#end-card a:not(.word):visible');
  assert.equal(await exits.count(), 3);
  await page.getByText('More on this topic').click();
  assert.ok(await link(page, 'In the book').isVisible());
  await closePage(page);
});

test('a progress link carries a quiz’s tick and score', async () => {
  const page = await visit('book/1/quiz/');
  const asked = await takeQuiz(page);
  const score = `${await page.getAttribute('[data-quiz-score]', 'data-quiz-score')} of ${asked.length}`;
  await page.goto(`${site.url}progress/`);
  const other = await visit((await page.inputValue('#progress-link:visible')).slice(site.url.length));
  await other.getByText('Added 1 quiz score').waitFor();
  await other.goto(`${site.url}book/1/`);
  assert.equal(await other.innerText('.main-path .done small'), `${score} right`);
  await Promise.all([page, other].map(closePage));
});

test('at 360 px, Practice in the header leads to quizzes, challenges and exercises', async () => {
  const page = await visit('book/', PHONE);
  assert.equal(await page.locator('.site-header').evaluate(({ scrollWidth }) => scrollWidth), 360);
  for (const [name, path] of [['Challenges', 'challenges/'], ['Exercises', 'exercises/'], ['Chapter 2 quiz', 'book/2/quiz/']]) {
    await follow(page, '.site-header [data-area="practice/"]');
    await link(page.locator('.practice-nav'), name).click();
    await page.waitForURL(site.url + path);
  }
  await page.waitForSelector('[data-taught-by]');
  await assertGood(page);
  await closePage(page);
});
