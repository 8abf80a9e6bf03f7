// Which browser the set-up chooses. Browsers and installers are small scripts here.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { root, scratch, writePrograms } from '../support/machine.mjs';
import { test } from '../support/tiers.mjs';

const WORKING = 'echo Chromium 140.0.1.2';
const SNAP = 'echo Chromium 140.0.1.2 snap';
const STUB = 'echo "This command requires the chromium snap to be installed." >&2; exit 1';
const DOWNLOAD = `folder=$PLAYWRIGHT_BROWSERS_PATH/chromium_headless_shell-1/chrome-headless-shell-linux64
  mkdir -p "$folder"; cp bin/download "$folder/chrome-headless-shell"`;

/** Runs the set-up on a machine like Ubuntu that has only these programs. */
function setUp(programs, { playwright = DOWNLOAD, env = {} } = {}) {
  const checkout = mkdtempSync(join(scratch, 'ubuntu-'));
  const [bin, found] = [join(checkout, 'bin'), join(checkout, 'found')];
  cpSync(join(root, '.ci'), join(checkout, '.ci'), { recursive: true });
  writePrograms(bin, { id: 'echo 0', 'apt-get': 'exit 1', 'apt-cache': 'echo "  Candidate: (none)"', download: WORKING, ...programs });
  writePrograms(checkout, { 'tests/browser/node_modules/.bin/playwright-core': playwright });
  execFileSync('sh', ['-c', 'for name in bash cp dirname env mkdir; do ln -s "$(command -v $name)" "$0"; done', bin]);
  const { status, stderr } = spawnSync('.ci/setup/chromium', [found], { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: bin, ...env } });
  return { status, stderr, browser: existsSync(found) ? basename(readFileSync(found, 'utf8').trim()) : null };
}

const ON_LINUX = { skip: process.platform !== 'linux' && 'the set-up would find this machine’s own Chrome' };

test('a snap and its stub are passed over for an installed Chrome', () => {
  assert.equal(setUp({ chromium: WORKING, 'google-chrome': WORKING }).browser, 'chromium');
  assert.equal(setUp({ chromium: SNAP, 'chromium-browser': STUB, 'google-chrome': WORKING }).browser, 'google-chrome');
});

test('without a usable browser, Ubuntu gets Playwright’s and not the snap', ON_LINUX, () => {
  const { browser, stderr } = setUp({ 'chromium-browser': STUB });
  assert.equal(browser, 'chrome-headless-shell', stderr);
  assert.doesNotMatch(stderr, /with apt: chromium /);
});

test('a browser that doesn’t start is reported, and isn’t remembered', ON_LINUX, () => {
  for (const options of [{ playwright: 'exit 1' }, { env: { NETSPLIT_CHROMIUM: 'chromium' } }]) {
    const { status, browser, stderr } = setUp({ chromium: STUB }, options);
    assert.deepEqual([status, browser], [1, null]);
    assert.match(stderr, /set-up stopped: .*NETSPLIT_CHROMIUM/);
  }
});
