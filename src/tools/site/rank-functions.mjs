// Ranks a module's functions so that similar code is adjacent, which compresses better. Each function gets its rank as its name,
// and wasm-opt's --reorder-functions-by-name then moves it.
//   node rank-functions.mjs MODULE       a step of optimise-modules; the module must have no names yet
//
// wasm-opt doesn't merge similar functions, because that makes a module shorter but its download larger.

import { appendFileSync, readFileSync } from 'node:fs';

import { functions, number, sized } from './wasm.mjs';

/** Functions are compared by their fragments: all runs of this many bytes. */
const FRAGMENT_BYTES = 4;
/** A fragment that more functions have says little about any of them, and is slow to count. */
const TOO_COMMON = 1000;
/** After this many bytes of other code, a function has about a third of its influence on which one comes next. */
const MEMORY_BYTES = 4000;
const [CUSTOM_SECTION, FUNCTION_NAMES] = [0, 1];

/**
 * For each function and each of its fragments, the functions that have this fragment.
 * @param {Buffer[]} bodies
 */
function sharers(bodies) {
  /** @type {Map<number, number[]>} */
  const byFragment = new Map();
  return bodies.map((body, place) => {
    const lists = [];
    for (let at = 0; at + FRAGMENT_BYTES <= body.length; at++) {
      let hash = 0;
      for (let offset = 0; offset < FRAGMENT_BYTES; offset++) hash = Math.imul(hash ^ body[at + offset], 0x9e3779b1);
      // Maps are much faster with keys of 30 bits.
      const key = hash >> 2;
      let list = byFragment.get(key);
      if (!list) byFragment.set(key, (list = []));
      if (list.at(-1) === place) continue;
      list.push(place);
      lists.push(list);
    }
    return lists;
  });
}

/**
 * Always continues with the function that has the largest share of its fragments in the most recent ones. Rare fragments count more.
 * @param {Buffer[]} bodies
 * @returns {number[]} each function's rank
 */
function ranked(bodies) {
  const fragments = sharers(bodies);
  // This slightly favours long functions. The numbers were found by trying; others change the result by about 0.1%.
  const scale = Float64Array.from(fragments, (lists) => (lists.length + 8) ** -0.85);
  const likeness = new Float64Array(bodies.length);
  const left = [...bodies.keys()];
  const ranks = bodies.map(() => 0);
  for (let rank = 0, best = 0; left.length > 0; rank++) {
    const [placed] = left.splice(best, 1);
    ranks[placed] = rank;
    for (const list of fragments[placed]) {
      if (list.length > TOO_COMMON) continue;
      const weight = 1 / Math.sqrt(list.length);
      for (const other of list) likeness[other] += weight * scale[other];
    }
    const fading = Math.exp(-bodies[placed].length / MEMORY_BYTES);
    for (let at = 0, most = -1; at < left.length; at++) {
      if (likeness[left[at]] > most) [most, best] = [likeness[left[at]], at];
      likeness[left[at]] *= fading;
    }
  }
  return ranks;
}

const [path] = process.argv.slice(2);
if (!path) throw new Error('expected a module: MODULE');
const all = functions(readFileSync(path));
const ranks = ranked(all.map(({ body }) => body));
const names = all.flatMap(({ index }, place) => [number(index), sized(`rank${String(ranks[place]).padStart(7, '0')}`)]);
const section = sized(sized('name'), number(FUNCTION_NAMES), sized(number(all.length), Buffer.concat(names)));
appendFileSync(path, Buffer.concat([number(CUSTOM_SECTION), section]));
