// Measures what a sharded run costs with 9 and with 90 nodes, and how its background messages grow.
//
// Usage: node sharded.bench.mjs NETSPLIT [PREVIOUS_NETSPLIT]
// Without a previous build of the command, it compares with a cluster whose first node is the only controller.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const [command, previous] = process.argv.slice(2);
const ROUNDS = 7;
const folder = mkdtempSync(join(tmpdir(), 'netsplit-bench-'));

/** @type {(values: number[]) => number} */
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/**
 * Raft shards with three replicas on a hash ring, and three clients that send 100 requests a second each.
 * @param {number} nodes
 * @param {number} controllers 0 for the default.
 */
function scenario(nodes, controllers) {
  const list = (count, item) => Array.from({ length: count }, (_, index) => item(index + 1)).join(', ');
  return `
    keys = ${nodes * 10}
    nodes = [${list(nodes, (n) => `{ name = 'n${n}' }`)}]
    clients = [${list(3, (n) => `{ name = 'c${n}', home = 'n${n}', pace = { kind = 'open', per_second = 100 } }`)}]
    protocol = { name = 'raft' }
    partitioning = { scheme = 'ring', replicas = 3, virtual_nodes = 1, controllers = ${controllers} }`;
}

/**
 * @param {string} program
 * @param {string} text
 * @param {number} seconds
 */
function run(program, text, seconds) {
  const file = join(folder, 'run.toml');
  writeFileSync(file, text);
  const start = performance.now();
  const output = execFileSync(program, ['run', file, '--until', `${seconds}s`, '--metrics', '--json'], { encoding: 'utf8', maxBuffer: 1e9 });
  return { ms: performance.now() - start, metrics: JSON.parse(output).metrics };
}

console.log(`\nA sharded run beside ${previous ? 'the previous build' : 'one controller'} (medians of ${ROUNDS} alternating rounds):`);
for (const [nodes, seconds] of [[9, 60], [90, 15]]) {
  const rounds = Array.from({ length: ROUNDS }, () => ({
    now: run(command, scenario(nodes, 0), seconds),
    before: run(previous ?? command, scenario(nodes, previous ? 0 : 1), seconds),
  }));
  const [now, before] = ['now', 'before'].map((side) => median(rounds.map((round) => round[side].ms)).toFixed(0));
  const ratio = median(rounds.map((round) => round.now.ms / round.before.ms)).toFixed(2);
  const background = (rounds[0].now.metrics.control_messages / seconds / nodes).toFixed(1);
  console.log(`${nodes} nodes, ${seconds} s: ${now} ms and ${before} ms, ${ratio}x; ${background} control messages per node and second`);
}
rmSync(folder, { recursive: true });
