// Checks what screen readers and forced colours get, and WCAG 2.2's rule on the size of targets.

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, play, run } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });

/** axe runs the A and AA rules of earlier versions by default, but not these. */
const WCAG_22 = { runOnly: ['wcag22aa'] };

test('the lab announces an outage’s explanation once, and never its clock', async () => {
  const page = await openPage(site.browser, `${site.url}lab/`, { newcomer: true });
  await expect(page.locator('output.clock')).toHaveAttribute('aria-live', 'off');
  await expect(page.locator('[data-node="n3"]')).toHaveAccessibleName(/^Node n3 in Tokyo, /);
  assert.deepEqual(await accessibilityProblems(page, 'body', WCAG_22), []);
  const region = page.locator('[data-status-spoken][aria-live="polite"]');
  const heard = await region.evaluateHandle((element) => {
    const texts = [];
    new MutationObserver(() => texts.push(element.textContent)).observe(element, { subtree: true, childList: true, characterData: true });
    return texts;
  });
  await page.getByLabel(/^Link.*Ashburn.*London/).press('Enter');
  await play(page, true);
  await expect(region).toContainText('No write can commit, because');
  const { ns } = await run(page);
  await expect.poll(async () => Number((await run(page)).ns - ns)).toBeGreaterThan(1.5e9);
  assert.equal((await heard.jsonValue()).filter((text) => text.includes('No write can commit')).length, 1);
  assertClean(page);
  await closePage(page);
});

test('in every chapter’s quiz, the accessibility tree has the figure’s facts and structure', async () => {
  const page = await openPage(site.browser, `${site.url}practice/`);
  const figure = page.locator('.question .question-figure');
  for (const chapter of sample('chapters’ quizzes', [1, 2, 3, 4, 5], (chapter) => chapter === 4)) {
    await page.goto(`${site.url}practice/#/quiz/v4/r15/c${chapter}/0`);
    const heading = page.locator('.practice-bar h2');
    await expect(heading).toContainText('Question 1 of');
    const count = Number(/ of (\d+)/.exec(await heading.textContent())[1]);
    for (let number = 1; number <= count; number += 1) {
      await expect(heading).toContainText(`Question ${number} of`);
      await figure.locator('.state-table, .question-map, .sd-events li').first().waitFor({ state: 'attached' });
      const tree = await figure.ariaSnapshot();
      const drawn = await figure.locator('.state-row:not(.headings) > *, .question-map :is(.label, .shop-sign)').allTextContents();
      assert.deepEqual(drawn.flatMap((text) => text.split(' ')).filter((word) => !tree.includes(word)), [], tree);
      const rows = await figure.locator('.state-row:not(.headings)').count();
      if (rows) assert.equal(tree.match(/rowheader "|(checkbox|img) "[^"]+: /g)?.length, rows, tree);
      assert.deepEqual(await accessibilityProblems(page, '.question', WCAG_22), []);
      await control(page, 'give-up').press('Enter');
      await page.locator('.question[data-result] [data-main]').press('Enter');
    }
    await expect(page.locator('[data-quiz-score]')).toBeVisible();
  }
  assertClean(page);
  await closePage(page);
});

test('the main path’s pages have large enough targets, and keep their cues in forced colours', async () => {
  const page = await openPage(site.browser, site.url, { newcomer: true, prepare: (fresh) => fresh.emulateMedia({ forcedColors: 'active' }) });
  for (const [path, selector, property, value, pseudo] of [
    ['book/1/', '.main-path progress', 'outline-style', 'solid'],
    ['book/1/utilisation/', '.sl-legend span', 'forced-color-adjust', 'none', '::before'],
    ['lab/#/challenge/shop', '.task ~ .meter-list .meter-numbers', 'forced-color-adjust', 'none'],
    ['exercises/count-once/', '[data-control="run-tests"]', 'border-top-style', 'solid'],
  ]) {
    await page.goto(site.url + path);
    await page.waitForSelector(selector, { state: 'attached' });
    const style = () => page.locator(selector).first().evaluate((element, [name, part]) => getComputedStyle(element, part).getPropertyValue(name), [property, pseudo]);
    await expect.poll(style).toBe(value);
    assert.deepEqual(await accessibilityProblems(page, 'body', WCAG_22), [], path);
  }
  await closePage(page);
});
