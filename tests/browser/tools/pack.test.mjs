// The last step of `make build`, on a site of a few words.

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';

import { pack } from '../support/deployed.mjs';

const SITE = {
  'index.html': `<html><meta http-equiv="Content-Security-Policy" content="default-src 'self'"><link href="new.kind"><a href="index.html">`,
  '404.html': 'not found',
  'netsplit.webmanifest': '{ "start_url": "index.html", "icons": [{ "src": "icon.png" }] }',
  'icon.png': 'an icon',
  'new.kind': 'a kind of file that the build has never heard of',
  'source/deep/raft.rs': 'fn vote() {}',
  'static/keeper.js': '',
  'static/reload.js': '',
  'static/single.js': '',
};

const scratch = mkdtempSync(join(tmpdir(), 'netsplit-'));
after(() => rmSync(scratch, { recursive: true }));

/**
 * Writes files into a new folder, and returns its path.
 * @param {Record<string, string>} files
 */
function folderOf(files) {
  const folder = mkdtempSync(join(scratch, 'site-'));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** @param {Record<string, string>} site */
function packed(site, to = folderOf({})) {
  pack(folderOf(site), to);
  const [version, ...others] = readdirSync(join(to, 'files'));
  assert.deepEqual(others, []);
  return { files: `files/${version}/`, top: readdirSync(to).sort(), read: (/** @type {string} */ path) => readFileSync(join(to, path), 'utf8') };
}

test('only the pages, the manifest and the service worker keep their addresses', () => {
  const { files, top, read } = packed(SITE);
  assert.deepEqual(top, ['404.html', 'files', 'index.html', 'netsplit.html', 'netsplit.webmanifest', 'service-worker.js']);
  assert.equal(read(`${files}source/deep/raft.rs`), SITE['source/deep/raft.rs']);
  assert.match(read('index.html'), new RegExp(`<html data-files="${files}">[^]*<link href="${files}new.kind"><a href="index.html">`));
  assert.deepEqual(JSON.parse(read('netsplit.webmanifest')), { start_url: 'index.html', icons: [{ src: `${files}icon.png` }] });
});

test('a page in a folder keeps its address, and finds the moved files from there', () => {
  const page = (/** @type {string} */ files) => `<img src="${files}icon.png#part"><a href="../../">&lt;img src="../../icon.png"&gt;</a><a href="icon.png">`;
  const start = `<html data-root="../../" data-files="../../"><meta http-equiv="Content-Security-Policy" content="default-src 'self'">`;
  const { files, read } = packed({ ...SITE, 'book/1/index.html': start + page('../../') });
  assert.ok(read('book/1/index.html').startsWith(`<html data-files="../../${files}" data-root="../../">`));
  assert.ok(read('book/1/index.html').endsWith(page(`../../${files}`)));
});

test('the files for crawlers keep their addresses, and are in neither offline copy', () => {
  const crawled = { 'sitemap.xml': 'a', 'robots.txt': 'b', 'preview.png': 'c', 'book/1/preview.png': 'd' };
  const [plain, { read }] = [packed(SITE), packed({ ...SITE, ...crawled })];
  for (const [path, content] of Object.entries(crawled)) assert.equal(read(path), content);
  for (const copy of ['service-worker.js', 'netsplit.html']) assert.equal(read(copy), plain.read(copy));
});

test('the address changes with the content or the name of any file, and with nothing else', () => {
  const { 'new.kind': content, ...others } = SITE;
  const changed = [{ ...SITE, 'source/deep/raft.rs': 'fn veto() {}' }, { ...others, 'newer.kind': content }];
  const [first, again, ...rest] = [SITE, SITE, ...changed].map((site) => packed(site).files);
  assert.equal(again, first);
  assert.equal(new Set([first, ...rest]).size, 3);
});

test('nothing of an earlier build is shipped, but the settings of the host stay', () => {
  const earlier = folderOf({ 'debug_bg.wasm': '', 'files/0123/old.js': '', 'gone.html': '', CNAME: '', _headers: '', '.git/HEAD': '' });
  assert.deepEqual(packed(SITE, earlier).top, ['.git', 'CNAME', '_headers', ...packed(SITE).top].sort());
});

test('a page without a policy is refused by its name', () => {
  assert.throws(() => packed({ ...SITE, 'bare.html': '<html>' }), /bare\.html: expected a <meta> tag/);
});

test('a page lists the sizes of its own module and of those that its script names', () => {
  const links = '<link rel="modulepreload" href="a.js"><link href="a_bg.wasm" type="application/wasm">';
  const modules = { 'a.js': 'load("later.wasm")', 'a_bg.wasm': '123', 'later.wasm': '12345', 'other.wasm': '1' };
  const { read } = packed({ ...SITE, ...modules, 'index.html': SITE['index.html'] + links });
  assert.match(read('index.html'), / data-sizes="a_bg.wasm=3&amp;later.wasm=5">$/);
});
