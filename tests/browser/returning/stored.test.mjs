// The pages read what a browser has stored earlier. The lab's slides and unfinished work are tested natively (tests/stored/mod.rs).

import { assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, openTool } from '../support/lab.mjs';
import { LOCAL_STORAGE } from '../support/stored.mjs';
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
  const assignment = '2.vLEvTvJpTU88LPzeSugTXEEbRzy8Cd17FRZJUjeglAqIJq_A3FG1XvO0emcJ2zgidjcEPNosJAySkSQ!exercise.survive-a-crash';
  const other = await open(`exercises/survive-a-crash/#assignment=${assignment}`);
  const enter = async (tab, name) => {
    await control(tab, 'returning-student').fill(name);
    await tab.keyboard.press('Enter');
  };
  await enter(other, 'Bo');
  await expect(other.locator('[data-editor]')).toContainText('This works until the node crashes');
  await other.locator('[data-editor] .cm-content').click();
  await other.keyboard.insertText('// By Bo');
  await other.reload();
  await expect(other.locator('[data-editor]')).toContainText('// By Bo');
  await control(other, 'hand-in').locator('summary').click();
  await expect(control(other, 'student')).toHaveValue('Bo');
  await expect(control(other, 'explanation')).toHaveValue('');
  await expect(other.locator('html')).not.toContainText('größer');

  const page = await other.context().newPage();
  await page.goto(other.url());
  await enter(page, 'ana kovač');
  await expect(page.locator('[data-editor] .cm-line')).toHaveText(['// My draft, größer ≥ 🙂', 'const value = 1;', '']);
  await control(page, 'hand-in').locator('summary').click();
  await expect(control(page, 'student')).toHaveValue('Ana Kovač');
  await expect(control(page, 'explanation')).toHaveValue('It syncs first,\nand then replies.');
  await page.close();
  assertClean(other);
  await closePage(other);
});

test('“Continue” leads to the stored activity', async () => {
  const page = await open('book/#continue');
  await page.waitForURL(`${site.url}challenges/news/`);
  await closePage(page);
});
