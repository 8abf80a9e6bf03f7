// A small static file server on loopback, for the tests and for `make serve` (live.mjs).

import { once } from 'node:events';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, resolve, sep } from 'node:path';

export const contentTypes = {
  '.css': 'text/css; charset=utf-8',
  '.csv': 'text/csv; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.rs': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.toml': 'text/plain; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
  '.xml': 'application/xml',
};

const portsTried = 50;

/**
 * Serves `folder` under the path `prefix` at the first free port from `port` on (0: any free port).
 * Resolves to the address, with its closing slash, and a function that stops the server. What `answers` returns true for,
 * it has answered itself. Browsers may keep a file for `maxAge` seconds; by default they ask each time, so that a rebuilt site shows
 * at the next reload.
 * @param {string} folder
 * @param {{ port?: number, prefix?: string, maxAge?: number, answers?: (request: { url?: string }, response: import('node:http').ServerResponse) => boolean | Promise<boolean> }} options
 */
export async function serve(folder, { port = 0, prefix = '/', maxAge = 0, answers = () => false } = {}) {
  const root = resolve(folder);
  const server = createServer(async (request, response) => {
    if (await answers(request, response)) return;
    answer(root, prefix, maxAge, request, response).catch((error) => {
      console.error(error);
      response.destroy();
    });
  });
  await listen(server, port);
  const address = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    url: `http://127.0.0.1:${address.port}${prefix}`,
    close: () =>
      new Promise((done) => {
        server.close(done);
        server.closeAllConnections();
      }),
  };
}

async function listen(server, firstPort) {
  const lastPort = firstPort === 0 ? 0 : Math.min(firstPort + portsTried, 65535);
  for (let port = firstPort; ; port += 1) {
    try {
      server.listen(port, '127.0.0.1');
      await once(server, 'listening');
      return;
    } catch (error) {
      if (error.code !== 'EADDRINUSE' || port >= lastPort) throw error;
    }
  }
}

async function answer(root, prefix, maxAge, request, response) {
  if (request.method !== 'GET' && request.method !== 'HEAD') return refuse(response, 405);
  const { pathname, search } = new URL(request.url, 'http://127.0.0.1');
  if (!pathname.startsWith(prefix)) return refuse(response, 404);

  let path = filePath(root, pathname.slice(prefix.length));
  let found = path && (await stat(path).catch(() => null));
  if (found?.isDirectory()) {
    if (!pathname.endsWith('/')) {
      response.writeHead(301, { Location: `${pathname}/${search}` });
      response.end();
      return;
    }
    path = join(path, 'index.html');
    found = await stat(path).catch(() => null);
  }
  // As static hosts do: a page for what is not there.
  const isThere = found?.isFile();
  if (!isThere) {
    path = join(root, '404.html');
    found = await stat(path).catch(() => null);
    if (!found) return refuse(response, 404);
  }

  response.writeHead(isThere ? 200 : 404, {
    'Content-Type': contentTypes[extname(path)] ?? 'application/octet-stream',
    'Content-Length': found.size,
    'X-Content-Type-Options': 'nosniff',
    'Cache-Control': isThere && maxAge > 0 ? `max-age=${maxAge}` : 'no-cache',
  });
  if (request.method === 'HEAD') response.end();
  else createReadStream(path, { highWaterMark: 1 << 21 }).on('error', () => response.destroy()).pipe(response);
}

// The file a request means, or null if that lies outside the folder or cannot be a path at all.
function filePath(root, encoded) {
  let relative;
  try {
    relative = decodeURIComponent(encoded);
  } catch {
    return null;
  }
  if (relative.includes('\0')) return null;
  const path = join(root, relative);
  return path === root || path.startsWith(root + sep) || path === root + sep ? path : null;
}

function refuse(response, status) {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' });
  response.end(`${status}\n`);
}
