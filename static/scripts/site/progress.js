// Keeps the reader's progress in this browser, and shows it on the page. src/site/widgets writes the elements that it fills in.
(() => {
  'use strict';

  const page = document.documentElement;
  const { KEYS, local, played, addPlayed, scores } = browserStorage;

  /** @param {string} selector */
  const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

  // This copies the earlier list into the current one.
  if (local.get(KEYS.earlier)) addPlayed([]);

  /** @param {string} ids the parts of one card, separated by `|` */
  const isDone = (ids, done = played()) => ids.split('|').some((id) => done.has(id));

  /** @param {string} id such as `quiz.1` */
  const quizKey = (id) => (id.startsWith('quiz.') ? id.replace('.', '-') : undefined);

  function show() {
    const done = played();
    for (const item of all('[data-card], [data-done]')) item.classList.toggle('done', isDone(item.dataset.card ?? item.dataset.done, done));
    for (const tally of all('[data-tally]')) {
      const cards = tally.dataset.tally.split(' ').filter(Boolean);
      const count = cards.filter((ids) => isDone(ids, done)).length;
      tally.querySelector('span').textContent = `${count} of ${cards.length} done`;
      tally.querySelector('progress').value = count;
    }
    for (const link of all('.main-path a')) {
      const results = scores().get(quizKey(link.dataset.done));
      const score = results && `${results.replaceAll('0', '').length} of ${results.length} right`;
      link.querySelector('small').textContent = score || (isDone(link.dataset.done, done) ? 'Done' : '');
    }
    // The start page offers chapter 1 until the reader has finished a scene, or opened another kind of activity.
    const last = local.get(KEYS.lastOpened);
    const isReturning = Boolean(last && (page.dataset.root || last.includes('.'))) || [...done].some((id) => id !== 'start' && !/^(level|exercise)\./.test(id));
    for (const item of all('[data-if-progress]')) item.hidden = !isReturning && !done.size && !local.get(KEYS.predictions) && !local.get(KEYS.practice);
    for (const item of all('[data-if-returning]')) item.hidden = !isReturning;
    for (const item of all('[data-if-new]')) item.hidden = isReturning;
  }

  const thisCard = all('[data-this-card]')[0]?.dataset.thisCard;

  new MutationObserver(() => {
    if (!thisCard || !page.hasAttribute('data-end')) return;
    if (!isDone(thisCard) && !addPlayed([thisCard.split('|')[0]])) browserStorage.reportUnsaved();
    show();
  }).observe(page, { attributeFilter: ['data-end'] });

  // Another tab may have finished a scene, and the Back button may restore this page as it was.
  addEventListener('storage', show);
  addEventListener('pageshow', ({ persisted }) => persisted && show());
  show();
})();
