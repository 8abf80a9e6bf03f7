// Drives WebKitGTK over classic WebDriver. It has no headless mode, so it gets a virtual display.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { PNG } from 'pngjs';

import { isInstalled } from './processes.mjs';
import { inTime, until } from './waiting.mjs';

const [binary] = spawnSync('sh', ['-c', 'ls /usr/lib*/*/webkit*gtk-*/MiniBrowser /usr/lib*/webkit*gtk-*/MiniBrowser'], { encoding: 'utf8' }).stdout.split('\n');

/** The driver can't choose a port by itself. */
async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** The driver's screenshot command hangs on the lab's page, so this converts the XWD file in which Xvfb keeps its screen. */
function screenshot(file) {
  const screen = readFileSync(file);
  const [headerBytes, width, height, colours] = [0, 16, 20, 76].map((offset) => screen.readUInt32BE(offset));
  const pixels = screen.subarray(headerBytes + 12 * colours);
  const image = new PNG({ width, height });
  for (let at = 0; at < image.data.length; at += 4) image.data.writeInt32BE((pixels.readInt32LE(at) << 8) | 0xff, at);
  return PNG.sync.write(image, { filterType: 1 });
}

async function start(home, proxyPort) {
  // WebKit takes prefers-reduced-motion from this setting.
  for (const version of ['3.0', '4.0']) home.write(`.config/gtk-${version}/settings.ini`, '[Settings]\ngtk-enable-animations=0\n');
  // After SIGTERM, Xvfb removes its socket.
  home.start(['Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-noreset', '-fbdir', home.path, '-screen', '0', '1300x950x24'], { endWith: 'SIGTERM' });
  const display = await home.printed(/^(\d+)\n/m);
  const port = await freePort();
  // Without a GPU, compositing is much slower than plain painting.
  home.start(['WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`], { env: { DISPLAY: `:${display}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1' } });

  async function request(path, body) {
    const response = await inTime(fetch(`http://127.0.0.1:${port}/${path}`, body && { method: 'POST', body: JSON.stringify(body) }), path);
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  }
  await until(() => request('status').catch(() => false), 'WebKitWebDriver');
  const proxy = { proxyType: 'manual', httpProxy: `127.0.0.1:${proxyPort}`, sslProxy: `127.0.0.1:${proxyPort}`, noProxy: ['127.0.0.1'] };
  const { sessionId, capabilities } = await request('session', { capabilities: { alwaysMatch: { proxy, 'webkitgtk:browserOptions': { binary, args: ['--automation'] } } } });
  const send = (command, body) => request(`session/${sessionId}/${command}`, body);
  const evaluate = (expression) => send('execute/sync', { script: `return ${expression}`, args: [] });
  const toolbar = await until(() => evaluate('innerHeight > 1 && outerHeight - innerHeight'), 'the window');
  return {
    version: capabilities.browserVersion,
    navigate: (url) => send('url', { url }),
    resize: ({ width, height }) => send('window/rect', { width, height: height + toolbar }),
    act: (actions) => send('actions', { actions }),
    screenshot: () => screenshot(`${home.path}/Xvfb_screen0`),
    evaluate,
  };
}

export const webkit = { name: 'WebKit', packages: 'webkit2gtk-driver and xvfb', isInstalled: Boolean(binary) && ['WebKitWebDriver', 'Xvfb'].every(isInstalled), start };
