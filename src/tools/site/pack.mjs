// Packs a built site for a static host: its files under content-based addresses, service-worker.js, and netsplit.html.
//   node pack.mjs FROM TO       the last step of `make build`; it replaces the site in TO
// The single file's links lead to the address in the environment variable SITE_URL.

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';

import { moduleOf } from './pages.mjs';
import { withoutRepeats } from './repeats.mjs';

/** @typedef {Map<string, Buffer>} Site the content of each path */

/** People link to the pages, and a browser knows an installed app by its manifest, so these keep their addresses. */
const FIXED = /\.(html|webmanifest)$/;
/** Only search engines and link previews read these. They keep their addresses too, and neither offline copy includes them. */
const FOR_CRAWLERS = /^(sitemap\.xml|robots\.txt)$|(^|\/)preview\.png$/;
/** The lab shows these while it downloads, so neither offline copy needs them. */
const WHILE_LOADING = /(^|\/)stills\/first\//;
/** Hidden files and a host's own settings, such as .git, _headers and CNAME. They aren't part of the site. */
const OF_THE_HOST = /^CNAME$|(^|\/)[._]/;
/** Hosts serve it at any depth and with an error status, so it names no other file and a browser can't save it. */
const NOT_FOUND = '404.html';
/** The other pages' first pictures are small, and shouldn't compete with a module. */
const REQUESTED_FIRST = 'netsplit-lab-page_bg.wasm';
/** The digits of base 85. None of them needs an escape in JSON, or can end a <script>. */
const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?_~|()[]{}@%$#';

/** @param {Buffer | string} content */
const digest = (content) => `sha256-${createHash('sha256').update(content).digest('base64')}`;

/** @param {[string, Buffer][]} files */
const versionOf = (files) =>
  createHash('sha256').update(String(files.map(([path, content]) => [path, digest(content)]))).digest('hex').slice(0, 12);

/**
 * @param {string} folder
 * @returns {Site}
 */
function read(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path !== NOT_FOUND && !OF_THE_HOST.test(path) && statSync(join(folder, path)).isFile())
    .sort();
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path))]));
}

/**
 * The attribute that gives a page's progress bar the sizes of its modules (static/scripts/downloads.js).
 * @param {Site} site
 * @param {string} page
 */
function sizesAttribute(site, page) {
  const script = moduleOf(page);
  if (!script) return '';
  const later = String(site.get(script)).match(/[\w-]+\.wasm/g) ?? [];
  const modules = [...new Set([script.replace(/\.js$/, '_bg.wasm'), ...later, 'engine/quickjs.wasm'])].filter((file) => site.has(file));
  return ` data-sizes="${modules.map((file) => `${posix.basename(file)}=${site.get(file).length}`).join('&amp;')}"`;
}

/**
 * Moves everything but the pages into one folder that is named after its content. Nothing stays at a plain address, so no file can
 * be cached under one by mistake. The files keep their places relative to each other, and programs read the folder from `data-files`.
 * @param {Site} site
 * @returns {Site}
 */
function versioned(site) {
  const moves = (/** @type {string} */ path) => site.has(path) && !FIXED.test(path);
  const folder = `files/${versionOf([...site].filter(([path]) => moves(path)))}/`;
  const [reload, firstRequest] = ['reload', 'first-request'].map((name) => String(site.get(`static/${name}.js`)).trim());
  return new Map([...site].map(([path, content]) => {
    if (moves(path)) return [folder + path, content];
    const newFolder = '../'.repeat(path.split('/').length - 1) + folder;
    /** @type {(whole: string, start: string, address: string) => string} */
    const relink = (whole, start, address) => {
      const file = posix.join(posix.dirname(path), address);
      return moves(file) ? start + newFolder + file : whole;
    };
    if (!path.endsWith('.html')) return [path, Buffer.from(String(content).replace(/("src": ")([^"]*)/g, relink))];
    // Only within tags, because a page's text may quote HTML.
    const page = String(content)
      .replace(/<[a-z][^>]*>/g, (tag) => tag.replace(/( href="| src=")([^"?#]*)/g, relink))
      .replace(/<link [^>]*type="application\/wasm"/, (tag) => tag + sizesAttribute(site, String(content)))
      .replace(/<html[^>]*>/, (tag) => tag.replace(/ data-files="[^"]*"/, '').replace('<html', `<html data-files="${newFolder}"`));
    const reloading = withScript(path, page, reload);
    const module = newFolder + REQUESTED_FIRST;
    return [path, Buffer.from(page.includes(`href="${module}"`) ? withScript(path, reloading, firstRequest, ` data-module="${module}"`) : reloading)];
  }));
}

/**
 * The page with an inline script that runs before any file is requested, and that the page's policy allows by its digest.
 * @param {string} path
 * @param {string} page
 * @param {string} script
 * @param {string} attributes
 */
function withScript(path, page, script, attributes = '') {
  const [tag, start, policy] = /(<meta http-equiv="Content-Security-Policy" content=")(.*?)">/.exec(page) ?? [];
  if (!tag) throw new Error(`${path}: expected a <meta> tag with a Content-Security-Policy`);
  const rules = policy.includes('script-src') ? policy : `${policy}; script-src 'self'`;
  return page.replace(tag, () => `${start}${rules.replace('script-src', `script-src '${digest(script)}'`)}">\n  <script${attributes}>${script}</script>`);
}

/**
 * @param {Site} site as it is deployed
 * @param {Buffer} keeper
 */
function serviceWorker(site, keeper) {
  // The digests keep a half-uploaded site from being saved. Pages have none, because some hosts write into them.
  const digests = Object.fromEntries([...site].map(([path, content]) => [path, path.endsWith('.html') ? '' : digest(content)]));
  return `${keeper}\nkeepSite(self, '${versionOf([...site])}', ${JSON.stringify(digests)});\n`;
}

/**
 * Five characters for four bytes, which is 6% shorter than base64. single.js decodes it.
 * @param {Buffer} bytes
 */
function base85(bytes) {
  const padded = Buffer.concat([bytes], Math.ceil(bytes.length / 4) * 4);
  const text = Buffer.alloc(padded.length / 4 * 5);
  for (let word = 0; word < padded.length / 4; word++) {
    let value = padded.readUInt32BE(word * 4);
    for (let digit = 4; digit >= 0; digit--, value = Math.floor(value / 85)) text[word * 5 + digit] = DIGITS.charCodeAt(value % 85);
  }
  return String(text);
}

/** @param {Site} site with plain addresses, because nothing in the single file is cached */
function singleFile(site) {
  const script = site.get('static/single.js');
  const lengths = [...site].map(([path, content]) => [path, content.length]);
  const { stepsAt, content } = withoutRepeats(Buffer.concat([...site.values()]));
  const packed = gzipSync(content, { level: 9 });
  const publicSite = process.env.SITE_URL ? new URL(process.env.SITE_URL.replace(/\/*$/, '/')).href : undefined;
  return `<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta http-equiv="Content-Security-Policy" content="default-src blob:; script-src '${digest(script)}' blob: 'wasm-unsafe-eval'; img-src data: blob:; frame-src 'self' file:; object-src 'none'; base-uri 'none'; form-action 'none'">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>Netsplit</title>
  <link rel="icon" href="data:,">
  <script>${script}</script>
</head>
<body>
  <p role="status">Opening Netsplit…</p>
  <noscript>Please open this file in a browser, with JavaScript switched on.</noscript>
  <script id="files" type="application/json">${JSON.stringify({ publicSite, lengths, stepsAt, digits: DIGITS, size: packed.length, packed: base85(packed) })}</script>
</body>
</html>
`;
}

const [from, to] = process.argv.slice(2);
if (!to) throw new Error('expected two folders: FROM TO');
const all = [...read(from)];
const built = new Map(all.filter(([path]) => !FOR_CRAWLERS.test(path)));
const deployed = versioned(built);
const forOffline = (/** @type {Site} */ site) => new Map([...site].filter(([path]) => !WHILE_LOADING.test(path)));
const files = new Map([
  ...deployed,
  ...all.filter(([path]) => FOR_CRAWLERS.test(path)),
  [NOT_FOUND, readFileSync(join(from, NOT_FOUND))],
  ['service-worker.js', Buffer.from(serviceWorker(forOffline(deployed), built.get('static/keeper.js')))],
  ['netsplit.html', Buffer.from(singleFile(forOffline(built)))],
]);

mkdirSync(to, { recursive: true });
for (const name of readdirSync(to)) if (!OF_THE_HOST.test(name)) rmSync(join(to, name), { recursive: true });
for (const [path, content] of files) {
  mkdirSync(dirname(join(to, path)), { recursive: true });
  writeFileSync(join(to, path), content);
}
