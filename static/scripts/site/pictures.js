// Holds back the start page's pictures until the reader scrolls, so that its scene loads first. `loading="lazy"` isn't enough,
// because browsers load such images well before they come into view. The style is in site/chapters.css.
(() => {
  'use strict';

  const release = () => document.documentElement.toggleAttribute('data-scrolled', true);
  if (scrollY > 0) release();
  else addEventListener('scroll', release, { once: true });
})();
