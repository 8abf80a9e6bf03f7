// Reads all of the reader's progress, and merges imported progress into it.

/* exported progressStorage */
const progressStorage = (() => {
  'use strict';

  const { KEYS, local } = browserStorage;
  const OFF =
    'This browser doesn’t let Netsplit store anything. Allow site data for this site, and reload the page.';

  /** @returns {Progress} */
  function read() {
    if (!local.isOn()) throw new Error(OFF);
    // One malformed entry must not make the other browser reject the rest.
    const predictions = Object.entries(browserStorage.predictions())
      .filter(([id, one]) => one && progressCode.isPrediction([id, one.answer, one.isRight, one.rightAnswer]));
    const rows = (local.get(KEYS.practice) ?? '').split(' ').map((entry) => entry.split('='));
    const scores = /** @type {[string, string][]} */ (rows.filter(progressCode.isScore));
    return { played: browserStorage.played(), predictions: new Map(predictions), practice: new Map(scores) };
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
    const before = [KEYS.played, KEYS.practice].map((key) => [key, local.get(key)]);
    const scores = [...own.practice, ...practice].map((row) => row.join('=')).join(' ');
    const isStored = (!played.length || browserStorage.addPlayed(played))
      && (!practice.length || local.set(KEYS.practice, scores))
      && (!predictions.length || browserStorage.addPredictions(Object.fromEntries(predictions)));
    if (!isStored) {
      for (const [key, value] of before) local.set(key, value);
      throw new Error('This browser’s storage is full or read-only. Free some space, or leave private browsing, and try again.');
    }
    return { played: new Set(played), predictions: new Map(predictions), practice: new Map(practice) };
  }

  return { read, merge };
})();
