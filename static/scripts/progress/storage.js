// Reads all of the reader's progress, and merges imported progress into it. site/progress.js, site/predictions.js and src/learning/practice/scores.rs describe the keys.

/* exported progressStorage */
const progressStorage = (() => {
  'use strict';

  const PLAYED = 'netsplit.played';
  const EARLIER = 'netsplit.progress';
  const PREDICTIONS = 'netsplit.predictions';
  const PRACTICE = 'netsplit.practice';

  /** @param {string} key */
  function stored(key) {
    try {
      return localStorage.getItem(key) ?? '';
    } catch {
      throw new Error('This browser doesn’t let Netsplit store anything. Allow site data for this site, and reload the page.');
    }
  }

  /** @returns {[string, Prediction | null][]} */
  function storedPredictions() {
    try {
      return Object.entries(JSON.parse(stored(PREDICTIONS)));
    } catch {
      return [];
    }
  }

  /** @returns {Progress} */
  function read() {
    // site/progress.js copies the earlier key into the current one, but not while storage is full.
    const earlier = stored(EARLIER).split(';').filter((entry) => entry.endsWith(' done')).map((entry) => entry.split(' ')[0]);
    // One malformed entry must not make the other browser reject the rest.
    const predictions = storedPredictions().filter(([id, one]) => one && progressCode.isPrediction([id, one.answer, one.isRight, one.rightAnswer]));
    const scores = /** @type {[string, string][]} */ (stored(PRACTICE).split(' ').map((entry) => entry.split('=')).filter(progressCode.isScore));
    return { played: new Set([...stored(PLAYED).split(' '), ...earlier].filter(Boolean)), predictions: new Map(predictions), practice: new Map(scores) };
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
    const before = [PLAYED, PRACTICE].map((key) => [key, localStorage.getItem(key)]);
    try {
      if (played.length) localStorage.setItem(PLAYED, [...own.played, ...played].join(' '));
      if (practice.length) localStorage.setItem(PRACTICE, [...own.practice, ...practice].map((row) => row.join('=')).join(' '));
      if (predictions.length) localStorage.setItem(PREDICTIONS, JSON.stringify(Object.fromEntries([...storedPredictions(), ...predictions])));
    } catch {
      for (const [key, value] of before) {
        if (value === null) localStorage.removeItem(key);
        else if (value !== stored(key)) localStorage.setItem(key, value);
      }
      throw new Error('This browser’s storage is full or read-only. Free some space, or leave private browsing, and try again.');
    }
    return { played: new Set(played), predictions: new Map(predictions), practice: new Map(practice) };
  }

  return { read, merge };
})();
