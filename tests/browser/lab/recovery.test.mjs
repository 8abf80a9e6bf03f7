// An election, and the stories in which a replica catches up, by mouse, by touch and by keyboard.

import { assertClean, assertGood, closePage, hurry, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, play, settled } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const LAPTOP = { viewport: { width: 1280, height: 720 }, newcomer: true, reducedMotion: 'no-preference' };
const PHONE = { ...LAPTOP, viewport: { width: 390, height: 844 }, touch: true };
const DEVICES = [
  ['mouse', LAPTOP, (target) => target.click()],
  ['touch', PHONE, (target) => target.tap()],
  ['keyboard, with reduced motion', { ...LAPTOP, reducedMotion: 'reduce' }, (target, key = 'Enter') => target.press(key)],
];
const send = (client, call) => `[data-requests="${client}"] [data-send="${call}"]`;
const HEAL = '[data-control="mend"]';
const RESTART = '[data-control="restart-replicas"]';

/** Each example's picture at the end, and its clicks, each with words of the step that follows. */
const STORIES = [
  ['replaced-entry', '[data-cells="n2"] [data-look="overwritten"]', [[send('Ada', 'write'), 'was acknowledged'], [HEAL, 'was replaced on London']]],
  ['hint-for-tokyo', '[data-copy] [data-look="hint"]', [[send('Ada', 'write'), 'stored a hint'], [RESTART, 'caught up via hinted handoff']]],
  ['counter-merges', '[data-merge]', [[send('Ada', 'add'), 'Ada added 1'], [send('Chie', 'add'), 'Chie added 1'], [HEAL, 'merged to 3']]],
  ['repaired-by-a-read', '[data-repair]', [[send('Ada', 'write'), 'was acknowledged'], [RESTART, 'stays stale'], [send('Bo', 'read'), 'caught up via read repair']]],
];

/** Steps through the open stepper and closes it, which resumes the run. */
async function stepThroughElection(page, activate) {
  await activate(control(page, 'story-next'));
  await expect(page.locator('[data-votes="1"]').first()).toContainText('needs 2');
  await expect(page.locator('[data-vote="request"]').first()).toBeAttached();
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-votes="2"]')).toContainText('2 of 3 votes');
  const winner = await page.locator('[data-leads="true"]').getAttribute('data-node');
  await expect(page.locator(`[data-voted="${winner}"]`)).toHaveCount(2);
  await expect(page.locator('.pause-bar')).toContainText(/detection.*election.*first commit/);
  await assertGood(page, '[data-story]');
  await activate(control(page, 'story-previous'));
  await expect(page.locator('#why [aria-current="step"]')).toContainText('timed out');
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-voted]')).toHaveCount(0);
}

for (const [input, options, activate] of sample('ways to start an election', DEVICES, (_, index) => index !== 1)) {
  const isReduced = options.reducedMotion === 'reduce';
  test(`an election takes four clicks by ${input}${isReduced ? '' : ', and Why? steps through it'}`, async () => {
    const page = await openPage(site.browser, site.url, options);
    await waitForApp(page);
    await activate(page.locator('#word-rule'));
    await activate(page.locator('[data-choice="raft"]'));
    await expect(page.locator('th[data-design="current"]')).toContainText('Raft');
    await settled(page);
    await activate(page.locator('[data-node="n1"][data-leads="true"][aria-label*="leader"]'), 'm');
    await activate(page.locator('[data-action="crash"]'));
    await expect(page.locator('[data-timer]')).toHaveCount(2);
    if (isReduced) await play(page, true);
    else await activate(control(page, 'skip'));
    await expect(control(page, 'skip')).toHaveCount(0);
    await hurry(page, 5);
    if (!isReduced) await page.waitForSelector('.in-use[data-link="Ada-n2"]', { state: 'attached' });
    await expect(page.locator('#status')).toContainText(/Writes paused for .* No acknowledged write was lost/);
    await activate(control(page, 'why'));
    await expect(page.locator('#why [data-story-step]')).toContainText(['the leader, crashed', 'timed out', 'won term', 'Writes resumed']);
    await expect(page.locator('#stage')).toHaveAttribute('data-playing', 'false');
    if (!isReduced) {
      await stepThroughElection(page, activate);
      await page.waitForSelector('[data-metric="meters.weighted_availability"][data-window="meter"][data-value="1"]');
    }
    assertClean(page);
    await closePage(page);
  });
}

for (const [device, [input, options, activate]] of DEVICES.entries()) {
  for (const [id, picture, clicks] of sample(`recoveries by ${input}`, STORIES, (_, story) => story % 3 === device)) {
    test(`${id} plays to its repair by ${input}`, async () => {
      const page = await openPage(site.browser, `${site.url}#/example/${id}`, options);
      await waitForApp(page);
      await hurry(page, 5);
      for (const [selector, step] of clicks) {
        await activate(page.locator(selector).first());
        if (options.reducedMotion === 'reduce') {
          await settled(page);
          await play(page, true);
        }
        await expect(page.locator(`.step-marks [title*="${step}"]`)).not.toHaveCount(0);
      }
      await expect(page.locator(picture).first()).toBeVisible();
      assertClean(page);
      await closePage(page);
    });
  }
}
