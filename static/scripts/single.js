// Starts netsplit.html, the whole site in one file (pack.mjs). It unpacks the files, stands in for their host, and becomes the
// page that its address names: netsplit.html?lab.html#/history is lab.html#/history.
(() => {
  'use strict';

  const TYPES = { css: 'text/css', js: 'text/javascript', svg: 'image/svg+xml', wasm: 'application/wasm' };
  /** @type {Map<string, Uint8Array<ArrayBuffer>>} */
  const files = new Map();
  const addresses = new Map();
  const text = (path) => new TextDecoder().decode(files.get(path));
  const addressOf = (parts, type) => URL.createObjectURL(new Blob(parts, { type }));

  async function unpack() {
    const { lengths, packed } = JSON.parse(document.querySelector('#files').textContent);
    const letters = atob(packed);
    const bytes = new Uint8Array(letters.length);
    for (let at = 0; at < bytes.length; at++) bytes[at] = letters.charCodeAt(at);
    const all = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
    let at = 0;
    for (const [path, length] of lengths) {
      files.set(path, new Uint8Array(all, at, length));
      at += length;
    }
  }

  // Where an address of the site leads in this file. All others stay as they are.
  function inside(address) {
    const [, path, hash] = /^([^?#]*)[^#]*(.*)/.exec(address);
    if (path !== './' && !files.has(path)) return address;
    if (path === './' || path.endsWith('.html')) return `?${path}${hash}`;
    if (!addresses.has(path)) {
      const ending = path.split('.').pop();
      const content = ending === 'css' ? text(path).replace(/url\("?(.*?)"?\)/g, (_, url) => `url("${inside(url)}")`) : files.get(path);
      addresses.set(path, addressOf([content], TYPES[ending]));
    }
    return addresses.get(path) + hash;
  }

  // In place of worker.js: the worker of a file can load nothing, so its module is its first message.
  function startWorker() {
    const report = (error) => setTimeout(() => { throw error; });
    addEventListener('message', ({ data }) => wasm_bindgen({ module_or_path: data }).catch(report), { once: true });
  }

  // The programs name a file in three ways: they fetch it, link to it or frame it, or start it as a worker.
  function standInForHost() {
    const { fetch, Worker } = window;
    window.fetch = (address, options) => fetch(inside(address), options);
    const { setAttribute } = Element.prototype;
    Element.prototype.setAttribute = function (name, value) {
      setAttribute.call(this, name, name === 'href' || name === 'src' ? inside(value) : value);
    };
    const script = addressOf([files.get('netsplit-worker.js'), `;(${startWorker})();`], TYPES.js);
    window.Worker = class extends Worker {
      constructor() {
        super(script);
        this.postMessage(files.get('netsplit-worker_bg.wasm').slice());
      }
    };
  }

  function show(path) {
    // This file has a policy of its own, and can't be installed.
    const page = text(path)
      .replace(/<meta http-equiv="Content-Security-Policy".*?>|<link rel="manifest".*?>/g, '')
      .replace('<html', '<html data-single="true"')
      .replace(/ (href|src)="(.*?)"/g, (_, name, address) => ` ${name}="${inside(address)}"`);
    document.open();
    document.write(page);
    document.close();
  }

  addEventListener('load', async () => {
    try {
      await unpack();
    } catch {
      document.querySelector('[role=status]').textContent = 'DecompressionStream' in window
        ? 'This file is damaged or incomplete. Please download or copy it again.'
        : 'This browser is too old for this file. It needs at least Safari 16.4, Chrome 99 or Firefox 113.';
      return;
    }
    standInForHost();
    const asked = location.search.slice(1);
    show(asked.endsWith('.html') && files.has(asked) ? asked : 'index.html');
  });
})();
