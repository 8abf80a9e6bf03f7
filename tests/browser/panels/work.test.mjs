// Long work, as a reader sees it: a worker judges the run by every model, plays many runs and draws them, judges histories
// from files, and writes the run for other tools. What the page says is compared with what the command line says of the
// same link or file.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { assertClean, assertGood, closePage, hurry, openPage, overlappingTexts, useSite, waitForApp } from '../support/harness.mjs';
import { control, linkOf, netsplit, openLab, openTool, run, settled, stepToAnswer } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();
const histories = fileURLToPath(new URL('../../histories/', import.meta.url));

const STALE = `
seed = 3
keys = 2
[protocol]
name = "primary-backup"
acks = 0
reads = "any"
[network]
base_ms = 1
jitter = { kind = "exponential", mean_ms = 4 }
[[nodes]]
name = "n1"
[[nodes]]
name = "n2"
x_km = 3000
[[clients]]
name = "c1"
pace = { kind = "closed", think_ms = 5 }
[[clients]]
name = "c2"
x_km = 3000
pace = { kind = "closed", think_ms = 7 }
`;

const TALL = { viewport: { width: 1280, height: 1400 } };

async function openRoute(route, options = {}) {
  const page = await openPage(site.browser, `${site.url}#/${route}`, options);
  await waitForApp(page);
  return page;
}

/** What was worked out is good to read, wide and narrow. Axe runs once, on the narrow page. */
async function assertGoodAtAnyWidth(page, within) {
  const resize = async (width) => {
    await page.setViewportSize({ width, height: 1400 });
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  };
  await resize(360);
  await assertGood(page, within);
  await resize(1280);
  assert.deepEqual(await overlappingTexts(page, within), []);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page scrolls sideways');
}

/** The command line, which may well find something broken. */
function tolerant(...words) {
  try {
    return netsplit(...words);
  } catch (error) {
    if (typeof error.stdout === 'string' || error.stdout?.length) return error.stdout.toString();
    throw error;
  }
}

/** The link of the run on the page, at the playhead. */
async function linkOfPage(page) {
  await control(page, 'share').click();
  const link = await control(page, 'link').inputValue();
  await page.locator('.share [aria-label="Close"]').click();
  return link.split('#/lab/')[1];
}

test('the run is judged by every model, as the command line judges it', async () => {
  const page = await openRoute(`lab/${linkOf(STALE, 900)}`, TALL);
  await settled(page);
  await openTool(page, 'models');
  await page.locator('.models[data-busy="false"] [data-model="linearizable"]:not([data-state="new"])').waitFor();
  const states = Object.fromEntries(await page.locator('[data-model]').evaluateAll(
    (all) => all.map(({ dataset }) => [dataset.model, dataset.state]),
  ));
  assert.equal(states.linearizable, 'broken');
  assert.ok(Object.values(states).includes('holds'), JSON.stringify(states));
  const link = await linkOfPage(page);
  const { ns } = await run(page);
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'));
  const file = join(folder, 'run.jsonl');
  writeFileSync(file, netsplit('export', link, '--format', 'jsonl', '--until', `${ns}ns`));
  for (const [model, state] of Object.entries(states)) {
    const { state: judged } = JSON.parse(tolerant('check', file, '--model', model, '--json')).verdicts[0];
    // What follows from a model that holds is not asked again, so the page may know more than a single checker.
    if (judged !== 'unknown') assert.equal(state, judged, model);
  }
  // A model explains itself; with the keyboard too.
  const card = page.locator('.model-card');
  await page.locator('[data-model="causal"]').focus();
  await page.keyboard.press('Enter');
  await page.locator('[data-card="causal"]').waitFor();
  assert.ok((await card.locator('.tiny .op').count()) >= 2);
  assert.match(await card.locator('.scroll:has(.tiny) + .small').innerText(), /\w+ .*\w+/, 'it says how it is broken');
  await assertGoodAtAnyWidth(page, '#panel');
  // The witness leads back to its moment, and the run there is judged anew.
  await page.locator('[data-model="linearizable"]').click();
  await control(page, 'models-go').click();
  await page.waitForFunction((then) => Number(document.querySelector('[data-run-time-ns]').dataset.runTimeNs) < then, Number(ns));
  assertClean(page);
  await closePage(page);
});

test('many runs are drawn as they end, and are the ones of the command line', async () => {
  const page = await openLab(site.browser, site.url, STALE, TALL);
  await openTool(page, 'runs');
  await control(page, 'sweep-knob').selectOption('acks');
  const fill = async (name, text) => {
    await control(page, name).fill(text);
    await control(page, name).press('Tab');
  };
  await fill('sweep-values', '0..1');
  await control(page, 'sweep-second').selectOption('base_ms');
  await fill('sweep-second-values', '1, 20');
  await control(page, 'sweep-measure').selectOption('write.p50_ms');
  await fill('sweep-seeds', '3');
  await fill('sweep-seconds', '1');
  await control(page, 'sweep-run').click();
  await page.locator('.runs[data-running="false"][data-done="12"]').waitFor();
  await control(page, 'runs-numbers').locator('summary').click();
  // The second value of the second knob stands in rows of its own: line, place, mean, half of its interval, formula.
  const rows = page.locator('[data-chart="runs"] tbody tr');
  await rows.first().waitFor();
  const points = await rows.evaluateAll((all) => all.map(({ cells: [line, x, mean, half] }) =>
    [line.textContent, Number(x.dataset.value), Number(mean.dataset.value), half.dataset.value]));
  const link = await linkOfPage(page);
  const { cells } = JSON.parse(netsplit(
    'sweep', link, '--vary', 'acks=0..1', '--lines', 'base_ms=1,20', '--measure', 'write.p50_ms', '--seeds', '3', '--until', '1s', '--json',
  ));
  assert.equal(points.length, cells.length);
  for (const { knobs, measures } of cells) {
    const point = points.find(([line, x]) => line === `base_ms ${knobs.base_ms}` && x === knobs.acks);
    assert.ok(Math.abs(point[2] - measures['write.p50_ms'].mean) < 1e-9, JSON.stringify({ knobs, point, measures }));
  }
  assert.ok(points.every(([,,, half]) => half !== undefined), 'every mean has its interval');
  await assertGoodAtAnyWidth(page, '#panel');
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, 'sweep-csv').click()]);
  const csv = readFileSync(await download.path(), 'utf8');
  assert.match(csv, /^acks,base_ms,measure,seeds,mean,low_95,high_95,least,most,formula\n/);
  // A long sweep can be stopped, and the page goes on.
  await fill('sweep-seeds', '500');
  await fill('sweep-seconds', '20');
  await control(page, 'sweep-run').click();
  await page.locator('.runs[data-running="true"]').waitFor();
  await page.waitForFunction(() => Number(document.querySelector('.runs').dataset.done) > 0);
  await control(page, 'sweep-stop').click();
  await page.locator('.runs[data-running="false"]').waitFor();
  assert.match(await control(page, 'sweep-status').innerText(), /^Stopped after \d+ of 2000 runs/);
  assertClean(page);
  await closePage(page);
});

test('write latency by W is three clicks from the first screen, and its chart needs no scrolling', async () => {
  const page = await openRoute('lab', { viewport: { width: 1280, height: 720 } });
  await openTool(page, 'runs');
  await control(page, 'sweep-preset-w').click();
  await page.locator('.runs[data-running="false"][data-done="30"]').waitFor();
  const isInView = await page.locator('[data-chart="runs"] > svg').evaluate((svg) => {
    const { left, top, bottom, width } = svg.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => svg.contains(document.elementFromPoint(left + width / 2, y)));
  });
  assert.ok(isInView, 'the whole chart is in view');
  assertClean(page);
  await closePage(page);
});

test('histories of other systems are opened and judged', async () => {
  const page = await openRoute('history', TALL);
  await control(page, 'history-example').click();
  await page.locator('.judging [data-verdict="linearizable"][data-state="broken"]').waitFor();
  assert.ok((await page.locator('.operations [data-lit="true"]').count()) >= 2);
  await assertGoodAtAnyWidth(page, 'main.page');
  const verdicts = JSON.parse(readFileSync(join(histories, 'verdicts.json'), 'utf8'));
  const files = readdirSync(histories).filter((name) => name !== 'verdicts.json' && !name.endsWith('.md'));
  assert.ok(files.length >= 4);
  const seen = new Set();
  for (const file of sample('sample histories', files, (name) => /^(register|stale-read)\./.test(name))) {
    await page.locator('[data-control="history-file"]').setInputFiles(join(histories, file));
    await page.locator('[data-control="history-name"]', { hasText: file }).waitFor();
    const states = Object.fromEntries(await page.locator('.judging [data-verdict]').evaluateAll(
      (all) => all.map(({ dataset }) => [dataset.verdict, dataset.state]),
    ));
    for (const [model, holds] of Object.entries(verdicts[file])) {
      assert.equal(states[model], holds ? 'holds' : 'broken', `${file}: ${model}`);
    }
    assert.ok((await page.locator('.operations .op').count()) > 0, file);
    seen.add(file.split('.').pop());
  }
  assert.ok(seen.size >= 3, `several forms: ${[...seen]}`);
  // Dropped rather than chosen; and what is wrong says where.
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.items.add(new File(['{"process":0,"f":"dance","key":"x","value":1,"out":null,"call":0,"return":1,"ok":true}\n'], 'wrong.jsonl'));
    document.querySelector('main.judging').dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
  });
  await page.locator('.judging .problem').waitFor();
  assert.match(await page.locator('.judging .problem').innerText(), /wrong\.jsonl: line 1, field `f`: expected/);
  // A table whose columns have names of its own: a person says which is which.
  const shop = 'who,from,until,op,key,value\nada,1,2,write,x,3\nbo,3,4,read,x,4\n';
  await page.locator('[data-control="history-file"]').setInputFiles({ name: 'shop.csv', mimeType: 'text/csv', buffer: Buffer.from(shop) });
  await control(page, 'column-client').selectOption({ label: 'who' });
  await control(page, 'column-start').selectOption({ label: 'from' });
  // A start needs an end.
  await page.waitForSelector('[data-control="history-judge"]:disabled');
  await control(page, 'column-end').selectOption({ label: 'until' });
  await control(page, 'history-judge').click();
  await page.locator('[data-control="history-name"]', { hasText: 'shop.csv' }).waitFor();
  await page.locator('.judging [data-verdict="linearizable"][data-state="broken"]').waitFor();
  assert.equal(await control(page, 'history-columns').count(), 0);
  // The form shows the chosen columns, and Enter checks the same file with an edited mapping.
  // A sample whose notes name an option has already opened it.
  if (await control(page, 'history-mapping').count() === 0) await control(page, 'history-options').click();
  assert.match(await control(page, 'history-mapping').inputValue(), /client=who/);
  await control(page, 'history-mapping').fill('client=who,start=none,end=none');
  await page.keyboard.press('Enter');
  await page.locator('.judging [data-verdict="linearizable"][data-state="unknown"]').waitFor();
  // Files that are chosen together are one history.
  const logs = Object.entries({ 'ada.csv': '1,2,write,5', 'bo.csv': '3,4,read,5' }).map(([name, row]) => (
    { name, mimeType: 'text/csv', buffer: Buffer.from(`start,end,op,value\n${row}\n`) }
  ));
  await page.locator('[data-control="history-file"]').setInputFiles(logs);
  await page.locator('.judging [data-verdict="linearizable"][data-state="holds"]').waitFor();
  // The browser decodes a file as the command does.
  const door = 'client,start,end,op,key,value\nada,1,2,write,Tür,5\nbo,3,4,read,Tür,\n';
  const choose = (name, buffer) => control(page, 'history-file').setInputFiles({ name, mimeType: 'text/csv', buffer });
  await choose('wide.csv', Buffer.from(`\ufeff${door}`, 'utf16le').swap16());
  await page.locator('.witness .op.lit text', { hasText: 'Tür = 5' }).waitFor();
  await choose('latin.csv', Buffer.from(door, 'latin1'));
  await page.locator('.judging .problem', { hasText: 'Save it as UTF-8' }).waitFor();
  assert.equal(await page.locator('.judging [data-verdict]').count(), 0);
  assertClean(page);
  await closePage(page);
});

test('a history’s own words for outcomes are entered in the field that the error names', async () => {
  const page = await openRoute('history', TALL);
  const text = 'client,start,end,op,value,status\nada,1,2,write,5,landed\nada,3,4,write,6,adrift\nbo,5,6,read,5,landed\n';
  await control(page, 'history-file').setInputFiles({ name: 'own.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await page.locator('.judging .problem', { hasText: '--outcomes' }).waitFor();
  await control(page, 'history-outcomes').fill('ok=landed,unknown=adrift');
  await control(page, 'history-again').click();
  await page.locator('.judging [data-verdict="linearizable"][data-state="holds"]').waitFor();
  assertClean(page);
  await closePage(page);
});

test('the run is written for other tools as the command line writes it', async () => {
  const page = await openRoute(`lab/${linkOf(STALE, 400)}`, TALL);
  await settled(page);
  const link = await linkOfPage(page);
  const { ns } = await run(page);
  await control(page, 'share').click();
  await control(page, 'share-files').click();
  for (const form of ['jsonl', 'edn', 'porcupine-kv', 'shiviz']) {
    const [download] = await Promise.all([page.waitForEvent('download'), control(page, `export-${form}`).click()]);
    const written = readFileSync(await download.path(), 'utf8');
    assert.equal(written, netsplit('export', link, '--format', form, '--until', `${ns}ns`), form);
    assert.ok(written.length > 100, form);
  }
  assertClean(page);
  await closePage(page);
});

test('workers find the failure that the command line finds, and its link opens at the violation', async () => {
  const page = await openLab(site.browser, site.url, STALE, TALL);
  await openTool(page, 'hunt');
  await control(page, 'hunt-promise').selectOption('no-lost-writes');
  await control(page, 'hunt-run').click();
  await page.waitForSelector('[data-hunted="broken"]');
  const { found } = JSON.parse(tolerant('hunt', linkOf(STALE, 0), '--break', 'no-lost-writes', '--json'));
  assert.equal(await page.locator('[data-hunted] li').count(), found.steps.length);
  await assertGoodAtAnyWidth(page, '.hunt');
  assertClean(page);
  await closePage(page);

  const phone = await openPage(site.browser, `${site.url}#/lab/${found.link}`, { newcomer: true, viewport: { width: 390, height: 844 } });
  await phone.locator('#status').getByText(/(is|are) lost[,:.]$/).locator('visible=true').waitFor();
  await control(phone, 'why').click();
  await stepToAnswer(phone);
  await phone.locator('#why summary').click();
  const { x, width } = await phone.locator('#why [data-lost]').boundingBox();
  assert.ok(x >= 0 && x + width <= 390, `the list of lost writes begins at ${x} px`);
  await closePage(phone);
});

test('a failure that the search finds is replayed, drawn on the map and explained, and Back leaves it', async () => {
  const quorum = readFileSync(new URL('../../../static/runs/quorums/quorum-of-three.toml', import.meta.url), 'utf8');
  const page = await openLab(site.browser, site.url, quorum, { reducedMotion: 'no-preference' });
  const own = await run(page);
  await openTool(page, 'hunt');
  await control(page, 'hunt-run').click();
  await control(page, 'hunt-open').click();

  const clock = page.locator('[data-fault="clock"]');
  await page.locator('#why [data-story-step="1"][aria-current]', { hasText: 'clock' }).waitFor();
  await clock.waitFor();
  await hurry(page, 5);
  await page.waitForSelector('[data-control="story-next"][aria-disabled]', { timeout: 60_000 });
  await page.waitForSelector('[data-playing="false"]');
  const { found } = JSON.parse(tolerant('hunt', linkOf(quorum, 0), '--break', 'linearizable', '--json'));
  const offset = (await clock.textContent()).replace('clock ', '');
  assert.ok((await page.textContent('#why [data-bar="fault"]')).includes(offset), offset);
  await assertGood(page, '#why');
  await control(page, 'story-close').click();
  await page.waitForSelector(`[data-run-hash="${JSON.parse(netsplit('run', found.link, '--json')).hash}"][data-playing="false"]`);

  await page.goBack();
  await page.waitForSelector(`[data-run-hash="${own.hash}"]`);
  assert.equal(await clock.count(), 0);
  assertClean(page);
  await closePage(page);
});
