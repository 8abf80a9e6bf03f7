// A panic shows the error card on every kind of page, and a reload restores the reader's work.

import assert from 'node:assert/strict';

import { closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { says, started } from '../support/scenes.mjs';
import { test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: '' });
const visit = (path) => openPage(site.browser, site.url + path, { prepare() {} });
const button = (page, name) => page.getByRole('button', { name });

/** Clicks an element while the DOM refuses the next insertion, which makes Yew panic. */
async function crash(page, target) {
  await target.evaluate((element) => {
    const { insertBefore } = Node.prototype;
    Node.prototype.insertBefore = () => {
      Node.prototype.insertBefore = insertBefore;
      throw new Error('refused');
    };
    element.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await expect(page.locator('.panic')).toBeFocused();
  assert.match(await page.innerText('.panic'), /^Netsplit has stopped.*panicked at/s);
}

const leaveCard = (page, name = 'Reload the page') => Promise.all([page.waitForEvent('load'), button(page, name).click()]);

test('the start page shows the card', async () => {
  const page = await visit('');
  await started(page);
  await crash(page, page.locator('.handle').first());
  await leaveCard(page);
  await started(page);
  await closePage(page);
});

test('a scene keeps its step, or starts over on request', async () => {
  const page = await visit('book/1/nines/');
  await button(page, 'Next step').click();
  await crash(page, button(page, '18 or 19'));
  await leaveCard(page);
  await says(page, 'Not quite');
  await crash(page, control(page, 'previous-step'));
  await leaveCard(page, 'Start the scene over');
  await expect(page.locator('#steps [data-step]')).toContainText('Step 1 of');
  await closePage(page);
});

test('a quiz keeps its position', async () => {
  const page = await visit('book/1/quiz/');
  await control(page, 'give-up').click();
  await button(page, 'Next question').click();
  await crash(page, control(page, 'give-up'));
  await leaveCard(page);
  await page.getByRole('heading', { name: 'Question 2 of' }).waitFor();
  await closePage(page);
});

test('an exercise shows its code on the card as text, and keeps the draft', async () => {
  const page = await visit('exercises/survive-a-crash/');
  await page.waitForSelector('.workbench[data-state="failed"]');
  await page.locator('.cm-content').press('ControlOrMeta+End');
  await page.keyboard.insertText('// <b>mine</b>');
  await crash(page, button(page, 'Node API'));
  await expect(page.locator('.panic')).toContainText('// <b>mine</b>');
  await leaveCard(page);
  await expect(page.locator('.cm-content')).toContainText('// <b>mine</b>');
  await closePage(page);
});

test('the lab keeps a cut, and links to its run', async () => {
  const page = await visit('lab/');
  await waitForApp(page);
  await page.locator('[data-link="n1-n2"]').press('Enter');
  await page.waitForURL(/#\/lab\//);
  await crash(page, page.locator('button[data-phrase], [data-control="share"]').first());
  assert.match(await page.getAttribute('.panic a', 'href'), /\/lab\/#\/lab\/./);
  await leaveCard(page);
  await page.waitForSelector('[data-link="n1-n2"][aria-pressed="true"]', { state: 'attached' });
  await closePage(page);
});
