// Checks the style sheets' selectors against the oldest browsers that can open the site: Safari 16.4, Chrome 99 and Firefox 102.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';

import { test } from '../support/tiers.mjs';

const FOLDER = new URL('../../../static/styles/', import.meta.url);

/** The pseudo-classes and pseudo-elements that all three know. Look up a new one on MDN before you add it. */
const SUPPORTED = new Set(`::after ::backdrop ::before ::placeholder :active :checked :disabled :empty :enabled :first-child :focus :focus-visible
  :focus-within :hover :invalid :is :last-child :not :nth-child :nth-of-type :only-child :out-of-range :root :target :where`.split(/\s+/));

/** Each use of a newer selector, with what the oldest browsers show instead. */
const DISPENSABLE = {
  ':has(main.with-tools)': 'the type doesn’t grow with the window',
  ':has(main.with-tools:not([hidden]))': 'fallbacks.css gives the lab its height',
  ':has(> main.with-tools)': 'fallbacks.css gives the lab its height',
  ':has(> main.with-tools:not([hidden]))': 'fallbacks.css gives the lab its height',
  ':has(main.guided)': 'fallbacks.css gives the scene its height',
  ':has(> main.guided)': 'fallbacks.css gives the scene its height',
  ':has(> section.task)': 'fallbacks.css lets the column scroll',
  ':has(+ section.assignment)': 'the student’s name has a row of its own, so “Run tests” may need scrolling',
  ':has(.exit)': 'the way out of a mode scrolls away with the header',
  ':has(.findings)': 'the meters keep the size that they have above a chart',
  ':has(.findings.final)': 'the chart covers the map, instead of replacing it',
  ':has(:focus-visible)': 'a client can cover the focused link',
  ':has(:target)': 'a search result opens a scene at its start, instead of at its explanation',
  ':has(image)': 'the world map is painted more often',
  ':has(.client-rows.many)': 'a phone’s map has its usual height',
  ':has(.many-sites:not(.with-tiles))': 'the buttons lie over the corner of a crowded map',
  ':has([data-control=], [data-control=], [data-control=], [data-control=])': 'a notice’s offer stays beside its text',
  ':has(.scene-column)': 'a selected shop has a menu button',
  ':has(.share)': 'a notice lies over the share card',
  ':has(> .pin)': 'the button that pins a setting has a line of its own',
  ':has(small, svg)': 'a slide’s wrong answers stay above its table',
  ':has(.wall-solutions)': 'the time bar stays below the table',
  ':has(> .wall-map-before)': 'the two maps are one above the other',
  ':has(.diagram-stage)': 'a diagram has the room of a drawing',
  ':has(.swipe:not(.handle))': 'a vertical swipe scrolls the page',
  ':has(.target)': 'a trend’s line keeps its colour over the band of a target',
  ':has(.turns)': 'a button has the usual size',
  ':has(.pinned)': 'the buttons are centred together',
  ':has(.primary)': 'the buttons are centred together',
  ':has([data-through])': 'the start page offers chapter 1 twice',
  ':has([data-plots=])': 'the shards have the usual room',
  ':has(.virtual-nodes)': 'the menu of virtual nodes lies in the row below the ring',
  ':has(b)': 'a link is underlined',
};

/** Every rule, with its file and the selectors in its list. */
const rules = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css')).flatMap((file) => {
  const css = readFileSync(new URL(file, FOLDER), 'utf8').replace(/\/\*.*?\*\/|"[^"\n]*"/gs, '');
  const preludes = [...css.matchAll(/([^{};]*)\{/g)].map(([, prelude]) => prelude.trim());
  return preludes.filter((prelude) => !prelude.startsWith('@')).map((prelude) => ({ file, prelude, selectors: splitList(prelude) }));
});

/** Splits at the commas outside parentheses. */
function splitList(prelude) {
  const selectors = [''];
  let depth = 0;
  for (const letter of prelude) {
    depth += Number(letter === '(') - Number(letter === ')');
    if (letter === ',' && depth === 0) selectors.push('');
    else selectors[selectors.length - 1] += letter;
  }
  return selectors;
}

/** The parts of a selector that one of the oldest browsers doesn't know, such as `:has(b)`, or the `&` of nesting. */
function newerParts(selector) {
  const found = [...selector.matchAll(/&|(::?[a-z-]+)(?=(\((?:[^()]|\([^()]*\))*\))?)/g)];
  return found.filter(([, name]) => !SUPPORTED.has(name)).map(([name, , argument = '']) => name + argument);
}

/** Which browsers know a part depends on its name, or only on its vendor if it has a prefix. */
const feature = (part) => /^::?-[a-z]+-|^[^(]+/.exec(part)[0];

test('no rule is lost in an old browser because of another selector in its list', () => {
  assert.ok(rules.length > 1000, `only ${rules.length} rules were found`);
  const needs = (selector) => [...new Set(newerParts(selector).map(feature))].sort().join();
  const mixed = rules.filter(({ selectors }) => new Set(selectors.map(needs)).size > 1);
  assert.deepEqual(mixed.map(({ file, prelude }) => `${file}: ${prelude}`), []);
});

test('each selector that an old browser lacks is listed with its fallback', () => {
  const used = new Set(rules.flatMap(({ prelude }) => newerParts(prelude)).filter((part) => !/^::-(webkit|moz)-/.test(part)));
  assert.deepEqual([...used].sort(), Object.keys(DISPENSABLE).sort(), 'add a fallback if one is needed, and list the selector in DISPENSABLE');
});

// Chromium collects the subjects of all such rules in one set, so a single `*` makes every insertion restyle a whole subtree.
test('a rule that looks into an element with :has() names the elements that it styles', () => {
  const universal = rules.filter(({ selectors }) => selectors.some((selector) => selector.includes(':has(') && selector.endsWith('*')));
  assert.deepEqual(universal.map(({ file, prelude }) => `${file}: ${prelude}`), []);
});

test('text-decoration has a single value, because WebKit ignores it with a thickness, a style or a colour', () => {
  const files = [...new Set(rules.map(({ file }) => file))];
  assert.deepEqual(files.filter((file) => /text-decoration: *[^\s;}]+ +[^\s;}!]/.test(readFileSync(new URL(file, FOLDER), 'utf8'))), []);
});
