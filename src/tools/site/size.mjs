// Prints the deployed site's size: a first visit to each kind of page and the tour by file, the offline copies, and the modules by crate.
//   node size.mjs       what `make size` runs, after `make build`

import { readFile } from 'node:fs/promises';

import { BUDGETS, OFFLINE_BUDGETS, TOUR, tour, visits } from '../../../tests/browser/support/budgets.mjs';
import { launch } from '../../../tests/browser/support/harness.mjs';
import { functions, sections } from './wasm.mjs';

const MODULES = ['front', 'course', 'lab-page', 'watch', 'tools', 'assignments', 'worker'].map((name) => `netsplit-${name}`);

/** @param {string} name of a function. In the lab's later modules it is still mangled, as in `_ZN4core3fmt5write`. */
function crateOf(name) {
  const [, length, rest] = /^_ZN(\d+)(.*)/.exec(name) ?? [];
  const path = length ? `${rest.slice(0, Number(length)).replaceAll('..', '::')}::` : name;
  return /[a-z_]\w+(?=::)/.exec(path)?.[0] ?? '(other)';
}

/** How many bytes of code each crate has in a module, by the names of its functions, and how many bytes are data. */
function byCrate(bytes) {
  const names = new Map();
  let data = 0;
  for (const { id, reader, end } of sections(bytes)) {
    if (id === 11) {
      data = end - reader.at;
    } else if (id === 0 && reader.text() === 'name') {
      while (reader.at < end) {
        const kind = bytes[reader.at++];
        const past = reader.number() + reader.at;
        if (kind === 1) for (let left = reader.number(); left > 0; left--) names.set(reader.number(), reader.text());
        reader.at = past;
      }
    }
  }
  const crates = new Map([['(data)', data]]);
  for (const { index, body } of functions(bytes)) {
    const crate = crateOf(names.get(index) ?? '');
    crates.set(crate, (crates.get(crate) ?? 0) + body.length);
  }
  return [...crates].toSorted(([, a], [, b]) => b - a);
}

const kB = (/** @type {number} */ bytes) => (bytes / 1000).toFixed(1).padStart(9);
/** @type {(size: import('../../../tests/browser/support/budgets.mjs').Size, name: string) => void} */
const print = ({ bytes, brotli, gzip }, name) => console.log(`${kB(bytes)} ${kB(brotli)} ${kB(gzip)}  ${name}`);
/** @type {(name: string, limit: number) => void} */
const printHeading = (name, limit) => console.log(`\n${'kB'.padStart(9)}${'brotli'.padStart(10)}${'gzip'.padStart(10)}  ${name} (budget: ${limit / 1000} kB with brotli)`);

const browser = await launch();
for (const budget of BUDGETS) {
  const [heaviest, ...others] = await visits(browser, budget);
  printHeading(`a first visit to ${budget.name}`, budget.limit);
  for (const file of heaviest.files) print(file, `  ${file.name}`);
  for (const visit of [heaviest, ...others]) print(visit, `/${visit.path} in all`);
}
const toured = await tour(browser);
printHeading('the tour', TOUR.limit);
for (const file of toured.files) print(file, `  ${file.name}`);
print(toured, 'the tour in all');
await browser.close();
for (const { name, limit, bytes } of OFFLINE_BUDGETS) console.log(`\n${kB(bytes())}  ${name} (budget: ${limit / 1000} kB)`);
for (const module of MODULES) {
  console.log(`\n${'kB'.padStart(9)}  ${module} by crate`);
  const named = new URL(`../../../target/${module}.small.wasm`, import.meta.url);
  for (const [crate, bytes] of byCrate(await readFile(named))) if (bytes > 5000) console.log(`${kB(bytes)}  ${crate}`);
}
