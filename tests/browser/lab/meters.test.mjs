// The three meters and the clients on the map, under four protocols and four gestures.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import { assertClean, assertGood, closePage, openPage, useSite, waitForApp } from '../support/harness.mjs';
import { centre, control, drag, linkOf, netsplit, playUntil, run, settled, stepToAnswer } from '../support/lab.mjs';
import { sample, test } from '../support/tiers.mjs';
import { expect } from '../support/timing.mjs';

const site = useSite();

const PROTOCOLS = {
  synchronous: 'name = "primary-backup"\nacks = 2',
  asynchronous: 'name = "primary-backup"\nacks = 0',
  raft: 'name = "raft"\ntimeout_ms = 550\nspread_ms = 550\nheartbeat_ms = 165\nrouting = "forward"',
  leaderless: 'name = "quorum"\nr = 1\nw = 1\ntimeout_ms = 440',
};
const CITIES = [['Ashburn', 39, -77.5, 'Ada'], ['London', 51.5, -0.1, 'Bo'], ['Tokyo', 35.7, 139.7, 'Chie']];
const ISOLATE_TOKYO = '[[script]]\nat = "8s"\naction = "isolate"\nsite = "Tokyo"';

function threeCities(protocol, script = '') {
  const cities = CITIES.map(([city, latitude, longitude, client], index) => `
[[sites]]\nname = "${city}"\nlatitude = ${latitude}\nlongitude = ${longitude}
[[nodes]]\nname = "n${index + 1}"\nsite = "${city}"
[[clients]]\nname = "${client}"\nsite = "${city}"\npace = { kind = "open", per_second = 8 }\nmix = { read = 1, write = 1 }\ntimeout_ms = 1650`);
  return `seed = 7\nkeys = 6\n[protocol]\n${PROTOCOLS[protocol]}\n${cities.join('')}\n${script}\n`;
}

async function open(address, options = {}) {
  const page = await openPage(site.browser, site.url + address, { newcomer: true, viewport: { width: 1280, height: 720 }, ...options });
  await waitForApp(page);
  await page.waitForSelector('[data-replaying="false"]');
  await page.waitForSelector('[data-meter]');
  await settled(page);
  return page;
}

/** Plays until the requests from before a gesture have timed out and left the meters' window. */
async function playOn(page) {
  const until = Number((await run(page)).ns / 1_000_000n) + 7000;
  await playUntil(page, until);
  await page.waitForSelector(`[data-metric="meters.weighted_availability"][data-window="meter"][data-to-ns="${until * 1e6}"]`);
}

/** Each meter as its direction, such as `up`, and the state of each client. */
function shown(page) {
  return page.evaluate(() => {
    const meter = (name) => {
      const [now, before] = ['meter', 'before'].map((role) => document.querySelector(`[data-meter="${name}"] b[data-window="${role}"]`));
      if (now.textContent === 'stalled') return 'stalled';
      if (now.closest('.unchanged')) return 'same';
      return Number(now.dataset.value) > Number(before.dataset.value) ? 'up' : 'down';
    };
    const trouble = (client) => client.dataset.state.replace(/waiting|timed-out|refused/, 'unserved');
    return {
      latency: meter('latency'),
      consistency: meter('consistency'),
      availability: meter('availability'),
      clients: Object.fromEntries([...document.querySelectorAll('[data-client]')].map((client) => [client.dataset.client, trouble(client)])),
    };
  });
}

/** Every number on the meters is what the command line reports for the same link and window. */
async function assertEqualToCommandLine(page) {
  const numbers = await page.locator('.meter-list [data-from-ns]').evaluateAll((all) => all.map((number) => ({ ...number.dataset })));
  const link = await page.locator('.on-paper a').getAttribute('href');
  const reports = new Map();
  assert.ok(numbers.length >= 6);
  for (const { metric, value, fromNs, toNs } of numbers) {
    const window = `${fromNs}ns..${toNs}ns`;
    if (!reports.has(window)) reports.set(window, JSON.parse(netsplit('run', link, '--window', window, '--json')).window.metrics);
    assert.equal(value === undefined ? null : Number(value), reports.get(window)[metric], `${metric} in ${window}`);
  }
}

const GESTURES = {
  async 'drag Tokyo away'(page) {
    const tokyo = await centre(page.locator('[data-site="Tokyo"] text').first());
    await drag(page, tokyo, { x: tokyo.x + 120, y: tokyo.y + 290 });
  },
  async 'cut Ashburn–London'(page) {
    await page.locator('[data-link="n1-n2"]').focus();
    await page.keyboard.press('Enter');
  },
  async 'isolate Tokyo'(page) {
    await page.locator('[data-site="Tokyo"] text').first().click();
    await page.locator('[data-action="cut-site-off"]').click();
  },
  heal: (page) => control(page, 'mend').click(),
};

const FINE = { latency: 'same', consistency: 'same', availability: 'same', clients: { Ada: 'ok', Bo: 'ok', Chie: 'ok' } };
const clients = (Ada, Bo, Chie) => ({ clients: { Ada, Bo, Chie } });
const OUTAGE = { latency: 'stalled', availability: 'down', ...clients('unserved', 'unserved', 'unserved') };

/** The differences from `FINE`. A heal is compared with the time before its fault. */
const EXPECTED = {
  synchronous: {
    // The drag and the cut are tested natively (src/lab/results/meters/tests/).
    'isolate Tokyo': OUTAGE,
    heal: {},
  },
  asynchronous: {
    'drag Tokyo away': { latency: 'up' },
    'cut Ashburn–London': { availability: 'down', ...clients('ok', 'unserved', 'ok') },
    // The farthest client is blocked, but the others are no faster.
    'isolate Tokyo': { availability: 'down', ...clients('ok', 'ok', 'unserved') },
    heal: {},
  },
  raft: {
    // London leads, and Ashburn completes its majority.
    'drag Tokyo away': {},
    'cut Ashburn–London': { latency: 'up', availability: 'down', ...clients('unserved', 'ok', 'ok') },
    'isolate Tokyo': { availability: 'down', ...clients('ok', 'ok', 'unserved') },
    heal: {},
  },
  leaderless: {
    'drag Tokyo away': {},
    'cut Ashburn–London': { consistency: 'down', hasStaleClient: true },
    'isolate Tokyo': { consistency: 'down', hasStaleClient: true },
    heal: {},
  },
};

for (const [protocol, expected] of sample('replication modes', Object.entries(EXPECTED))) {
  test(`${protocol}: the meters and clients show each gesture, with the command line's numbers`, async () => {
    const page = await open(`#/lab/${linkOf(threeCities(protocol), 8000)}`);
    await control(page, 'tools').click();
    const check = async (gesture) => {
      await GESTURES[gesture](page);
      await playOn(page);
      const { hasStaleClient, ...differences } = expected[gesture];
      const actual = await shown(page);
      assert.ok(!hasStaleClient || Object.values(actual.clients).includes('stale'), gesture);
      // With R = W = 1, any read may be stale and any write overwritten, even without a fault.
      for (const name of protocol === 'leaderless' ? Object.keys(actual.clients) : []) {
        actual.clients[name] = actual.clients[name].replace(/stale|overwritten/, 'ok');
      }
      assert.deepEqual(actual, { ...FINE, ...differences }, gesture);
      await assertEqualToCommandLine(page);
    };
    for (const gesture of ['drag Tokyo away', 'cut Ashburn–London'].filter((one) => one in expected)) {
      await check(gesture);
      await control(page, 'undo').click();
      await settled(page);
    }
    await check('isolate Tokyo');
    await page.waitForSelector('[data-flag="Isolate Tokyo"]');
    await check('heal');
    assertClean(page);
    await closePage(page);
  });
}

test('during a drag the latency is labelled as an estimate, and is no metric', async () => {
  const page = await open(`#/lab/${linkOf(threeCities('synchronous'), 8000)}`);
  const tokyo = await centre(page.locator('[data-site="Tokyo"] text').first());
  await page.mouse.move(tokyo.x, tokyo.y);
  await page.mouse.down();
  await page.mouse.move(tokyo.x, tokyo.y + 260, { steps: 6 });
  const meter = page.locator('[data-latency="writes"]');
  await meter.getByText('estimate').waitFor();
  assert.equal(await meter.locator('b[data-window="meter"]').getAttribute('data-metric'), null);
  await page.mouse.up();
  await meter.getByText('estimate').waitFor({ state: 'detached' });
  await closePage(page);
});

test('in an outage, screen readers get every number, and only the headline’s meter is open until a click opens another', async () => {
  const page = await open(`#/lab/${linkOf(threeCities('synchronous', ISOLATE_TOKYO), 12_000)}`);
  assert.match(await page.locator('[data-meters-spoken]').textContent(), /^Latency: writes stalled, reads \d+ ms.*Consistency: 100%.*Availability: \d\d%/);
  await page.waitForSelector('b[data-metric="meters.read_ms"][data-window="meter"][data-value]');
  await assertEqualToCommandLine(page);
  await expect(page.locator('[data-result-headline]')).toContainText('No write can commit');
  const unfolded = page.locator('[data-meter]:has(.meter-strip)');
  await expect(unfolded).toHaveAttribute('data-meter', 'availability');
  await expect(page.locator('[data-latency="writes"]')).toContainText('stalled');
  await control(page, 'unfold-latency').click();
  await expect(unfolded).toHaveAttribute('data-meter', 'latency');
  await closePage(page);
});

test('a stale read in the strip, and the count of overwritten writes, open Why?', async () => {
  const page = await open(`#/lab/${linkOf(threeCities('leaderless', ISOLATE_TOKYO), 13_000)}`);
  const strip = await page.locator('[data-meter="consistency"] .marks').boundingBox();
  await page.mouse.click(strip.x + strip.width * 0.9, strip.y + strip.height * 0.9);
  await stepToAnswer(page);
  await page.locator('.step-list li', { hasText: /stale/ }).first().waitFor();
  await control(page, 'story-close').click();
  await page.locator('.meter-list [data-metric="overwritten_writes"]').click();
  await stepToAnswer(page);
  await page.locator('.step-list li', { hasText: /overwritten/ }).first().waitFor();
  assertClean(page);
  await closePage(page);
});

for (const [width, height] of sample('screens', [[390, 844], [1280, 720], [1920, 1080]])) {
  test(`at ${width} by ${height}, the map and the meters fit without scrolling`, async () => {
    const options = { viewport: { width, height }, touch: width < 500, colorScheme: width === 1280 ? 'dark' : 'light' };
    const page = await open(`#/lab/${linkOf(threeCities('synchronous', ISOLATE_TOKYO), 12_000)}`, options);
    for (const part of await page.locator('#stage, [data-meter]').all()) {
      const box = await part.boundingBox();
      assert.ok(box.height > 30 && box.y + box.height <= height && box.x + box.width <= width, JSON.stringify(box));
    }
    await expect(page.locator('.tabs')).toBeInViewport({ ratio: 0.99 });
    const size = await page.locator('b[data-metric="meters.weighted_availability"][data-window="meter"]').evaluate((number) => number.offsetHeight);
    assert.ok(size > height / (width < 500 ? 40 : 30), `the number is ${size} px high`);
    await assertGood(page);
    await closePage(page);
  });
}

test('a comparison has both runs in each meter', async () => {
  const [a, b] = ['synchronous', 'leaderless'].map((protocol) => linkOf(threeCities(protocol, ISOLATE_TOKYO), 12_000));
  const page = await open(`#/compare/${a}/${b}`);
  await page.waitForSelector('[data-metric="meters.weighted_availability"][data-window="meter"][data-value="1"]');
  assert.ok(Number(await page.locator('[data-metric="meters.weighted_availability"][data-window="before"]').getAttribute('data-value')) < 0.5);
  assert.equal(await page.locator('[data-meter="latency"] :is(path.line, path.other):not(.partial)').count(), 4);
  await assertGood(page);
  await closePage(page);
});

test('an embed and a saved picture have the meters', async () => {
  const link = linkOf(threeCities('synchronous', ISOLATE_TOKYO), 12_000);
  const embed = await open(`#/embed/${link}`, { viewport: { width: 640, height: 480 } });
  assert.ok(await embed.getByText('stalled', { exact: true }).isVisible());
  await closePage(embed);
  const page = await open(`#/lab/${link}`);
  await control(page, 'share').click();
  await page.locator('details:has([data-control="save-stage-svg"]) summary').click();
  const [download] = await Promise.all([page.waitForEvent('download'), control(page, 'save-stage-svg').click()]);
  const picture = await readFile(await download.path(), 'utf8');
  for (const text of ['Latency', 'stalled', 'Isolate Tokyo', 'class="unserved"']) assert.ok(picture.includes(text), text);
  await closePage(page);
});
