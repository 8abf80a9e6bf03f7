// The only test that a fork waits for before it publishes. It must pass with a fork's own content, so it checks no wording or layout.

import assert from 'node:assert/strict';

import { crawl } from '../support/crawl.mjs';
import { READY, deployed, pages, readPage } from '../support/deployed.mjs';
import { closePage, openPage, problems, useSite } from '../support/harness.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite({ page: '' });

test('no link is broken', () => {
  assert.deepEqual(crawl(deployed).broken, []);
});

for (const [name, path, ready] of [
  ['the start page', '', READY.scene],
  ['a scene', pages().find((path) => path.startsWith('book/') && readPage(path).includes(' data-scene=')), READY.scene],
  ['the lab', 'lab/', READY.lab],
]) {
  test(`${name} starts`, async () => {
    const page = await openPage(site.browser, site.url + path);
    await page.waitForSelector(ready);
    assert.deepEqual(problems(page).pageErrors, []);
    await closePage(page);
  });
}
