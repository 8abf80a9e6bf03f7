// An iPhone zooms in on a focused field whose text is under 16 px, which pushes part of the page off the screen.

import assert from 'node:assert/strict';

import { closePage, openPage, useSite } from '../support/harness.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite({ page: '' });
const FIELDS = 'input:not([type="checkbox"], [type="radio"], [type="range"], [type="file"]), select, textarea, [contenteditable]';
const PAGES = [
  { path: 'exercises/count-once/', ready: '.cm-content' },
  { path: 'lab/', click: '[data-control="share"]', ready: '[data-control="link"]' },
  { path: 'lab/#/open/grading', ready: '#grading' },
  { path: 'progress/', ready: '#pasted-link' },
];

for (const { path, click, ready } of PAGES) {
  test(`on a touch screen, editable text in ${path} is at least 16 px`, async (t) => {
    const page = await openPage(site.browser, site.url + path, { viewport: { width: 360, height: 740 }, touch: true });
    t.after(() => closePage(page));
    if (click) await page.click(click);
    await page.waitForSelector(ready);
    const small = await page.locator(FIELDS).evaluateAll((fields) => fields
      .filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16).map((field) => field.cloneNode().outerHTML));
    assert.deepEqual(small, []);
  });
}
