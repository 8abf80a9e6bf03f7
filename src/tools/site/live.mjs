// Serves the site while somebody works on it: each change of a file is built, and then shown in the open pages.
//   node live.mjs FOLDER PORT      what `make serve` runs; it builds by `make site`

import { spawn } from 'node:child_process';
import { readFileSync, readdirSync, watch } from 'node:fs';
import { join } from 'node:path';

import { serve } from './serve.mjs';

const [folder, port] = process.argv.slice(2);

// An editor writes a file in several steps.
const SETTLES_MS = 60;

const PAGE = /^\/((?:index|theatre|lab)\.html)?(?:\?|$)/;
const LISTENER = readFileSync(new URL('live-page.mjs', import.meta.url));

const pages = new Set();
const tell = (event) => pages.forEach((page) => page.write(`event: ${event}\ndata:\n\n`));

function answers({ url }, response) {
  if (url === '/live.js') {
    response.writeHead(200, { 'Content-Type': 'text/javascript; charset=utf-8' }).end(LISTENER);
  } else if (url === '/live') {
    response.writeHead(200, { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' }).write('\n');
    pages.add(response);
    response.on('close', () => pages.delete(response));
  } else if (PAGE.test(url)) {
    const page = readFileSync(join(folder, PAGE.exec(url)[1] ?? 'index.html'), 'utf8');
    response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-cache' });
    response.end(page.replace('</head>', '  <script type="module" src="live.js"></script>\n</head>'));
  } else {
    return false;
  }
  return true;
}

let changed = new Set();
let building = false;
let settling;

async function build() {
  if (building || changed.size === 0) return;
  building = true;
  const files = [...changed];
  changed = new Set();
  const start = Date.now();
  const code = await new Promise((done) =>
    spawn(process.env.MAKE ?? 'make', ['--no-print-directory', 'site'], { stdio: 'inherit' }).on('close', done),
  );
  building = false;
  watchFolders();
  const what = files.length === 1 ? files[0] : `${files.length} files`;
  if (code === 0) {
    tell(files.every((file) => file.endsWith('.css')) ? 'style' : 'page');
    console.log(`${what}: shown after ${((Date.now() - start) / 1000).toFixed(1)} s`);
  } else {
    console.log(`${what}: not built, for what is said above; the page stays as it was`);
  }
  build();
}

function notice(file) {
  // Editors put files of their own beside those that they edit.
  if (/(^|\/)(\.|#|4913$)|[~#]$|\.(swp|tmp)$/.test(file)) return;
  changed.add(file);
  clearTimeout(settling);
  settling = setTimeout(build, SETTLES_MS);
}

// Folder by folder: on Linux, Node's recursive watching loses a file that an editor replaces.
const watched = new Set();
function watchFolders() {
  const below = ['src', 'static'].flatMap((top) => [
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

const { url } = await serve(folder, { port: Number(port), answers });
console.log(`\nNetsplit is served at ${url}`);
console.log('Whatever you save is built and shown in the open page. Ctrl-C stops it.');
