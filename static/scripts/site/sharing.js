// The buttons that copy a page's link or an embed code, and that print.
(() => {
  'use strict';

  const address = () => location.href.replace(/#.*/, '').replace(/index\.html$/, '');

  for (const item of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-if-script]'))) item.hidden = false;
  for (const code of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-address]'))) {
    code.textContent = code.textContent.replace(code.dataset.address, () => address().replace(/\?.*/, ''));
  }

  /** @param {HTMLElement} button */
  async function copy(button) {
    const isLink = button.dataset.copy === 'link';
    const text = isLink ? address() : button.previousElementSibling.textContent;
    button.setAttribute('aria-live', 'polite');
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = 'Copied';
    } catch {
      button.textContent = isLink ? 'Please copy the link from the address bar' : 'Please copy it by hand';
    }
  }

  addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    if (target.dataset.copy) copy(target);
    if (target.matches('.page-tools [data-control="print"]')) print();
  });

  const snippets = /** @type {HTMLDetailsElement | null} */ (document.querySelector('details#embed'));
  if (snippets && location.hash === '#embed') {
    snippets.open = true;
    snippets.scrollIntoView();
  }
})();
