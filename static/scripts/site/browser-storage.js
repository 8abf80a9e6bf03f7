// The browser's storage. It may be turned off or full, so every write reports whether it worked.
// The build joins this folder's scripts in the order of their names, and this one has to come first.

/* exported browserStorage */
const browserStorage = (() => {
  'use strict';

  /** docs/develop/stored-formats.md describes their values. A reset clears all of them. */
  const KEYS = {
    played: 'netsplit.played',
    earlier: 'netsplit.progress',
    predictions: 'netsplit.predictions',
    practice: 'netsplit.practice',
    quizzes: 'netsplit.quizzes',
    lastOpened: 'netsplit.last-scene',
    id: 'netsplit.progress-id',
  };

  /** @type {<T>(use: () => T) => T | null} */
  function attempt(use) {
    try {
      return use();
    } catch {
      return null;
    }
  }

  const [local, session] = [() => localStorage, () => sessionStorage].map((open) => ({
    isOn: () => attempt(open) !== null,
    keys: () => attempt(() => Array.from({ length: open().length }, (_, index) => open().key(index))) ?? [],
    get: (/** @type {string} */ key) => attempt(() => open().getItem(key)),
    /** @type {(key: string, value: string | null) => boolean} `null` removes the key */
    set: (key, value) =>
      attempt(() => (value === null ? open().removeItem(key) : open().setItem(key, value))) !== null,
  }));

  function played() {
    const earlier = (local.get(KEYS.earlier) ?? '').split(';').filter((entry) => entry.endsWith(' done'));
    const current = (local.get(KEYS.played) ?? '').split(' ');
    return new Set([...current, ...earlier.map((entry) => entry.split(' ')[0])].filter(Boolean));
  }

  /** @param {string[]} ids */
  const addPlayed = (ids) => local.set(KEYS.played, [...new Set([...played(), ...ids])].join(' '));

  /** @returns {Record<string, Prediction | null>} by the prediction's key */
  const predictions = () => ({ ...attempt(() => JSON.parse(local.get(KEYS.predictions))) });

  /** @param {Record<string, Prediction>} added */
  const addPredictions = (added) =>
    local.set(KEYS.predictions, JSON.stringify({ ...predictions(), ...added }));

  /** The results for each practice topic and quiz. */
  function scores() {
    const rows = (local.get(KEYS.practice) ?? '').split(' ').filter((entry) => /^[\w-]+=[01]+$/.test(entry));
    return new Map(rows.map((entry) => /** @type {[string, string]} */ (entry.split('='))));
  }

  /** unsaved.js shows the warning. */
  const reportUnsaved = () => dispatchEvent(new Event('netsplit-unsaved'));

  return { KEYS, local, session, played, addPlayed, predictions, addPredictions, scores, reportUnsaved };
})();
