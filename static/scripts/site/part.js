// Plays a part of a card on the lab's cluster, in a frame: “Go deeper”, or a main part that isn't drawn. The lab loads only then.
(() => {
  'use strict';

  const page = document.documentElement;
  const place = /** @type {HTMLElement | null} */ (document.querySelector('#part'));
  if (!place) return;

  function show() {
    const address = (location.hash === '#deeper' && place.dataset.deeper) || place.dataset.main;
    page.toggleAttribute('data-part', Boolean(address));
    if (!address) return place.replaceChildren();
    page.removeAttribute('data-end');
    const frame = Object.assign(document.createElement('iframe'), { name: 'netsplit-part', title: 'The scene on a simulated cluster' });
    frame.setAttribute('src', address);
    place.replaceChildren(frame);
  }

  addEventListener('hashchange', show);
  show();
})();
