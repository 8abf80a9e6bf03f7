// An assignment from end to end: set, solved, and graded into a file for the course site.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { accessibilityProblems, assertClean, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, netsplit, settled } from '../support/lab.mjs';
import { journey, test } from '../support/tiers.mjs';

const site = useSite();

async function open(address) {
  const page = await openPage(site.browser, address, { newcomer: true });
  await waitForApp(page);
  return page;
}

async function fromTeach(name) {
  const page = await openPage(site.browser, new URL('/teach/', site.url).href, { newcomer: true });
  await page.getByRole('link', { name }).click();
  return page;
}

/** Even with the assignment open, grading begins with its link. */
async function startGrading(page, link) {
  await control(page, 'panel-grades').click();
  await control(page, 'grading-link').fill(link);
  await control(page, 'grading-open').click();
  await control(page, 'graded-assignment').waitFor();
}

async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), control(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** Waits until the element can be seen without scrolling. */
async function unobscured(locator) {
  await locator.page().waitForFunction((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2) === element;
  }, await locator.elementHandle());
}

async function tokenOf(page, name) {
  await control(page, 'student').fill(name);
  await page.waitForFunction((name) => document.querySelector('[data-control="token"]')?.value.includes(`:${name}:`), name);
  return control(page, 'token').inputValue();
}

/** One token that misses a goal, and four for each of three solutions. */
async function solve(link) {
  const page = await open(link);
  await page.waitForSelector('[data-solved="false"]');
  const card = await page.locator('section.task').innerText();
  assert.match(card, /99% of those take under 160 ms[^]*Now: 99% of writes finish within \d+/);
  assert.doesNotMatch(card, /\w_\w/, 'students see no metric’s name');
  await control(page, 'hand-in').locator('summary').click();
  const tokens = [await tokenOf(page, 'Kim')];
  await unobscured(control(page, 'token-unsolved'));
  await page.waitForFunction(() => {
    const token = document.querySelector('[data-control="token"]');
    return token.getBoundingClientRect().bottom <= token.closest('.results').getBoundingClientRect().bottom;
  });
  const handIn = async () => {
    await settled(page);
    await page.waitForSelector('[data-solved="true"]');
    for (let count = 0; count < 4; count++) tokens.push(await tokenOf(page, `s${tokens.length}`));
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
  await control(page, 'explanation').fill('=2 of 3 are close; so a majority is fast');
  await handIn();
  await toLondon('[data-node="n3"]');
  await choose('machines', '5');
  await handIn();
  await toLondon('[data-node="n5"]');
  await handIn();

  const before = await control(page, 'token').inputValue();
  await toLondon('[data-client="Chie"]');
  const notice = await page.locator('[data-notice]', { hasText: 'doesn’t allow changing the clients' }).boundingBox();
  assert.ok(notice.y + notice.height <= page.viewportSize().height, 'the reason is in view');
  assert.equal(await control(page, 'token').inputValue(), before, 'the forbidden move did not happen');
  assert.deepEqual(await accessibilityProblems(page), []);
  await page.reload();
  await page.waitForFunction(() => document.querySelector('[data-control="explanation"]')?.value.includes('majority'));
  assertClean(page);
  await closePage(page);
  return tokens;
}

/** A Canvas quiz's export for 17 students, newest attempt first, and each student's expected grade by id. */
function canvasExport([unsolved, ...solved]) {
  const students = [
    ...solved.slice(0, 10).map((token, index) => [`Student ${index}`, [token], '10']),
    ['Kim Åho', [solved[10].replace(/(.{40})/g, '$1<br>')], '10'],
    ['Kim Åho', [unsolved], '0'],
    ['Second Try', [solved[11], unsolved], '10'],
    ['=Copy Cat', [solved[0]], '10'],
    ['Name Swap', [solved[0].replace(':s1:', ':friend:')], ''],
    ['Ola Lind', ['I could not find the token'], ''],
    ['No Show', [''], ''],
  ];
  const rows = students.flatMap(([name, attempts], id) => attempts.map((text, age) => `${name},${id + 1},A,${attempts.length - age},"${text}"`));
  return { text: ['name,id,section,attempt,8812: Paste your token', ...rows].join('\r\n'), grades: students.map((student) => student[2]) };
}

test('an assignment goes from the Teach page to a Canvas gradebook', async () => {
  const page = await fromTeach('Create an assignment');
  await page.setViewportSize({ width: 1280, height: 720 });
  await unobscured(control(page, 'goal-kind'));
  await control(page, 'goal-kind').selectOption('custom');
  await control(page, 'goal-says').fill('Fast reads');
  await control(page, 'goal-condition').fill('raed.p99_ms < 900');
  await control(page, 'goal-add').click();
  await control(page, 'goal-refused').getByText('did you mean "read.p99_ms"?').waitFor();
  assert.equal(await page.locator('.goals > li').count(), 3);
  await control(page, 'goal-kind').selectOption('Reads continue');
  await control(page, 'goal-add').click();
  await page.locator('.goals > li', { hasText: 'can still read' }).getByText(/Now: [\d.]+% of reads succeed/).waitFor();
  await unobscured(page.locator('.goals > li:last-child select:focus'));
  await control(page, 'goal-limit').fill('160');
  await control(page, 'goal-limit').blur();
  await page.getByText('under 160 ms').waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  const link = await control(page, 'task-link').inputValue();
  await control(page, 'task-guess').click();
  const { text, grades } = canvasExport(await solve(link));
  await page.getByText('It’s solvable:').waitFor();

  const file = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'quiz.csv');
  writeFileSync(file, `\ufeff${text}`, 'utf16le');
  await startGrading(page, link);
  await control(page, 'answers-file').setInputFiles(file);
  await control(page, 'export-recognised').getByText('recognised a Canvas export').waitFor();
  await control(page, 'export-kind').selectOption('table');
  await control(page, 'marks-csv').getByText('Save grades as CSV').waitFor();
  await page.reload();
  await control(page, 'export-recognised').getByText('another table, as you chose').waitFor();
  assert.equal(await control(page, 'export-kind').inputValue(), 'table');
  await control(page, 'export-kind').selectOption('automatic');
  await control(page, 'marks-csv').getByText('Save grades for Canvas').waitFor();
  assert.equal(await page.locator('[data-marked]').innerText(), '13 of 17 solved it');
  assert.match(await control(page, 'class-counts').innerText(), /Not solved: 1[^]*Damaged token: 1[^]*No token: 2/);
  await page.getByText('2 students have the same token as someone else').waitFor();
  assert.match(await control(page, 'graded-goals').textContent(), /under 160 ms[^]*from 8 s to 14 s/);
  const row = (name) => control(page, 'students').locator('tr', { has: page.locator('th', { hasText: name }) }).innerText();
  assert.match(await row('Second Try'), /Attempt 2 of 2 counts/);
  assert.match(await row('=Copy Cat'), /Same token as Student 0[^]*a majority is fast/);
  assert.deepEqual(await accessibilityProblems(page), []);

  await control(page, 'marks-csv').click();
  await page.waitForSelector('[data-control="marks-points"]:focus');
  await control(page, 'marks-points').fill('10');
  await control(page, 'marks-column').fill('Lab 2');
  await page.reload();
  const gradebook = await saved(page, 'marks-csv');
  const [header, points, ...rows] = gradebook.trimEnd().split('\r\n');
  assert.deepEqual([header, points], ['\uFEFFStudent,ID,SIS User ID,SIS Login ID,Section,Lab 2', 'Points Possible,,,,,10']);
  assert.deepEqual(rows.map((line) => line.split(',')).map((cells) => [cells[1], cells[5]]), grades.map((grade, id) => [String(id + 1), grade]).filter(([, grade]) => grade));
  assert.ok(rows[10].startsWith('Kim Åho,') && rows[13].startsWith("'=Copy Cat,"));
  const command = spawnSync(process.env.NETSPLIT_CLI, ['mark', '--gradebook', '--points', '10', '--column', 'Lab 2', link, file], { encoding: 'utf8' });
  assert.deepEqual([command.status, command.stdout], [0, gradebook]);
  assert.match(command.stderr, /^Ola Lind \(16\): no token\.$/m);

  await control(page, 'students').getByRole('button', { name: 'Student 0', exact: true }).click();
  await page.waitForSelector('[data-site="London"]');
  await control(page, 'share').click();
  await control(page, 'share-files').click();
  const handout = await saved(page, 'handout');
  assert.ok(handout.includes(`href="${link}"`) && !handout.includes('p99_ms'), 'it has the assignment in words');
  await control(page, 'share-close').click();
  await control(page, 'marks-show').click();
  await control(page, 'present-list').click();
  await page.waitForSelector('.wall-solutions [data-ticket="3"]');
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-step="asked"]');
  assert.equal(await page.locator('[data-goes-on]').count(), 0);
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-goes-on="false"]');
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /Copy/);
  assertClean(page);
  await closePage(page);
});

test('a puzzle is assigned, solved on its diagram, and graded from a folder', async () => {
  const page = await fromTeach('Assign a puzzle');
  await control(page, 'task-puzzle-choice').selectOption('break-fifo');
  await control(page, 'task-par').click();
  await page.getByText('Now: edits: 0, par: 1').waitFor();
  const link = await control(page, 'task-link').inputValue();

  const student = await openPage(site.browser, link, { newcomer: true });
  await student.waitForSelector('[data-solved="false"]');
  await control(student, 'hand-in').locator('summary').click();
  const unsolved = await tokenOf(student, 'Jun');
  await student.locator('.puzzle [data-arrow]').first().press('Enter');
  await control(student, 'message-drop').click();
  await student.waitForSelector('[data-solved="true"]');
  await control(student, 'explanation').fill('The correction overtakes the first message.');
  const solved = await tokenOf(student, 'Mina');
  assert.deepEqual(await accessibilityProblems(student), []);
  await student.waitForFunction(() => location.href === document.querySelector('.on-paper a').href);
  await student.reload();
  await student.waitForSelector('[data-solved="true"]');
  await control(student, 'puzzle-restart').click();
  await student.waitForSelector('[data-solved="false"]');
  assertClean(student);
  await closePage(student);

  const folder = join(mkdtempSync(join(tmpdir(), 'netsplit-')), 'class');
  mkdirSync(folder);
  for (const [name, text] of Object.entries({ 'a.txt': solved, 'b.txt': unsolved, 'eze.pdf': '%PDF-1.7' })) writeFileSync(join(folder, name), text);
  await startGrading(page, link);
  await control(page, 'answers-folder').setInputFiles(folder);
  await page.getByText('1 of 3 solved it').waitFor();
  await control(page, 'students').getByText('The correction overtakes').waitFor();
  const lines = (text) => text.split('\r\n').slice(1).sort();
  assert.deepEqual(lines(await saved(page, 'marks-csv')), lines(netsplit('mark', '--gradebook', link, folder)));
  await control(page, 'students').getByRole('button', { name: 'Mina' }).click();
  await page.locator('.sd-outcome', { hasText: 'Violated' }).waitFor();
  assertClean(page);
  await closePage(page);
});

journey('a Moodle zip is read one upload at a time, and existing grades are replaced only on request', async () => {
  const sample = (name) => fileURLToPath(new URL(`../../../src/learning/gradebook/tests/exports/${name}`, import.meta.url));
  const page = await fromTeach('Grade submissions');
  await control(page, 'grading-link').fill(readFileSync(sample('task.txt'), 'utf8').trim());
  await control(page, 'grading-open').click();
  await control(page, 'answers-file').setInputFiles(['moodle-files.csv', 'one-large-project.zip'].map(sample));
  await page.locator('tr[data-status="solved"]', { hasText: 'Ana' }).waitFor();
  await page.locator('tr[data-status="no-token"]', { hasText: 'too large' }).waitFor();
  await control(page, 'marks-clear').click();
  await control(page, 'answers-file').setInputFiles(sample('moodle-own-marks.csv'));
  await page.getByText('The existing grade 8.00 is kept').waitFor();
  await control(page, 'marks-existing').selectOption('Replace');
  await page.getByText('The existing grade 8.00 is replaced with 10').waitFor();
  assertClean(page);
  await closePage(page);
});

test('several files are dropped at once, and what gets no grade is listed', async () => {
  const page = await open(site.url);
  for (const name of ['more', 'present', 'set-task']) await control(page, name).click();
  await startGrading(page, await control(page, 'task-link').inputValue());
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.items.add(new File(['Dear lecturer'], 'essay.txt'));
    data.items.add(new File(['name,answer\nMina,netsplit:1:Mina:3.cut:\nJun,I ran out of time\n'], 'class.csv'));
    document.querySelector('main').dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
  });
  await page.locator('tr[data-status="damaged"]', { hasText: 'Mina' }).waitFor();
  await page.locator('tr[data-status="no-token"]', { hasText: 'Jun' }).waitFor();
  await control(page, 'ungraded').getByText('essay.txt').waitFor();
  assertClean(page);
  await closePage(page);
});
