// Adapts the site's pages for `make serve` and `trunk serve`.

/** The Content-Security-Policy of these pages allows no script files. */
const SELF_CONTAINED = ['404.html', 'netsplit.html'];

/** @param {string} path an address within the site, such as `book/1/` */
export const fileOf = (path) => path.replace(/(^|\/)$/, '$1index.html');

/** @param {string} file a path within the site */
export const canReload = (file) => /^([\w-]+\/)*[\w-]+\.html$/.test(file) && !SELF_CONTAINED.includes(file);

/**
 * The script has to be a file of the site, because the pages' policy forbids inline scripts.
 * @param {string} page
 * @param {string} address
 */
export const withScript = (page, address) => page.replace('</head>', `  <script type="module" src="${address}"></script>\n</head>`);

/**
 * The script of the WebAssembly module that a page starts, such as `netsplit-front.js`.
 * @param {string} page
 * @returns {string | undefined}
 */
export const moduleOf = (page) => /<link rel="modulepreload" href="[./]*([^"]+)"/.exec(page)?.[1];

/**
 * Without these two links, boot.js starts no module, and the page keeps its first picture.
 * @param {string} page
 */
export const withoutModule = (page) => page.replace(/<link [^>]*(rel="modulepreload"|type="application\/wasm")[^>]*>/g, '');
