// Serves the site while somebody works on it: each change of a file is built, and then shown in the open pages.
//   node live.mjs FOLDER PORT      what `make serve` runs; it builds in the stages of first-build.mjs, and then by `make site`

import { spawn } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, watch } from 'node:fs';
import { join } from 'node:path';

import { FirstBuild } from './first-build.mjs';
import { canReload, fileOf, withScript, withoutModule } from './pages.mjs';
import { serve } from './serve.mjs';

const [folder, port] = process.argv.slice(2);

// An editor writes a file in several steps.
const SETTLES_MS = 60;

const own = (/** @type {string} */ file) => readFileSync(new URL(file, import.meta.url), 'utf8');
const SCRIPTS = new Map([['live.js', own('live-page.mjs')], ['waiting.js', own('waiting-page.mjs')]]);
const WAITING_PAGE = own('waiting.html');
const STATUS = 'build-status/';

const firstBuild = new FirstBuild(folder);
const pages = new Set();
const tell = (event) => pages.forEach((page) => page.write(`event: ${event}\ndata:\n\n`));

async function answers({ url }, response) {
  const file = fileOf(url.split('?')[0].slice(1));
  /** @type {(status: number, type: string, body: string) => void} */
  const send = (status, type, body) => response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8`, 'Cache-Control': 'no-cache' }).end(body);
  if (SCRIPTS.has(file)) {
    send(200, 'text/javascript', SCRIPTS.get(file));
  } else if (file === 'live') {
    response.writeHead(200, { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' }).write('\n');
    pages.add(response);
    response.on('close', () => pages.delete(response));
  } else if (file.startsWith(STATUS)) {
    const page = file.slice(STATUS.length);
    const status = canReload(page) ? firstBuild.statusOf(page) : '';
    send(200, 'application/json', JSON.stringify({ status, hasPage: firstBuild.hasPage(page), labStatus: firstBuild.statusOf(fileOf('lab/')) }));
  } else if (/^[\w-]+(\/[\w-]+)*$/.test(file) && !firstBuild.isDone) {
    // A folder's address without its slash. The folder may not exist yet.
    response.writeHead(302, { Location: url.replace(file, `${file}/`) }).end();
  } else if (canReload(file) && !firstBuild.hasPage(file)) {
    send(503, 'text/html', WAITING_PAGE.replace('{status}', firstBuild.statusOf(file)));
  } else if (canReload(file) && existsSync(join(folder, file))) {
    const page = readFileSync(join(folder, file), 'utf8');
    send(200, 'text/html', firstBuild.statusOf(file) ? withScript(withoutModule(page), '/waiting.js') : withScript(page, '/live.js'));
  } else {
    await firstBuild.waitFor(file);
    return false;
  }
  return true;
}

let changed = new Set();
let building = false;
let settling;

/** @type {(target: string) => Promise<boolean>} */
const make = (target) => new Promise((done) =>
  spawn(process.env.MAKE ?? 'make', ['--no-print-directory', target], { stdio: 'inherit' }).on('close', (code) => done(code === 0)),
);

async function build() {
  if (building) return;
  building = true;
  const files = [...changed];
  changed = new Set();
  const start = Date.now();
  const isBuilt = await (firstBuild.isDone ? make('site') : firstBuild.run(make, url));
  building = false;
  watchFolders();
  // Without changes there is nothing to reload: a visitor may be in the middle of a scene when the lab becomes ready.
  if (files.length > 0) {
    const what = files.length === 1 ? files[0] : `${files.length} files`;
    if (isBuilt) {
      tell(files.every((file) => file.endsWith('.css')) ? 'style' : 'page');
      console.log(`${what}: shown after ${((Date.now() - start) / 1000).toFixed(1)} s`);
    } else {
      console.log(`${what}: not built, for what is said above; the page stays as it was`);
    }
  }
  buildChanges();
}

const buildChanges = () => changed.size > 0 && build();

function notice(file) {
  // Editors put files of their own beside those that they edit.
  if (/(^|\/)(\.|#|4913$)|[~#]$|\.(swp|tmp)$/.test(file)) return;
  changed.add(file);
  clearTimeout(settling);
  settling = setTimeout(buildChanges, SETTLES_MS);
}

// Folder by folder: on Linux, Node's recursive watching loses a file that an editor replaces.
const watched = new Set();
function watchFolders() {
  const below = ['src', 'static', 'docs/use', 'docs/reference'].flatMap((top) => [
    top,
    ...readdirSync(top, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map((entry) => join(entry.parentPath ?? entry.path, entry.name)),
  ]);
  for (const place of below.filter((place) => !watched.has(place))) {
    watched.add(place);
    watch(place, (_, file) => notice(join(place, file)));
  }
}
watchFolders();
watch('.', (_, file) => ['index.html', 'Cargo.toml'].includes(file) && notice(file));
watch('docs', (_, file) => file === 'README.md' && notice('docs/README.md'));

const { url } = await serve(folder, { port: Number(port), answers });
console.log(`\nNetsplit is served at ${url}`);
console.log('Whatever you save is built and shown in the open page. Ctrl-C stops it.');
// WSL 2 raises no event when a Windows editor saves to a Windows drive (https://github.com/microsoft/WSL/issues/4739).
if (process.env.WSL_DISTRO_NAME && /^\/mnt\/[a-z]\//.test(process.env.PWD ?? '')) {
  console.log('This checkout is on a Windows drive, where WSL may not report saved files. For live reload, clone it into your Linux home folder.');
}
build();
