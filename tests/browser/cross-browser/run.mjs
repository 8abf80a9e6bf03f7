// `make engines`: takes Firefox and WebKit through the journeys, side by side.

import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';

import { firefox } from './firefox.mjs';
import { HashMismatch, JOURNEYS } from './journeys.mjs';
import { Page } from './page.mjs';
import { temporaryHome } from './processes.mjs';
import { startRefusingProxy, startSite } from './servers.mjs';
import { webkit } from './webkit.mjs';

const LIMIT_MINUTES = 10;
setTimeout(() => {
  console.error(`The journeys in Firefox and WebKit didn’t finish in ${LIMIT_MINUTES} minutes.`);
  process.exit(1);
}, LIMIT_MINUTES * 60_000).unref();

const only = new RegExp(process.env.ONLY ?? '', 'i');
const [site, proxyPort] = await Promise.all([startSite(), startRefusingProxy()]);

function declareJourneys(engine) {
  if (!engine.isInstalled) {
    const reason = `${engine.name} is missing. On Debian, install ${engine.packages}.`;
    test(`${engine.name} is installed`, { skip: !process.env.CI && reason }, () => assert.fail(reason));
    return;
  }
  let home, page;
  after(() => home?.remove());

  async function attempt(name, context) {
    try {
      if (!page) {
        home = temporaryHome();
        page = new Page(await engine.start(home, proxyPort), engine.name, site.url);
        context.diagnostic(`${engine.name} ${page.driver.version}`);
      }
      await JOURNEYS[name](page);
      await page.assertClean();
    } catch (error) {
      // The reporter holds back the second browser's results, which the time limit would lose.
      console.error(`${engine.name}, ${name}: ${error.message}\n${page ? '' : home.output()}`);
      await page?.screenshot(`failed-${name}`).catch(() => {});
      home.remove();
      page = undefined;
      throw error;
    }
  }

  for (const name of Object.keys(JOURNEYS).filter((name) => only.test(`${engine.name} ${name}`))) {
    // The distribution updates these browsers, and they can crash or hang by themselves. A wrong hash is a bug even if it is rare.
    test(name, (context) => attempt(name, context).catch((error) => {
      if (error instanceof HashMismatch) throw error;
      context.diagnostic(`Retried in a new browser after: ${error.message}`);
      return attempt(name, context);
    }));
  }
}

describe('other browsers', { concurrency: true }, () => {
  after(() => site.close());
  for (const engine of [firefox, webkit]) describe(engine.name, { concurrency: 1 }, () => declareJourneys(engine));
});
