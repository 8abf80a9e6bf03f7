// Prints the licence notices of everything that the site or the command is built of. Run it in the checkout.
//   node notices.mjs TARGET CRATE… [--site]       with --site: also the script engine, the editor and the fonts
//
// The script engine's package lacks the notices of QuickJS-NG and wasi-libc, so this folder has copies. Check them when you update it.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';

/** @typedef {{ name: string, texts: string[] }} Component */

const read = (/** @type {string | URL} */ file) => readFileSync(file, 'utf8').replaceAll('\r', '').trim();
const [MIT, APACHE] = ['LICENSE-MIT', 'LICENSE-APACHE'].map(read);
const mitOf = (/** @type {string} */ holders) => MIT.replace(/^Copyright.*/m, () => `Copyright ${holders}`);

/**
 * A package's own licence files. Some are published without any, and get the standard text that they name.
 * @param {string} folder
 * @param {{ name: string, version: string, license?: string, authors?: string[] }} manifest
 * @returns {Component}
 */
function component(folder, { name, version, license, authors = [] }) {
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && /^((un)?licen[cs]e|copying|copyright|notice)/i.test(file.name))
    .map((file) => join(folder, file.name)).sort().map(read);
  if (texts.length === 0) {
    const choices = license?.includes('AND') ? [] : String(license).split(/ OR |\//);
    if (choices.includes('MIT')) texts.push(mitOf(authors.join(', ') || `the authors of ${name}`));
    else if (choices.includes('Apache-2.0')) texts.push(APACHE);
    else throw new Error(`${folder}: expected a licence file, because there is no text for “${license}”`);
  }
  return { name: `${name} ${version} (${license ?? 'see below'})`, texts };
}

/**
 * The crates that may be linked into these, which excludes macros and those for tests and build scripts.
 * @param {string} target
 * @param {string[]} roots
 * @returns {Component[]}
 */
function crates(target, roots) {
  const command = ['metadata', '--format-version=1', '--all-features', `--filter-platform=${target}`];
  const { packages, resolve, workspace_members: own } =
    JSON.parse(execFileSync('cargo', command, { encoding: 'utf8', maxBuffer: Infinity }));
  const linked = new Set(packages.filter(({ name }) => roots.includes(name)));
  for (const crate of linked) {
    for (const { pkg, dep_kinds: uses } of resolve.nodes.find(({ id }) => id === crate.id).deps) {
      const dependency = packages.find(({ id }) => id === pkg);
      const isMacro = dependency.targets.some(({ kind }) => kind.includes('proc-macro'));
      if (!isMacro && uses.some(({ kind }) => kind === null)) linked.add(dependency);
    }
  }
  return packages
    .filter((crate) => linked.has(crate) && !own.includes(crate.id))
    .map((crate) => component(dirname(crate.manifest_path), crate));
}

/**
 * @param {string} folder with a lock file and the installed packages
 * @returns {Component[]}
 */
function npmPackages(folder) {
  return Object.entries(JSON.parse(read(join(folder, 'package-lock.json'))).packages)
    .filter(([path, { dev }]) => path && !dev && existsSync(join(folder, path)))
    .map(([path, entry]) => component(join(folder, path), { ...entry, name: path.split('modules/').pop() }));
}

/** @returns {Component[]} */
const siteParts = () => [
  // These are compiled into quickjs.wasm, but its package lacks their notices.
  ...['quickjs-ng', 'wasi-libc']
    .map((name) => ({ name, texts: [read(new URL(`${name}.txt`, import.meta.url))] })),
  ...['.tools/scripting', '.tools/editor'].flatMap(npmPackages),
  ...readdirSync('static/fonts').filter((file) => file.endsWith('.txt')).sort()
    .map((file) => ({ name: file.replace(/(-OFL)?\.txt$/, ''), texts: [read(join('static/fonts', file))] })),
];

/** @type {Component[]} The C libraries in a command that is linked with musl. */
const muslParts = [
  { name: 'musl (MIT)', texts: [mitOf('© 2005-2020 Rich Felker, et al.')] },
  { name: 'mimalloc (MIT)', texts: [mitOf('(c) 2018-2025 Microsoft Corporation, Daan Leijen')] },
];

const { values, positionals } = parseArgs({ allowPositionals: true, options: { site: { type: 'boolean' } } });
const [target, ...roots] = positionals;
if (roots.length === 0) throw new Error('expected a target and at least one crate: TARGET CRATE… [--site]');

/** @type {Map<string, { names: string[], text: string }>} Many packages have the same text. */
const sections = new Map();
for (const { name, texts } of [
  { name: 'Netsplit (MIT OR Apache-2.0)', texts: [MIT, APACHE] },
  { name: 'The Rust standard library (MIT OR Apache-2.0)', texts: [mitOf('The Rust Project Developers')] },
  ...(target.endsWith('-musl') ? muslParts : []),
  ...(values.site ? siteParts() : []),
  ...crates(target, roots),
]) {
  for (const text of texts) {
    const key = text.replace(/\s+/g, ' ');
    sections.set(key, { names: [...(sections.get(key)?.names ?? []), name], text });
  }
}

// The byte order mark tells a browser the encoding if the host doesn't.
console.log('\ufeffThe licences of Netsplit and of the third-party software that it includes');
const rule = '='.repeat(80);
for (const { names, text } of sections.values()) console.log(['', rule, ...names, rule, '', text].join('\n'));
