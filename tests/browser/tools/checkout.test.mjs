// The build on other people's machines: a path with spaces, git's line ends for Windows, and a Node that is too old. Compilers and
// package managers are small scripts here, so these tests take seconds and install nothing.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { machine, machineWithTools, root, scratch, writePrograms } from '../support/machine.mjs';

const read = (/** @type {string} */ path) => readFileSync(join(root, path), 'utf8');

test('a checkout under a path with spaces builds, and leaves nothing beside it', () => {
  const { checkout, make } = machineWithTools();
  const staging = join(checkout, 'target/trunk/.stage');
  mkdirSync(staging, { recursive: true });
  writeFileSync(join(staging, 'index.html'), '');
  const ways = [
    { words: ['site'], makes: 'target/site/terms.txt' },
    { words: ['build'], makes: 'dist/lab/index.html' },
    { words: ['trunk-hook'], env: { TRUNK_STAGING_DIR: staging }, makes: 'target/trunk/.stage/terms.txt' },
    { words: ['trunk-hook'], env: { TRUNK_STAGING_DIR: staging, TRUNK_PROFILE: 'release' }, makes: 'target/trunk/.stage/service-worker.js' },
    { words: ['site'], env: { CARGO_TARGET_DIR: join(checkout, 'other target') }, makes: 'other target/debug/netsplit-site' },
  ];
  for (const { words, env, makes } of ways) {
    const { status, stderr } = make(words, env);
    assert.deepEqual({ status, stderr }, { status: 0, stderr: '' }, makes);
    assert.ok(existsSync(join(checkout, makes)), makes);
    assert.deepEqual(readdirSync(dirname(checkout)), ['Ada’s net split']);
  }
});

test('make build ships no file that was deleted since the last build, and Trunk builds elsewhere', () => {
  const { checkout, make } = machineWithTools();
  const ships = (/** @type {string} */ name) => {
    assert.equal(make(['build']).status, 0);
    return readdirSync(join(checkout, 'dist'), { recursive: true, encoding: 'utf8' }).some((path) => path.endsWith(name));
  };
  writeFileSync(join(checkout, 'static/images/draft.svg'), '');
  assert.equal(ships('draft.svg'), true);
  rmSync(join(checkout, 'static/images/draft.svg'));
  assert.equal(ships('draft.svg'), false);
  assert.match(read('Trunk.toml'), /^dist = "target\/trunk"$/m);
});

test('core.autocrlf changes no file of a clone', { skip: !existsSync(join(root, '.git')) && 'this is not a git checkout' }, () => {
  const [windows, plain] = ['true', 'false'].map((autocrlf) => {
    const clone = join(scratch, `autocrlf-${autocrlf}/`);
    execFileSync('git', ['-c', `core.autocrlf=${autocrlf}`, 'checkout-index', '--all', `--prefix=${clone}`], { cwd: root });
    return clone;
  });
  assert.ok(existsSync(join(windows, '.ci/run')));
  assert.equal(spawnSync('diff', ['-rq', windows, plain], { encoding: 'utf8' }).stdout, '');
});

const [, OLDEST] = /^oldest=(\S+)/m.exec(read('.ci/setup/node'));
const [, FETCHED] = /^fetched=(\S+)/m.exec(read('.ci/setup/node'));

/**
 * A machine like Debian 12, with the given Node, and a folder in place of nodejs.org. `setUp` returns what make then runs as node.
 * @param {string} version
 */
function machineWithNode(version, { isDamaged = false } = {}) {
  const { home, checkout, make } = machine({
    node: `echo v${version}`,
    npm: '',
    'apt-cache': 'echo "  Candidate: 18.20.4+dfsg-1~deb12u3"',
    'apt-get': 'echo "apt was used" >&2',
    micromamba: 'exit 1',
  });
  const name = `node-v${FETCHED}-${process.platform}-${process.arch}`;
  const release = join(home, `mirror/v${FETCHED}`);
  writePrograms(release, { [`${name}/bin/node`]: `echo v${FETCHED}`, [`${name}/bin/npm`]: '' });
  execFileSync('tar', ['-czf', `${name}.tar.gz`, name], { cwd: release });
  const sum = createHash('sha256').update(isDamaged ? '' : readFileSync(join(release, `${name}.tar.gz`))).digest('hex');
  writeFileSync(join(release, 'SHASUMS256.txt'), `${'0'.repeat(64)}  ${name}.tar.xz\n${sum}  ${name}.tar.gz\n`);
  writeFileSync(join(home, 'probe.mk'), 'which-node: have-node\n\t@node --version\n');
  const env = { NODEJS_ORG_MIRROR: String(pathToFileURL(dirname(release))) };
  return { checkout, setUp: () => make(['-f', 'Makefile', '-f', join(home, 'probe.mk'), 'which-node'], env) };
}

test('the set-up keeps a Node that is recent enough, and otherwise ends with one that is', () => {
  for (const [found, used] of [['18.20.4', FETCHED], ['20.9.0', FETCHED], [`${OLDEST}.0`, `${OLDEST}.0`], ['24.1.0', '24.1.0']]) {
    const { setUp } = machineWithNode(found);
    const first = setUp();
    assert.equal(first.stdout, `v${used}\n`, first.stderr);
    assert.doesNotMatch(first.stderr, /apt was used/);
    assert.equal(setUp().stderr, '', 'the second time there is nothing to do');
  }
});

test('a damaged download of Node is not used, and the set-up says what it needs', () => {
  const { checkout, setUp } = machineWithNode('18.20.4', { isDamaged: true });
  const { status, stderr } = setUp();
  assert.notEqual(status, 0);
  assert.ok(stderr.includes(`Node ${OLDEST} or newer with npm is needed (found: 18.20.4)`), stderr);
  assert.deepEqual(readdirSync(join(checkout, '.tools')), []);
});

test('the documents and the package name the Node that the set-up asks for', () => {
  assert.equal(JSON.parse(read('tests/browser/package.json')).engines.node, `>=${OLDEST}`);
  for (const path of ['README.md', 'docs/develop/build-and-test.md']) assert.equal(/Node ([\d.]+) or newer/.exec(read(path))?.[1], OLDEST, path);
});

test('the set-up takes Trunk from conda-forge, else from the PATH, and says so if there is none', () => {
  // A PATH with only these programs, because the machine that runs the tests may have its own Trunk.
  const setUp = (/** @type {Record<string, string>} */ programs, env = {}) => {
    const { home, checkout } = machine(programs);
    const bin = join(home, 'bin');
    execFileSync('sh', ['-c', 'for name in bash dirname mkdir rm; do ln -s "$(command -v $name)" "$0"; done', bin]);
    const { status, stderr } = spawnSync('.ci/setup/trunk', ['found'], { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: bin, ...env } });
    const found = join(checkout, 'found');
    return { status, stderr, path: existsSync(found) ? readFileSync(found, 'utf8').trim() : null };
  };
  assert.match(setUp({ micromamba: '', trunk: '' }).path, /\.tools\/conda\/trunk\/bin\/trunk$/);
  assert.match(setUp({ micromamba: 'exit 1', trunk: '' }).path, /home-\w+\/bin\/trunk$/);
  const without = setUp({});
  assert.deepEqual([without.status, without.path], [0, null]);
  assert.match(without.stderr, /there is no Trunk, so the test .* is skipped/);
  const inCi = setUp({}, { CI: 'true' });
  assert.equal(inCi.status, 1);
  assert.match(inCi.stderr, /needs Trunk; install/);
});

test('a browser that can’t be installed stops the set-up only in CI', () => {
  const { home, checkout } = machine({ firefox: '', id: 'echo 0' });
  const bin = join(home, 'bin');
  execFileSync('sh', ['-c', 'for name in bash dirname env; do ln -s "$(command -v $name)" "$0"; done', bin]);
  const setUp = (env) => spawnSync('.ci/setup/engines', { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: bin, ...env } });
  const [elsewhere, inCi] = [setUp({}), setUp({ CI: 'true' })];
  assert.deepEqual([elsewhere.status, inCi.status], [0, 1]);
  assert.match(elsewhere.stderr, /WebKit .* its tests are skipped/);
  assert.match(inCi.stderr, /CI needs WebKit/);
});
