// Resets the reader's progress, and keeps it from coming back. A tab remembers the reader's place in each scene and quiz, and a
// page that resumed there would record its result again. So those places last only as long as the progress's id, which a reset clears.
(() => {
  'use strict';

  const { KEYS, local, session } = browserStorage;
  /** The keys of a drawn scene's presses, a scene's place on the cluster, a prediction before its verdict, and a quiz's results. */
  const PLACE = /^netsplit\.(scene|part|answer|quiz)\./;

  addEventListener('click', ({ target }) => {
    if (!(target instanceof Element) || !target.closest('[data-control="reset-progress"]')) return;
    if (!confirm('Forget your finished scenes, solved levels and exercises, predictions, quizzes and practice scores?')) return;
    for (const key of Object.values(KEYS)) local.set(key, null);
    // The browser sends this event only to other tabs.
    dispatchEvent(new Event('storage'));
  });

  // A slide or an embed keeps no place.
  if (parent !== window || !document.querySelector('[data-this-card], #practice')) return;
  if (!local.get(KEYS.id)) local.set(KEYS.id, String(Date.now()));
  const id = local.get(KEYS.id);
  if (!id) return;
  if ((session.get(KEYS.id) ?? id) !== id) {
    for (const key of session.keys()) if (PLACE.test(key)) session.set(key, null);
  }
  session.set(KEYS.id, id);

  // A page in another tab, or in the back/forward cache, also has its place in memory.
  const reloadAfterReset = () => local.get(KEYS.id) !== id && location.reload();
  addEventListener('storage', reloadAfterReset);
  addEventListener('pageshow', reloadAfterReset);
})();
