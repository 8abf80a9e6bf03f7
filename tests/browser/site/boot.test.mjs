// The page comes up on any static host, asks nobody else for anything, and says so when it cannot start.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { accessibilityProblems, assertClean, closePage, dist, openPage, problems, startServer, useSite, waitForApp } from '../support/harness.mjs';
import { linkOf, netsplit } from '../support/lab.mjs';
import { randomScenario } from '../support/scenarios.mjs';
import { test } from '../support/tiers.mjs';

const site = useSite();

test('the app starts under a path, without an error, a warning or a foreign request', async (t) => {
  const nested = await startServer({ prefix: '/some/where/' });
  t.after(nested.close);
  const page = await openPage(site.browser, `${nested.url}lab/`);
  await waitForApp(page);
  assert.match(await page.innerText('#app'), /Examples/);
  assertClean(page);
  await closePage(page);
});

test('the policy forbids inline scripts and foreign requests', async () => {
  const page = await openPage(site.browser, site.url);
  await waitForApp(page);
  const ran = await page.evaluate(async () => {
    const script = document.createElement('script');
    script.textContent = 'globalThis.inlineRan = true';
    document.head.append(script);
    const fetched = await fetch('http://localhost:9/').then(() => true, () => false);
    return { inline: globalThis.inlineRan === true, fetched };
  });
  assert.deepEqual(ran, { inline: false, fetched: false });
  assert.match(problems(page).consoleErrors.join('\n'), /script-src[^]*connect-src/);
  await closePage(page);
});

// The wasm is never answered, so the page stays as it is while the app loads.
const loading = (page) => page.route('**/*.wasm', () => {});

test('words are painted and can be read out before the app has loaded', async () => {
  const page = await openPage(site.browser, site.url, { prepare: loading });
  assert.match(await page.innerText('body'), /Netsplit[^]*Loading/);
  assert.deepEqual(await accessibilityProblems(page), []);
  await closePage(page);
});

test('the chosen theme is set before the app has loaded', async () => {
  const page = await openPage(site.browser, site.url, {
    prepare: async (page) => {
      await loading(page);
      await page.addInitScript(() => localStorage.setItem('netsplit.theme', 'dark'));
    },
  });
  assert.equal(await page.getAttribute('html', 'data-theme'), 'dark');
  await closePage(page);
});

test('without JavaScript the page says what it needs', async () => {
  const page = await openPage(site.browser, site.url, { javaScript: false });
  assert.match(await page.innerText('noscript'), /needs JavaScript and WebAssembly/);
  assertClean(page);
  await closePage(page);
});

test('a browser that is too old, or has no WebAssembly, is told so', async () => {
  const refuse = () => {
    for (const name of ['Module', 'instantiate', 'instantiateStreaming']) {
      WebAssembly[name] = function () {
        throw new WebAssembly.CompileError('disallowed by embedder');
      };
    }
  };
  for (const lacks of [() => delete globalThis.WebAssembly, refuse]) {
    const page = await openPage(site.browser, site.url, { prepare: (page) => page.addInitScript(lacks) });
    assert.match(await page.innerText('[role=alert]'), /too old for Netsplit, or has WebAssembly turned off/);
    await closePage(page);
  }
});

test('opened as a file, each page says that it needs a server', async () => {
  for (const name of ['index.html', 'book/1/latency/index.html', 'lab/index.html']) {
    const page = await openPage(site.browser, String(pathToFileURL(join(dist, name))), { prepare: () => {} });
    assert.match(await page.innerText('[role=alert] >> visible=true'), /from a file.*http:\/\/localhost/);
    await closePage(page);
  }
});

test('links that a mail or a chat has bent lead to their run, under a path too', async (t) => {
  const nested = await startServer({ prefix: '/some/where/', maxAge: 600 });
  t.after(nested.close);
  const link = linkOf(randomScenario(7), 100);
  const { hash } = JSON.parse(netsplit('run', link, '--json'));
  const [start, end] = [link.slice(0, 50), link.slice(50)];
  for (const bent of [`%23/lab/${link}`, `lab.html%23/lab/${link}`, `lab/%23/lab/${link}`, `%2523/lab/${link}`, `#/\u200Blab/\u200B${start}\u200B${end}`, `lab.\u200Bhtml#/lab/${link}`]) {
    const page = await openPage(site.browser, nested.url + bent);
    await page.waitForFunction((hash) => document.querySelector('[data-run-hash]')?.dataset.runHash === hash, hash);
    await closePage(page);
  }
});

test('an address without a page leads to Netsplit, from any depth', async () => {
  const page = await openPage(site.browser, `${site.server.url}no/such/page`);
  assert.match(await page.innerText('body'), /no page at this address/);
  await page.waitForSelector('[data-framed]');
  assert.deepEqual(await accessibilityProblems(page), []);
  await page.fill('.site-search input', 'quorum');
  await page.click('.site-results a[href$="glossary/quorum/"]');
  await page.waitForURL(`${site.server.url}glossary/quorum/`);
  await page.goBack();
  await page.click('a[href="./../../"]');
  await page.waitForURL(site.server.url);
  await page.waitForSelector('#front');
  await closePage(page);
});

test('when the program does not load, the page says so and offers to reload', async () => {
  const page = await openPage(site.browser, site.url, {
    prepare: (page) => page.route('**/*.wasm', (route) => route.abort()),
  });
  assert.match(await page.innerText('[role=alert]'), /could not start/);
  await page.unrouteAll();
  await page.click('[role=alert] button');
  await waitForApp(page);
  await closePage(page);
});
