// The first build of `make serve`. It has four stages, so that each page can be used as soon as its own parts are built.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { fileOf, moduleOf } from './pages.mjs';

const LAB = 'lab/';

/**
 * `file` is one of the stage's results, which a fresh clone doesn't have. `seconds` is the stage's time in such a clone on two
 * idle cores, as in docs/develop/measurements.md. `forLab` lists its files that a running lab may ask for. The last stage builds every
 * module that no other stage names.
 */
const STAGES = [
  { name: 'The lab', address: LAB, target: 'lab-page', file: 'netsplit-lab-page.js', seconds: 195 },
  { name: 'The site’s text', address: 'book/', target: 'pages', file: 'index.html', seconds: 80, forLab: ['lessons.txt', 'terms.txt'] },
  { name: 'The start page’s scene', address: '', target: 'start-page', file: 'netsplit-front.js', seconds: 5 },
  { name: 'The rest of the site', address: 'book/', target: 'site', file: 'netsplit-search.js', seconds: 90 },
];
const PAGES_STAGE = STAGES.findIndex(({ target }) => target === 'pages');
const stageOfPage = (/** @type {string} */ file) => (file === fileOf(LAB) ? 0 : PAGES_STAGE);

/**
 * Rounded, so that it claims no more precision than an estimate has.
 * @param {number} seconds
 */
const roughly = (seconds) => (seconds > 90 ? `${Math.round(seconds / 60)} minutes` : `${Math.max(Math.ceil(seconds / 10), 1) * 10} seconds`);

/**
 * Estimates a wait from this machine's speed. Before a stage has finished, that speed is unknown, and the sentence says so.
 * @param {{ expected: number, took: number }[]} finished the reference time and the actual time of each finished stage, in seconds
 * @param {number[]} remaining the reference times of the current stage and of the others that the wait includes
 * @param {number} elapsed the seconds since the current stage started
 * @returns {string}
 */
export function describeWait(finished, [current, ...later], elapsed) {
  const sum = (/** @type {number[]} */ seconds) => seconds.reduce((all, one) => all + one, 0);
  const slowness = finished.length > 0 ? sum(finished.map(({ took }) => took)) / sum(finished.map(({ expected }) => expected)) : 1;
  const soFar = `${Math.round(elapsed)} s`;
  if (elapsed > current * slowness) {
    const after = later.length > 0 ? `, and the steps after it may need ${roughly(sum(later) * elapsed / current)} or more` : '';
    return `The current step has run for ${soFar}, which is longer than expected${after}. The terminal shows the progress.`;
  }
  if (finished.length === 0) {
    return `That takes about ${roughly(current + sum(later))} on two idle cores, and longer on a slow or busy machine. It has run for ${soFar}.`;
  }
  return `At this machine’s speed so far, that will take about ${roughly((current + sum(later)) * slowness - elapsed)} more.`;
}

export class FirstBuild {
  #folder;
  /** The number of finished stages. */
  #finished = 0;
  #stageStart = Date.now();
  #hasFailed = false;
  /** Each stage's reference time, or 0 if it was built before and only has to be brought up to date. */
  #expected;
  /** @type {{ expected: number, took: number }[]} the stages that started from nothing, and ran without failing */
  #measured = [];
  /** @type {(() => void)[]} called when the current stage ends */
  #waiting = [];

  /** @param {string} folder the site */
  constructor(folder) {
    this.#folder = folder;
    this.#expected = STAGES.map(({ file, seconds }) => (existsSync(join(folder, file)) ? 0 : seconds));
  }

  get isDone() {
    return this.#finished === STAGES.length;
  }

  /**
   * Whether a page's HTML is current.
   * @param {string} file its path within the site
   */
  hasPage(file) {
    return this.#finished > stageOfPage(file);
  }

  /**
   * Resolves once a file that the lab loads on demand is built, or the build has failed. The lab then sees a slow download, not an error.
   * @param {string} file its path within the site
   */
  async waitFor(file) {
    const stage = STAGES.findIndex(({ forLab }) => forLab?.includes(file));
    while (this.#finished <= stage && !this.#hasFailed) await new Promise((resume) => { this.#waiting.push(() => resume(null)); });
  }

  /**
   * Runs the remaining stages, and resolves to whether they all succeeded.
   * @param {(target: string) => Promise<boolean>} make
   * @param {string} url of the site; it is printed again after each stage, because the compiler's output scrolls it away
   */
  async run(make, url) {
    const start = Date.now();
    let isRetry = this.#hasFailed;
    this.#hasFailed = false;
    while (!this.isDone) {
      const { name, address, target } = STAGES[this.#finished];
      this.#stageStart = Date.now();
      console.log(this.#status(this.#finished));
      this.#hasFailed = !(await make(target));
      this.#waiting.splice(0).forEach((resume) => resume());
      if (this.#hasFailed) {
        console.log(`\n${name} could not be built; see the errors above. Saving a file starts the build again.`);
        return false;
      }
      const expected = this.#expected[this.#finished];
      if (expected > 0 && !isRetry) this.#measured.push({ expected, took: (Date.now() - this.#stageStart) / 1000 });
      isRetry = false;
      this.#finished += 1;
      console.log(`\n${name} is ready at ${url}${address} after ${Math.round((Date.now() - start) / 1000)} s.`);
    }
    return true;
  }

  /**
   * Why a page doesn't work yet, or the empty string if it does.
   * @param {string} file its path within the site
   */
  statusOf(file) {
    if (this.isDone) return '';
    if (!this.hasPage(file)) return this.#status(stageOfPage(file));
    const path = join(this.#folder, file);
    const module = existsSync(path) && moduleOf(readFileSync(path, 'utf8'));
    if (!module) return '';
    const stage = STAGES.findIndex((stage) => stage.file === module);
    return this.#status(stage < 0 ? STAGES.length - 1 : stage);
  }

  /** @param {number} stage */
  #status(stage) {
    if (stage < this.#finished) return '';
    if (this.#hasFailed) return 'The build failed; the terminal shows the errors. Saving a file starts it again.';
    const { name } = STAGES[stage];
    if (this.#expected[stage] === 0) return `${name} is being brought up to date.`;
    const remaining = this.#expected.slice(this.#finished, stage + 1);
    // A stage that is only brought up to date has no reference time, so the estimate starts with the first one that has.
    const elapsed = remaining[0] > 0 ? (Date.now() - this.#stageStart) / 1000 : 0;
    return `${name} is being built for the first time. ${describeWait(this.#measured, remaining.filter(Boolean), elapsed)}`;
  }
}
