// Records the cases of cases.json with the real systems, and writes their measurements. It needs root and an idle Linux machine.
//
// `sudo make real-systems` takes these variables. Run `make check` as yourself first, so that root doesn't own the build's folders.
//
// | variable | meaning | default |
// |---|---|---|
// | `ROUND_TRIPS` | the round trips n1–n2, n1–n3 and n2–n3, each from 2 to 250 ms | `40 110 130` |
// | `ONLY` | the ids of cases, or the names of systems | all cases |
// | `MAX_RUNS` | the most runs of any case | each case's `runs` |
// | `JOBS` | how many clusters run at a time | four per core, and at most one per 1.5 GB of memory |
// | `OUTPUT` | the file to write | the repository's file; with `ONLY` or `MAX_RUNS`, `measurements.json` in `target/real-systems` |
//
// If the printed round trips are more than about 3 ms above the nominal ones, the machine is too busy, so lower `JOBS`.
// A run that can't be completed is tried once more, and is listed under `failures`. A completed run is kept, whatever it measured.
//
// Each node has a network namespace of its own, behind a proxy that delays its traffic, and its data is on a RAM disk. A later write
// would hide a lost one, so each write also appends its value to a list.
//
// | system | clients | settings that differ from the defaults |
// |---|---|---|
// | etcd | use their own node's JSON gateway | pre-vote is on, as it is by default from 3.5 |
// | PostgreSQL | write to the primary. After a promotion they reconnect to the new one, except those at the old primary | none |
// | Redis | ask their own node's Sentinel for the master whenever they connect | a Sentinel on each node, with a quorum of 2 and `down-after-milliseconds` 5000. They start up to 1 s apart |
// | MongoDB | use the official driver without retries, which finds the primary by itself | a smaller cache and oplog |
//
// The method has these limits:
//
// - A cut link holds its bytes and delivers them when it heals. Real TCP backs off, so a real network may recover more slowly.
// - Links have no jitter, loss or bandwidth limit, and a flush to the RAM disk takes no time. The proxy adds 1 to 2 ms to a round
//   trip.
// - A refused connection looks like one that is accepted and then closed.
// - Most cases without steps are recorded once, for 12 to 32 s, so their fraction of stale reads is rough. Failover times vary between
//   runs, and three to five runs give only a rough median.
// - conda-forge's etcd is 3.4, and newer versions may behave differently.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { median, rounded, summarise } from './measures.mjs';
import { now, within } from './time.mjs';

const HERE = import.meta.dirname;
const DATA = path.resolve(HERE, '../../static/real-systems');
const RAW = path.resolve(HERE, '../../target/real-systems');
const SERVERS = { etcd: 'etcd', postgresql: 'postgres', redis: 'redis-server', mongodb: 'mongod' };
const STARTUP_LIMIT_MS = 100_000;

/**
 * @param {string} message
 * @returns {never}
 */
function stop(message) {
  console.error(message);
  process.exit(2);
}

/** @param {string} text */
const words = (text) => text.split(/[\s,]+/).filter(Boolean);

/**
 * @param {string} name
 * @param {string} text
 */
const count = (name, text) => (/^[1-9]\d*$/.test(text) ? Number(text) : stop(`${name} is '${text}'; expected a whole number from 1 up`));

/** Make passes an empty text for a variable that isn't set. */
function readSettings() {
  const text = /** @type {const} */ ({ type: 'string' });
  const { values } = parseArgs({ options: { programs: text, 'round-trips': text, only: text, 'max-runs': text, jobs: text, output: text } });
  const roundTrips = words(values['round-trips'] || '40 110 130').map(Number);
  if (roundTrips.length !== 3 || !roundTrips.every((ms) => ms >= 2 && ms <= 250)) {
    stop(`ROUND_TRIPS is '${values['round-trips']}'; expected three times from 2 to 250 ms, for n1–n2, n1–n3 and n2–n3, such as '40 110 130'`);
  }
  // A trial must not replace the repository's full recording.
  const output = path.resolve(values.output || path.join(values.only || values['max-runs'] ? RAW : DATA, 'measurements.json'));
  if (fs.statSync(output, { throwIfNoEntry: false })?.isDirectory()) stop(`OUTPUT is the folder ${output}; expected a file`);
  return {
    programs: path.resolve(values.programs || stop('--programs is missing; run make real-systems')),
    roundTrips,
    only: words(values.only ?? ''),
    maxRuns: values['max-runs'] ? count('MAX_RUNS', values['max-runs']) : Infinity,
    jobs: values.jobs ? count('JOBS', values.jobs) : Math.min(4 * os.availableParallelism(), Math.ceil(os.totalmem() / 1.5e9)),
    output,
  };
}

/** @param {Case[]} all */
function chosenCases(all) {
  /** @type {(entry: Case, word: string) => boolean} */
  const matches = (entry, word) => word === entry.id || word === entry.system;
  const unknown = settings.only.find((word) => !all.some((entry) => matches(entry, word)));
  if (unknown) stop(`ONLY has '${unknown}'; expected a system (${Object.keys(SERVERS).join(', ')}) or a case:\n${all.map(({ id }) => id).join('\n')}`);
  return all.filter((entry) => settings.only.length === 0 || settings.only.some((word) => matches(entry, word)));
}

/** Spreads each system's runs evenly over the recording, because MongoDB needs far more CPU time than the others. Long runs go first. */
function schedule() {
  const runs = cases.flatMap((entry) => Array.from({ length: Math.min(entry.runs, settings.maxRuns) }, (_, i) => ({ entry, run: i + 1 })));
  const placed = Object.keys(SERVERS).flatMap((system) => runs
    .filter(({ entry }) => entry.system === system)
    .sort((a, b) => b.entry.duration_ms - a.entry.duration_ms)
    .map((job, i, all) => ({ ...job, place: i / all.length })));
  return placed.sort((a, b) => a.place - b.place);
}

/**
 * @param {Plan} plan
 * @returns {Promise<Report[]>}
 */
async function runCluster(plan) {
  const namespaces = ['--pid', '--fork', '--kill-child', '--mount-proc', '--ipc', '--net'];
  const cluster = spawn('unshare', [...namespaces, process.execPath, path.join(HERE, 'cluster.mjs'), JSON.stringify(plan)], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const exited = once(cluster, 'exit');
  try {
    const ended = Promise.race([once(cluster, 'message'), exited.then(() => [{ error: 'the cluster stopped' }])]);
    const [{ reports, error }] = await within(STARTUP_LIMIT_MS + plan.duration_ms, ended);
    if (error) throw new Error(error);
    return reports;
  } finally {
    cluster.kill('SIGKILL');
    await exited;
  }
}

/**
 * Only a run that couldn't be completed is tried again. A completed run is kept, whatever it measured.
 * @param {{ entry: Case, run: number }} job
 */
async function record({ entry, run }) {
  for (const attempt of [1, 2]) {
    const folder = path.join(RAW, `${entry.id}.${run}${attempt > 1 ? '.retry' : ''}`);
    fs.rmSync(folder, { recursive: true, force: true });
    fs.mkdirSync(folder, { recursive: true });
    const plan = { steps: [], ...entry, ...workloads[entry.workload], round_trips_ms: settings.roundTrips, programs: settings.programs, folder };
    try {
      const reports = await runCluster(plan);
      fs.writeFileSync(path.join(folder, 'reports.json'), JSON.stringify(reports));
      const summary = summarise(plan, reports);
      const roundTrips = reports.flatMap((report) => report.round_trips_ms);
      results.push({ id: entry.id, run, summary, roundTrips, load: os.loadavg()[0] });
      say(`${entry.id}, run ${run}: ${describe(summary)}; round trips ${roundTrips.map((ms) => ms.toFixed(1)).join('/')} ms`);
      return;
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown.message : String(thrown);
      failures.push({ case: entry.id, run, attempt, error });
      say(`${entry.id}, run ${run}, attempt ${attempt} FAILED: ${error}. The logs are in ${folder}`);
    }
  }
}

/** @param {Summary} summary */
function describe({ latency, stale, failover_ms, acknowledged, lost }) {
  return [
    latency && `${Object.values(latency).map(({ median_ms }) => median_ms).join('/')} ms`,
    stale && `${rounded(100 * stale.fraction, 1)}% stale`,
    failover_ms === null ? 'no failover' : failover_ms && `failover in ${failover_ms} ms`,
    `${lost} of ${acknowledged} writes lost`,
  ].filter(Boolean).join(', ');
}

/** @param {string} message */
const say = (message) => console.log(`[${results.length}/${total}, ${Math.round((now() - began) / 1000)} s] ${message}`);

/** @param {string} server */
const version = (server) => execFileSync(path.join(settings.programs, 'bin', server), ['--version'], { encoding: 'utf8' }).match(/\d+(\.\d+)+/)?.[0];

/**
 * Writes each run on a line of its own.
 * @param {string} file
 */
function save(file) {
  const loads = results.map(({ load }) => load);
  const header = {
    date: new Date().toISOString().slice(0, 10),
    machine: `Linux ${os.arch()}, ${os.availableParallelism()} cores, ${Math.min(settings.jobs, total)} clusters at a time`,
    versions,
    round_trips_ms: settings.roundTrips,
    measured_round_trips_ms: settings.roundTrips.map((_, i) => rounded(median(results.map(({ roundTrips }) => roundTrips[i])), 1)),
    load_average: { median: rounded(median(loads), 1), max: rounded(Math.max(...loads), 1) },
    failures,
  };
  /** @param {unknown} value */
  const line = (value) => JSON.stringify(value, null, 1).replace(/(?<=\[)\n *|\n *(?=\])/g, '').replace(/\n */g, ' ');
  const fields = Object.entries(header).map(([name, value]) => `  "${name}": ${line(value)},\n`);
  const lists = cases.flatMap(({ id }) => {
    const runs = results.filter((result) => result.id === id).sort((a, b) => a.run - b.run);
    return runs.length > 0 ? `    "${id}": [\n${runs.map(({ summary }) => `      ${line(summary)}`).join(',\n')}\n    ]` : [];
  });
  fs.writeFileSync(file, `{\n${fields.join('')}  "cases": {\n${lists.join(',\n')}\n  }\n}\n`);
}

const settings = readSettings();
/** @type {{ workloads: Record<string, Workload>, cases: Case[] }} */
const { workloads, cases: allCases } = JSON.parse(fs.readFileSync(path.join(DATA, 'cases.json'), 'utf8'));
const cases = chosenCases(allCases);
const versions = Object.fromEntries(Object.entries(SERVERS).map(([system, server]) => [system, version(server)]));
const queue = schedule();
const total = queue.length;
const began = now();
/** @type {{ id: string, run: number, summary: Summary, roundTrips: number[], load: number }[]} */
const results = [];
/** @type {{ case: string, run: number, attempt: number, error: string }[]} */
const failures = [];

fs.mkdirSync(path.dirname(settings.output), { recursive: true });
say(`recording with round trips of ${settings.roundTrips.join('/')} ms; the load average is ${os.loadavg()[0].toFixed(1)}`);
await Promise.all(Array.from({ length: Math.min(settings.jobs, total) }, async () => {
  for (let job = queue.shift(); job; job = queue.shift()) {
    await record(job);
    // An interrupted recording leaves its finished runs here.
    if (results.length > 0) save(path.join(RAW, 'measurements.json'));
  }
}));
if (results.length === 0) stop('No run was completed, so no measurements were written.');
save(settings.output);
say(`wrote ${settings.output}; failed attempts: ${failures.length}, missing runs: ${total - results.length}`);
process.exitCode = results.length === total ? 0 : 1;
