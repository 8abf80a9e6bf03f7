// Work is either saved or reported as unsaved, also with two tabs or full storage.

import { readFileSync } from 'node:fs';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { drawn, finish, started } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const WARNING = 'Your work isn’t being saved';

/** A page that is prepared shares its storage with no other test. */
const open = (path) => openPage(site.browser, site.url + path, { prepare() {} });
const editor = (page) => page.locator('[data-editor] .cm-content');
const freeStorage = (page) => page.evaluate(() => localStorage.removeItem('filler'));
const fillStorage = (page) => page.evaluate(() => {
  for (let size = 2 ** 22, length = 0; size >= 1; size /= 2) {
    try {
      localStorage.setItem('filler', 'x'.repeat(length + size));
      length += size;
    } catch {
      // Half as much may fit.
    }
  }
});

async function append(page, text) {
  await editor(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(text);
}

test('a second tab follows a draft, and never overwrites or discards code', async () => {
  const first = await open('exercises/survive-a-crash/');
  const second = await first.context().newPage();
  await second.goto(first.url());
  await editor(second).waitFor();
  await append(first, '// one');
  await expect(editor(second)).toContainText('// one');
  await append(second, ' two');
  await expect(editor(first)).toContainText('// one two');

  await fillStorage(first);
  await append(first, ' unsaved');
  await first.locator('[data-saved="false"]').waitFor();
  await editor(second).press('Backspace');
  await expect(first.locator('[data-notice="shared"]')).toContainText('differs from your saved draft');
  await freeStorage(first);
  await first.reload();
  await control(first, 'adopt').click();
  await expect(editor(second)).toContainText('// one two unsaved');

  // A page gets no event for its own write, so this is a change whose event is late.
  await first.evaluate(() => localStorage.setItem('netsplit.exercise.survive-a-crash', '// newer'));
  await append(first, ' late');
  await control(first, 'close-shared').click();
  await expect(editor(first)).toHaveText('// newer');
  assertClean(first);
  await closePage(first);
});

test('full storage is reported for a prediction, a finished scene and a practice answer', async () => {
  const page = await open('book/1/latency/');
  const warning = page.getByRole('alert').filter({ hasText: WARNING });
  await started(page);
  await fillStorage(page);
  await page.getByRole('button', { name: 'About 50' }).click();
  // A prediction is stored once the scene reveals the answer.
  for (await drawn(page); !/^(right|wrong)/.test(await page.getAttribute('html', 'data-prediction')); await drawn(page)) {
    await page.keyboard.press('PageDown');
  }
  await warning.waitFor();
  // A trial click fails if the warning covers the button.
  await control(page, 'previous-step').click({ trial: true });
  await warning.getByRole('button', { name: 'Close' }).click();
  await expect(warning).toHaveCount(0);
  await page.goto(`${site.url}book/1/batching/`);
  await finish(page);
  await warning.waitFor();
  await page.goto(`${site.url}practice/#merge`);
  await control(page, 'give-up').click();
  await warning.waitFor();
  await assertGood(page, '.unsaved');
  assertClean(page);
  await closePage(page);
});

test('full storage is reported for a solved exercise', async () => {
  const page = await open('exercises/survive-a-crash/');
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(readFileSync(new URL('../../exercises/survive-a-crash/reference.js', import.meta.url), 'utf8'));
  await page.locator('[data-saved="true"]').waitFor();
  await fillStorage(page);
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.getByRole('alert').filter({ hasText: WARNING }).waitFor();
  assertClean(page);
  await closePage(page);
});

test('with full storage, slides are reported as unsaved, and are saved once there is room', async () => {
  const page = await open('lab/#/open/lessons');
  const [panel, slides] = [page.locator('.present-panel'), page.locator('.present-list > li')];
  const warning = page.locator('[data-notice="bad"]', { hasText: WARNING });
  await control(page, 'present-add').click();
  await expect(panel).toContainText('is saved only');
  await fillStorage(page);
  await control(page, 'present-add').click();
  await warning.waitFor();
  await expect(panel).toContainText('can’t save the list');
  await expect(panel).not.toContainText('is saved only');
  // Any write of another tab makes the lab read the stored list again.
  await page.evaluate(() => dispatchEvent(new Event('storage')));
  await freeStorage(page);
  await control(page, 'present-add').click();
  await expect(panel).toContainText('is saved only');
  await expect(warning).toHaveCount(0);
  await expect(slides).toHaveCount(3);
  assertClean(page);
  await closePage(page);
});

test('a slide that another tab has just added is kept, even before the browser reports it', async () => {
  const first = await open('lab/#/open/lessons');
  const second = await first.context().newPage();
  await second.addInitScript(() => addEventListener('storage', (event) => event.stopImmediatePropagation()));
  await second.goto(`${site.url}lab/#/open/lessons`);
  await control(second, 'present-add').waitFor();
  const slides = (page) => page.evaluate(() => localStorage.getItem('netsplit.present')?.split(',').length);
  for (const [index, page] of [first, second].entries()) {
    await control(page, 'present-add').click();
    for (const tab of [first, second]) await expect.poll(() => slides(tab)).toBe(index + 1);
  }
  assertClean(first);
  await closePage(first);
});
