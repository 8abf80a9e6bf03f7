// Counts progress, and says what an import has added and what it has kept.

/* exported progressSummary */
const progressSummary = (() => {
  'use strict';

  const QUIZ = 'quiz-';
  /** @param {string[]} items */
  const listOf = (items) => new Intl.ListFormat('en-GB').format(items);
  /** @type {(count: number, noun: string) => string} */
  const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

  /**
   * @param {Progress} progress
   * @param {string[][]} cards the ids of each card, which counts as one scene
   * @returns {Record<string, number>}
   */
  const countsOf = ({ played, predictions, practice, students, slides, unfinished }, cards) => ({
    scene: cards.filter((ids) => ids.some((id) => played.has(id))).length,
    level: [...played].filter((id) => id.startsWith('level.')).length,
    exercise: [...played].filter((id) => id.startsWith('exercise.')).length,
    prediction: predictions.size,
    'quiz score': [...practice.keys()].filter((id) => id.startsWith(QUIZ)).length,
    'practice topic': [...practice.keys()].filter((id) => !id.startsWith(QUIZ)).length,
    draft: students.reduce((sum, work) => sum + work.drafts.size, 0),
    explanation: students.reduce((sum, work) => sum + work.explanations.size, 0),
    slide: slides.length,
    attempt: unfinished.filter((line) => line.startsWith('attempt ')).length,
    'assignment draft': unfinished.filter((line) => line.startsWith('draft ')).length,
    'changed run': unfinished.filter((line) => line.startsWith('run ')).length,
  });

  /** @type {(before: Progress, imported: Progress, now: Progress) => string[]} */
  function keptScores(before, imported, now) {
    const differing = [...imported.practice].filter(([id, results]) => (before.practice.get(id) ?? results) !== results).map(([id]) => id);
    const isImported = (/** @type {string} */ id) => now.practice.get(id) !== before.practice.get(id);
    const score = (/** @type {string} */ results) => `${progressCode.rightAnswers(results)} of ${results.length}`;
    const sentences = differing.filter((id) => id.startsWith(QUIZ)).map((id) => {
      const [own, other] = [before, imported].map(({ practice }) => score(practice.get(id)));
      const outcome = isImported(id) ? `the imported score of ${other} replaced this browser’s ${own}` : `this browser kept its score of ${own}, because the imported ${other} isn’t better`;
      return `For the quiz of chapter ${id.slice(QUIZ.length)}, ${outcome}.`;
    });
    const topics = differing.filter((id) => !id.startsWith(QUIZ));
    const replaced = topics.filter(isImported).length;
    if (replaced) sentences.push(`For ${counted(replaced, 'practice topic')}, the imported results were better, and replaced this browser’s.`);
    if (topics.length > replaced) sentences.push(`For ${counted(topics.length - replaced, 'practice topic')}, this browser kept its results, because the imported ones weren’t better.`);
    return sentences;
  }

  /** @type {(imported: Progress, now: Progress) => string[]} */
  function keptWork(imported, now) {
    const sentences = imported.students.flatMap((work) => {
      const own = studentWork.find(now.students, work.name) ?? work;
      const [drafts, explanations] = studentWork.KINDS.map((kind) => listOf(studentWork.conflicts(own, work, kind).map((id) => `“${id}”`)));
      const whose = own.name ? `${own.name}’s` : 'its own';
      return [drafts && `This browser kept ${whose} draft of ${drafts}.`, explanations && `This browser kept ${whose} explanation of ${explanations}.`].filter(Boolean);
    });
    return sentences.length ? [...sentences, 'To use the file’s version, reset the draft or delete the explanation in that exercise, and import the file again.'] : [];
  }

  /**
   * @param {Progress} before
   * @param {ImportedProgress} imported
   * @param {Progress} now
   * @param {string[][]} cards
   */
  function describeImport(before, imported, now, cards) {
    const earlier = countsOf(before, cards);
    const gains = Object.entries(countsOf(now, cards)).filter(([noun, count]) => count > earlier[noun]);
    const scores = keptScores(before, imported, now);
    const names = progressStorage.namesIn(imported);
    const sentences = [];
    if (gains.length) sentences.push(`Added ${listOf(gains.map(([noun, count]) => counted(count - earlier[noun], noun)))}.`);
    else if (now.played.size > before.played.size) sentences.push('Added progress that this page doesn’t count, such as “Go deeper” parts or scenes from another version.');
    else if (!scores.length) sentences.push('There was nothing new to add.');
    if (names.length) sentences.push(`To continue the work of ${listOf(names)}, open the assignment, and enter ${names.length > 1 ? 'the student’s' : 'that'} name.`);
    sentences.push(...scores);
    if ([...imported.predictions].some(([id, { answer }]) => now.predictions.get(id).answer !== answer)) {
      sentences.push('Where your predictions differed, this browser kept its own.');
    }
    sentences.push(...keptWork(imported, now));
    if (imported.slides.some((slide) => !now.slides.includes(slide))) {
      sentences.push('Some slides didn’t fit, because your list is full. Remove some in “My slides”, and import the file again.');
    }
    if (imported.hasUnknownFields) sentences.push('Some of the progress needs a newer version of Netsplit, so import it again after an update.');
    return sentences.join(' ');
  }

  return { countsOf, describeImport };
})();
