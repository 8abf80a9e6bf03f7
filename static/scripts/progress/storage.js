// Reads the progress in this browser, selects one student's part of it, and merges imported progress into it.

/* exported progressStorage */
const progressStorage = (() => {
  'use strict';

  const { KEYS, local } = browserStorage;
  const { idOf } = studentWork;
  /** The lab's lists (src/lab/teach/present/list.rs, src/lab/teach/unfinished/list.rs). */
  const [SLIDES, UNFINISHED] = ['netsplit.present', 'netsplit.unfinished'];
  /** The lab reads no more than this. */
  const MOST_SLIDES = 50;
  const OFF =
    'This browser doesn’t let Netsplit store anything. Allow site data for this site, and reload the page.';

  /** @returns {Progress} with every student's work */
  function read() {
    if (!local.isOn()) throw new Error(OFF);
    // One malformed entry must not make the other browser reject the rest.
    const predictions = Object.entries(browserStorage.predictions())
      .filter(([id, one]) => one && progressCode.isPrediction([id, one.answer, one.isRight, one.rightAnswer]));
    return {
      played: browserStorage.played(),
      predictions: new Map(predictions),
      practice: browserStorage.scores(),
      students: studentWork.read(),
      slides: (local.get(SLIDES) ?? '').split(',').filter(Boolean),
      unfinished: (local.get(UNFINISHED) ?? '').split('\n').filter(Boolean),
    };
  }

  /** @param {string} line of unfinished work, which starts with its kind and its id */
  const identity = (line) => line.split(' ', 2).join(' ');

  /** @param {string} line of unfinished work, whose sixth word is its student's name, percent-encoded */
  const studentOf = (line) => new URLSearchParams(`name=${line.split(' ')[5] ?? ''}`).get('name').trim();

  /**
   * The students who have work on an exercise or an attempt in the lab.
   * @param {Progress} progress
   */
  function namesIn({ students, unfinished }) {
    const names = [...students.map(({ name }) => name), ...unfinished.map(studentOf)].filter(idOf);
    return names.filter((name, index) => names.findIndex((other) => idOf(other) === idOf(name)) === index);
  }

  /**
   * Leaves out every other student's work.
   * @param {Progress} progress
   * @param {string} name empty for no student
   * @param {boolean} hasUnnamed whether to keep the work without a name, which anyone may have written
   * @returns {Progress}
   */
  function only(progress, name, hasUnnamed) {
    const isTheirs = (/** @type {string} */ owner) => (idOf(owner) ? idOf(owner) === idOf(name) : hasUnnamed);
    return {
      ...progress,
      students: progress.students.filter((work) => isTheirs(work.name)),
      slides: hasUnnamed ? progress.slides : [],
      unfinished: progress.unfinished.filter((line) => isTheirs(studentOf(line))),
    };
  }

  /**
   * Stores either everything that is new, or nothing.
   * @param {Progress} imported
   */
  function merge(imported) {
    const own = read();
    const played = [...imported.played].filter((id) => !own.played.has(id));
    const predictions = [...imported.predictions].filter(([id]) => !own.predictions.has(id));
    const practice = [...imported.practice].filter(([id, results]) => progressCode.isBetter(id, results, own.practice.get(id)));
    const slides = imported.slides.filter((slide) => !own.slides.includes(slide)).slice(0, Math.max(0, MOST_SLIDES - own.slides.length));
    const ownWork = new Set(own.unfinished.map(identity));
    const unfinished = imported.unfinished.filter((line) => !ownWork.has(identity(line)));
    for (const work of imported.students) studentWork.add(own.students, work);

    const changes = studentWork.changesFor(own.students);
    if (played.length) changes.push([KEYS.played, [...own.played, ...played].join(' ')]);
    if (predictions.length) changes.push([KEYS.predictions, JSON.stringify({ ...browserStorage.predictions(), ...Object.fromEntries(predictions) })]);
    if (practice.length) changes.push([KEYS.practice, [...new Map([...own.practice, ...practice])].map((row) => row.join('=')).join(' ')]);
    if (slides.length) changes.push([SLIDES, [...own.slides, ...slides].join(',')]);
    if (unfinished.length) changes.push([UNFINISHED, `${[...own.unfinished, ...unfinished].join('\n')}\n`]);
    if (!storeAll(changes)) throw new Error('This browser’s storage is full or read-only. Free some space, or leave private browsing, and try again.');
  }

  return { read, namesIn, only, merge };
})();
