// Draws an SVG file with resvg, which isn't a browser, and with Chromium. Both get the same font, so nothing depends on the machine's.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import { Resvg, initWasm } from '@resvg/resvg-wasm';
import pixelmatch from 'pixelmatch';
import { PNG } from 'pngjs';

const OUT = new URL('../out/', import.meta.url);
const readFromPackage = (path) => readFileSync(createRequire(import.meta.url).resolve(path));
// Not the site's copies of this font, because they have no family name, and resvg would draw no text.
const FONTS = [400, 600].map((weight) => ({
  weight,
  bytes: readFromPackage(`@fontsource/source-serif-4/files/source-serif-4-latin-${weight}-normal.woff2`),
}));
const FONT_FACES = FONTS.map(({ weight, bytes }) => `@font-face{font-family:Site;font-weight:${weight};src:url(data:font/woff2;base64,${bytes.toString('base64')})}`);

await initWasm(readFromPackage('@resvg/resvg-wasm/index_bg.wasm'));

/**
 * @param {string} svg
 * @returns {PNG}
 */
export function drawWithResvg(svg) {
  const renderer = new Resvg(svg, { background: '#fff', font: { fontBuffers: FONTS.map(({ bytes }) => bytes) } });
  const image = renderer.render();
  const png = Object.assign(new PNG({ width: image.width, height: image.height }), { data: Buffer.from(image.pixels) });
  image.free();
  renderer.free();
  return png;
}

/**
 * Shows the file as an image, as a page or a slide does.
 * @param {import('playwright-core').Page} page a blank page, because the site's policy forbids inline styles
 * @param {string} svg
 * @param {{ width: number, height: number }} size
 * @returns {Promise<PNG>}
 */
export async function drawWithChromium(page, svg, { width, height }) {
  // Without `geometricPrecision`, a full Chromium fits letters to the pixel grid, unlike its headless shell and resvg.
  const style = `<style>${FONT_FACES.join('')}text{font-family:Site!important;text-rendering:geometricPrecision}</style>`;
  const withFonts = svg.replace(/<\/svg>\s*$/, `${style}</svg>`);
  await page.setViewportSize({ width, height });
  await page.setContent(`<body style="margin:0;background:#fff"><img width="${width}" height="${height}" src="data:image/svg+xml;base64,${Buffer.from(withFonts).toString('base64')}">`);
  return PNG.sync.read(await page.screenshot());
}

/**
 * The number of pixels that have exactly this colour.
 * @param {PNG} image
 * @param {number} rgb such as 0x0072b2
 */
export function countPixels({ data }, rgb) {
  let count = 0;
  for (let at = 0; at < data.length; at += 4) count += Number(data.readUIntBE(at, 3) === rgb);
  return count;
}

/**
 * Fails if the two renderers differ in more than a fraction of the pixels. Returns resvg's image.
 * @param {import('playwright-core').Page} page a blank page
 * @param {string} name
 * @param {string} svg
 * @param {number} tolerance
 */
export async function assertDrawnAlike(page, name, svg, tolerance) {
  const resvg = drawWithResvg(svg);
  const chromium = await drawWithChromium(page, svg, resvg);
  const fraction = pixelmatch(resvg.data, chromium.data, undefined, resvg.width, resvg.height, { threshold: 0.15 }) / (resvg.width * resvg.height);
  if (fraction > tolerance) {
    mkdirSync(OUT, { recursive: true });
    for (const [renderer, image] of Object.entries({ resvg, chromium })) writeFileSync(new URL(`${name}-${renderer}.png`, OUT), PNG.sync.write(image));
    assert.fail(`resvg and Chromium differ in ${(100 * fraction).toFixed(2)}% of ${name}: see tests/browser/out/${name}-*.png`);
  }
  return resvg;
}
