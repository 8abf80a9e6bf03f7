// Follows the links of a built site by reading its files, without a browser.

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'node-html-parser';

import { fileOf } from '../../../src/tools/site/pages.mjs';

/** It has a path, so that a link that works only at a domain's root counts as broken. */
const BASE = new URL('https://netsplit.invalid/course/netsplit/');
/** Fragments that a script reads, and that name no element. */
const ROUTE = /^(\/|deeper$|continue$)/;

/**
 * Returns the parsed pages that the start page leads to, by their paths, and a description of each broken link.
 * The files in `optional` may be missing.
 */
export function crawl(folder, optional = []) {
  const pages = new Map();
  const broken = [];
  const locate = (path) => join(folder, decodeURIComponent(fileOf(path)));

  function visit(path) {
    // Without these options, the parser would treat the contents of <noscript> and <pre> as text.
    if (!pages.has(path)) pages.set(path, parse(readFileSync(locate(path), 'utf8'), { blockTextElements: { script: false, style: false } }));
    return pages.get(path);
  }

  function problemOf(url, isLink) {
    if (url.origin !== BASE.origin) return isLink ? null : 'is loaded from another site';
    if (!url.pathname.startsWith(BASE.pathname)) return 'leaves the site’s folder';
    const path = url.pathname.slice(BASE.pathname.length);
    if (!statSync(locate(path), { throwIfNoEntry: false })?.isFile()) return optional.includes(path) ? null : 'doesn’t exist';
    // The single file is a download, and has its pages packed inside.
    if (!isLink || !fileOf(path).endsWith('.html') || path === 'netsplit.html') return null;
    const [target, id] = [visit(path), decodeURIComponent(url.hash.slice(1))];
    return !id || ROUTE.test(id) || target.getElementById(id) ? null : 'names no element of that page';
  }

  visit('');
  for (const [path, page] of pages) {
    for (const element of page.querySelectorAll('a[href], link[href]:not([rel="canonical"]), [src]')) {
      const address = element.getAttribute('src') ?? element.getAttribute('href');
      const problem = problemOf(new URL(address, BASE + path), element.tagName === 'A');
      if (problem) broken.push(`${fileOf(path)}: ${address} ${problem}`);
    }
  }
  return { pages, broken };
}
