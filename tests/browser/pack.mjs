// Adds to a built site what it needs without a network: service-worker.js, and netsplit.html with all of the site in it.
//   node pack.mjs FOLDER       the last step of `make build`

import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

// Hosts often serve neither hidden files nor their own settings, and answer for 404.html with an error.
const LEFT_OUT = /^(service-worker\.js|netsplit\.html|404\.html|CNAME)$|(^|\/)[._]/;

const folder = process.argv[2];
const read = (path) => readFileSync(join(folder, path));
const digest = (content) => `sha256-${createHash('sha256').update(content).digest('base64')}`;

const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((path) => !LEFT_OUT.test(path) && statSync(join(folder, path)).isFile())
  .sort();
const contents = paths.map(read);
const lengths = paths.map((path, place) => [path, contents[place].length]);
const all = Buffer.concat(contents);

// The digests keep a half-uploaded site from being saved. Pages have none, because some hosts write into them.
const digests = Object.fromEntries(paths.map((path, place) => [path, path.endsWith('.html') ? '' : digest(contents[place])]));
const version = createHash('sha256').update(String(lengths)).update(all).digest('hex').slice(0, 12);
writeFileSync(join(folder, 'service-worker.js'), `${read('static/keeper.js')}\nkeepSite(self, '${version}', ${JSON.stringify(digests, null, 2)});\n`);

const script = read('static/single.js');
writeFileSync(join(folder, 'netsplit.html'), `<!DOCTYPE html>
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
  <script id="files" type="application/json">${JSON.stringify({ lengths, packed: gzipSync(all).toString('base64') })}</script>
</body>
</html>
`);
