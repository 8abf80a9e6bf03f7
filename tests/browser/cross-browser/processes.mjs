// Starts a browser's programs in a temporary home, and leaves neither a process nor a file behind.

import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { until } from './waiting.mjs';

export const isInstalled = (program) => spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;

// Without a handler, a signal would end Node before its exit listeners run.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));

export function temporaryHome() {
  const path = mkdtempSync(join(tmpdir(), 'netsplit-browser-'));
  const groups = [];
  let output = '';

  function write(name, text) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), text);
  }

  /** Each program gets its own process group, so that its children end with it. It inherits no desktop session and no proxy. */
  function start([program, ...words], { env = {}, endWith = 'SIGKILL' } = {}) {
    const noDesktop = { DBUS_SESSION_BUS_ADDRESS: 'disabled:', DBUS_SYSTEM_BUS_ADDRESS: 'disabled:', NO_AT_BRIDGE: '1', GSETTINGS_BACKEND: 'memory' };
    const child = spawn(program, words, {
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { PATH: process.env.PATH, LANG: 'C.UTF-8', HOME: path, TMPDIR: path, XDG_RUNTIME_DIR: path, ...noDesktop, ...env },
    });
    child.on('error', (error) => { output += `${error}\n`; });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => { output += text; });
    if (child.pid) groups.unshift([child.pid, endWith]);
  }

  function remove() {
    process.off('exit', remove);
    for (const [pid, signal] of groups.splice(0)) {
      try {
        process.kill(-pid, signal);
      } catch {
        // The program has already ended.
      }
    }
    try {
      rmSync(path, { recursive: true, force: true, maxRetries: 3 });
    } catch (error) {
      // A process that is ending can still write a file, which is no reason to fail the tests.
      console.warn(error.message);
    }
  }
  process.on('exit', remove);

  const printed = (pattern) => until(() => output.match(pattern)?.[1], `output that matches ${pattern}`);
  return { path, write, start, printed, remove, output: () => output };
}
