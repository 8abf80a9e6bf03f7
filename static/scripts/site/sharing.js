// The buttons that copy a page's link or an embed code, and that print.
(() => {
  'use strict';

  const page = document.documentElement;
  const address = () => location.href.replace(/#.*/, '').replace(/index\.html$/, '');

  for (const item of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-if-script]'))) item.hidden = false;
  for (const code of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-address]'))) {
    code.textContent = code.textContent.replace(code.dataset.address, () => address().replace(/\?.*/, ''));
  }

  /** @param {HTMLElement} button */
  async function copy(button) {
    const isLink = button.dataset.copy === 'link';
    // A scene's player writes the reader's step and edits into `data-fragment` (src/learning/scenes-page/browser.rs).
    const link = address() + (location.hash === '#deeper' ? location.hash : page.dataset.fragment ?? '');
    const text = isLink ? link : button.previousElementSibling.textContent;
    button.setAttribute('aria-live', 'polite');
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = 'Copied';
    } catch {
      if (isLink) history.replaceState(history.state, '', link);
      button.textContent = isLink ? 'Please copy the link from the address bar' : 'Please copy it by hand';
    }
  }

  addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    if (target.dataset.copy) copy(target);
    if (target.matches('.page-tools [data-control="print"]')) print();
  });

  // After the next press, the copied link is no longer the one to this step.
  new MutationObserver(() => {
    const button = document.querySelector('.copy-link');
    if (button) button.textContent = 'Copy link';
  }).observe(page, { attributeFilter: ['data-fragment'] });

  // The player reads a link only as it starts, and a browser doesn't reload a page for another fragment.
  addEventListener('hashchange', () => location.hash.startsWith('#presses=') && location.reload());

  const snippets = /** @type {HTMLDetailsElement | null} */ (document.querySelector('details#embed'));
  if (snippets && location.hash === '#embed') {
    snippets.open = true;
    snippets.scrollIntoView();
  }
})();
