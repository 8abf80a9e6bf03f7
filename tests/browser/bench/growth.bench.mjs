// Times each protocol, data type, sharding scheme and command at a usual size and at ten times that size. A ratio far above 10
// means that a cost grows faster than the job.
//
// Usage: node growth.bench.mjs NETSPLIT [PREVIOUS_NETSPLIT]
// NETSPLIT_ROWS is a regular expression that chooses rows by their names, such as `or-set|^grade`.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {{ name: string, usual: number, unit: string, words: (size: number) => (string | number)[] }} Row */

const programs = process.argv.slice(2);
const chosen = new RegExp(process.env.NETSPLIT_ROWS ?? '');
/** A job is stopped after this long, so that one slow row doesn't hold up the table. */
const LIMIT_MS = 20_000;
/** A short job is noisy, so it runs again until it has used this much time. The fastest round counts. */
const REPEAT_MS = 100;
/** The parameters that choose how a protocol stores a value. */
const DATA_PARAMETERS = ['data', 'versions', 'apply'];
/** The update of each data type that doesn't take writes. */
const UPDATES = { 'pn-counter': 'add', 'or-set': 'insert' };

const folder = mkdtempSync(join(tmpdir(), 'netsplit-bench-'));
const pathOf = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const output = (...words) => execFileSync(programs[0], words, { encoding: 'utf8', maxBuffer: 1e9 });
const list = (count, item) => Array.from({ length: count }, (_, index) => item(index + 1));

function file(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Writes a scenario. Unless its clients share a load of `perSecond`, each waits 20 ms between its requests. */
function scenario({ protocol = "name = 'raft'", nodes = 5, clients = 3, keys = 1, mix = 'read = 1, write = 1', perSecond = 0, more = '' } = {}) {
  const pace = perSecond ? `kind = 'open', per_second = ${perSecond / clients}` : "kind = 'closed', think_ms = 20";
  return file('run.toml', `
    keys = ${keys}
    nodes = [${list(nodes, (n) => `{ name = 'n${n}', x_km = ${(n - 1) * 137 % 900}, y_km = ${(n - 1) * 311 % 900} }`)}]
    clients = [${list(clients, (n) => `{ name = 'c${n}', x_km = ${(n - 1) * 97}, pace = { ${pace} }, mix = { ${mix} } }`)}]
    protocol = { ${protocol} }
    ${more}`);
}

/** Writes a scenario whose script has about this many steps. */
const script = (steps) =>
  file('script.toml', output('faults', scenario(), '--kinds', 'cut', '--per-minute', '60', '--lasting', '100ms', '--until', `${steps / 8}s`));

/** Writes a form's export in which each student submits one of two designs, and returns it with the assignment. */
function submissions(rows) {
  const fixture = (name) => pathOf(`src/cli/commands/grade/fixtures/${name}`);
  // Tokens of the first form have no checksum, so they are valid under any name.
  const links = readFileSync(fixture('old-answers.txt'), 'utf8').trim().split('\n').map((token) => token.split(':')[3]);
  const row = (n) => `Student ${n},s${n}@example.edu,netsplit:1:Student${n}:${links[n % links.length]}:\n`;
  return [fixture('old-task.txt'), file('class.csv', `Name,Email,Token\n${list(rows, row).join('')}`)];
}

/** @type {(name: string, usual: number, unit: string, words: Row['words']) => Row} */
const row = (name, usual, unit, words) => ({ name, usual, unit, words });
const run = (options, seconds) => ['run', scenario(options), '--until', `${seconds}s`];
const history = (seconds) => file('history.jsonl', output('export', scenario(), '--format', 'jsonl', '--until', `${seconds}s`));

const { protocols } = JSON.parse(output('protocols', '--json'));
const protocolRows = protocols.map(({ id }) => row(id, 10, 's', (seconds) => run({ protocol: `name = '${id}'` }, seconds)));

// Without reads, no client sees the others' updates, so concurrent versions accumulate.
const dataRows = protocols.flatMap(({ id, parameters }) =>
  parameters.filter(({ name }) => DATA_PARAMETERS.includes(name)).flatMap(({ name, of }) =>
    of.flatMap(({ id: type }) => [1, 0].map((read) => {
      const options = { protocol: `name = '${id}', ${name} = '${type}'`, mix: `read = ${read}, ${UPDATES[type] ?? 'write'} = 1` };
      return row(`${id}, ${type}${read ? '' : ', no reads'}`, 4, 's', (seconds) => run(options, seconds));
    }))));

const schemeRows = JSON.parse(output('partitioners', '--json')).schemes.map(({ id }) =>
  row(id, 25, 'nodes', (nodes) => run({ nodes, keys: 4 * nodes, more: `partitioning = { scheme = '${id}' }` }, 1)));

const commandRows = [
  row('run', 1_000, 'requests/s', (perSecond) => run({ perSecond, keys: 100 }, 10)),
  row('check', 100, 's', (seconds) => ['check', history(seconds)]),
  row('find-failure', 20, 'runs', (runs) => ['find-failure', scenario(), '--within', 'contract', '--runs', runs, '--threads', 1]),
  row('compare', 100, 'requests/s', (perSecond) => ['compare', scenario({ perSecond, keys: 100 })]),
  row('compare, too much load', 100_000, 'requests/s', (perSecond) => ['compare', scenario({ perSecond, clients: 10, keys: 100 })]),
  row('sweep', 5, 'seeds', (seeds) => ['sweep', scenario(), '--vary', 'base_ms=1,10', '--seeds', seeds, '--threads', 1]),
  row('exercise', 20, 'runs', (runs) => ['exercise', 'count-once', pathOf('tests/exercises/count-once/reference.js'), '--runs', runs]),
  row('grade', 3_000, 'rows', (rows) => ['grade', ...submissions(rows)]),
  row('grade --gradebook', 3_000, 'rows', (rows) => ['grade', '--gradebook', ...submissions(rows)]),
  ...['jsonl', 'csv', 'shiviz'].map((format) =>
    row(`export --format ${format}`, 10, 's', (seconds) => ['export', scenario(), '--format', format, '--until', `${seconds}s`])),
  row('messages', 5, 'nodes', (nodes) => ['messages', '--nodes', nodes]),
  row('faults', 200, 's', (seconds) => ['faults', scenario(), '--kinds', 'cut', '--until', `${seconds}s`]),
  row('link', 100, 'steps', (steps) => ['link', script(steps), '--until', '10s']),
  row('text', 100, 'steps', (steps) => ['text', file('link.txt', output('link', script(steps), '--until', '10s'))]),
];

/** The milliseconds that a job takes, `Infinity` if it was stopped, or `NaN` if it failed. */
function time(program, words) {
  let [fastest, spent] = [Infinity, 0];
  while (spent < REPEAT_MS) {
    const start = performance.now();
    const { status, signal, stderr } = spawnSync(program, words.map(String), { stdio: ['ignore', 'ignore', 'pipe'], timeout: LIMIT_MS, maxBuffer: 1e9 });
    const ms = performance.now() - start;
    if (signal && ms >= LIMIT_MS) return Infinity;
    if (status !== 0) {
      console.error(`${program} ${words.join(' ')} ended with ${status ?? signal}:\n${stderr}`);
      // The previous build may lack a protocol or an option.
      if (program === programs[0]) process.exitCode = 1;
      return NaN;
    }
    [fastest, spent] = [Math.min(fastest, ms), spent + ms];
  }
  return fastest;
}

const shown = (ms) => (Number.isNaN(ms) ? 'failed' : ms === Infinity ? `over ${LIMIT_MS / 1_000} s` : `${ms.toFixed(0)} ms`);
const ratio = (small, large) => (Number.isFinite(small + large) ? (large / small).toFixed(1) : '');
const print = (name, size, cells) => console.log(name.padEnd(36) + size.padEnd(20) + cells.map((cell) => cell.padStart(11)).join(''));

/** @type {(title: string, rows: Row[]) => void} */
function table(title, rows) {
  const wanted = rows.filter(({ name }) => chosen.test(name));
  if (wanted.length === 0) return;
  console.log();
  print(title, 'usual size', ['usual', 'ten times', 'ratio', 'previous', 'ten times', 'ratio'].slice(0, 3 * programs.length));
  for (const { name, usual, unit, words } of wanted) {
    const [small, large] = [usual, 10 * usual].map((size) => {
      const job = words(size);
      return programs.map((program) => time(program, job));
    });
    const cells = small.flatMap((ms, side) => [shown(ms), shown(large[side]), ratio(ms, large[side])]);
    print(name, `${usual.toLocaleString('en')} ${unit}`, cells);
  }
}

try {
  table('protocol', protocolRows);
  table('data type', dataRows);
  table('sharding scheme', schemeRows);
  table('command', commandRows);
  const commands = output('--help').split('Commands:\n')[1].split('\n\n')[0].match(/(?<=^ {2})\S+/gm) ?? [];
  const untimed = commands.filter((command) => !commandRows.some(({ name }) => name.split(' ')[0] === command));
  console.log(`\nCommands without a row: ${untimed.join(', ')}.`);
} finally {
  rmSync(folder, { recursive: true });
}
