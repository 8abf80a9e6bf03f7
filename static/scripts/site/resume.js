// Remembers the reader's latest activity, and chooses where “Continue” and the main buttons lead (src/site/main_path/view.rs).
// It reads the class `done`, which progress.js has set by then.
(() => {
  'use strict';

  const { KEYS, local, session } = browserStorage;

  /** @type {(selector: string, within?: ParentNode) => HTMLAnchorElement[]} */
  const links = (selector, within = document) => /** @type {HTMLAnchorElement[]} */ ([...within.querySelectorAll(selector)]);

  /** @param {HTMLElement} link */
  const isUnfinished = (link) => !link.classList.contains('done') && !link.dataset.done?.startsWith('end.');

  const activities = links('[data-track] a');

  function latest() {
    const id = local.get(KEYS.lastOpened)?.split('|')[0];
    return activities.find(({ dataset }) => dataset.done.split('|').includes(id));
  }

  /** The latest activity if it is unfinished, or else the next unfinished one on its track, or else the first on any track. */
  function next() {
    const last = latest();
    const track = last ? links('a', last.parentElement) : [];
    return [...track.slice(track.indexOf(last)), ...activities].find(isUnfinished);
  }

  /** @type {(link: HTMLAnchorElement, target?: HTMLAnchorElement) => void} */
  function point(link, target) {
    link.hidden = !target;
    if (target) link.setAttribute('href', target.getAttribute('href'));
  }

  function show() {
    for (const link of links('[data-continue]')) {
      const hasBegun = latest() || activities.some((one) => one.classList.contains('done'));
      link.textContent = `${hasBegun ? 'Continue' : 'Start'}: ${next()?.dataset.name.replace(/: (.*)/, ' “$1”')} →`;
      point(link, next());
    }
    for (const link of links('.stops > a')) {
      if (link.href === next()?.href) link.setAttribute('aria-current', 'step');
      else link.removeAttribute('aria-current');
    }
    for (const link of links('[data-remaining]')) point(link, activities.find(isUnfinished));
    const candidates = links('#end-card [data-onward]');
    const chosen = candidates.find(isUnfinished) ?? candidates[candidates.length - 1];
    for (const link of candidates) link.hidden = link !== chosen;
  }

  const [skip] = links('[data-skip]');

  function remember() {
    const { thisCard, thisActivity } = document.querySelector('main')?.dataset ?? {};
    const level = /^#\/challenge\/([\w-]+)/.exec(location.hash)?.[1];
    const ids = thisCard ?? thisActivity ?? (level && `level.${level}`);
    if (!ids || parent !== window) return;
    local.set(KEYS.lastOpened, ids);
    // A level is played in the lab, which doesn't know the chapters (src/lab-page/teach/assignments/main_path.rs).
    if (skip && ids.startsWith('level.')) session.set(`netsplit.after.${ids}`, `${skip.dataset.path} ${skip.dataset.name}`);
  }

  /** Opens the chapter that the address names, or else the one with the next activity. */
  function unfold() {
    const folds = /** @type {HTMLDetailsElement[]} */ ([...document.querySelectorAll('.chapter-fold')]);
    const stop = links('.chapter-fold a').find(({ href }) => href === next()?.href);
    const current = folds.find(({ id }) => location.hash === `#${id}`) ?? stop?.closest('.chapter-fold');
    if (current) for (const fold of folds) fold.open = fold === current;
    if (current?.contains(stop)) stop.closest('details').open = true;
  }

  function enter() {
    remember();
    show();
  }

  // Otherwise “Continue” would return to a chapter's skipped last activity.
  skip?.addEventListener('click', () => local.set(KEYS.lastOpened, skip.dataset.skip));
  addEventListener('hashchange', remember);
  addEventListener('storage', show);
  addEventListener('pageshow', ({ persisted }) => persisted && enter());
  enter();
  unfold();
  if (location.hash === '#continue' && next()) location.replace(next().href);
})();
