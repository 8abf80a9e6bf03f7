// What a crawler finds in the site's HTML. No browser runs here.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { crawl } from '../support/crawl.mjs';
import { dist } from '../support/harness.mjs';
import { journey, test } from '../support/tiers.mjs';

function contentFiles(folder, recursive = false) {
  const root = new URL(`../../../static/${folder}/`, import.meta.url);
  return readdirSync(root, { recursive }).filter((file) => file.endsWith('.toml')).map((file) => readFileSync(new URL(file, root), 'utf8'));
}

const countIn = (folder, pattern) => contentFiles(folder, true).flatMap((text) => text.match(pattern) ?? []).length;

journey('a crawl finds every topic, with no broken link and no repeated title', () => {
  // Only the deployed site has the single file.
  const { pages, broken } = crawl(dist, ['netsplit.html']);
  assert.deepEqual(broken, []);
  for (const [path, page] of pages) {
    assert.deepEqual([page.querySelectorAll('h1').length, page.querySelector('.site-header nav').text], [1, 'ChaptersPracticeLabExamplesGlossaryTeach'], path);
    const words = page.querySelector('main').structuredText.split(/\s+/).length;
    assert.ok(words >= 20, `${path} has only ${words} words`);
  }
  const titles = [...pages.values()].map((page) => page.querySelector('title').text);
  assert.deepEqual(titles.filter((title, index) => titles.indexOf(title) !== index), []);

  const count = (pattern) => [...pages.keys()].filter((path) => pattern.test(path)).length;
  assert.equal(count(/^glossary\/.+/), countIn('terms', /^\[\[terms\]\]/gm));
  assert.equal(count(/^algorithms\/.+/), contentFiles('algorithms').length);
  assert.equal(count(/^challenges\/.+/), contentFiles('challenges').length);
  assert.equal(count(/^teach\/.+/), contentFiles('course').length);
  const manual = ['use', 'reference'].flatMap((folder) => readdirSync(new URL(`../../../docs/${folder}/`, import.meta.url)));
  assert.equal(count(/^manual\/.+/), manual.filter((file) => /^[a-z].*\.md$/.test(file)).length);
  assert.equal(count(/^book\/\d+\/$/), countIn('chapters', /^topics = /gm));
  assert.ok(count(/^book\/\d+\/.+/) >= countIn('chapters', /\bterm = /g));
});

test('the crawl reports each kind of broken link', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-'));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'index.html'), '<a href="next.html#top"></a><a href="https://example.org/"></a><a href="#/route"></a>');
  writeFileSync(join(folder, 'next.html'), `<a id="top" href="./#end"></a><noscript><a href="gone/"></a></noscript>
    <a href="/next.html"></a><img src="gone.svg"><script src="https://example.org/a.js"></script>`);
  assert.deepEqual(crawl(folder).broken, [
    'next.html: ./#end names no element of that page',
    'next.html: gone/ doesn’t exist',
    'next.html: /next.html leaves the site’s folder',
    'next.html: gone.svg doesn’t exist',
    'next.html: https://example.org/a.js is loaded from another site',
  ]);
});
