// The search in the header. Its program (src/learning/programs/search.rs) and its index load when the field first gets the focus.
(() => {
  'use strict';

  /** @typedef {{ find: (query: string) => string[], status: (query: string, results: number) => string }} Index */

  const { root, files } = document.documentElement.dataset;
  const form = /** @type {HTMLFormElement} */ (document.querySelector('.site-search'));
  const field = form.querySelector('input');
  const results = /** @type {HTMLElement} */ (form.querySelector('.site-results'));
  const [status, list] = [results.querySelector('p'), results.querySelector('ul')];
  /** @type {Promise<Index> | undefined} */
  let loading;

  /**
   * Goes through a link, because the single file (single.js) translates the addresses of links.
   * @param {string} file
   */
  function addressOf(file) {
    const link = document.createElement('a');
    link.setAttribute('href', files + file);
    return link.href;
  }

  /** @returns {Promise<Index>} */
  async function load() {
    const [program, response] = await Promise.all([import(addressOf('netsplit-search.js')), netsplitDownloads.fetch(`${files}search.txt`)]);
    await program.default({ module_or_path: netsplitDownloads.fetch(`${files}netsplit-search_bg.wasm`) });
    const index = response.ok && program.Search.read(await response.text());
    if (!index) throw new Error('search.txt is missing or damaged');
    return index;
  }

  /** @type {(tag: string, textContent: string) => HTMLElement} */
  const element = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });

  /** @param {string} result its path, name, kind and excerpt, separated by tabs. Every second piece of the excerpt is a match. */
  function item(result) {
    const [path, name, kind, ...pieces] = result.split('\t');
    const excerpt = document.createElement('span');
    excerpt.append(...pieces.map((piece, place) => (place % 2 ? element('mark', piece) : piece)));
    const link = document.createElement('a');
    link.setAttribute('href', root + path);
    link.append(element('b', name), element('small', kind), excerpt);
    const row = document.createElement('li');
    row.append(link);
    return row;
  }

  async function search() {
    const isEmpty = !field.value.trim();
    results.hidden = isEmpty;
    if (!list.children.length) status.textContent = 'Searching…';
    let index;
    try {
      index = await (loading ??= load());
    } catch {
      loading = undefined;
      status.textContent = 'The search could not be loaded. Check your connection, and type again.';
      return;
    }
    const rows = index.find(field.value).map(item);
    list.replaceChildren(...rows);
    status.textContent = index.status(field.value, rows.length);
  }

  field.addEventListener('input', search);
  field.addEventListener('focus', search);
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    await search();
    const first = list.querySelector('a');
    if (results.hidden || !first) return;
    // The first result for a question may be wrong, so only a name opens its page directly.
    const isNamed = first.querySelector('b').textContent.toLowerCase().startsWith(field.value.trim().toLowerCase());
    if (isNamed) first.click();
    else first.focus();
  });
  form.addEventListener('keydown', (event) => {
    // Scenes and the lab have keys of their own.
    event.stopPropagation();
    const stops = [field, ...list.querySelectorAll('a')];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      stops[stops.findIndex((stop) => stop === document.activeElement) + step]?.focus();
    } else if (event.key === 'Escape') {
      close();
    }
  });

  function close() {
    results.hidden = true;
    if (form.contains(document.activeElement)) /** @type {HTMLElement} */ (document.activeElement).blur();
  }

  // Safari doesn't focus a link that is clicked, so losing the focus can't be what closes the results.
  for (const name of ['click', 'focusin']) {
    addEventListener(name, ({ target }) => {
      if (target instanceof Element && (!form.contains(target) || (name === 'click' && list.contains(target)))) close();
    });
  }
})();
