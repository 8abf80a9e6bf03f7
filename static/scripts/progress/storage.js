// Reads all of the reader's progress, and merges imported progress into it.

/* exported progressStorage */
const progressStorage = (() => {
  'use strict';

  const { KEYS, local } = browserStorage;
  /** The exercise's id follows it (src/learning/workbench-page/saving.rs). */
  const DRAFT = 'netsplit.exercise.';
  /** The lab's lists (src/lab/teach/present/list.rs, src/lab/teach/unfinished/list.rs). */
  const [SLIDES, UNFINISHED] = ['netsplit.present', 'netsplit.unfinished'];
  /** The lab reads no more than this. */
  const MOST_SLIDES = 50;
  const OFF =
    'This browser doesn’t let Netsplit store anything. Allow site data for this site, and reload the page.';

  /** @returns {Progress} */
  function read() {
    if (!local.isOn()) throw new Error(OFF);
    // One malformed entry must not make the other browser reject the rest.
    const predictions = Object.entries(browserStorage.predictions())
      .filter(([id, one]) => one && progressCode.isPrediction([id, one.answer, one.isRight, one.rightAnswer]));
    const keys = local.keys().sort();
    const draftKeys = keys.filter((key) => key.startsWith(DRAFT));
    return {
      played: browserStorage.played(),
      predictions: new Map(predictions),
      practice: browserStorage.scores(),
      drafts: new Map(draftKeys.map((key) => [key.slice(DRAFT.length), local.get(key)])),
      submissions: new Map(keys.filter(progressCode.isSubmissionKey).map((key) => [key, local.get(key)])),
      slides: (local.get(SLIDES) ?? '').split(',').filter(Boolean),
      unfinished: (local.get(UNFINISHED) ?? '').split('\n').filter(Boolean),
    };
  }

  /** @param {string} line of unfinished work, which starts with its kind and its id */
  const identity = (line) => line.split(' ', 2).join(' ');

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
    const submissions = [...imported.submissions].filter(([key]) => !own.submissions.has(key));
    const slides = imported.slides.filter((slide) => !own.slides.includes(slide)).slice(0, Math.max(0, MOST_SLIDES - own.slides.length));
    const ownWork = new Set(own.unfinished.map(identity));
    const unfinished = imported.unfinished.filter((line) => !ownWork.has(identity(line)));
    const texts = [...drafts.map(([id, source]) => [DRAFT + id, source]), ...submissions];
    if (slides.length) texts.push([SLIDES, [...own.slides, ...slides].join(',')]);
    if (unfinished.length) texts.push([UNFINISHED, `${[...own.unfinished, ...unfinished].join('\n')}\n`]);
    const keys = [...texts.map(([key]) => key), KEYS.played, KEYS.practice];
    const before = keys.map((key) => [key, local.get(key)]);
    const scores = [...own.practice, ...practice].map((row) => row.join('=')).join(' ');
    const isStored = (!played.length || browserStorage.addPlayed(played))
      && (!practice.length || local.set(KEYS.practice, scores))
      && texts.every(([key, text]) => local.set(key, text))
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
      submissions: new Map(submissions),
      slides,
      unfinished,
    };
  }

  return { read, merge };
})();
