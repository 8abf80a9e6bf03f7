// The pages read what a browser has stored earlier. The lab's slides and unfinished work are tested natively (tests/stored/mod.rs).

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, openTool } from '../support/lab.mjs';
import { enterName } from '../support/progress.mjs';
import { ASSIGNED_EXERCISE, LOCAL_STORAGE } from '../support/stored.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });

function open(path) {
  const prepare = (page) => page.addInitScript((items) => { Object.assign(localStorage, items); }, LOCAL_STORAGE);
  return openPage(site.browser, site.url + path, { newcomer: true, prepare });
}

test('the lab applies the stored preferences', async () => {
  const page = await open('lab/');
  await waitForApp(page);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(control(page, 'tools')).toHaveAttribute('aria-expanded', 'true');
  await openTool(page, 'events');
  await expect(control(page, 'panel-height')).toHaveAttribute('aria-valuenow', '30');
  await control(page, 'more').click();
  await control(page, 'help').click();
  await expect(control(page, 'telling')).toHaveValue('operations');
  await expect(page.getByRole('dialog').getByRole('checkbox')).not.toBeChecked();
  assertClean(page);
  await closePage(page);
});

test('an exercise has the stored draft, name and explanation, but not for another student', async () => {
  const page = await open(ASSIGNED_EXERCISE);
  await enterName(page, 'Bo');
  await expect(page.locator('[data-editor]')).toContainText('This works until the node crashes');
  await control(page, 'hand-in').locator('summary').click();
  await expect(control(page, 'explanation')).toHaveValue('');
  await expect(page.locator('html')).not.toContainText('größer');

  await control(page, 'switch-student').click();
  await enterName(page, 'ana kovač');
  await expect(page.locator('[data-editor] .cm-line')).toHaveText(['// My draft, größer ≥ 🙂', 'const value = 1;', '']);
  await control(page, 'hand-in').locator('summary').click();
  await expect(page.locator('[data-notice="student"] b')).toHaveText('Ana Kovač');
  await expect(control(page, 'explanation')).toHaveValue('It syncs first,\nand then replies.');
  assertClean(page);
  await closePage(page);
});

test('“Continue” leads to the stored activity', async () => {
  const page = await open('book/#continue');
  await page.waitForURL(`${site.url}challenges/news/`);
  await closePage(page);
});
