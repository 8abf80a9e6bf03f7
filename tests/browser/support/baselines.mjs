// Pixel baselines, for drawings that no assertion can describe. A test takes a picture of a drawing that stands still and compares it
// with the one that is kept; UPDATE=1 keeps the new one. How edges are smoothed differs a little between machines, so a small
// fraction of pixels may differ.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import pixelmatch from 'pixelmatch';
import { PNG } from 'pngjs';
import { screenshot } from './harness.mjs';
import { settled } from './lab.mjs';

const kept = fileURLToPath(new URL('../baselines/', import.meta.url));
/** The share of pixels that may differ. */
const TOLERANCE = 0.001;
/** Prose takes no room and labels are invisible, so that rewording a text changes no picture. */
const WITHOUT_WORDS = 'p, figcaption, .st-words { display: none !important } text, label, summary, select, button { visibility: hidden !important }';

/**
 * @param {import('playwright-core').Locator} drawing
 * @param {string} name
 */
async function pictureOf(drawing, name) {
  const page = drawing.page();
  // A constructed style sheet, because the page's policy forbids inline ones.
  await page.evaluate((rules) => {
    document.adoptedStyleSheets = [new CSSStyleSheet()];
    document.adoptedStyleSheets[0].replaceSync(rules);
  }, WITHOUT_WORDS);
  // In the middle, clear of the bars that stay in view on a phone.
  await drawing.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  await settled(page);
  const path = await screenshot(drawing, name, { animations: 'disabled', caret: 'hide' });
  await page.evaluate(() => { document.adoptedStyleSheets = []; });
  await settled(page);
  return path;
}

/**
 * Fails if a drawing in the lab does not look as it did; the difference is in tests/browser/out/NAME.difference.png then.
 * @param {import('playwright-core').Locator} drawing
 * @param {string} name
 */
export async function assertLooksAsBefore(drawing, name) {
  const path = await pictureOf(drawing, name);
  const baseline = `${kept}${name}.png`;
  if (process.env.UPDATE || !existsSync(baseline)) {
    assert.ok(process.env.UPDATE, `there is no baseline ${name}: look at ${path}, then keep it with UPDATE=1`);
    mkdirSync(dirname(baseline), { recursive: true });
    writeFileSync(baseline, readFileSync(path));
    return;
  }
  const [now, before] = [path, baseline].map((file) => PNG.sync.read(readFileSync(file)));
  assert.deepEqual([now.width, now.height], [before.width, before.height], `${name} has another size`);
  const difference = new PNG({ width: now.width, height: now.height });
  const options = { threshold: 0.2 };
  const pixels = pixelmatch(now.data, before.data, difference.data, now.width, now.height, options);
  const share = pixels / (now.width * now.height);
  if (share > TOLERANCE) writeFileSync(path.replace('.png', '.difference.png'), PNG.sync.write(difference));
  assert.ok(share <= TOLERANCE, `${name} differs in ${(share * 100).toFixed(2)} % of its pixels; compare ${path} with ${baseline}`);
}
