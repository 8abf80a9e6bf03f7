// Copies a built site into Trunk's staging folder. Under `trunk serve`, it also makes every page reload after a build.
//   node trunk.mjs SITE STAGING      the last step of Trunk's hook

import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { canReload, withScript } from './pages.mjs';

const RELOAD_SCRIPT = 'trunk-reload.js';

/**
 * Trunk puts its reload script only into index.html, and inline, where the page's policy blocks it. This returns the script in a form
 * that works as a file, or undefined if Trunk isn't serving.
 * @param {string} page index.html as Trunk wrote it
 */
function reloadScript(page) {
  const inline = [...page.matchAll(/<script[^>]*>(.*?)<\/script>/gs)].map(([, text]) => text).find((text) => text.includes('__TRUNK_'));
  // Trunk's server fills in these placeholders only in HTML.
  const script = inline?.replace("'{{__TRUNK_ADDRESS__}}'", 'location.host').replace("'{{__TRUNK_WS_BASE__}}'", "new URL('.', import.meta.url).pathname");
  const unknown = script?.match(/__TRUNK_\w+/);
  if (unknown) throw new Error(`Trunk's reload script has the unknown placeholder ${unknown[0]}; expected the script of Trunk 0.21`);
  return script;
}

const [site, staging] = process.argv.slice(2);
if (!staging) throw new Error('expected two folders: SITE STAGING. Run `trunk serve` or `trunk build`, which name the second');
const script = reloadScript(readFileSync(join(staging, 'index.html'), 'utf8'));
cpSync(site, staging, { recursive: true });
if (script) {
  writeFileSync(join(staging, RELOAD_SCRIPT), script);
  for (const file of readdirSync(staging, { recursive: true, encoding: 'utf8' }).filter(canReload)) {
    const [path, root] = [join(staging, file), '../'.repeat(file.split('/').length - 1)];
    writeFileSync(path, withScript(readFileSync(path, 'utf8'), root + RELOAD_SCRIPT));
  }
}
