// What search engines and link previews get from a site that was built with its public address, as `make test-release` does.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { deployed, pages, readPage } from '../support/deployed.mjs';

assert.ok(process.env.SITE_URL, 'expected SITE_URL, as it was for the build; `make test-release` sets it');
const address = process.env.SITE_URL.replace(/\/*$/, '/');
const read = (/** @type {string} */ file) => readFileSync(join(deployed, file));

/**
 * @param {string} path of a page
 * @param {string} marker an attribute that only the wanted tag has
 */
const addressIn = (path, marker) => new RegExp(`<(?=[^>]* ${marker})[^>]* (?:href|content)="(.*?)"`).exec(readPage(path))?.[1];

test('every page names its public address, and the sitemap lists exactly these', () => {
  const expected = pages().map((path) => address + path);
  assert.ok(expected.includes(`${address}book/1/cap-theorem/`));
  for (const marker of ['rel="canonical"', 'property="og:url"']) assert.deepEqual(pages().map((path) => addressIn(path, marker)), expected);
  assert.deepEqual([...String(read('sitemap.xml')).matchAll(/<loc>(.*?)<\/loc>/g)].map(([, url]) => url).sort(), expected);
  assert.ok(String(read('robots.txt')).includes(`Sitemap: ${address}sitemap.xml`));
});

test('every page has a preview image of its own, of the size that it declares', () => {
  const images = pages().map((path) => {
    const url = addressIn(path, 'property="og:image"');
    assert.ok(url.startsWith(address) && existsSync(join(deployed, url.slice(address.length))), url);
    const image = read(url.slice(address.length));
    const declared = ['width', 'height'].map((side) => Number(addressIn(path, `property="og:image:${side}"`)));
    assert.deepEqual([image.toString('latin1', 1, 4), image.readUInt32BE(16), image.readUInt32BE(20)], ['PNG', ...declared], url);
    return image.toString('base64');
  });
  assert.equal(new Set(images).size, images.length);
});

test('the list of images to draw is not shipped', () => {
  assert.deepEqual(readdirSync(deployed, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('previews.json')), []);
});
