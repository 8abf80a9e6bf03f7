// What is copied is what is shown: the field that is being edited, and the cluster that the teacher means.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, linkOf, openPresent, openSettings, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();
const ONE_NODE = '[protocol]\nname = "primary-backup"\n[[nodes]]\nname = "n1"\n[[clients]]\nname = "c1"\n';

/** Opens the lab with a clipboard that, like Safari's, takes a text only during a click. */
async function open(route, options) {
  const page = await openPage(site.browser, `${site.url}#/${route}`, options);
  await page.evaluate(() => {
    globalThis.copied = [];
    navigator.clipboard.writeText = async (text) => {
      if (globalThis.event?.type !== 'click') throw new Error('not during a click');
      globalThis.copied.push(text);
    };
  });
  return page;
}

const takeCopied = (page) => page.evaluate(() => globalThis.copied.splice(0)[0]);

/** Types into a field, and taps a button as Safari does: the field keeps the focus. No frame comes between the two. */
async function typeAndTap(page, field, text, button) {
  await control(page, button).waitFor();
  await control(page, field).evaluate((field, [text, button]) => {
    field.focus();
    field.select();
    document.execCommand(text ? 'insertText' : 'delete', false, text);
    document.querySelector(`[data-control="${button}"]`).click();
  }, [text, button]);
  return takeCopied(page);
}

/** Checks that each field's edit changes the copied text, and that the page then shows that text. */
async function assertEditsAreCopied(page, button, shown, edits) {
  for (const [field, text] of Object.entries(edits)) {
    const before = await shown();
    const copied = await typeAndTap(page, field, text, button);
    assert.ok(copied && copied !== before, `${button} copies the edit of ${field}`);
    await expect.poll(shown, field).toBe(copied);
  }
}

test('every button that copies has the edit of the field that still has the focus', async () => {
  const page = await open('open/assignment', { touch: true, pauses: 'always' });
  const valueOf = (name) => () => control(page, name).inputValue();
  await control(page, 'task-rules').locator('summary').click();
  const taskEdits = { 'goal-limit': '161', title: 'Homework 3', 'task-words': 'Be fast.', 'task-distance': '70' };
  await assertEditsAreCopied(page, 'copy-task-link', valueOf('task-link'), taskEdits);

  const link = await control(page, 'task-link').inputValue();
  assert.equal(await typeAndTap(page, 'goal-limit', '', 'copy-task-link'), undefined);
  await expect(page.locator('[data-notice]')).toHaveText([/Nothing was copied/]);
  await expect(control(page, 'goal-limit')).toBeFocused();
  await control(page, 'goal-limit').fill('161');
  // Here the button takes the focus, so the edit is refused before the click.
  await control(page, 'title').fill('long '.repeat(99));
  await control(page, 'copy-task-link').tap();
  await page.locator('[data-notice]', { hasText: 'last edit was refused' }).waitFor();
  assert.equal(await takeCopied(page), undefined);

  await page.goto(link);
  for (const [field, text] of Object.entries(taskEdits)) await expect(control(page, field)).toHaveValue(text);
  await control(page, 'task-preview').click();
  await control(page, 'hand-in').locator('summary').click();
  await control(page, 'student').fill('Ana');
  await assertEditsAreCopied(page, 'copy-token', valueOf('token'), { student: 'Bo', explanation: 'Majorities overlap.', title: 'Mine' });

  await page.goto(`${site.url}#/lab/${linkOf(ONE_NODE)}`);
  await openSettings(page);
  const shared = await typeAndTap(page, 'title', 'Shared run', 'share');
  await expect(control(page, 'link')).toHaveValue(shared);
  await assertEditsAreCopied(page, 'copy-link', valueOf('link'), { seed: '77' });
  await control(page, 'share-embed').click();
  await assertEditsAreCopied(page, 'copy-embed', valueOf('embed'), { title: 'Embedded run' });
  assert.match(decodeURIComponent(await typeAndTap(page, 'title', 'Question', 'send-question')), /Question/);
  const download = page.waitForEvent('download');
  await control(page, 'share-files').click();
  await typeAndTap(page, 'title', 'Saved run', 'save-scenario');
  assert.match((await download).suggestedFilename(), /saved-run/);

  for (const name of ['share-slide', 'stop-add']) await control(page, name).click();
  const slideEdits = { 'entry-title': 'First', 'entry-question': 'Why?', 'entry-answer': 'Yes', 'stop-caption': 'Look', 'stop-time': '9000', 'start-time': '1' };
  await assertEditsAreCopied(page, 'present-copy', () => control(page, 'present-link').getAttribute('href'), slideEdits);
  assert.match(await typeAndTap(page, 'entry-title', 'Second', 'entry-share'), /Second/);
  await expect(page.locator('.student-link .copied')).toHaveText('Copied');
  assertClean(page);
  await closePage(page);
});

test('Copy asks which cluster students get if the map differs, and says which one meets every goal', async () => {
  const page = await open('open/assignment');
  // The starting cluster meets the first goal.
  for (const goal of [3, 2]) await page.locator(`.goals > li:nth-child(${goal}) [data-control="goal-remove"]`).press('Enter');
  await control(page, 'already-solved').waitFor();
  const link = await control(page, 'task-link').inputValue();
  await page.click('#word-machines');
  await page.click('.headline [data-choice="5"]');
  await control(page, 'copy-task-link').press('Enter');
  await expect(page.locator('#cluster-start-result')).toContainText('already meets every goal');
  await assertGood(page, '.cluster-choice');
  await page.keyboard.press('Escape');
  await expect(control(page, 'copy-task-link')).toBeFocused();
  await expect(page.locator('.cluster-choice')).toHaveCount(0);
  assert.equal(await takeCopied(page), undefined);
  await page.keyboard.press('Enter');
  await control(page, 'cluster-start').press('Enter');
  assert.equal(await takeCopied(page), link);

  await page.click('#word-machines');
  await page.click('.headline [data-choice="4"]');
  await control(page, 'share').click();
  await control(page, 'cluster-map').click();
  await expect(control(page, 'task-link')).toHaveValue(await takeCopied(page));
  await expect(control(page, 'task-start')).toHaveCount(0);
  assertClean(page);
  await closePage(page);
});

test('the focus follows a slide that is moved, also to either end of the list', async () => {
  const page = await open('lab');
  await openPresent(page);
  for (const [index, title] of ['A', 'B', 'C'].entries()) {
    await control(page, 'present-add').click();
    await page.locator(`[data-entry="${index + 1}"] [data-control="entry-title"]`).fill(title);
  }
  const order = () => page.locator('[data-control="entry-title"]').evaluateAll((fields) => fields.map((field) => field.value).join(''));
  for (const [from, to, expected] of [['3 up', '1 up', 'CAB'], ['1 down', '3 down', 'ABC']]) {
    await page.getByLabel(`Move slide ${from}`).focus();
    // The third press finds the slide at the end.
    for (let press = 0; press < 3; press++) await page.keyboard.press('Enter');
    await settled(page);
    await expect.poll(order).toBe(expected);
    await expect(page.getByLabel(`Move slide ${to}`)).toBeFocused();
  }
  assertClean(page);
  await closePage(page);
});
