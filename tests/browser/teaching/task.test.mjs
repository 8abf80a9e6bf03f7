// An assignment from end to end: set, solved in three ways, and marked with two cheats among eighty answers.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { accessibilityProblems, assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, netsplit, settled } from '../support/lab.mjs';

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

/** Three solutions by 26 students each, and a cheat who brings a client nearer. */
async function solve(link) {
  const page = await open(link);
  await page.waitForSelector('[data-solved="false"]');
  await control(page, 'hand-in').locator('summary').click();
  const tokens = [];
  const handIn = async (state, students = 26) => {
    await settled(page);
    await page.waitForSelector(state);
    for (let count = 0; count < students; count++) {
      const name = `s${tokens.length}`;
      await control(page, 'student').fill(name);
      await page.waitForFunction((name) => [...document.querySelectorAll('input')].some((field) => field.value.includes(`:${name}:`)), name);
      tokens.push(await control(page, 'token').inputValue());
    }
  };
  const choose = async (word, choice) => {
    await page.click(`#word-${word}`);
    await page.click(`.headline [data-choice="${choice}"]`);
    await settled(page);
  };
  const toLondon = async (who) => {
    await drag(page, await centre(page.locator(who)), await centre(page.locator('[data-site="London"]')));
    await settled(page);
  };
  await choose('rule', 'raft');
  await toLondon('[data-node="n1"]');
  await handIn('[data-solved="true"]');
  await toLondon('[data-node="n3"]');
  await choose('machines', '5');
  await handIn('[data-solved="true"]');
  await toLondon('[data-node="n5"]');
  await handIn('[data-solved="true"]');
  await toLondon('[data-client="Chie"]');
  await handIn('.task .refused', 1);
  assert.deepEqual(await accessibilityProblems(page), []);
  assertClean(page);
  await closePage(page);
  return tokens;
}

test('a task is set in three presses, and eighty answers are marked in one paste', async () => {
  const page = await open(site.url);
  for (const name of ['more', 'present', 'set-task']) await control(page, name).click();
  const link = await control(page, 'task-link').inputValue();
  await control(page, 'task-guess').click();
  const tokens = await solve(link);
  await page.getByText('It’s solvable:').waitFor();
  const answers = [...tokens, tokens[0].replace(':s0:', ':friend:')].join('\n');
  await control(page, 'answers').fill(answers);
  await page.waitForSelector('[data-marked]');
  await page.reload();
  assert.equal(await page.locator('[data-marked]').innerText(), '78 of 80 solved it');
  assert.match(await page.locator('[data-way]:has-text("friend")').innerText(), /edited/);
  assert.equal(await page.locator('[data-way][data-reached="true"]').count(), 3);
  const file = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'answers.txt');
  writeFileSync(file, answers);
  assert.equal(await saved(page, 'marks-csv'), netsplit('mark', link, file));

  await page.locator('[data-way][data-reached="false"]').getByText('s78').click();
  await page.waitForSelector('[data-site="Tokyo"]', { state: 'detached' });
  await control(page, 'share').click();
  const handout = await saved(page, 'handout');
  assert.ok(handout.includes(`href="${link}"`) && handout.includes('Tokyo'), 'it has the task, and nobody’s answer');
  await control(page, 'share-close').click();
  await control(page, 'marks-show').click();
  await control(page, 'present-list').click();
  await page.waitForSelector('.wall-solutions [data-ticket="3"]');
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-step="asked"]');
  assert.equal(await page.locator('[data-goes-on]').count(), 0);
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-goes-on="false"]');
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /friend/);
  assertClean(page);
  await closePage(page);
});

test('several files are dropped at once, and what gets no mark is listed', async () => {
  const page = await open(site.url);
  for (const name of ['more', 'present', 'set-task']) await control(page, name).click();
  await control(page, 'answers').waitFor();
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.items.add(new File(['Dear lecturer'], 'essay.txt'));
    data.items.add(new File(['name,answer\nMina,netsplit:1:Mina:3.cut:\nJun,I ran out of time\n'], 'class.csv'));
    document.querySelector('main').dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
  });
  await page.locator('[data-way]').getByText('Mina').waitFor();
  await control(page, 'ungraded').getByText('essay.txt').waitFor();
  await control(page, 'ungraded').getByText('class.csv: line 3 has no token').waitFor();
  assertClean(page);
  await closePage(page);
});
