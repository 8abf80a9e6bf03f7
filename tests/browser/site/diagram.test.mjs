// Edits the diagrams of scenes with a mouse, a finger and the keyboard.

import assert from 'node:assert/strict';

import { assertClean, closePage, hurry, openPage, useSite } from '../support/harness.mjs';
import { centre, drag, touchDrag } from '../support/lab.mjs';
import { drawn, says, started } from '../support/scenes.mjs';
import { expect } from '../support/timing.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite({ page: 'book/2/' });
const EDIT = '[data-handle]:not([data-handle="now"])';
const PHONE = { viewport: { width: 390, height: 844 }, touch: true };

/** Opens a scene, and presses the clicker until the caption has these words. */
async function openAt(scene, words, options) {
  const page = await openPage(site.browser, `${site.url}${scene}/`, options);
  await started(page);
  for (let presses = 0; await drawn(page), !(await page.textContent('.say')).includes(words); presses += 1) {
    assert.ok(presses < 12, `no caption says “${words}”`);
    await page.keyboard.press('PageDown');
  }
  return page;
}

const result = (page, label) => page.locator('.sd-outcome b', { hasText: label }).waitFor();

async function close(page) {
  assertClean(page);
  await closePage(page);
}

journey('the future is redrawn during a drag, the strip appears, and the edit survives a reload', async () => {
  const page = await openAt('monotonic-reads', 'Drag the arrowhead');
  await result(page, 'Monotonic');
  const from = await centre(page.locator(EDIT));
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 450, from.y, { steps: 5 });
  await result(page, 'Goes backwards');
  assert.equal(await page.locator('.sd-strip').count(), 2);
  assert.ok(Math.abs((await centre(page.locator(EDIT))).x - from.x - 450) < 2, 'the handle stays under the pointer');
  assert.match(await page.textContent('.say'), /Drag the arrowhead/);
  await page.mouse.up();
  await says(page, 'Bo reads “sold”, and then');
  await page.reload();
  await says(page, 'Bo reads “sold”, and then');
  await page.getByRole('button', { name: 'Undo' }).click();
  await result(page, 'Monotonic');
  await drag(page, from, { x: from.x + 450, y: from.y });
  for (const name of ['Next step', 'Keep Bo on London', 'Next step', 'Show the takeaway']) await page.getByRole('button', { name }).click();
  await page.locator('#open-in-lab').waitFor();
  await close(page);
});

test('on a phone, time runs down and a finger drags a handle without scrolling', async () => {
  const page = await openAt('consistency-or-availability', 'Drag its end', PHONE);
  const handle = page.locator(EDIT);
  assert.equal(await handle.getAttribute('aria-orientation'), 'vertical');
  assert.ok((await handle.boundingBox()).width >= 43.5);
  const from = await centre(handle);
  await touchDrag(page, from, { x: from.x, y: from.y + 200 });
  await says(page, 'Chie times out');
  const to = await centre(handle);
  await touchDrag(page, to, { x: to.x, y: to.y - 180 });
  await says(page, 'Drag its end');
  assert.equal(await page.evaluate(() => scrollY), 0);
  await close(page);
});

test('a tap on an arrow opens its menu, and drops nothing by itself', async () => {
  const page = await openAt('partial-failure', 'Tap an arrow', PHONE);
  const size = await page.getAttribute('.sd', 'viewBox');
  await page.locator('[data-arrow*="request"]').tap();
  await page.locator('.sd-menu').waitFor();
  await drawn(page);
  assert.equal(await page.getAttribute('.sd', 'viewBox'), size, 'the menu leaves the picture as it is');
  await result(page, 'Confirmed');
  await page.locator('[data-control="message-drop"]').tap();
  await result(page, 'Not sold');
  await page.locator('[data-arrow*="request"]').tap();
  await page.locator('[data-control="message-restore"]').tap();
  await says(page, 'Tap an arrow');
  await close(page);
});

test('keys move a handle and drop a message, and screen readers get the events in order', async () => {
  const page = await openAt('partial-failure', 'Now make her time out');
  const events = () => page.locator('.sd-events li').allTextContents();
  assert.match((await events()).join('\n'), /Chie starts: buy[^]*London receives[^]*London: sold[^]*Chie finishes: buy, ok/);
  await page.locator(EDIT).focus();
  for (let presses = 0; presses < 3; presses += 1) {
    const before = await page.getAttribute(EDIT, 'aria-valuenow');
    await page.keyboard.press('Shift+ArrowRight');
    await page.waitForSelector(`${EDIT}:not([aria-valuenow="${before}"])`);
  }
  await says(page, 'her timeout looks exactly the same');
  await page.keyboard.press('Home');
  await says(page, 'Now make her time out');
  await page.locator('[data-arrow*="response"]').focus();
  await page.keyboard.press('Enter');
  await page.waitForSelector('[data-control="message-drop"]:focus');
  await page.keyboard.press('Enter');
  await says(page, 'her timeout looks exactly the same');
  await page.waitForSelector('[data-arrow*="response"]:focus');
  assert.match((await events()).join('\n'), /“ok” from London to Chie is lost/);
  await close(page);
});

test('dragging a clock’s handle moves its ruler, and loses the later write', async () => {
  const page = await openAt('../3/clock-skew', 'Drag London’s clock ahead');
  await page.getByText('own clock: 0', { exact: true }).waitFor();
  const from = await centre(page.locator(EDIT));
  await drag(page, from, { x: from.x + 700, y: from.y });
  await result(page, 'Sunday lost');
  assert.equal(await page.getByText('own clock: 0', { exact: true }).count(), 0);
  assert.match(await page.getAttribute(EDIT, 'aria-valuetext'), /^[23]\d\d ms$/);
  await close(page);
});

test('a chart grows by one node at a time', async () => {
  const page = await openAt('../4/message-complexity', 'Add nodes', PHONE);
  for (const nodes of [4, 5]) await page.getByRole('button', { name: `Go to ${nodes} nodes` }).tap();
  await says(page, 'four to two-phase commit');
  await page.locator('.sd text', { hasText: '2PC: 16' }).waitFor();
  await close(page);
});

test('a puzzle opens by its link, is solved by a drag, and the correct protocol survives the same edit', async () => {
  const page = await openAt('../3/break-causal-order', 'fewest edits found, is 1');
  const flaw = page.locator('.sd text', { hasText: 'Deliberate flaw' });
  await flaw.waitFor();
  const from = await centre(page.locator('[data-handle="n1>n3:Broadcast#1"]'));
  await drag(page, from, { x: from.x + 750, y: from.y });
  await says(page, 'Edits: 1, par: 1');
  await result(page, 'Violated');
  await page.getByRole('button', { name: 'Restore the rule' }).click();
  await result(page, 'Holds');
  await page.locator('.sd text', { hasText: 'holding' }).waitFor();
  assert.equal(await flaw.count(), 0);
  await close(page);
});

test('the logs follow “now”, and a hint comes before the solution', async () => {
  const page = await openAt('../5/raft-figure-8', 'Drag S1’s crash later');
  const entries = (name) => page.locator('.sd text.sd-cell').getByText(name, { exact: true });
  await expect(entries('C')).toHaveCount(4);
  await page.getByRole('slider', { name: 'Current time' }).press('Home');
  await expect(entries('C')).toHaveCount(1);
  await page.getByRole('button', { name: 'Hint' }).click();
  await result(page, 'Hint');
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(entries('D')).toHaveCount(3);
  await close(page);
});

test('a verdict waits until the reader’s edit proves it', async () => {
  const page = await openAt('monotonic-reads', 'Can Bo read', PHONE);
  await page.getByRole('button', { name: 'Yes' }).tap();
  await says(page, 'Let’s test that.');
  await result(page, 'Before your edit');
  await page.locator(EDIT).press('End');
  await says(page, 'Right!');
  await result(page, 'Goes backwards');
  await close(page);
});

test('an embedded scene fits its frame', async () => {
  const page = await openPage(site.browser, `${site.url}consensus/?embed`, { viewport: { width: 720, height: 480 } });
  await started(page);
  await drawn(page);
  const overflow = await page.locator('html, .sd-sheet').evaluateAll((all) => all.map((one) => one.scrollHeight - one.clientHeight));
  assert.deepEqual(overflow, [0, 0]);
  await close(page);
});

test('with motion, the run is drawn from left to right before its result appears', async () => {
  const page = await openPage(site.browser, `${site.url}linearizability/`, { reducedMotion: 'no-preference' });
  await page.waitForFunction(() => document.querySelector('[data-moving="true"] .sd-now') && !document.querySelector('.sd-outcome b'));
  await hurry(page, 5);
  await result(page, 'Up to date');
  await close(page);
});
