// How long a frame of the lab takes, in a real browser. NETSPLIT_BASELINE names the folder of another build to compare with.

import { readFileSync } from 'node:fs';

import { closePage, dist, launch, openPage } from '../support/harness.mjs';
import { centre, goTo, linkOf, openLab, openTool, play } from '../support/lab.mjs';
import { serve } from '../../../src/tools/site/serve.mjs';

/** The release whose frame times `baselineAim` refers to. */
const AIMS_RELEASE = '7495b363';
const ROUNDS = 3;
const SECONDS = 4;
const FRAMES_TO_FOLLOW = 6;
const SHARDED_RATIO = 1.2;
const DIAGRAM_RATIO = 1.2;
const WATCHING_RATIO = 1.1;

function crowded(perSecond) {
  const lines = ['title = "A crowd"', 'keys = 4', '[protocol]\nname = "quorum"\nr = 5\nw = 5'];
  for (let n = 0; n < 9; n++) {
    const angle = (n / 9) * 2 * Math.PI;
    const place = (radius) =>
      `x_km = ${Math.round(radius * Math.cos(angle))}\ny_km = ${Math.round(radius * Math.sin(angle))}`;
    lines.push(`[[nodes]]\nname = "n${n + 1}"\n${place(2000)}`);
    if (n < 4) {
      lines.push(
        `[[clients]]\nname = "c${n + 1}"\n${place(2300)}\nhome = "nearest"\n` +
          `pace = { kind = "open", per_second = ${perSecond} }\nmix = { read = 1, write = 1, cas = 0 }`,
      );
    }
  }
  return `${lines.join('\n\n')}\n`;
}

/** Raft at up to 9 sites, with a client at each. */
function worldwide(perSecond, length = 32) {
  const places = [[46, -120], [39, -77], [-24, -47], [52, 0], [50, 9], [-34, 18], [19, 73], [1, 104], [36, 140]];
  const sites = places.slice(0, length).map(([north, east], n) =>
    `[[sites]]\nname = "site${n}"\nlatitude = ${north}\nlongitude = ${east}\n` +
    `[[clients]]\nname = "c${n}"\nsite = "site${n}"\npace = { kind = "open", per_second = ${perSecond} }`);
  const nodes = Array.from({ length }, (_, n) => `[[nodes]]\nname = "n${n}"\nsite = "site${n % 9}"`);
  return ['[protocol]\nname = "raft"\ntimeout_ms = 900\nspread_ms = 900', ...sites, ...nodes].join('\n');
}

/** Frame intervals and main-thread time over some seconds of playing. */
async function frames(page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const task = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration').value;
  };
  const before = await task();
  const intervals = await page.evaluate(
    (ms) =>
      new Promise((done) => {
        const times = [];
        const tick = (now) => {
          times.push(now);
          if (now - times[0] < ms) requestAnimationFrame(tick);
          else done(times.slice(1).map((time, i) => time - times[i]));
        };
        requestAnimationFrame(tick);
      }),
    SECONDS * 1000,
  );
  const busy = ((await task()) - before) * 1000;
  const sorted = intervals.toSorted((a, b) => a - b);
  return {
    fps: (1000 * intervals.length) / intervals.reduce((a, b) => a + b, 0),
    median: sorted[sorted.length >> 1],
    p95: sorted[Math.floor(sorted.length * 0.95)],
    busy: busy / intervals.length,
  };
}

async function measure(browser, url, { scenario, view = '', newcomer = false, watches = false, atMs }) {
  const page = await openPage(browser, `${url}lab/#/lab/${linkOf(scenario, atMs)}`, { viewport: { width: 1280, height: 720 }, newcomer, pauses: 'natural' });
  await page.waitForSelector('[data-replaying="false"]');
  // An older build refuses a link of a newer revision, and shows its first example instead.
  const [refusal] = await page.locator('[data-notice="bad"]').allInnerTexts();
  if (refusal) throw new Error(`${url} did not open the run: ${refusal}`);
  // The link opens at ten seconds; from the start there is less of a past. Raft needs its leader.
  if (!scenario.includes('raft')) await goTo(page, 0);
  if (view) await openTool(page, view);
  if (watches) {
    await page.click('[data-control="watch-key"]');
    await page.click('[data-send="write"]');
    await page.locator('#status').filter({ hasText: 'acknowledged' }).waitFor();
  }
  await play(page, true);
  await page.waitForTimeout(3000);
  const inFlight = await page.locator('[data-in-flight]').first().getAttribute('data-in-flight');
  const result = { ...(await frames(page)), inFlight };
  await closePage(page);
  return result;
}

/** The median main-thread time of a frame in each run. The runs take turns, so that all meet the same load on the machine. */
async function busyTimes(browser, url, runs) {
  const results = runs.map(() => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, run] of runs.entries()) results[index].push((await measure(browser, url, run)).busy);
  }
  return results.map((rounds) => rounds.toSorted((a, b) => a - b)[ROUNDS >> 1]);
}

/** The frames from a click on a client, while the run plays, until its request is drawn on the map and in the waterfall. */
async function framesToFollow(browser, url) {
  const page = await openLab(browser, `${url}lab/`, crowded(240), { viewport: { width: 1280, height: 720 }, newcomer: true, pauses: 'natural' });
  await page.waitForSelector('[data-replaying="false"]');
  // This click also fetches the tools, which have the view.
  await play(page, true);
  await page.waitForTimeout(3000);
  const counter = await page.evaluateHandle(() => ({
    result: new Promise((done) => {
      addEventListener('pointerup', () => {
        const began = performance.now();
        let count = 0;
        const look = () => {
          count += 1;
          const isOpen = document.querySelector('[data-request]') && document.querySelector('[data-hop="critical"]');
          if (isOpen || count === 600) done({ count, ms: performance.now() - began });
          else requestAnimationFrame(look);
        };
        requestAnimationFrame(look);
      }, { once: true, capture: true });
    }),
  }));
  const { x, y } = await centre(page.locator('[data-client="c1"]'));
  // The lower half of a troubled client's label opens “Why?”.
  await page.mouse.click(x, y - 8);
  const result = await counter.evaluate((one) => one.result);
  await closePage(page);
  if (result.count === 600) throw new Error('a click on a client did not open its request');
  return result;
}

const THREE_CITIES = readFileSync(new URL('../../../static/runs/replication/three-cities.toml', import.meta.url), 'utf8');

/** Raft, in which a random node crashes or is isolated every few seconds, for six minutes. */
function faulty() {
  let seed = 1;
  const below = (limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const steps = Array.from({ length: 120 }, (_, n) => {
    const [at, node] = [3000 * (n + 1), `"n${below(5)}"`];
    const [fault, repair] = below(2) ? [`"crash"\nnode = ${node}`, `"restart"\nnode = ${node}`] : [`"isolate"\nsite = ${node}`, '"heal-all"'];
    return `[[script]]\nat_ms = ${at}\naction = ${fault}\n[[script]]\nat_ms = ${at + 500 + below(2000)}\naction = ${repair}`;
  });
  return [worldwide(5, 5), ...steps].join('\n');
}

/** Where “Serve more” ends, from the first screen. */
function overloaded() {
  const sites = [[39, -77], [52, 0], [36, 140]].map(([north, east], n) =>
    `[[sites]]\nname = "site${n}"\nlatitude = ${north}\nlongitude = ${east}\n` +
    `[[clients]]\nname = "c${n}"\nsite = "site${n}"\ncaches_map = true\ntimeout_ms = 1650\npace = { kind = "open", per_second = 466.67 }`);
  const nodes = Array.from({ length: 9 }, (_, n) => `[[nodes]]\nname = "n${n}"\nsite = "site${n % 3}"\nservice_ms = 4\nqueue = 25`);
  const design = 'keys = 72\nprotocol = { name = "primary-backup", acks = 1, resend_ms = 400 }\npartitioning = { scheme = "range", replicas = 2, placement = "spread" }';
  return [design, ...sites, ...nodes].join('\n');
}

/** The diagram draws every message, unlike the map under this load. */
const DIAGRAM_RUN = { name: '9 busier nodes, the space-time diagram', scenario: crowded(620), view: 'spacetime', baselineAim: 0.5 };

const RUNS = [
  { name: '9 nodes, the first screen', scenario: crowded(240), newcomer: true, baselineAim: 0.7 },
  { name: '9 nodes, guarantees', scenario: crowded(240), view: 'clients' },
  DIAGRAM_RUN,
  { name: '9 sharded nodes, 1,400 requests/s', scenario: overloaded(), newcomer: true },
  { name: '32 nodes at 9 sites, the first screen', scenario: worldwide(3), newcomer: true },
  { name: '5 nodes, after five minutes of random faults', scenario: faulty(), newcomer: true, atMs: 300_000 },
];

const SIX_SHARDS = readFileSync(new URL('../../../static/runs/sharding/six-shards.toml', import.meta.url), 'utf8');
const HUNDRED_RANGES = Array.from({ length: 100 }, (_, n) => `{ first = ${n * 4 + 1} }`).join(', ');

/** Each scenario ends with its `[partitioning]`. Without that table, it is the same cluster under the same load, unsharded. */
const SHARDED_RUNS = [
  { name: '9 nodes, 6 shards', scenario: SIX_SHARDS, aim: `; the aim is at most ${SHARDED_RATIO}` },
  {
    name: '32 nodes, 100 shards',
    scenario: `keys = 400\n${worldwide(3)}\n[partitioning]\nscheme = "range"\nplacement = "spread"\nblocks = [${HUNDRED_RANGES}]`,
    aim: '',
  },
];

const servers = await Promise.all([dist, process.env.NETSPLIT_BASELINE].filter(Boolean).map((folder) => serve(folder)));
const browser = await launch();
try {
  for (const run of RUNS) {
    // The builds take turns, so that both meet the same load on the machine.
    const results = servers.map(() => []);
    for (let round = 0; round < ROUNDS; round++) {
      for (const [index, server] of servers.entries()) results[index].push(await measure(browser, server.url, run));
    }
    const [own, baseline] = results.map((rounds) => rounds.toSorted((a, b) => a.busy - b.busy)[ROUNDS >> 1]);
    const aim = run.baselineAim ? `; against ${AIMS_RELEASE}, the aim is at most ${run.baselineAim}` : '';
    const beside = baseline ? `; the baseline ${baseline.busy.toFixed(1)} ms, ratio ${(own.busy / baseline.busy).toFixed(2)}${aim}` : '';
    console.log(
      `${run.name}, ${own.inFlight} messages in flight, 1280x720: ${own.fps.toFixed(1)} frames per second, ` +
        `interval median ${own.median.toFixed(1)} ms, p95 ${own.p95.toFixed(1)} ms, main thread busy ${own.busy.toFixed(1)} ms a frame${beside}`,
    );
  }
  for (const { name, scenario, aim } of SHARDED_RUNS) {
    const scenarios = [scenario, scenario.slice(0, scenario.indexOf('[partitioning]'))];
    const runs = scenarios.map((text) => ({ scenario: text, newcomer: true }));
    const [sharded, unsharded] = await busyTimes(browser, servers[0].url, runs);
    console.log(
      `${name}: main thread busy ${sharded.toFixed(1)} ms a frame, unsharded ${unsharded.toFixed(1)} ms, ` +
        `ratio ${(sharded / unsharded).toFixed(2)}${aim}`,
    );
  }
  const [open, closed] = await busyTimes(browser, servers[0].url, [DIAGRAM_RUN, { ...DIAGRAM_RUN, view: '' }]);
  console.log(
    `${DIAGRAM_RUN.name}: main thread busy ${open.toFixed(1)} ms a frame, closed ${closed.toFixed(1)} ms, ` +
      `ratio ${(open / closed).toFixed(2)}; the aim is at most ${DIAGRAM_RATIO}`,
  );
  for (const run of [{ name: '3 cities', scenario: THREE_CITIES, newcomer: true }, RUNS[0]]) {
    const [watching, ordinary] = await busyTimes(browser, servers[0].url, [{ ...run, watches: true }, run]);
    console.log(
      `${run.name}, watching a key: main thread busy ${watching.toFixed(1)} ms a frame, otherwise ${ordinary.toFixed(1)} ms, ` +
        `ratio ${(watching / ordinary).toFixed(2)}; the aim is at most ${WATCHING_RATIO}`,
    );
  }
  const openings = [];
  for (let round = 0; round < ROUNDS; round++) openings.push(await framesToFollow(browser, servers[0].url));
  const { count, ms } = openings.toSorted((a, b) => a.count - b.count)[ROUNDS >> 1];
  console.log(`9 nodes, following a request: opens in ${count} frames (${ms.toFixed(0)} ms); the aim is at most ${FRAMES_TO_FOLLOW}`);
} finally {
  await browser.close();
  await Promise.all(servers.map((server) => server.close()));
}
