// Reads all of the reader's progress, and merges imported progress into it.

/* exported progressStorage */
const progressStorage = (() => {
  'use strict';

  const { KEYS, local } = browserStorage;
  /** The exercise's id follows it (src/learning/exercise-page/saving.rs). */
  const DRAFT = 'netsplit.exercise.';
  const OFF =
    'This browser doesn’t let Netsplit store anything. Allow site data for this site, and reload the page.';

  /** @returns {Progress} */
  function read() {
    if (!local.isOn()) throw new Error(OFF);
    // One malformed entry must not make the other browser reject the rest.
    const predictions = Object.entries(browserStorage.predictions())
      .filter(([id, one]) => one && progressCode.isPrediction([id, one.answer, one.isRight, one.rightAnswer]));
    const draftKeys = local.keys().filter((key) => key.startsWith(DRAFT)).sort();
    return {
      played: browserStorage.played(),
      predictions: new Map(predictions),
      practice: browserStorage.scores(),
      drafts: new Map(draftKeys.map((key) => [key.slice(DRAFT.length), local.get(key)])),
    };
  }

  /**
   * Stores either everything that is new, or nothing.
   * @param {Progress} imported
   * @returns {Progress} the new entries
   */
  function merge(imported) {
    const own = read();
    const played = [...imported.played].filter((id) => !own.played.has(id));
    const predictions = [...imported.predictions].filter(([id]) => !own.predictions.has(id));
    const practice = [...imported.practice].filter(([id]) => !own.practice.has(id));
    const drafts = [...imported.drafts].filter(([id]) => !own.drafts.has(id));
    const keys = [...drafts.map(([id]) => DRAFT + id), KEYS.played, KEYS.practice];
    const before = keys.map((key) => [key, local.get(key)]);
    const scores = [...own.practice, ...practice].map((row) => row.join('=')).join(' ');
    const isStored = (!played.length || browserStorage.addPlayed(played))
      && (!practice.length || local.set(KEYS.practice, scores))
      && drafts.every(([id, source]) => local.set(DRAFT + id, source))
      && (!predictions.length || browserStorage.addPredictions(Object.fromEntries(predictions)));
    if (!isStored) {
      for (const [key, value] of before) local.set(key, value);
      throw new Error('This browser’s storage is full or read-only. Free some space, or leave private browsing, and try again.');
    }
    return {
      played: new Set(played),
      predictions: new Map(predictions),
      practice: new Map(practice),
      drafts: new Map(drafts),
    };
  }

  return { read, merge };
})();
