// The exercise pages. src/learning/workbench tests their logic, and tests/exercises the tests themselves.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { deflateSync } from 'node:zlib';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control } from '../support/lab.mjs';
import { journey, sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite({ page: 'exercises/' });
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 360, height: 740 }, touch: true, colorScheme: 'dark' };

const solution = (path) => fileURLToPath(new URL(`../../exercises/${path}.js`, import.meta.url));
const editor = (page) => page.locator('[data-editor] .cm-content');
const reaches = (page, state) => expect(page.locator('.workbench')).toHaveAttribute('data-state', state);

async function write(page, source) {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function run(page, source, state) {
  await write(page, source);
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.locator('.workbench')).toHaveAttribute('data-outdated', 'false');
  await reaches(page, state);
}

journey('a mistake fails as on the command line, its arrow leads to its line, and the lab opens the same run', async () => {
  const page = await openPage(site.browser, `${site.url}quorum-register/`, LAPTOP);
  await page.locator('[data-finding="linearizable"] .sd').waitFor();
  const file = solution('quorum-register/mistakes/no-write-back');
  const { failure } = JSON.parse(spawnSync(process.env.NETSPLIT_CLI, ['exercise', 'quorum-register', file, '--json'], { encoding: 'utf8' }).stdout);
  await run(page, readFileSync(file, 'utf8'), 'failed');
  await expect(page.locator('[data-sentence]')).toHaveText(failure.sentence);
  const blamed = page.locator('[data-mark="bad"]');
  await expect(blamed).toContainText('request.reply(entry');
  await assertGood(page);

  const { x, y, width, height } = await page.locator('.sd path.sd-arrow.sd-bad').first().boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect(blamed).toHaveAttribute('data-selected', 'true');
  await expect(page.locator('[data-account]')).toContainText(`on line ${await blamed.getAttribute('data-line')}`);
  await page.locator('[data-handle]').press('ArrowRight');
  await control(page, 'undo-edits').click();
  await control(page, 'node-state').click();
  await expect(page.locator('[data-node="n1"]')).toContainText('v1');
  assertClean(page);

  // The link has the run's hash.
  await control(page, 'open-in-lab').click();
  await page.waitForURL(/\/lab\//, { waitUntil: 'commit' });
  assert.ok((await page.evaluate(() => performance.getEntriesByType('navigation')[0].name)).endsWith(`/lab/#/lab/${failure.link}?scripting&tab=spacetime`));
  await closePage(page);
});

test('the calls, a failure in plain words and the output of console.log are in view', async () => {
  const source = (rest) => `node.serve('write', (r) => { console.log('saving', r.value); ${rest}; r.reply(); });
node.serve('read', (r) => r.reply(node.store.get(r.key)?.value ?? null));`;
  for (const device of sample('devices', [LAPTOP, PHONE], ({ touch }) => touch)) {
    const page = await openPage(site.browser, `${site.url}survive-a-crash/`, device);
    await reaches(page, 'failed');
    await expect(page.locator('[data-calls] code', { hasText: 'node.sync' })).toBeInViewport();
    await expect(page.locator('[data-console]')).toHaveCount(0);
    for (const [rest, state, words] of [
      ['node.store.set(r.key, { value: r.value })', 'failed', 'write is missing after a crash (not linearizable)'],
      ['node.store.set(r.key, { value: r.value }); node.sync()', 'passed', 'All tests passed'],
    ]) {
      await run(page, source(rest), state);
      await expect(page.locator('.panel')).toContainText(words);
      await expect(page.locator('[data-console] li', { hasText: 'saving v1' })).toBeInViewport();
    }
    await page.evaluate(() => scrollTo(0, 0));
    await assertGood(page);
    await closePage(page);
  }
});

test('an endless loop ends at its line, and markup from a script stays text', async () => {
  const page = await openPage(site.browser, `${site.url}quorum-register/`, LAPTOP);
  await reaches(page, 'failed');
  await run(page, `const markup = '<i id=injected>';
node.label(markup);
node.on('put', () => {
  node.log(markup);
  node.disk.set(markup, markup);
  for (;;) {}
});
node.serve('write', () => node.send('n2', 'put', markup));`, 'failed');
  await expect(page.locator('[data-finding="error"] [data-sentence]')).toContainText('line 6');
  await expect(page.locator('[data-mark="bad"]')).toHaveAttribute('data-line', '6');
  await expect(page.locator('[data-account]')).toContainText('log: <i id=injected>');
  await control(page, 'node-state').click();
  await expect(page.locator('[data-node="n1"]')).toContainText('<i id=injected>');
  await expect(page.locator('.sd text', { hasText: '<i id=injected>' })).not.toHaveCount(0);
  await expect(page.locator('#injected')).toHaveCount(0);
  assertClean(page);
  await closePage(page);
});

test('a solution passes, counts as progress and can be shared, and neither a link nor Reset loses a draft', async () => {
  const page = await openPage(site.browser, site.url, LAPTOP);
  await page.getByRole('link', { name: 'Survive a crash' }).click();
  await reaches(page, 'failed');
  await write(page, 'node.store.');
  await page.keyboard.type('ke');
  await expect(page.locator('.api-help')).toContainText('Sorted.');
  await run(page, readFileSync(solution('survive-a-crash/reference'), 'utf8'), 'passed');
  await expect(page.locator('[data-cost]')).toHaveCount(3);
  await expect(page.locator('[data-change] ins', { hasText: 'node.sync()' })).toHaveCount(1);
  await page.keyboard.press('Tab');
  await expect(control(page, 'run-tests')).toBeFocused();
  await assertGood(page);
  await control(page, 'share').click();
  const link = await page.locator('[data-notice="link"] input').inputValue();

  await write(page, '// My draft');
  await control(page, 'reset').click();
  await expect(editor(page)).toContainText('node.serve');
  await control(page, 'undo').click();
  await page.goto(link);
  await expect(editor(page)).toContainText('node.sync()');
  await write(page, '// Their code, edited');
  await page.reload();
  await expect(editor(page)).toHaveText('// Their code, edited');
  await control(page, 'close-shared').click();
  await page.reload();
  await expect(editor(page)).toHaveText('// My draft');
  await page.goto(site.url);
  await expect(page.locator('.exercise-cards .done')).toContainText('Survive a crash');
  assertClean(page);
  await closePage(page);
});

test('on a phone without storage, a damaged link is explained, and a draft survives a reload', async () => {
  const prepare = (page) => page.addInitScript(() => Object.defineProperty(window, 'localStorage', { get() { throw new Error('off'); } }));
  const page = await openPage(site.browser, `${site.url}primary-backup/#code=eNorSS0u`, { ...PHONE, prepare });
  await reaches(page, 'failed');
  await expect(page.locator('[data-notice="problem"]')).toContainText('damaged');
  await control(page, 'hint').tap();
  await control(page, 'next-hint').tap();
  await control(page, 'next-event').tap();
  await control(page, 'node-state').tap();
  await page.evaluate(() => scrollTo(0, 0));
  await assertGood(page);
  await control(page, 'node-api').tap();
  await expect(page.locator('.api-panel')).toContainText('node.gather');
  await write(page, '// My draft');
  await page.locator('[data-saved="false"]').waitFor();
  await page.reload();
  await expect(editor(page)).toHaveText('// My draft');
  assertClean(page);
  await closePage(page);
});

test('with a long solution and many tests, the marked line is in view and the tests take one row', async () => {
  const code = deflateSync(readFileSync(solution('paxos/mistakes/concedes-to-an-unchosen-value'))).toString('base64url');
  const page = await openPage(site.browser, `${site.url}paxos/#code=${code}`, LAPTOP);
  await reaches(page, 'failed');
  await expect(page.locator('[data-mark="bad"]')).toBeInViewport({ ratio: 0.95 });
  const rows = await page.locator('[data-test]').evaluateAll((chips) => new Set(chips.map((chip) => chip.parentElement.offsetTop)).size);
  assert.equal(rows, 1);
  await closePage(page);
});

test('if the engine fails to load, the page says so, and the next run tries again', async () => {
  const prepare = (page) => page.context().route(/quickjs\.wasm/, (route) => route.abort());
  const page = await openPage(site.browser, `${site.url}survive-a-crash/`, { prepare });
  await reaches(page, 'problem');
  await page.context().unroute(/quickjs\.wasm/);
  await control(page, 'run-tests').click();
  await reaches(page, 'failed');
  await closePage(page);
});
