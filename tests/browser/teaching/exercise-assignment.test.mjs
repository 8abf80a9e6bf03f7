// An exercise as an assignment: from the instructor's link, through the students' tokens, to their grades.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { assertClean, assertGood, closePage, openPage, useSite } from '../support/harness.mjs';
import { control, netsplit } from '../support/lab.mjs';
import { enterName } from '../support/progress.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();
const solution = (name) => readFileSync(new URL(`../../exercises/survive-a-crash/${name}.js`, import.meta.url), 'utf8');

async function fromTeach(name, options) {
  const page = await openPage(site.browser, new URL('/teach/', site.url).href, { newcomer: true, ...options });
  await page.getByRole('link', { name }).click();
  return page;
}

async function tokenOf(page, name, source, result, explanation = '') {
  await enterName(page, name);
  await control(page, 'assignment').getByText('Due on Friday.').waitFor();
  await control(page, 'hand-in').locator('summary').click();
  await control(page, 'explanation').fill(explanation);
  await page.locator('[data-editor] .cm-content').click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await control(page, 'run-tests').click();
  await control(page, 'token-result').getByText(result).waitFor();
  return control(page, 'token').inputValue();
}

test('an exercise is assigned, solved on its page, and graded as on the command line', async () => {
  const teacher = await fromTeach('Assign an exercise');
  await control(teacher, 'task-words').fill('Due on Friday.');
  await teacher.waitForFunction(() => document.querySelector('[data-control="task-words"]').value === 'Due on Friday.');
  await assertGood(teacher);
  const link = await control(teacher, 'task-link').inputValue();
  assertClean(teacher);
  await closePage(teacher);

  const student = await openPage(site.browser, link, { newcomer: true });
  const partial = await tokenOf(student, 'Bo', solution('mistakes/no-sync'), /passes 1 of/);
  await control(student, 'switch-student').click();
  const solved = await tokenOf(student, 'Ana', solution('reference'), 'passes every test', 'It syncs before it replies.');
  await assertGood(student, '[data-control="assignment"]');
  assertClean(student);
  await closePage(student);

  const file = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'class.csv');
  writeFileSync(file, `Name,Token\nBo,${partial}\nAna,${solved}\n`);
  const engine = '**/engine/quickjs.wasm';
  const page = await fromTeach('Grade submissions', { prepare: (page) => page.context().route(engine, (route) => route.abort()) });
  await control(page, 'grading-link').fill(link);
  await control(page, 'grading-open').click();
  await control(page, 'answers-file').setInputFiles(file);
  await control(page, 'grading-retry').waitFor();
  assert.equal(await control(page, 'grading-progress').getAttribute('max'), '2');
  await page.context().unroute(engine);
  await control(page, 'grading-retry').click();
  await page.getByText('1 of 2 solved it').waitFor();
  const row = (name) => control(page, 'students').locator('tr', { has: page.getByRole('link', { name, exact: true }) });
  assert.match(await row('Ana').innerText(), /It syncs before it replies\./);
  assert.match(await row('Bo').innerText(), /\s0\s[^]*Passed 1 of \d+ tests[^]*not linearizable/);
  await assertGood(page);
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, 'marks-csv').click()]);
  assert.equal(readFileSync(await download.path(), 'utf8'), netsplit('grade', '--gradebook', link, file));

  const follow = async (name) => (await Promise.all([page.context().waitForEvent('page'), row('Bo').getByRole('link', { name, exact: true }).click()]))[0];
  await (await follow('Bo')).locator('[data-editor] .cm-content').getByText('It never flushes').waitFor();
  const [, sentence] = /\(not linearizable\): (.*?\.) Also failed/.exec(await row('Bo').innerText());
  await (await follow('Open the failing run')).getByText(sentence).first().waitFor();
  await closePage(page);
});
