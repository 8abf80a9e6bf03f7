// A drawn scene as a slide of a presentation, in a frame of the lab (src/lab-page/teach/present/scene.rs). The lab decides what the
// clicker does, whichever of the two has the focus, and hears when the scene is through.
(() => {
  'use strict';

  if (window.name !== 'netsplit-wall' || parent === window) return;
  document.documentElement.dataset.wall = 'true';

  // To any origin, because the one file has none. Only names of keys are said.
  const tell = (word) => parent.postMessage(word, '*');
  let isThrough = false;
  let hasBegun = false;
  let isReady = false;

  new MutationObserver(() => {
    const was = { isThrough, hasBegun, isReady };
    // Keys that are sent before the scene's program has started would be lost.
    isReady = isReady || Boolean(document.querySelector('[data-control="previous-step"]'));
    if (isReady !== was.isReady) tell('ready');
    // If the scene did not load, the lesson goes on without it.
    isThrough = Boolean(document.querySelector('[data-through], [role=alert]'));
    if (isThrough !== was.isThrough) tell(isThrough ? 'through' : 'playing');
    // Page Up goes back in the scene while it can, and then to the previous slide.
    hasBegun = Boolean(document.querySelector('[data-control="previous-step"]:enabled'));
    if (hasBegun !== was.hasBegun) tell(hasBegun ? 'begun' : 'at-start');
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-through', 'role', 'disabled'] });

  // The last row reads letters of 24 pixels on a wall 1920 wide. A stage's font size is that of its smallest letters.
  const LEAST_OF_WIDTH = 24 / 1920;
  const resized = new ResizeObserver(enlargeLetters);
  let stage;

  function enlargeLetters() {
    const shown = document.querySelector('.stage:not(.wide, .tall)');
    if (!(shown instanceof SVGSVGElement)) return;
    if (shown !== stage) resized.observe(shown);
    stage = shown;
    const least = (LEAST_OF_WIDTH * innerWidth) / (shown.getScreenCTM() || { a: 1 }).a;
    shown.style.fontSize = `${least}px`;
  }
  new MutationObserver(enlargeLetters).observe(document.body, { subtree: true, childList: true });

  addEventListener('keydown', (event) => {
    const isOfLab = event.isTrusted && /^(PageDown|PageUp|Escape|F5|b|B|s|\.)$/.test(event.key);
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
