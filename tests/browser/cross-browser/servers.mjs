// The two servers that the browsers can reach: the site, and a proxy for every other address.

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';

import { contentTypes } from '../../../src/tools/site/serve.mjs';
import { dist, startServer } from '../support/harness.mjs';
import { RENDER_PAUSES } from '../support/timing.mjs';

function recordErrors() {
  const errors = (top.recordedErrors ??= []);
  // That message only means that a new size is delivered one frame later.
  addEventListener('error', ({ message }) => message.startsWith('ResizeObserver loop') || errors.push(message));
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
  console.error = (...parts) => errors.push(parts.join(' '));
}

const OWN_FILES = {
  '/init.js': ['.js', `(${recordErrors})(); (${RENDER_PAUSES.never})();`],
  '/blank.html': ['.html', '<!doctype html><title>Blank</title><link rel="icon" href="data:,">'],
};

async function withInitScript(path) {
  const page = path.endsWith('/') && (await readFile(join(dist, path, 'index.html'), 'utf8').catch(() => null));
  return page && ['.html', page.replace('<script', '<script src="/init.js"></script><script')];
}

/** Classic WebDriver has no init scripts and can't read the console, so the server adds a script to each page. */
export const startSite = (onRequest = () => {}) => startServer({
  maxAge: 600,
  async answers({ url }, response) {
    const { pathname } = new URL(url, 'http://127.0.0.1');
    onRequest(pathname);
    const file = OWN_FILES[pathname] ?? (await withInitScript(pathname));
    if (file) response.writeHead(200, { 'Content-Type': contentTypes[file[0]] }).end(file[1]);
    return Boolean(file);
  },
});

/** Starts a proxy that forwards nothing, and returns its port. */
export async function startRefusingProxy() {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1').unref();
  await once(server, 'listening');
  return server.address().port;
}
