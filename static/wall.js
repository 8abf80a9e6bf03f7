// The theatre as an entry of a presentation, in a frame of the lab (src/lab-page/present/scene.rs). The lab decides what the
// clicker does, whichever of the two has the focus, and hears when the scene is through.
(() => {
  'use strict';

  if (window.name !== 'netsplit-wall' || parent === window) return;
  document.documentElement.dataset.wall = 'true';

  // To any origin, because the one file has none. Only names of keys are said.
  const tell = (word) => parent.postMessage(word, '*');
  let isThrough = false;

  new MutationObserver(() => {
    const was = isThrough;
    // If the scene did not load, the lesson goes on without it.
    isThrough = Boolean(document.querySelector('[data-through], [role=alert]'));
    if (isThrough !== was) tell(isThrough ? 'through' : 'playing');
  }).observe(document.body, { subtree: true, attributeFilter: ['data-through', 'role'] });

  addEventListener('keydown', (event) => {
    const isOfLab = event.isTrusted && /^(PageDown|PageUp|Escape|F5|b|B|\.)$/.test(event.key);
    // At its end, the theatre's own keys would lead to its next scene.
    if (isOfLab || isThrough) event.stopImmediatePropagation();
    if (!isOfLab) return;
    event.preventDefault();
    tell(event.key);
  }, true);

  addEventListener('message', ({ source, data }) => {
    if (source === parent) document.body.dispatchEvent(new KeyboardEvent('keydown', { key: data, bubbles: true }));
  });
})();
