// How much a first visit to each kind of page may download, and how that is measured. The release test and `make size` share it.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';

import { fileOf } from '../../../src/tools/site/pages.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';
import { READY, deployed, pages, readPage } from './deployed.mjs';

/** @typedef {{ name: string, limit: number, paths: () => string[], ready: string, ignores?: RegExp }} Budget `limit` is in bytes, with brotli */
/** @typedef {{ bytes: number, brotli: number, gzip: number }} Size */

/** @type {(pattern: RegExp, content?: string) => string[]} */
const matching = (pattern, content = '') => pages().filter((path) => pattern.test(path) && readPage(path).includes(content));
const longest = (/** @type {string[]} */ paths) => paths.toSorted((a, b) => readPage(b).length - readPage(a).length).slice(0, 1);
/** All scenes load the same program, which is nearly all of their weight. So the longest page of each chapter is enough. */
const longestScenes = () => matching(/^book\/[^/]+\/$/).flatMap((chapter) => longest(matching(new RegExp(`^${chapter}.+`), ' data-scene=')));

/**
 * The heaviest of some pages that share all files but their pictures.
 * @param {RegExp} pattern of the pages' paths
 */
function heaviest(pattern) {
  const ownFiles = (/** @type {string} */ path) => [fileOf(path), ...new Set(readPage(path).match(/files\/\w+\/(stills|manual)\/[^"]+/g))];
  const bytes = (/** @type {string} */ path) => ownFiles(path).reduce((sum, file) => sum + gzipSync(readFileSync(join(deployed, file))).length, 0);
  return [matching(pattern).reduce((most, path) => (bytes(path) > bytes(most) ? path : most))];
}

/** @type {Budget[]} */
export const BUDGETS = [
  { name: 'the start page', limit: 495_000, paths: () => [''], ready: READY.scene },
  { name: 'a scene', limit: 1_520_000, paths: longestScenes, ready: READY.scene },
  { name: 'the practice page', limit: 1_513_000, paths: () => ['practice/'], ready: READY.practice },
  { name: 'an exercise', limit: 1_960_000, paths: () => ['exercises/quorum-register/'], ready: READY.exercise },
  // The page is readable before its thumbnails arrive.
  { name: 'a chapter', limit: 108_000, paths: () => matching(/^book\/([^/]+\/(takeaways\/)?)?$/), ready: 'h1', ignores: /covers\// },
  { name: 'the challenges', limit: 108_000, paths: () => matching(/^challenges\//), ready: 'h1', ignores: /covers\// },
  { name: 'the list of exercises', limit: 108_000, paths: () => ['exercises/', 'exercises/node-api/'], ready: 'h1' },
  { name: 'the glossary', limit: 108_000, paths: () => ['glossary/', ...longest(matching(/^glossary\/.+/))], ready: 'h1' },
  { name: 'an example', limit: 150_000, paths: () => ['examples/', ...heaviest(/^examples\/.+/)], ready: 'h1' },
  { name: 'the manual', limit: 130_000, paths: () => ['manual/', ...heaviest(/^manual\/(?!the-lab\/|lab-reference\/).+/)], ready: 'h1' },
  { name: 'the manual’s pages with pictures', limit: 290_000, paths: () => ['manual/the-lab/', 'manual/lab-reference/'], ready: 'h1' },
  { name: 'the lab', limit: 1_120_000, paths: () => ['lab/'], ready: READY.lab },
];

/** A reader's way through the course: each stage, a leaderless protocol, practice and an exercise. */
export const TOUR = {
  limit: 2_463_000,
  pages: [
    ...['', 'book/1/nines/', 'book/1/batching/', 'book/4/paxos/', 'book/5/read-repair/'].map((path) => ({ path, ready: READY.scene })),
    { path: 'practice/', ready: READY.practice },
    { path: 'exercises/quorum-register/', ready: READY.exercise },
  ],
};

const bytesOf = (/** @type {string} */ file) => statSync(join(deployed, file)).size;
/** The service worker compresses the modules. */
const savedBytesOf = (/** @type {string} */ file) => (file.endsWith('.wasm') ? gzipSync(readFileSync(join(deployed, file))).length : bytesOf(file));
const isSaved = (/** @type {string} */ file) => statSync(join(deployed, file)).isFile() && !/^netsplit\.html$|(^|\/)preview\.png$|\/stills\/first\//.test(file);

/** The copies that work without a network, in bytes on the reader's disk. */
export const OFFLINE_BUDGETS = [
  { name: 'the single file', limit: 8_980_000, bytes: () => bytesOf('netsplit.html') },
  {
    name: 'the saved copy',
    limit: 24_600_000,
    bytes: () => readdirSync(deployed, { recursive: true, encoding: 'utf8' }).filter(isSaved).reduce((sum, file) => sum + savedBytesOf(file), 0),
  },
];

/** @type {Map<string, Size>} */
const sizes = new Map();

/**
 * Compresses at zlib's default levels, which for brotli is the highest. That takes seconds for a module, so each file is done once.
 * @param {string} file
 */
function sizeOf(file) {
  if (!sizes.has(file)) {
    const content = readFileSync(join(deployed, file));
    const [brotli, gzip] = [brotliCompressSync, gzipSync].map((compress) => (/\.(woff2|webp|png)$/.test(file) ? content : compress(content)).length);
    sizes.set(file, { bytes: content.length, brotli, gzip });
  }
  return sizes.get(file);
}

/** @type {<T extends Size>(all: T[]) => T[]} */
const heaviestFirst = (all) => all.toSorted((a, b) => b.brotli - a.brotli);

/** @param {string[]} paths of files */
function total(paths) {
  const files = heaviestFirst(paths.map((file) => ({ name: file.replace(/^files\/\w+\//, ''), ...sizeOf(file) })));
  const sum = (/** @type {keyof Size} */ kind) => files.reduce((all, file) => all + file[kind], 0);
  return { files, bytes: sum('bytes'), brotli: sum('brotli'), gzip: sum('gzip') };
}

/**
 * Takes the tour with one cache, and adds up the host's responses, so a file that is downloaded twice counts twice. Nothing is
 * clicked, so nothing is prefetched.
 * @param {import('playwright-core').Browser} browser
 */
export async function tour(browser) {
  /** @type {string[]} */
  const sent = [];
  const answers = (/** @type {{ url?: string }} */ request) => {
    sent.push(fileOf(request.url.slice(1)));
    return false;
  };
  const server = await serve(deployed, { maxAge: 600, answers });
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  try {
    for (const { path, ready } of TOUR.pages) {
      await page.goto(server.url + path);
      await page.waitForSelector(ready);
      await page.waitForLoadState('networkidle');
    }
  } finally {
    await page.close();
    await server.close();
  }
  return total(sent);
}

/**
 * Opens each page of a budget with an empty cache, and adds up everything that it requests until it works and the network is idle.
 * @param {import('playwright-core').Browser} browser
 * @param {Budget} budget
 */
export async function visits(browser, { name, paths, ready, ignores }) {
  const server = await serve(deployed);
  const found = [];
  try {
    for (const path of paths()) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
      /** @type {Set<string>} */
      const asked = new Set();
      page.on('request', (request) => request.url().startsWith(server.url) && asked.add(fileOf(new URL(request.url()).pathname.slice(1))));
      await page.goto(server.url + path);
      await page.waitForSelector(ready);
      await page.waitForLoadState('networkidle');
      await page.close();
      found.push({ path, ...total([...asked].filter((file) => !ignores?.test(file))) });
    }
  } finally {
    await server.close();
  }
  assert.ok(found.length > 0, `the site has no page that is ${name}`);
  return heaviestFirst(found);
}
