// Every kind of SVG file looks the same in a program that isn't a browser.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

import { assertClean, closePage, dist, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { control, goTo, openLab, openTool, playUntil } from '../support/lab.mjs';
import { assertDrawnAlike, countPixels, drawWithChromium } from '../support/renderers.mjs';
import { sample, test } from '../support/tiers.mjs';

const site = useSite();

/** The fraction of pixels that may differ. The renderers place letters slightly differently, which changes up to 0.5%. */
const TOLERANCE = 0.006;

// It has each kind of mark: cuts in both directions, a crash, stale reads and failed requests.
const SCENARIO = `
title = "Cuts <&> crashes"
seed = 3
protocol = { name = "primary-backup", acks = 0, reads = "any" }
nodes = [{ name = "n1" }, { name = "n2", x_km = 3000 }, { name = "n3", y_km = 2000 }, { name = "n4", x_km = 3000, y_km = 2000 }]
clients = [
  { name = "Ada", x_km = -1200, pace = { kind = "closed", think_ms = 20 } },
  { name = "Bo", x_km = 4200, y_km = 600, pace = { kind = "closed", think_ms = 30 } },
]
script = [
  { at_ms = 300, action = "cut-one-way", from = "n1", to = "n2" },
  { at_ms = 400, action = "cut-one-way", from = "n4", to = "n1" },
  { at_ms = 1000, action = "crash", node = "n3" },
]
`;

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, name).click()]);
  return readFileSync(await download.path(), 'utf8');
}

async function openPictures(page) {
  for (const name of ['share', 'share-files']) await control(page, name).click();
}

/** Checks a saved picture, in which each of `colours` must cover some pixels. */
async function assertPortable(blank, name, svg, colours) {
  const image = await assertDrawnAlike(blank, name, svg, TOLERANCE);
  assert.deepEqual(colours.filter((rgb) => countPixels(image, rgb) < 20).map((rgb) => rgb.toString(16)), [], `colours that ${name} lacks`);
  // resvg supports some of these, but many programs don't.
  assert.doesNotMatch(svg, /<style|style=|var\(|currentColor|paint-order|vector-effect|auto-start-reverse/, name);
}

const coverFiles = () => readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) => /covers\/.*\.svg$/.test(file));
const cover = (name) => readFileSync(join(dist, coverFiles().find((file) => file.endsWith(`/${name}.svg`))), 'utf8');

test('the map, the diagram, a chart, the handout and the covers look the same outside a browser, in either theme', async () => {
  const page = await openLab(site.browser, site.url, SCENARIO, { colorScheme: 'dark' });
  const blank = await site.browser.newPage();
  await goTo(page, 1500);
  await openPictures(page);
  const [map, diagram] = [await saved(page, 'save-stage-svg'), await saved(page, 'save-spacetime-svg')];
  await assertPortable(blank, 'map', map, [0xfcfbf8, 0xc22f17, 0xcfe5da, 0x0b64a0]);
  assert.match(map, /xml:space="preserve"><tspan[^>]*>read <tspan[^>]*>\d+/, 'other programs would join the word and the latency');
  await assertPortable(blank, 'diagram', diagram, [0xffffff, 0x3b3833, 0xfffefb]);

  const handout = await saved(page, 'handout');
  const [handoutMap, handoutDiagram] = [...handout.matchAll(/data:image\/svg\+xml,([^"]*)/g)].map(([, svg]) => decodeURIComponent(svg));
  await assertPortable(blank, 'handout-map', handoutMap, [0xfcfbf8, 0xc22f17]);
  await assertPortable(blank, 'handout-diagram', handoutDiagram, [0xffffff, 0x3b3833]);
  // The QR code is a part of the handout's HTML, which supplies its namespace and size.
  const code = /<svg .*<\/svg>/.exec(handout)[0].replace('<svg', '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="400"');
  await assertPortable(blank, 'qr-code', code, [0xffffff, 0x000000]);

  await page.emulateMedia({ colorScheme: 'light' });
  assert.ok(map === (await saved(page, 'save-stage-svg')) && diagram === (await saved(page, 'save-spacetime-svg')), 'the theme changed a picture');
  await control(page, 'share-close').click();
  await openTool(page, 'metrics');
  await assertPortable(blank, 'chart', await saved(page, 'chart-latency-svg'), [0xfcfbf8, 0xf9eed5, 0x1d1c1a]);
  assertClean(page);
  await closePage(page);

  // Chromium applies a cover's style sheet and resvg its attributes, so this also tests that the two agree.
  for (const [name, lightGround, darkGround] of [['doors', 0xdfe8ec, 0x1f2c36], ['raft-log', 0xf3efe6, 0x212429]]) {
    await blank.emulateMedia({ colorScheme: 'light' });
    const image = await assertDrawnAlike(blank, name, cover(name), TOLERANCE);
    assert.ok(countPixels(image, lightGround) > 1000, name);
    await blank.emulateMedia({ colorScheme: 'dark' });
    assert.ok(countPixels(await drawWithChromium(blank, cover(name), image), darkGround) > 1000, `${name} in the dark theme`);
  }
  await blank.close();
});

test('so do the other charts, a map with sites, a hash ring, and a comparison', async () => {
  const blank = await site.browser.newPage();
  const page = await openLab(site.browser, site.url, SCENARIO);
  await goTo(page, 1500);
  await openTool(page, 'metrics');
  for (const chart of sample('charts', await control(page, 'series-chart').locator('option').evaluateAll((options) => options.map(({ value }) => value)), (chart) => chart === 'throughput')) {
    await control(page, 'series-chart').selectOption(chart);
    await assertPortable(blank, `chart-${chart}`, await saved(page, `chart-${chart}-svg`), [0xfcfbf8]);
  }
  await openTool(page, 'compare');
  await page.waitForSelector('.compare-bar');
  await openPictures(page);
  await assertPortable(blank, 'comparison', await saved(page, 'save-stage-svg'), [0xfcfbf8, 0xc22f17]);
  await closePage(page);

  for (const example of sample('examples', ['five-on-three-continents', 'fifth-node-ring'], (example) => example === 'fifth-node-ring')) {
    const page = await openPage(site.browser, `${site.url}#/example/${example}`);
    await waitForApp(page);
    await playUntil(page, 4000);
    await openPictures(page);
    await assertPortable(blank, example, await saved(page, 'save-stage-svg'), [0xfcfbf8, 0xcfe5da]);
    await assertPortable(blank, `${example}-diagram`, await saved(page, 'save-spacetime-svg'), [0xffffff, 0x3b3833]);
    await closePage(page);
  }
  await blank.close();
});

test('so does every cover', async () => {
  const blank = await site.browser.newPage();
  const files = coverFiles();
  assert.ok(files.length > 50, `only ${files.length} covers were found`);
  for (const file of sample('covers', files, (_, index) => index % 25 === 0)) {
    const svg = readFileSync(join(dist, file), 'utf8');
    await assertDrawnAlike(blank, `cover-${basename(file, '.svg')}`, svg, TOLERANCE);
    assert.equal(/="#(\w{4}|\w{8})"/.exec(svg)?.[1], undefined, `${file} has a colour with alpha, which Inkscape draws in black: use fill-opacity`);
  }
  await blank.close();
});
