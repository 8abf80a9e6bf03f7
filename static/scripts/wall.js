// A drawn scene as a slide of a presentation, in a frame of the lab (src/lab-page/present/scene.rs). The lab decides what the
// clicker does, whichever of the two has the focus, and hears when the scene is through.
(() => {
  'use strict';

  if (window.name !== 'netsplit-wall' || parent === window) return;
  document.documentElement.dataset.wall = 'true';

  // To any origin, because the one file has none. Only names of keys are said.
  const tell = (word) => parent.postMessage(word, '*');
  let isThrough = false;
  let hasBegun = false;

  new MutationObserver(() => {
    const was = { isThrough, hasBegun };
    // If the scene did not load, the lesson goes on without it.
    isThrough = Boolean(document.querySelector('[data-through], [role=alert]'));
    if (isThrough !== was.isThrough) tell(isThrough ? 'through' : 'playing');
    // Page Up goes back in the scene while it can, and then to the previous slide.
    hasBegun = Boolean(document.querySelector('[data-control="previous-step"]:enabled'));
    if (hasBegun !== was.hasBegun) tell(hasBegun ? 'begun' : 'at-start');
  }).observe(document.body, { subtree: true, attributeFilter: ['data-through', 'role', 'disabled'] });

  // The last row reads letters of 24 pixels on a wall 1920 wide. A stage is 1280 wide, and its figures are scaled within it.
  const LEAST = 16;
  new MutationObserver(() => {
    for (const text of document.querySelectorAll('.stage text')) {
      let scale = 1;
      for (let group = text.parentElement; group instanceof SVGGElement; group = group.parentElement) {
        const scaled = /scale\((.+?)\)/.exec(group.getAttribute('transform') || '');
        if (scaled) scale *= Number(scaled[1]);
      }
      // What is smaller still is only coming or going.
      if (text instanceof SVGElement) text.style.setProperty('--least', scale > 0.4 ? `${LEAST / scale}px` : '');
    }
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['transform'] });

  addEventListener('keydown', (event) => {
    const isOfLab = event.isTrusted && /^(PageDown|PageUp|Escape|F5|b|B|\.)$/.test(event.key);
    // At its end, the scene's own keys would lead to the next scene.
    if (isOfLab || (isThrough && event.key !== 'PageUp')) event.stopImmediatePropagation();
    if (!isOfLab) return;
    event.preventDefault();
    tell(event.key);
  }, true);

  // A clicker that bounces must not answer a bet before the class has seen it.
  const BOUNCE_MS = 600;
  let pressed = -Infinity;

  addEventListener('message', ({ source, data, timeStamp }) => {
    const asks = document.querySelectorAll('.row button:not(.main), .stage [role=button]').length > 1;
    if (source !== parent || (data === 'PageDown' && asks && timeStamp - pressed < BOUNCE_MS)) return;
    pressed = timeStamp;
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: data, bubbles: true }));
  });
})();
