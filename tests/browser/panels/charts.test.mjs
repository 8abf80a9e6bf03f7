// Charts and data as a person uses them: values are read with a pointer, the keyboard and a finger, dots and values select their
// operation, tables and files have the same numbers, and copies that lag are found among the others.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertClean, closePage, overlappingTexts, useSite } from '../support/harness.mjs';
import { control, goTo, openLab, openTool } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

// n2 is cut off from 600 ms on, and n3 is down from 1,500 ms on.
const scenario = (protocol) => `
seed = 3
keys = 3
[protocol]
name = "${protocol}"
[network]
base_ms = 1
jitter = { kind = "exponential", mean_ms = 2 }
[[nodes]]
name = "n1"
[[nodes]]
name = "n2"
x_km = 1500
[[nodes]]
name = "n3"
y_km = 700
[[clients]]
name = "c1"
pace = { kind = "closed", think_ms = 5 }
[[clients]]
name = "c2"
x_km = 200
pace = { kind = "closed", think_ms = 7 }
[[script]]
at_ms = 600
action = "isolate"
site = "n2"
[[script]]
at_ms = 1500
action = "crash"
node = "n3"
`;

const CHARTS = ['latency', 'distribution', 'throughput', 'availability', 'staleness', 'visible', 'queue', 'utilisation', 'traffic'];

async function open(protocol, until, options = {}) {
  const page = await openLab(site.browser, site.url, scenario(protocol), { viewport: { width: 1280, height: 720 }, ...options });
  // A link opens where its run ended, so there is the whole run to go to.
  await goTo(page, until);
  return page;
}

async function showChart(page, chart) {
  await control(page, 'series-chart').selectOption(chart);
  await page.waitForSelector(`.series[data-chart="${chart}"]`);
}

const reading = (page) => page.locator('.series figcaption').getAttribute('data-reading');

/** The middle of a dot on the screen, from its path in the chart. */
function dot(svg, path) {
  return svg.evaluate((svg, path) => {
    const [, x, y] = /M([\d.]+) ([\d.]+)/.exec(svg.querySelector(path).getAttribute('d'));
    const at = new DOMPoint(Number(x), Number(y)).matrixTransform(svg.getScreenCTM());
    return { x: at.x, y: at.y };
  }, path);
}

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, name).click()]);
  return readFileSync(await download.path(), 'utf8');
}

test('charts are read with the keyboard, and their numbers are a table and a file', async () => {
  const page = await open('primary-backup', 1_200);
  await openTool(page, 'metrics');
  const svg = page.locator('.series .chart > svg');
  for (const chart of sample('charts by keyboard', CHARTS, (chart) => ['latency', 'throughput'].includes(chart))) {
    await showChart(page, chart);
    await svg.focus();
    await page.keyboard.press('End');
    const last = await svg.getAttribute('aria-valuenow');
    await page.keyboard.press('ArrowLeft');
    await page.waitForFunction((last) => document.querySelector('.series .chart > svg').getAttribute('aria-valuenow') !== last, last);
    const words = await reading(page);
    assert.ok(words.length > 8, `${chart}: ${words}`);
    assert.equal(await svg.getAttribute('aria-valuetext'), words, 'a screen reader hears what is read');
  }
  // The table, the file and the reading are one.
  await showChart(page, 'throughput');
  await control(page, 'chart-throughput-numbers').locator('summary').click();
  const rows = page.locator('.series .chart-numbers tbody tr');
  await rows.first().waitFor();
  assert.equal(await rows.count(), Number(await page.locator('.series').getAttribute('data-windows')));
  assert.match(await page.locator('.series .chart-numbers .small').innerText(), /Each point covers \d+ ms/);
  const csv = (await saved(page, 'chart-throughput-csv')).trim().split('\r\n');
  assert.equal(csv[0], 'from (ms),to (ms),operations,succeeded (per s),failed (per s),meanwhile');
  assert.equal(csv.length - 1, await rows.count());
  const values = await rows.nth(4).locator('[data-value]').evaluateAll((cells) => cells.map((cell) => cell.dataset.value));
  assert.deepEqual(csv[5].split(',').slice(0, 5), values);
  // The trouble that the run had stands behind the lines, and beside the windows.
  assert.match(await rows.last().innerText(), /links cut/);
  const picture = await saved(page, 'chart-throughput-svg');
  assert.match(picture, /^<svg xmlns="http:\/\/www.w3.org\/2000\/svg"/);
  // By itself, away from the page and its style sheets.
  const alone = await site.browser.newPage({ viewport: { width: 700, height: 240 } });
  await alone.goto(`data:image/svg+xml,${encodeURIComponent(picture)}`);
  assert.equal(await alone.evaluate(() => document.querySelector('parsererror')?.textContent ?? document.documentElement.localName), 'svg');
  const stroke = await alone.evaluate(() => getComputedStyle(document.querySelector('.first')).stroke);
  assert.equal(stroke, 'rgb(11, 90, 140)', 'it has its own colours');
  await alone.close();
  assertClean(page);
  await closePage(page);
});

test('copies that differ are found side by side, and a value selects its write', async () => {
  const page = await open('raft', 1_400);
  await openTool(page, 'inside');
  const cell = (key, node) => page.locator(`.data tr[data-key="${key}"] td[data-at="${node}"]`);
  await page.locator('.data tr[data-key]').first().waitFor();
  assert.equal(await page.locator('.data thead [data-replica]').count(), 3);
  // n2 has been cut off for a while.
  const states = await page.locator('.data td[data-at="n2"]').evaluateAll((cells) => cells.map((cell) => cell.dataset.state));
  assert.ok(states.some((state) => state === 'older' || state === 'missing'), states.join());
  assert.match(await page.locator('.data td[data-state="older"], .data td[data-state="missing"]').first().innerText(), /older|missing/);
  const differing = Number(await page.locator('[data-differing]').getAttribute('data-differing'));
  await control(page, 'data-differing').click();
  await page.waitForFunction((rows) => document.querySelectorAll('.data tr[data-key]').length === rows, differing);
  const chip = cell(await page.locator('.data tr[data-key]').first().getAttribute('data-key'), 'n1').locator('.chip').first();
  await chip.press('Enter');
  assert.match(await page.locator('.told').first().textContent(), /^c\d asked n\d/);
  // The logs show their newest entries, until another page is chosen.
  const first = page.locator('.node-rows thead .entries li', { hasText: /^1$/ });
  const from = page.locator('.log-pages [data-control="data-from"]');
  await from.fill('1');
  await from.press('Enter');
  await first.waitFor();
  await control(page, 'data-follow').click();
  await first.waitFor({ state: 'detached' });
  // A node that is down shows what its disk holds.
  await goTo(page, 1_700);
  await page.locator('.data [data-replica="n3"]', { hasText: 'state on disk' }).waitFor();
  assertClean(page);
  await closePage(page);
});

test('the panel’s charts are read and select, and the panel is no taller for it', async () => {
  const page = await open('primary-backup', 400);
  await openTool(page, 'metrics');
  const chart = page.locator('.chart[data-chart="chart-latency"]');
  const svg = chart.locator('> svg');
  const box = await svg.boundingBox();
  assert.ok(box.y + box.height < 720, `the chart ends at ${box.y + box.height}`);
  const before = await chart.boundingBox();
  const at = await dot(svg, '.dots.read');
  await page.mouse.move(at.x, at.y);
  await page.waitForFunction(() => document.querySelector('[data-chart="chart-latency"] figcaption').dataset.reading);
  assert.match(await chart.locator('figcaption').innerText(), /^c\d: read [\d.]+ ms/);
  assert.deepEqual(await chart.boundingBox(), before, 'reading moves nothing');
  await page.mouse.click(at.x, at.y);
  await page.waitForFunction(() => document.querySelector('[data-chart="chart-latency"] > svg .lit')?.getAttribute('d'));
  // With the keyboard alone, in every chart of the panel.
  for (const name of ['chart-latency', 'time-to-visible']) {
    const one = page.locator(`#panel [data-chart="${name}"] > svg`);
    await one.focus();
    await page.keyboard.press('ArrowRight');
    await page.waitForFunction((name) => document.querySelector(`#panel [data-chart="${name}"] > svg`).getAttribute('aria-valuetext') !== 'nothing selected', name);
    assert.match(await one.getAttribute('aria-valuetext'), /\d/, name);
  }
  for (const table of ['chart-latency-numbers', 'time-to-visible-numbers']) {
    await control(page, table).locator('summary').click();
    await control(page, table).locator('tbody tr').first().waitFor();
  }
  assert.deepEqual(await overlappingTexts(page, '#panel'), []);
  assertClean(page);
  await closePage(page);
});

// lab/look.test.mjs runs axe on these panels.
test('nothing overlaps in any chart or in the data, and a finger reads a chart', async () => {
  for (const options of sample('devices', [{}, { viewport: { width: 360, height: 740 }, touch: true }], ({ touch }) => touch)) {
    const page = await open('raft', 1_800, options);
    await openTool(page, 'metrics');
    for (const chart of CHARTS) {
      await showChart(page, chart);
      assert.deepEqual(await overlappingTexts(page, '.series'), [], chart);
    }
    if (options.touch) {
      await showChart(page, 'latency');
      await page.locator('.series .chart > svg').tap();
      await page.waitForFunction(() => document.querySelector('.series figcaption').dataset.reading);
    }
    await openTool(page, 'inside');
    await page.locator('.data tbody tr').first().scrollIntoViewIfNeeded();
    assert.deepEqual(await overlappingTexts(page, '.data'), []);
    const sideways = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.ok(sideways <= 0, `the page scrolls sideways by ${sideways}`);
    assertClean(page);
    await closePage(page);
  }
});
