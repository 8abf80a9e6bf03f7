// The steps that journeys are made of. Both drivers take the same lists of actions, so each gesture is written once.

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';

import { drawn } from '../support/scenes.mjs';
import { overlaps } from './overlaps.mjs';
import { until } from './waiting.mjs';

export const LAPTOP = { width: 1280, height: 720 };
/** WebKit's toolbar keeps its window from being as narrow as a phone, but this size has the same layout. */
export const NARROW = { width: 500, height: 844 };
export const KEYS = { enter: '\uE007', control: '\uE009', pageDown: '\uE00F' };

const OUT = new URL('../out/', import.meta.url);

/** Runs in the page. Scrolls to the first visible match, and returns its centre. */
function locate([selector, words]) {
  const element = [...document.querySelectorAll(selector)].find((one) => one.textContent.includes(words) && one.getClientRects().length > 0 && !one.disabled);
  if (!element) return null;
  const { top, bottom } = element.getBoundingClientRect();
  if (top < 0 || bottom > innerHeight) element.scrollIntoView({ block: 'center', behavior: 'instant' });
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

export class Page {
  constructor(driver, name, url) {
    Object.assign(this, { driver, name, url });
  }

  /** Works like Playwright's, so the helpers in support/ that only evaluate accept this page too. */
  async evaluate(code, argument) {
    return JSON.parse(await this.driver.evaluate(`Promise.resolve((${code})(${JSON.stringify(argument)})).then((value) => JSON.stringify(value ?? null))`));
  }

  /** Opens a page with empty storage. The blank page in between also ensures that a new fragment causes a load. */
  async open(path) {
    await this.assertClean();
    await this.driver.navigate(`${this.url}blank.html`);
    await this.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
    await this.resize(LAPTOP);
    await this.driver.navigate(this.url + path);
  }

  async resize(size) {
    const fits = () => this.evaluate(({ width, height }) => innerWidth === width && innerHeight === height, size);
    if (await fits()) return;
    await this.driver.resize(size);
    await until(fits, `a window of ${size.width}×${size.height}`);
  }

  has(selector, words = '') {
    return this.evaluate(([selector, words]) => [...document.querySelectorAll(selector)].some((one) => one.textContent.includes(words)), [selector, words]);
  }

  waitFor(selector, words = '') {
    return until(async () => (await this.has(selector, words)) || this.assertClean(), `${selector} ${words}`);
  }

  /** Waits until an element has stopped moving, and returns its centre. */
  async centre(selector, words = '') {
    await this.fontsLoaded();
    return until(async () => {
      const before = await this.evaluate(locate, [selector, words]);
      await drawn(this);
      const after = await this.evaluate(locate, [selector, words]);
      return before?.x === after?.x && before?.y === after?.y && after;
    }, `a visible ${selector} ${words}`);
  }

  fontsLoaded() {
    return this.evaluate(async () => { await document.fonts.ready; });
  }

  /** Presses the mouse at the first point, and releases it at the last. */
  async mouse(...points) {
    const [first, ...rest] = points.map(({ x, y }) => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 0 }));
    const actions = [first, { type: 'pointerDown', button: 0 }, ...rest, { type: 'pointerUp', button: 0 }];
    await this.driver.act([{ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions }]);
  }

  async click(selector, words) {
    await this.mouse(await this.centre(selector, words));
  }

  drag(from, to) {
    return this.mouse(from, { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, to);
  }

  /** Presses the keys together. */
  press(...keys) {
    const actions = [...keys.map((value) => ({ type: 'keyDown', value })), ...keys.toReversed().map((value) => ({ type: 'keyUp', value }))];
    return this.driver.act([{ type: 'key', id: 'keyboard', actions }]);
  }

  async type(text) {
    for (const letter of text) await this.press(letter);
  }

  /** Fails if the page has thrown or logged an error, as a panic does. */
  async assertClean() {
    assert.deepEqual(await this.evaluate(() => globalThis.recordedErrors ?? []), []);
  }

  /** Fails if anything overlaps. Pictures take a few frames to follow a new size, so only an overlap that lasts counts. */
  async assertLayout(name, within = 'body') {
    await this.fontsLoaded();
    let found;
    for (let looks = 0; looks < 20 && found?.length !== 0; looks += 1) {
      await drawn(this);
      found = await overlaps(this, within);
    }
    if (process.env.SCREENSHOTS) await this.screenshot(name);
    assert.ok(found.length === 0, `Overlaps in ${name}: ${found.join('; ')}`);
  }

  async screenshot(name) {
    mkdirSync(OUT, { recursive: true });
    writeFileSync(new URL(`${this.name}-${name.replace(/\W+/g, '-')}.png`.toLowerCase(), OUT), await this.driver.screenshot());
  }
}
