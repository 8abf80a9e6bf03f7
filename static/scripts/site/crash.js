// Shows the error card when a page's program panics or traps. src/support/browser calls it.
(() => {
  'use strict';

  /** @type {(name: string, textContent: string, properties?: object) => HTMLElement} */
  const element = (name, textContent, properties) => Object.assign(document.createElement(name), { textContent }, properties);

  /**
   * A reload replays the reader's presses, and so may repeat the panic.
   * @param {string} file the scene's, such as `scenes/news.txt`
   */
  function startOver(file) {
    const { session } = browserStorage;
    const prefix = file.replace(/^scenes\/(.*)txt$/, 'netsplit.scene.$1');
    for (const key of session.keys()) if (`${key}.`.startsWith(prefix)) session.set(key, null);
    history.replaceState(null, '', location.href.split('#')[0]);
    location.reload();
  }

  window.netsplitCrash = (message, link) => {
    // The first error is the cause of any others.
    if (document.querySelector('.panic')) return;
    console.error(message);
    const address = new URL(link || location.href, location.href).href;
    const scene = document.querySelector('#front')?.dataset.scene;
    const code = /** @type {EditorHost | null} */ (document.querySelector('[data-editor]'))?.readCode?.();
    const card = element('div', '', { className: 'panic', tabIndex: -1 });
    card.setAttribute('role', 'alert');
    card.append(
      element('h2', 'Netsplit has stopped'),
      element('p', 'This is a bug in Netsplit, not something you did. Reload the page to continue with your saved work.'),
      element('button', 'Reload the page', { onclick: () => location.reload() }),
      scene ? element('button', 'Start the scene over', { onclick: () => startOver(scene) }) : '',
      element('p', 'Please send the message and the link below to the people who run this page.'),
      element('pre', message, { translate: false }),
      element('a', address, { href: address, translate: false }),
    );
    // The panic may have come before the last edit was saved.
    if (code) card.append(element('h3', 'Your code'), element('pre', code, { translate: false }));
    // The stopped program wouldn't save any further input.
    for (const part of document.querySelectorAll('body > :not(.site-header)')) part.toggleAttribute('inert', true);
    document.body.append(card);
    card.focus();
  };

  /** @param {unknown} error such as running out of memory, which doesn't call the panic hook */
  function showTrap(error) {
    if (window.WebAssembly && error instanceof WebAssembly.RuntimeError) window.netsplitCrash(String(error), '');
  }

  addEventListener('error', ({ error }) => showTrap(error));
  addEventListener('unhandledrejection', ({ reason }) => showTrap(reason));
})();
