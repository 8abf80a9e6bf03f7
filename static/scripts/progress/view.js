// Runs the page that exports and imports progress (src/site/pages/progress.rs). The build joins this folder's scripts in the order of their names.
(() => {
  'use strict';

  const link = document.querySelector('input#progress-link');
  const pasted = document.querySelector('textarea#pasted-link');
  const chooser = document.querySelector('input#progress-file');
  const result = document.querySelector('p#import-result');
  /** @param {string} name */
  const control = (name) => /** @type {HTMLButtonElement} */ (document.querySelector(`[data-control="${name}"]`));
  const copyLabel = control('copy-progress').textContent;
  const address = location.href.split('#')[0];
  /** The ids of each card. A card counts as one scene. */
  const cards = document.querySelector('[data-cards]').getAttribute('data-cards').split(' ').map((ids) => ids.split('|'));

  /**
   * @param {Progress} progress
   * @returns {Record<string, number>}
   */
  const countsOf = ({ played, predictions, practice, drafts, submissions, slides, unfinished }) => ({
    scene: cards.filter((ids) => ids.some((id) => played.has(id))).length,
    level: [...played].filter((id) => id.startsWith('level.')).length,
    exercise: [...played].filter((id) => id.startsWith('exercise.')).length,
    prediction: predictions.size,
    'quiz score': [...practice.keys()].filter((id) => id.startsWith('quiz-')).length,
    'practice topic': [...practice.keys()].filter((id) => !id.startsWith('quiz-')).length,
    draft: drafts.size,
    explanation: [...submissions.keys()].filter((key) => key.includes('.explanation.')).length,
    slide: slides.length,
    attempt: unfinished.filter((line) => line.startsWith('attempt ')).length,
    'assignment draft': unfinished.filter((line) => line.startsWith('draft ')).length,
    'changed run': unfinished.filter((line) => line.startsWith('run ')).length,
  });

  /** @type {(text: string, isError?: boolean) => void} */
  function report(text, isError = false) {
    result.textContent = text;
    result.classList.toggle('failed', isError);
    result.focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  async function show() {
    try {
      const progress = progressStorage.read();
      for (const [noun, count] of Object.entries(countsOf(progress))) document.querySelector(`[data-count="${noun}"]`).textContent = String(count);
      link.value = `${address}#${await progressCode.toFragment(progress)}`;
      control('copy-progress').textContent = copyLabel;
      const isEmpty = Object.values(progress).every((entries) => [...entries].length === 0);
      document.querySelector('div#export').hidden = isEmpty;
      document.querySelector('p#no-progress').hidden = !isEmpty;
    } catch (error) {
      report(`Your progress can’t be exported. ${error.message}`, true);
    }
  }

  /**
   * @param {ImportedProgress} imported
   * @returns {string} a description of the change
   */
  function merge(imported) {
    const before = countsOf(progressStorage.read());
    const added = progressStorage.merge(imported);
    const now = progressStorage.read();
    const gains = Object.entries(countsOf(now)).flatMap(([noun, count]) => {
      const gain = count - before[noun];
      return gain ? [`${gain} ${noun}${gain > 1 ? 's' : ''}`] : [];
    });
    const sentences = [];
    if (gains.length) sentences.push(`Added ${new Intl.ListFormat('en-GB').format(gains)}.`);
    else if (added.played.size) sentences.push('Added progress that this page doesn’t count, such as “Go deeper” parts or scenes from another version.');
    else sentences.push('There was nothing new to add.');
    if ([...imported.predictions].some(([id, { answer }]) => now.predictions.get(id).answer !== answer)) {
      sentences.push('Where your predictions differed, this browser kept its own.');
    }
    const kept = [...imported.drafts].filter(([id, source]) => now.drafts.get(id) !== source);
    if (kept.length) {
      const names = new Intl.ListFormat('en-GB').format(kept.map(([id]) => `“${id}”`));
      sentences.push(`This browser kept its own draft of ${names}.`);
      sentences.push('To use the file’s draft, select “Reset” in that exercise, and import the file again.');
    }
    if (imported.slides.some((slide) => !now.slides.includes(slide))) {
      sentences.push('Some slides didn’t fit, because your list is full. Remove some in “My slides”, and import the file again.');
    }
    if (imported.hasUnknownFields) sentences.push('Some of the progress needs a newer version of Netsplit, so import it again after an update.');
    return sentences.join(' ');
  }

  /**
   * @param {string} source what an error message calls it
   * @param {Promise<ImportedProgress>} decoding
   * @returns {Promise<boolean>} whether it succeeded
   */
  async function importFrom(source, decoding) {
    try {
      report(merge(await decoding));
    } catch (error) {
      report(`${source} couldn’t be imported. ${error.message} Your progress hasn’t changed.`, true);
      return false;
    }
    // The browser sends this event only to other tabs.
    dispatchEvent(new Event('storage'));
    return true;
  }

  async function importFragment() {
    // If the fragment stayed, a reload would undo a later reset.
    if (location.hash && await importFrom('The link', progressCode.fromText(location.hash))) history.replaceState(null, '', address);
  }

  control('copy-progress').addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(link.value);
      control('copy-progress').textContent = 'Copied';
    } catch {
      link.focus();
      control('copy-progress').textContent = 'Please copy it by hand';
    }
  });
  link.addEventListener('focus', () => link.select());

  control('download-progress').addEventListener('click', async () => {
    try {
      const file = new Blob([await progressCode.toFile(progressStorage.read())], { type: 'text/plain' });
      const href = URL.createObjectURL(file);
      Object.assign(document.createElement('a'), { href, download: 'netsplit-progress.txt' }).click();
    } catch (error) {
      report(`Your progress can’t be exported. ${error.message}`, true);
    }
  });

  pasted.form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (await importFrom('The pasted text', progressCode.fromText(pasted.value))) pasted.value = '';
  });
  pasted.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || event.shiftKey) return;
    event.preventDefault();
    control('import-progress').click();
  });

  control('choose-progress').addEventListener('click', () => chooser.click());
  chooser.addEventListener('change', () => {
    const [file] = chooser.files;
    if (file) importFrom(`“${file.name}”`, progressCode.fromFile(file));
    // Otherwise, choosing the same file again would do nothing.
    chooser.value = '';
  });

  document.querySelector('p#local-link').hidden = location.protocol !== 'file:';
  control('reset-progress').addEventListener('click', () => result.replaceChildren());
  addEventListener('storage', show);
  addEventListener('pageshow', ({ persisted }) => persisted && show());
  addEventListener('hashchange', importFragment);
  show().then(importFragment);
})();
