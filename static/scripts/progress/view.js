// Runs the page that exports and imports progress (src/site/pages/progress.rs). The build joins this folder's scripts in the order of their names.
(() => {
  'use strict';

  const link = document.querySelector('input#progress-link');
  const pasted = document.querySelector('textarea#pasted-link');
  const chooser = document.querySelector('input#progress-file');
  const whose = document.querySelector('select#progress-student');
  const unnamed = document.querySelector('input#progress-unnamed');
  const result = document.querySelector('p#import-result');
  /** @param {string} name */
  const control = (name) => /** @type {HTMLButtonElement} */ (document.querySelector(`[data-control="${name}"]`));
  const copyLabel = control('copy-progress').textContent;
  const address = location.href.split('#')[0];
  /** The ids of each card. A card counts as one scene. */
  const cards = document.querySelector('[data-cards]').getAttribute('data-cards').split(' ').map((ids) => ids.split('|'));

  /** @type {(text: string, isError?: boolean) => void} */
  function report(text, isError = false) {
    result.textContent = text;
    result.classList.toggle('failed', isError);
    result.focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  /** An option's value is this and a name, because the empty value means that no one is chosen. */
  const CHOSEN = '=';
  /** The students that the list offers. */
  let offered = '';

  /**
   * Asks whose work to export. With several students, no one is chosen until the reader says so.
   * @param {string[]} names
   */
  function offer(names) {
    if (JSON.stringify(names) === offered) return;
    offered = JSON.stringify(names);
    const options = [...names.sort(new Intl.Collator().compare), ''].map((name) => new Option(name || 'No student', CHOSEN + name));
    for (const option of options) option.translate = option.value === CHOSEN;
    whose.replaceChildren(...(names.length > 1 ? [new Option('Choose a student', '')] : []), ...options);
    whose.closest('label').hidden = !names.length;
    choose();
  }

  /** Work without a name goes with a student's by default only if no other student may have written it. */
  function choose() {
    unnamed.checked = whose.value === CHOSEN || progressStorage.namesIn(progressStorage.read()).length === 1;
  }

  const chosenProgress = () => progressStorage.only(progressStorage.read(), whose.value.slice(CHOSEN.length), unnamed.checked);

  async function show() {
    try {
      const all = progressStorage.read();
      offer(progressStorage.namesIn(all));
      const { students, slides, unfinished } = progressStorage.only(all, '', true);
      unnamed.closest('label').hidden = whose.value.length <= CHOSEN.length || ![students, slides, unfinished].some((list) => list.length);
      for (const [noun, count] of Object.entries(progressSummary.countsOf(whose.value ? chosenProgress() : all, cards))) {
        document.querySelector(`[data-count="${noun}"]`).textContent = String(count);
      }
      link.value = `${address}#${await progressCode.toFragment(all)}`;
      control('copy-progress').textContent = copyLabel;
      const isEmpty = Object.values(all).every((entries) => [...entries].length === 0);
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
    const before = progressStorage.read();
    progressStorage.merge(imported);
    return progressSummary.describeImport(before, imported, progressStorage.read(), cards);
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
  whose.addEventListener('change', () => {
    choose();
    show();
  });
  unnamed.addEventListener('change', show);

  control('download-progress').addEventListener('click', async () => {
    if (!whose.reportValidity()) return;
    try {
      const file = new Blob([await progressCode.toFile(chosenProgress())], { type: 'text/plain' });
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
