// Keeps the reader's progress in this browser, and shows it on the page. src/site/widgets writes the elements that it fills in.
(() => {
  'use strict';

  const page = document.documentElement;
  const { KEYS, local, session, played, addPlayed } = browserStorage;
  const SHORT_PATH = 'netsplit.short-path';

  /** @param {string} selector */
  const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

  // This copies the earlier list into the current one.
  if (local.get(KEYS.earlier)) addPlayed([]);

  /** @param {string} ids the parts of one card, separated by `|` */
  const isDone = (ids, done = played()) => ids.split('|').some((id) => done.has(id));

  /** The card that was opened last, or the next unfinished one after it. */
  function nextCard() {
    const cards = all('[data-card]');
    const last = Math.max(cards.findIndex(({ dataset }) => dataset.card.split('|')[0] === local.get(KEYS.lastOpened)?.split('|')[0]), 0);
    return [...cards.slice(last), ...cards.slice(0, last)].find((card) => !card.classList.contains('done'));
  }

  function show() {
    const done = played();
    for (const item of all('[data-card], [data-done]')) item.classList.toggle('done', isDone(item.dataset.card ?? item.dataset.done, done));
    for (const tally of all('[data-tally]')) {
      const cards = tally.dataset.tally.split(' ').filter(Boolean);
      const count = cards.filter((ids) => isDone(ids, done)).length;
      tally.querySelector('span').textContent = tally.closest('.sidebar') ? `${count}/${cards.length}` : `${count} of ${cards.length} done`;
      tally.querySelector('progress').value = count;
    }
    // The start page offers chapter 1 until the reader has finished a scene.
    const isReturning = Boolean(local.get(KEYS.lastOpened) && page.dataset.root) || [...done].some((id) => id !== 'start' && !/^(level|exercise)\./.test(id));
    for (const item of all('[data-if-progress]')) item.hidden = !isReturning && !done.size && !local.get(KEYS.predictions) && !local.get(KEYS.practice);
    for (const item of all('[data-if-returning]')) item.hidden = !isReturning;
    for (const item of all('[data-if-new]')) item.hidden = isReturning;
    const next = nextCard();
    for (const link of all('[data-continue]')) {
      link.hidden = !next;
      link.textContent = `${isReturning ? 'Continue' : 'Start'}: ${next?.dataset.term} →`;
      if (next) link.setAttribute('href', next.getAttribute('href'));
    }
    const stop = document.querySelector('[data-short-path] [data-done]:not(.done)');
    if (stop) document.querySelector('[data-first-unfinished]').setAttribute('href', stop.getAttribute('href'));
    // An end card offers one next scene.
    const onward = all('#end-card [data-onward]');
    const isOnShortPath = session.get(SHORT_PATH) === 'true';
    const short = onward.find((link) => isOnShortPath && link.dataset.onward === 'short-path' && !link.classList.contains('done'));
    for (const link of onward) link.hidden = link !== (short ?? onward[0]);
  }

  const thisCard = all('[data-this-card]')[0]?.dataset.thisCard;
  const isOwnPage = () => parent === window;

  function enter() {
    if (thisCard && isOwnPage()) local.set(KEYS.lastOpened, thisCard);
    show();
  }

  new MutationObserver(() => {
    if (!thisCard || !page.hasAttribute('data-end') || isDone(thisCard)) return;
    if (!addPlayed([thisCard.split('|')[0]])) browserStorage.reportUnsaved();
    show();
  }).observe(page, { attributeFilter: ['data-end'] });

  addEventListener('click', ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.closest('[data-short-path] a, [data-card], [data-continue]')) {
      session.set(SHORT_PATH, String(target.matches('[data-first-unfinished]')));
    }
    if (target.matches('[data-control="hide-preface"]')) target.parentElement.remove();
    if (target.closest('[data-control="reset-progress"]') && confirm('Forget your finished scenes, solved levels and exercises, predictions and practice scores?')) {
      for (const key of Object.values(KEYS)) local.set(key, null);
      // The browser sends this event only to other tabs.
      dispatchEvent(new Event('storage'));
    }
  });

  // Another tab may have finished a scene, and the Back button may restore this page as it was.
  addEventListener('storage', show);
  addEventListener('pageshow', ({ persisted }) => persisted && enter());
  enter();
  const resume = location.hash === '#continue' && /** @type {HTMLAnchorElement | undefined} */ (nextCard());
  if (resume) location.replace(resume.href);
})();
