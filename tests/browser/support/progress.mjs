// Runs the scripts that store students' work and progress without a browser, and signs a student in on an exercise's page.

import { readFileSync } from 'node:fs';

const scripts = ['site/browser-storage', 'students/store-all', 'students/work', 'progress/code', 'progress/storage', 'progress/summary']
  .map((name) => readFileSync(new URL(`../../../static/scripts/${name}.js`, import.meta.url), 'utf8')).join('');
const start = new Function('localStorage', 'globalThis', `${scripts} return { ...progressCode, ...progressStorage, ...progressSummary, work: studentWork };`);

/** The scripts as a page that has just loaded has them. */
export const load = (storage, globals = globalThis) => start(storage, globals);

/** A `localStorage` that keeps its values in `items`, and has no room for the key `full`. */
export const storageOf = (items, full) => ({
  get length() { return Object.keys(items).length; },
  key: (index) => Object.keys(items)[index],
  getItem: (key) => items[key] ?? null,
  removeItem: (key) => delete items[key],
  setItem(key, value) {
    if (key === full) throw new DOMException('full', 'QuotaExceededError');
    items[key] = value;
  },
});

export async function enterName(page, name) {
  await page.locator('.sign-in input').fill(name);
  await page.keyboard.press('Enter');
  await page.locator('.sign-in').waitFor({ state: 'detached' });
}
