// Forwards the site's earlier addresses, and fragments that name another page. Fragments that carry data pass to the lab unchanged.
(() => {
  'use strict';

  const page = document.documentElement;
  const OF_THE_LAB = /^#(\/|%2F)(lab|compare|embed|present|task|challenge|history|shops|chapter(\/|%2F)\d+(\/|%2F)\w)/i;
  const BARE_CODE = /^#\/?\d\.[\w-]{8}/;

  /**
   * Goes through a link, because the single file (single.js) translates the addresses of links.
   * @param {string} address relative to this page
   */
  function go(address) {
    const link = document.createElement('a');
    link.setAttribute('href', address);
    const target = new URL(link.href);
    if (!page.dataset.single) target.search = location.search;
    page.dataset.leaving = 'true';
    location.replace(target);
  }

  /** Only a forwarding page has one. */
  const homeAddress = () => document.querySelector('[data-home]')?.getAttribute('href');

  /** @param {string} hash */
  function linkFor(hash) {
    const links = /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll('a[data-old]')]);
    // The chapter's number never mattered in these addresses.
    const old = hash.replace(/%2F/gi, '/').replace(/\/$/, '').replace(/^#\/chapter\/\d+/, '#/chapter/1');
    return links.find((link) => link.dataset.old === old)?.getAttribute('href');
  }

  /** @param {string} name any name of a term, as in a link */
  function termFor(name) {
    const links = /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll('a[data-names]')]);
    const slug = name.toLowerCase().replace(/%[0-9a-f]{2}/g, ' ').split(/[^a-z0-9]+/).filter(Boolean).join('-').replace(/s+$/, '');
    return links.find((link) => link.dataset.names.split(' ').includes(slug))?.getAttribute('href');
  }

  /**
   * @param {string} hash
   * @returns {string | undefined} where it leads from the start page or a forwarding page
   */
  function fromTheRoot(hash) {
    const home = homeAddress();
    const isGuided = /^#(\/|%2F)chapter/i.test(hash);
    // An embedded part keeps its frame to itself.
    if (OF_THE_LAB.test(hash) && (!isGuided || page.hasAttribute('data-embed'))) return `lab/${hash}`;
    if (BARE_CODE.test(hash)) return `lab/${hash}`;
    if (hash.startsWith('#/evidence')) return 'validation/';
    if (hash.startsWith('#/term')) return `glossary/${hash}`;
    if (/^#\/(cards|chapter\/?\d*\/?$)/.test(hash)) return 'book/1/';
    if (!isGuided && !/^#\/(scene|snippets)/.test(hash)) return home;
    // Only theatre.html lists the scenes, so that the start page doesn't grow with them.
    if (!home || (!isGuided && !linkFor('#/scene/start'))) return `theatre.html${hash}`;
    if (hash === '#/snippets/start') return 'teach/#embedding';
    const scene = linkFor(hash.replace('#/snippets/', '#/scene/'));
    return scene ? scene + (hash.startsWith('#/snippets/') ? '#embed' : '') : 'book/1/';
  }

  function forward() {
    const { hash } = location;
    const isOfChapters = /^#\/(term|scene|cards|chapter\/\d+\/?$)/.test(hash);
    let address;
    if (page.dataset.root === '') address = fromTheRoot(hash);
    else if (document.querySelector('#app')) address = isOfChapters && `${page.dataset.root}theatre.html${hash}`;
    else address = hash.startsWith('#/term/') ? termFor(hash.slice('#/term/'.length)) : linkFor(hash) ?? homeAddress();
    if (address) go(address);
    else delete page.dataset.leaving;
  }

  addEventListener('hashchange', forward);
  // The lab sends this when it's asked for a scene that has moved to a page of its own.
  addEventListener('netsplit-forward', forward);
  forward();
})();
