// The lab as one section of the site: its header, the routes that other pages link to, and coming back to its run.

import assert from 'node:assert/strict';

import { accessibilityProblems, assertClean, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, openTool, playUntil, run, settled } from '../support/lab.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

async function open(address, options) {
  const page = await openPage(site.browser, new URL(address, site.url).href, options);
  await page.waitForSelector('[data-run-hash]', { state: 'attached' });
  return page;
}

const follow = (page, hash) => page.evaluate((hash) => { location.hash = hash; }, hash);
const section = (page, name) => page.locator('.site-header').getByRole('link', { name, exact: true }).click();
const isShown = (page, { hash, ns }) => page.waitForSelector(`[data-run-hash="${hash}"][data-run-time-ns="${ns}"]`);
const hasTitle = (page, words) => page.waitForFunction((words) => document.querySelector('[data-control="title"]')?.value.includes(words), words);

test('the lab fits a laptop and a phone below the site’s header', async () => {
  for (const [width, height, touch] of [[1280, 720, false], [390, 844, true]]) {
    const page = await open('', { viewport: { width, height }, touch, newcomer: true });
    const { y, height: tabs } = await page.locator('.tabs').boundingBox();
    assert.ok(y + tabs <= height, `the tabs end at ${y + tabs} of ${height}`);
    const map = (await page.locator('#stage').boundingBox()).height;
    assert.ok(map >= 290, `the map is ${map} pixels high`);
    await closePage(page);
  }
});

test('Validation has its own address, and its links lead to the lab', async () => {
  const page = await open('../validation/');
  assert.equal(await page.innerText('h1'), 'Validation');
  await control(page, 'share').click();
  assert.ok((await control(page, 'link').inputValue()).startsWith(`${site.url}#/lab/`));
  assertClean(page);
  await closePage(page);
});

test('“All examples” leads to an example that the menu leaves out', async () => {
  const page = await open('');
  await control(page, 'example').selectOption('examples/');
  await page.getByRole('link', { name: 'the middle of a chain crashes?' }).click();
  await page.getByRole('link', { name: 'Try it in the lab' }).click();
  await page.locator('.headline h2', { hasText: 'chain replication' }).waitFor();
  await closePage(page);
});

test('a term in the lab leads to its page in the glossary', async () => {
  const page = await open('');
  await openTool(page, 'clients');
  await page.locator('#panel a.word').first().click();
  await page.waitForURL(/\/glossary\/[a-z-]+\/$/);
  await closePage(page);
});

test('an address opens an example, also when only the fragment changes, and Back returns to the run before', async () => {
  const page = await open('#/example/two-shops');
  await hasTitle(page, 'shops');
  await page.waitForURL(/#\/lab\//);
  const shops = await run(page);
  await follow(page, '#/example/fifth-node-ring');
  await hasTitle(page, 'ring');
  await page.goBack();
  await isShown(page, shops);
  await follow(page, '#/example/no-such-thing');
  await page.getByText('There is no example called “no-such-thing”').first().waitFor();
  await isShown(page, shops);
  await closePage(page);
});

const TOOLS = {
  'lessons': '.present-panel h3:text-is("My slides")',
  'find-failure': '[data-view="hunt"]',
  'grading': '[data-control="grading-link"]:focus',
  'assignment': '[data-control="task-link"]',
};

test('an address opens a tool, also when only the fragment changes', async () => {
  // The next test loads the addresses of an assignment and of grading.
  const fresh = await open('#/open/find-failure');
  await fresh.waitForSelector(TOOLS['find-failure']);
  await hasTitle(fresh, 'cities');
  assertClean(fresh);
  await closePage(fresh);
  const page = await open('#/history');
  for (const [tool, selector] of Object.entries(TOOLS)) {
    await follow(page, `#/open/${tool}`);
    await page.waitForSelector(selector);
  }
  await follow(page, '#/open/grading');
  await page.waitForSelector(TOOLS.grading);
  assertClean(page);
  await closePage(page);
});

test('Teach makes an assignment of the lab’s run, and grading asks for its link in a new tab', async () => {
  const page = await open('#/example/two-shops');
  await hasTitle(page, 'shops');
  await section(page, 'Teach');
  await page.getByRole('link', { name: 'Create an assignment' }).click();
  await hasTitle(page, 'shops');
  const link = await control(page, 'task-link').inputValue();
  await page.goBack();
  await page.waitForURL(/teach/);
  await closePage(page);

  const grader = await open('#/open/grading');
  await control(grader, 'grading-link').fill('https://example.org/#/lab/3.abc');
  assert.deepEqual(await accessibilityProblems(grader), []);
  await control(grader, 'grading-open').click();
  await grader.locator('[data-notice="bad"]', { hasText: 'isn’t the link of an assignment' }).waitFor();
  await control(grader, 'grading-link').fill(link);
  await control(grader, 'grading-open').click();
  await grader.waitForSelector('[data-control="answers"]:focus');
  await control(grader, 'panel-task').click();
  assert.equal(await control(grader, 'task-link').inputValue(), link);
  await closePage(grader);
});

test('the header’s link returns to the run, its playhead and its undo steps, but a new tab starts fresh', async () => {
  const page = await open('');
  const fresh = await run(page);
  await page.locator('[data-link]').first().press('Enter');
  await playUntil(page, Math.ceil(Number(fresh.ns) / 1e6) + 500);
  await settled(page);
  const left = await run(page);
  await section(page, 'Glossary');
  await page.waitForURL(/glossary/);
  await section(page, 'Lab');
  await isShown(page, left);
  assert.equal(await control(page, 'undo').isEnabled(), true);
  const other = await page.context().newPage();
  await other.emulateMedia({ reducedMotion: 'reduce' });
  await other.goto(site.url);
  await isShown(other, fresh);
  await other.close();
  assertClean(page);
  await closePage(page);
});
