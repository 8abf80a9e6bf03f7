// Starts netsplit.html, the whole site in one file (pack.mjs). It unpacks the files, stands in for their host, and becomes the
// page that its address names: netsplit.html?lab/#/history is lab/#/history.
//
// A worker can't load anything here, so it is given every .js and .wasm file that its script names in a string. A worker must
// therefore name its files in full, and load them with `importScripts` or `fetch`.
(() => {
  'use strict';

  const TYPES = { css: 'text/css', js: 'text/javascript', svg: 'image/svg+xml', txt: 'text/plain', wasm: 'application/wasm', webp: 'image/webp' };
  /** Relative addresses are resolved against this. It is never requested. */
  const SITE = 'https://netsplit.invalid/';
  /** The engine fetches this script as a text, and runs it inside QuickJS. */
  const GUEST = 'engine/guest.js';
  const ENGINE = ['static/engine.js', 'engine/quickjs.wasm', GUEST];
  /** @type {Map<string, Uint8Array<ArrayBuffer>>} */
  const files = new Map();
  const addresses = new Map();
  /** The file of the page that is shown. */
  let shown = 'index.html';
  /** What precedes a page's path in a link for others. Without a site, a link can only continue the address of their own file. */
  let linkRoot = '?';
  const isOnDisk = location.protocol === 'file:';
  const text = (path) => new TextDecoder().decode(files.get(path));
  const addressOf = (parts, type) => URL.createObjectURL(new Blob(parts, { type }));
  const typeOf = (path) => TYPES[path.split('.').pop()];
  const pathOf = (address, from) => new URL(address, SITE + from).pathname.slice(1);

  /**
   * @param {string} packed five digits for every four bytes
   * @param {string} digits
   */
  function fromBase85(packed, digits) {
    const values = Uint8Array.from({ length: 128 }, (_, code) => digits.indexOf(String.fromCharCode(code)));
    const words = new DataView(new ArrayBuffer(packed.length / 5 * 4));
    for (let word = 0; word * 5 < packed.length; word++) {
      let value = 0;
      for (let digit = 0; digit < 5; digit++) value = value * 85 + values[packed.charCodeAt(word * 5 + digit)];
      words.setUint32(word * 4, value);
    }
    return words.buffer;
  }

  /**
   * Reverses repeats.mjs.
   * @param {Uint8Array} content the literal bytes, and then the steps
   * @param {number} stepsAt
   * @param {number} size of the result
   */
  function withRepeats(content, stepsAt, size) {
    const all = new Uint8Array(size);
    let [literal, step, at] = [0, stepsAt, 0];
    const readNumber = () => {
      let value = 0;
      for (let shift = 0, byte = 128; byte > 127; shift += 7) {
        byte = content[step++];
        value |= (byte & 127) << shift;
      }
      return value;
    };
    while (step < content.length) {
      for (let count = readNumber(); count > 0; count--) all[at++] = content[literal++];
      const length = readNumber();
      const from = at - readNumber();
      all.copyWithin(at, from, from + length);
      at += length;
    }
    return all.buffer;
  }

  async function unpack() {
    const { publicSite, lengths, stepsAt, digits, size, packed } = JSON.parse(document.querySelector('#files').textContent);
    linkRoot = publicSite || linkRoot;
    const bytes = new Uint8Array(fromBase85(packed, digits), 0, size);
    const content = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
    const all = withRepeats(new Uint8Array(content), stepsAt, lengths.reduce((sum, [, length]) => sum + length, 0));
    let at = 0;
    for (const [path, length] of lengths) {
      files.set(path, new Uint8Array(all, at, length));
      at += length;
    }
  }

  /**
   * @param {string} path such as `book/1/`, `book/1` or `lab.html`
   * @returns {string | undefined} the file of the page at that address
   */
  function pageAt(path) {
    const folder = path.replace(/^\.\//, '').replace(/[^/]$/, '$&/');
    return [path, `${folder}index.html`].find((name) => name.endsWith('.html') && files.has(name));
  }

  /**
   * Where an address of the site leads in this file. All others stay as they are, and so do those that were translated before.
   * @param {string} address
   * @param {string} from the file that it is relative to
   * @returns {string}
   */
  function inside(address, from = shown) {
    if (/^($|[#?/]|[a-z][\w+.-]*:)/i.test(address)) return address;
    const { pathname, hash } = new URL(address, SITE + from);
    const path = pathname.slice(1);
    const page = pageAt(path);
    if (page) return `?${page.replace(/(^|\/)index\.html$/, '$1') || './'}${hash}`;
    if (!files.has(path)) return address;
    if (!addresses.has(path)) {
      const content = path.endsWith('.css') ? text(path).replace(/url\("?(.*?)"?\)/g, (_, url) => `url("${inside(url, path)}")`) : files.get(path);
      addresses.set(path, addressOf([content], typeOf(path)));
    }
    return addresses.get(path) + hash;
  }

  /**
   * Runs first in each worker, because the worker of a file can load nothing. Its scripts are already joined to this one, and the
   * files that it fetches are its first message.
   * @param {string} address of its script in the site
   */
  function prepareWorker(address) {
    const delivered = new Promise((resolve) => addEventListener('message', (event) => {
      event.stopImmediatePropagation();
      resolve(event.data);
    }, { once: true }));
    Object.defineProperty(self, 'location', { value: new URL(address) });
    Object.assign(self, {
      importScripts() {},
      async fetch(wanted) {
        const file = (await delivered).get(new URL(wanted, address).pathname.slice(1));
        return file ? new Response(file.bytes, { headers: { 'Content-Type': file.type } }) : new Response(null, { status: 404 });
      },
    });
  }

  /**
   * A worker gets the script engine, and every file that its script names in a string, and the modules that those scripts name.
   * @param {string} path of its script
   */
  function workerFiles(path) {
    const namedIn = (script) => (text(script).match(/[\w./-]+\.(js|wasm)(?=["'`])/g) || []).map((address) => pathOf(address, script));
    const modules = namedIn(path).filter((name) => name.endsWith('.js')).flatMap(namedIn).filter((name) => name.endsWith('.wasm'));
    const all = [...new Set([...ENGINE, ...namedIn(path), ...modules])].filter((name) => files.has(name));
    const isScript = (name) => name.endsWith('.js') && name !== GUEST;
    const scripts = [...all.filter(isScript), path].map((name) => `;\n${text(name)}\n`);
    return {
      script: addressOf([`(${prepareWorker})(${JSON.stringify(SITE + path)})`, ...scripts], TYPES.js),
      // Without `slice`, a message would carry the whole site's buffer.
      fetched: new Map(all.filter((name) => !isScript(name)).map((name) => [name, { bytes: files.get(name).slice(), type: typeOf(name) }])),
    };
  }

  // The programs name a file in three ways: they fetch it, link to it or frame it, or start it as a worker.
  function standInForHost() {
    const { fetch, Worker } = window;
    window.fetch = (address, options) => fetch(typeof address === 'string' ? inside(address) : address, options);
    const { setAttribute } = Element.prototype;
    Element.prototype.setAttribute = function (name, value) {
      setAttribute.call(this, name, name === 'href' || name === 'src' ? inside(String(value)) : value);
    };
    const workers = new Map();
    window.Worker = class extends Worker {
      constructor(address, options) {
        const path = pathOf(address, shown);
        if (!workers.has(path)) workers.set(path, workerFiles(path));
        super(workers.get(path).script, options);
        this.postMessage(workers.get(path).fetched);
      }
    };
  }

  // Pages make links from their own address, but no one else can open a path on this disk.
  function copyPublicLinks() {
    const [own] = location.href.split(/[?#]/);
    const { clipboard } = navigator;
    if (!clipboard) return;
    const write = clipboard.writeText.bind(clipboard);
    clipboard.writeText = (copied) => write(copied.replaceAll(`${own}?`, own).replaceAll(own, linkRoot));
  }

  function show() {
    // This file has a policy of its own, and can't be installed. Addresses are replaced only within tags, because a text may quote HTML.
    const page = text(shown)
      .replace(/<meta http-equiv="Content-Security-Policy".*?>|<link rel="manifest".*?>/g, '')
      .replace('<html', `<html data-single="true"${isOnDisk ? ` data-link-root="${linkRoot}"` : ''}`)
      .replace(/<[a-z][^>]*>/g, (tag) => tag.replace(/ (href|src)="(.*?)"/g, (_, name, address) => ` ${name}="${inside(address)}"`));
    document.open();
    // The browser looked for the anchor before the page was there.
    addEventListener('load', () => document.getElementById(location.hash.slice(1)) && location.replace(location.hash));
    document.write(page);
    document.close();
  }

  addEventListener('load', async () => {
    try {
      await unpack();
    } catch {
      document.querySelector('[role=status]').textContent = 'DecompressionStream' in window
        ? 'This file is damaged or incomplete. Please download or copy it again.'
        : 'This browser is too old for this file. It needs at least Safari 16.4, Chrome 111 or Firefox 113.';
      return;
    }
    standInForHost();
    if (isOnDisk) copyPublicLinks();
    shown = pageAt(location.search.slice(1)) || shown;
    show();
  });
})();
