// Students who share a browser, on an exercise's page and on the progress page. site/students-storage.test.mjs tests the storage.

import assert from 'node:assert/strict';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { enterName } from '../support/progress.mjs';
import { ASSIGNED_EXERCISE, SHARED_BROWSER } from '../support/stored.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const editor = (page) => page.locator('[data-editor] .cm-content');

async function openWith(items, path) {
  const page = await openPage(site.browser, `${site.url}progress/`, { prepare() {} });
  await page.evaluate((items) => { Object.assign(localStorage, items); }, items);
  await page.goto(site.url + path);
  return page;
}

test('a file has the chosen student’s work, which stays theirs in another student’s browser', async () => {
  const school = await openWith({ ...SHARED_BROWSER.storage, 'netsplit.present': 'scene.news' }, 'progress/');
  await control(school, 'download-progress').click();
  await expect(school.locator('#progress-student')).toBeFocused();
  await school.selectOption('#progress-student', { label: 'Ana Kovač' });
  await expect(school.getByRole('checkbox')).not.toBeChecked();
  await assertGood(school);
  const [download] = await Promise.all([school.waitForEvent('download'), control(school, 'download-progress').click()]);

  const page = await openWith({ 'netsplit.exercise.survive-a-crash': '// Practice' }, ASSIGNED_EXERCISE);
  await enterName(page, 'Bo');
  await expect(editor(page)).toContainText('This works until the node crashes');
  await control(page, 'use-unnamed').click();
  await editor(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(' by Bo');
  await page.reload();
  await expect(editor(page)).toHaveText('// Practice by Bo');

  await page.goto(`${site.url}progress/`);
  await page.setInputFiles('#progress-file', await download.path());
  await expect(page.locator('#import-result')).toContainText('Added 1 draft and 1 explanation. To continue the work of Ana Kovač,');

  // The same tab shows no student's work until it has a name, with or without the assignment's link.
  await page.goto(site.url + ASSIGNED_EXERCISE);
  await expect(control(page, 'student')).toBeFocused();
  await page.goto(`${site.url}exercises/survive-a-crash/`);
  await expect(editor(page)).toHaveText('// Practice');
  await control(page, 'switch-student').click();
  await enterName(page, 'ana kovač');
  await expect(editor(page)).toHaveText('// By Ana');

  await control(page, 'correct-name').click();
  await control(page, 'student').fill('bo');
  await page.keyboard.press('Enter');
  await expect(page.locator('.sign-in [role="alert"]')).toContainText('already has work under that name');
  await assertGood(page, '.notices');
  await enterName(page, 'Ana K.');
  await expect(page.locator('[data-notice="student"]')).toBeFocused();
  await expect(editor(page)).toHaveText('// By Ana');
  const names = await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('netsplit.work.')).sort());
  assert.deepEqual(names, ['netsplit.work.ana k.', 'netsplit.work.bo']);
  for (const tab of [school, page]) {
    assertClean(tab);
    await closePage(tab);
  }
});
