// A reload or the Back button, at every step of a scene or a quiz, finds the same step and the same stored work.
// NETSPLIT_SEED chooses other answers and other interruptions.

import assert from 'node:assert/strict';

import { assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { drawn } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const SEED = Number(process.env.NETSPLIT_SEED ?? 1);

/** Returns a function that picks one of a list's items. */
function picker(seed) {
  let state = seed;
  return (items) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return items[Math.floor(state / 2 ** 32 * items.length)];
  };
}

const INTERRUPTIONS = [
  (page) => page.reload(),
  async (page) => {
    await page.goto(`${site.url}book/`);
    await page.goBack();
  },
];

const storedWork = (page) => page.evaluate(() => ['played', 'predictions', 'practice'].map((name) => localStorage.getItem(`netsplit.${name}`)));
const isAtEnd = async (page) => (await page.locator('html[data-end]').count()) > 0;

/** Interrupts after each call of `advance`, until the page shows its end. `look` returns the texts that tell the steps apart. */
async function interruptEveryStep(path, look, advance) {
  const page = await openPage(site.browser, site.url + path, { prepare() {} });
  const pick = picker(SEED);
  const state = async () => [await look(page), await isAtEnd(page), await storedWork(page)];
  do {
    await advance(page, pick);
    await drawn(page);
    const before = await state();
    await pick(INTERRUPTIONS)(page);
    await expect.poll(state, { intervals: [20] }).toEqual(before);
  } while (!(await isAtEnd(page)));
  const work = await storedWork(page);
  assertClean(page);
  await closePage(page);
  return work;
}

for (const [path, id, stage, steps] of [
  ['book/1/latency/', 'news', (page) => page, '#steps [data-step]'],
  ['book/1/break-a-cluster/', 'cut-link', (page) => page.frameLocator('#part iframe'), '#part-steps [data-step]'],
]) {
  test(`every step of ${path} survives a reload or the Back button (seed ${SEED})`, async () => {
    const look = async (page) => [await page.textContent(steps), await stage(page).locator('.strip .say').textContent()];
    const [played, predictions] = await interruptEveryStep(path, look, async (page, pick) => {
      const before = await look(page);
      const skip = stage(page).getByRole('button', { name: 'Skip' });
      const answers = await stage(page).locator('.strip').getByRole('button', { name: /^(Under|About|Both|Only|Neither)/ }).all();
      await (answers.length ? pick(answers).click() : page.keyboard.press('PageDown'));
      await expect(async () => {
        await skip.evaluateAll((buttons) => buttons[0]?.click());
        await drawn(page);
        assert.notDeepEqual(await look(page), before);
        assert.equal(await skip.count(), 0);
      }).toPass({ intervals: [20] });
    });
    assert.deepEqual([played, Object.keys(JSON.parse(predictions))], [id, [id]]);
  });
}

test(`every question of a quiz survives a reload or the Back button (seed ${SEED})`, async () => {
  const look = (page) => page.textContent('.practice-bar h2');
  const [played, , scores] = await interruptEveryStep('book/1/quiz/#/quiz/v2/r12/c1/0', look, async (page, pick) => {
    const next = page.locator('.question[data-result] [data-main]');
    await page.locator('.question').waitFor();
    if (!(await next.count())) {
      await pick(await page.locator('[data-choice]').all()).click();
      await page.click('[data-control="submit"]');
      await next.waitFor();
      // A missed question stays open, so it is a step of its own.
      if (await page.locator('.question[data-result="wrong"]').count()) return;
    }
    await next.click();
  });
  assert.equal(played, 'quiz.1');
  assert.match(scores, /quiz-1=[01]{4}( |$)/);
});
