// An assignment from end to end: set, solved in three ways, and marked with a cheat among eighty answers.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { accessibilityProblems, assertClean, closePage, openPage, useSite, waitForApp } from './harness.mjs';
import { centre, control, drag, netsplit, settled } from './lab.mjs';

const site = useSite();

async function open(address) {
  const page = await openPage(site.browser, address, { newcomer: true });
  await waitForApp(page);
  return page;
}

async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), control(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** Three solutions, and a cheat who brings a client nearer. */
async function solve(link) {
  const page = await open(link);
  await page.waitForSelector('[data-solved="false"]');
  await control(page, 'hand-in').locator('summary').click();
  await control(page, 'student').pressSequentially('NAME', { delay: 50 });
  const tokens = [];
  const handIn = async (state) => {
    await settled(page);
    await page.waitForSelector(state);
    tokens.push(await control(page, 'token').inputValue());
  };
  const choose = async (word, choice) => {
    await page.click(`#word-${word}`);
    await page.locator('.headline li').getByText(choice).click();
    await settled(page);
  };
  const toLondon = async (who) => {
    await drag(page, await centre(page.locator(who)), await centre(page.locator('[data-site="London"]')));
    await settled(page);
  };
  await choose('rule', 'Raft');
  await toLondon('[data-node="n1"]');
  await handIn('[data-solved="true"]');
  await toLondon('[data-node="n3"]');
  await choose('machines', 'Five');
  await handIn('[data-solved="true"]');
  await toLondon('[data-node="n5"]');
  await handIn('[data-solved="true"]');
  await toLondon('[data-client="Chie"]');
  await handIn('.task .refused');
  assert.deepEqual(await accessibilityProblems(page), []);
  assertClean(page);
  await closePage(page);
  return tokens;
}

test('a task is set in three presses, and eighty answers are marked in one paste', async () => {
  const page = await open(site.url);
  for (const name of ['more', 'present', 'set-task']) await control(page, name).click();
  const link = await control(page, 'task-link').inputValue();
  const tokens = await solve(link);
  const answers = Array.from({ length: 80 }, (_, n) => tokens[n === 41 ? 3 : n % 3].replace('NAME', `s${n}`)).join('\n');
  await control(page, 'answers').fill(answers);
  assert.equal(await page.locator('[data-marked]').innerText(), '79 of 80 solved it');
  assert.equal(await page.locator('[data-way][data-reached="true"]').count(), 3);
  const file = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'answers.txt');
  writeFileSync(file, answers);
  assert.equal(await saved(page, 'marks-csv'), netsplit('mark', link, file));

  await page.locator('[data-way][data-reached="false"]').getByText('s41').click();
  await page.waitForSelector('[data-site="Tokyo"]', { state: 'detached' });
  await control(page, 'share').click();
  const handout = await saved(page, 'handout');
  assert.ok(handout.includes(`href="${link}"`) && handout.includes('Tokyo'), 'it has the task, and nobody’s answer');
  await control(page, 'share-close').click();
  await control(page, 'marks-show').click();
  await page.waitForSelector('[data-entry="2"]');
  assertClean(page);
  await closePage(page);
});
