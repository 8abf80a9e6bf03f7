// The first build of `make serve`. It has two stages, so that the start page can be used while the lab still compiles.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { fileOf } from './pages.mjs';

/**
 * `seconds` is the stage's time in a fresh clone on two cores, as in docs/develop/build.md. `module` is missing in such a clone.
 * The first stage also builds all pages that no stage names.
 */
const STAGES = [
  { name: 'The start page', pages: [''], target: 'start-page', module: 'netsplit-front.js', seconds: 150 },
  { name: 'The lab', pages: ['lab/', 'validation/'], target: 'site', module: 'netsplit-lab-page.js', seconds: 35 },
];

/**
 * @param {number} seconds the expected remaining time; negative once it has run out
 * @returns {string} a sentence, rounded so that it claims no more precision than the estimate has
 */
export function describeWait(seconds) {
  if (seconds <= 0) return 'It is taking longer than expected; the terminal shows the progress.';
  const time = seconds > 90 ? `${Math.round(seconds / 60)} minutes` : `${Math.ceil(seconds / 10) * 10} seconds`;
  return `That should take about ${time} more on two cores, and less on a faster machine.`;
}

export class FirstBuild {
  /** The number of finished stages. */
  #finished = 0;
  #stageStart = Date.now();
  #hasFailed = false;
  /** Whether each stage has to start from nothing. */
  #isCold;

  /** @param {string} folder the site */
  constructor(folder) {
    this.#isCold = STAGES.map(({ module }) => !existsSync(join(folder, module)));
  }

  get isDone() {
    return this.#finished === STAGES.length;
  }

  /**
   * Runs the remaining stages, and resolves to whether they all succeeded.
   * @param {(target: string) => Promise<boolean>} make
   * @param {string} address of the site; it is printed again after each stage, because the compiler's output scrolls it away
   */
  async run(make, address) {
    this.#hasFailed = false;
    while (!this.isDone) {
      const { name, pages, target } = STAGES[this.#finished];
      this.#stageStart = Date.now();
      console.log(this.#status(this.#finished));
      this.#hasFailed = !(await make(target));
      if (this.#hasFailed) {
        console.log(`\n${name} could not be built; see the errors above. Saving a file starts the build again.`);
        return false;
      }
      this.#finished += 1;
      console.log(`\n${name} is ready at ${address}${pages[0]} after ${Math.round((Date.now() - this.#stageStart) / 1000)} s.`);
    }
    return true;
  }

  /**
   * Why a page can't be shown yet, or the empty string if it can.
   * @param {string} file its path within the site
   */
  statusOf(file) {
    return this.#status(Math.max(STAGES.findIndex(({ pages }) => pages.map(fileOf).includes(file)), 0));
  }

  /** @param {number} stage */
  #status(stage) {
    if (stage < this.#finished) return '';
    if (this.#hasFailed) return 'The build failed; the terminal shows the errors. Saving a file starts it again.';
    const { name } = STAGES[stage];
    if (!this.#isCold[stage]) return `${name} is being brought up to date.`;
    const expected = STAGES.map(({ seconds }, index) => (this.#isCold[index] ? seconds : 0));
    const left = expected[this.#finished] - (Date.now() - this.#stageStart) / 1000;
    const later = expected.slice(this.#finished + 1, stage + 1).reduce((sum, seconds) => sum + seconds, 0);
    return `${name} is being built for the first time. ${describeWait(Math.max(left, 0) + later)}`;
  }
}
