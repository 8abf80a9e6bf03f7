// Turns progress into the code that a link or a file carries, and back. docs/develop/stored-formats.md describes the format.

/* exported progressCode */
const progressCode = (() => {
  'use strict';

  const NAME = 'netsplit-progress';
  const VERSION = 1;
  /** The limit for a file, a pasted text and a decompressed code. Only a file needs more than 10 kB. */
  const MAX_BYTES = 2_000_000;

  const TOO_LARGE = `It is too large: progress takes at most ${MAX_BYTES / 1e6} MB.`;
  const NOT_PROGRESS = `It contains no progress. Use a link or a file from this page, which includes the text “${NAME}.${VERSION}”.`;
  const TRUNCATED = 'It is cut off or damaged. Copy the whole link again, or download the file again.';
  const DAMAGED = 'It is damaged, because its content doesn’t match its checksum. Copy the link again, or download the file again.';
  const NEWER = 'It comes from a newer version of Netsplit. Reload this page, or update your offline copy, and try again.';
  const OLD_BROWSER = 'This browser is too old to decompress a link. Use the file instead.';

  /**
   * @param {Progress} progress
   * @param {boolean} isCompressed
   */
  async function encode({ played, predictions, practice, students, slides, unfinished }, isCompressed) {
    const rows = [...predictions].map(([id, { answer, isRight, rightAnswer }]) => [id, answer, isRight, ...(rightAnswer === undefined ? [] : [rightAnswer])]);
    const json = new Blob([JSON.stringify({
      played: [...played],
      predictions: rows,
      practice: practice.size ? [...practice] : undefined,
      students: students.length ? students.map(studentWork.toRow) : undefined,
      slides: slides.length ? slides : undefined,
      unfinished: unfinished.length ? unfinished : undefined,
    })]).stream();
    const bytes = await bytesOf(isCompressed ? json.pipeThrough(new CompressionStream('deflate')) : json);
    const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    const data = (isCompressed ? 'z' : 'j') + base64.replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');
    return `${NAME}.${VERSION}.${data}.${checksum(data)}`;
  }

  /** The fields that only a file has, all empty. */
  const noWork = () => ({ students: [], slides: [], unfinished: [] });

  /**
   * The reader's own work would make a link too long for a chat or an email.
   * @param {Progress} progress
   */
  const toFragment = (progress) =>
    encode({ ...progress, ...noWork() }, 'CompressionStream' in globalThis);

  /**
   * A file isn't compressed, so that browsers without DecompressionStream can read it too.
   * @param {Progress} progress
   */
  async function toFile(progress) {
    const lines = (await encode(progress, false)).match(/.{1,72}/g);
    // This leaves room for the heading, and for the line breaks and quotation marks of an email.
    if (lines.length * 80 > MAX_BYTES) throw new Error(TOO_LARGE);
    return ['To import this file, open Netsplit and select "Progress" at the bottom of the start page.', '', ...lines, ''].join('\n');
  }

  /**
   * Reads every code in a text, such as a link or a whole email. An error's message is meant for the reader.
   * @param {string} text
   * @returns {Promise<ImportedProgress>}
   */
  async function fromText(text) {
    if (text.length > MAX_BYTES) throw new Error(TOO_LARGE);
    // Mail programs wrap and quote lines, and chats add escapes and invisible characters. A code has none of these characters.
    const unwrapped = text.replace(/(%[\da-f]{2})+/gi, unescaped).replace(/[\s\p{Cf}>=\\]/gu, '');
    const codes = unwrapped.split(new RegExp(`${NAME}\\.(?=\\d)`, 'i')).slice(1);
    if (!codes.length) throw new Error(NOT_PROGRESS);
    /** @type {ImportedProgress} */
    const progress = {
      played: new Set(), predictions: new Map(), practice: new Map(), ...noWork(),
      hasUnknownFields: false,
    };
    for (const code of codes) {
      const { played = [], predictions = [], practice = [], students = [], drafts = [], submissions = [], slides = [], unfinished = [], ...unknown } = await decode(code);
      if (!Array.isArray(played) || !played.every(isId)) throw new Error('Its list of scenes and levels is damaged.');
      if (!Array.isArray(predictions) || !predictions.every(isPrediction)) throw new Error('Its list of predictions is damaged.');
      if (!Array.isArray(practice) || !practice.every(isScore)) throw new Error('Its list of practice scores is damaged.');
      if (!Array.isArray(students) || !students.every(studentWork.fromRow)) throw new Error('Its list of students’ work is damaged.');
      if (!Array.isArray(drafts) || !drafts.every(isDraft)) throw new Error('Its list of drafts is damaged.');
      if (!Array.isArray(submissions) || !submissions.every((row) => isDraft(row) && studentWork.isNumberedKey(row[0]))) throw new Error('Its list of explanations is damaged.');
      if (!Array.isArray(slides) || !slides.every(isWithout(','))) throw new Error('Its list of slides is damaged.');
      if (!Array.isArray(unfinished) || !unfinished.every(isWithout('\n'))) throw new Error('Its list of unfinished work is damaged.');
      for (const id of played) progress.played.add(id);
      for (const [id, answer, isRight, rightAnswer] of predictions) {
        if (!progress.predictions.has(id)) progress.predictions.set(id, { answer, isRight, rightAnswer });
      }
      for (const [id, results] of practice) if (isBetter(id, results, progress.practice.get(id))) progress.practice.set(id, results);
      const works = students.map(studentWork.fromRow);
      // Earlier releases exported drafts and submissions by their numbered keys.
      studentWork.addNumbered(works, [...drafts.map(([id, source]) => [studentWork.UNNAMED.drafts + id, source]), ...submissions]);
      for (const work of works) studentWork.add(progress.students, work);
      progress.slides = progress.slides.concat(slides.filter((slide) => !progress.slides.includes(slide)));
      progress.unfinished = [...new Set([...progress.unfinished, ...unfinished])];
      progress.hasUnknownFields ||= Object.keys(unknown).length > 0;
    }
    return progress;
  }

  /** @param {Blob} file */
  async function fromFile(file) {
    if (file.size > MAX_BYTES) throw new Error(TOO_LARGE);
    // A code is ASCII, so without its zero bytes, a file that an editor saved as UTF-16 reads the same.
    return fromText((await file.text()).replaceAll('\0', ''));
  }

  /**
   * @param {string} code from its version onwards; any text may follow it
   * @returns {Promise<Record<string, unknown>>}
   */
  async function decode(code) {
    if (parseInt(code, 10) > VERSION) throw new Error(NEWER);
    const [, data, sum] = new RegExp(`^${VERSION}\\.([jz][\\w-]+)\\.([\\da-f]{8})`).exec(code) ?? [];
    if (!data) throw new Error(TRUNCATED);
    if (checksum(data) !== sum) throw new Error(DAMAGED);
    const isCompressed = data[0] === 'z';
    if (isCompressed && !('DecompressionStream' in globalThis)) throw new Error(OLD_BROWSER);
    try {
      const letters = atob(data.slice(1).replace(/-/g, '+').replace(/_/g, '/'));
      const stream = new Blob([Uint8Array.from(letters, (letter) => letter.charCodeAt(0))]).stream();
      const bytes = await bytesOf(isCompressed ? stream.pipeThrough(new DecompressionStream('deflate')) : stream);
      const fields = JSON.parse(new TextDecoder().decode(bytes));
      if (fields instanceof Object && !Array.isArray(fields)) return fields;
    } catch (error) {
      if (error.message === TOO_LARGE) throw error;
    }
    throw new Error('Its content is not in Netsplit’s format.');
  }

  /**
   * Stops at the limit, because a short code can decompress to a thousand times its size.
   * @param {ReadableStream<Uint8Array>} stream
   */
  async function bytesOf(stream) {
    const reader = stream.getReader();
    const bytes = new Uint8Array(MAX_BYTES);
    let length = 0;
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      if (length + chunk.value.length > MAX_BYTES) throw new Error(TOO_LARGE);
      bytes.set(chunk.value, length);
      length += chunk.value.length;
    }
    return bytes.subarray(0, length);
  }

  /**
   * 32-bit FNV-1a. The browser's own hashes are available only on https.
   * @param {string} text
   */
  function checksum(text) {
    const hash = [...text].reduce((hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 0x01000193), 0x811c9dc5);
    return (hash >>> 0).toString(16).padStart(8, '0');
  }

  /** @param {string} escapes such as `%0D%0A` */
  const unescaped = (escapes) => new TextDecoder().decode(Uint8Array.from(escapes.split('%').slice(1), (hex) => parseInt(hex, 16)));

  /** @param {unknown} id */
  const isId = (id) => typeof id === 'string' && /^[^ ]+$/.test(id);

  /** @param {unknown} row */
  const isPrediction = (row) =>
    Array.isArray(row) && isId(row[0]) && typeof row[1] === 'string' && typeof row[2] === 'boolean' && (row[3] === undefined || typeof row[3] === 'string');

  /** @param {unknown} row */
  const isScore = (row) => Array.isArray(row) && row.length === 2 && row.every((part) => typeof part === 'string') && /^[\w-]+=[01]+$/.test(row.join('='));

  /** @param {unknown} row */
  const isDraft = (row) => Array.isArray(row) && isId(row[0]) && typeof row[1] === 'string';

  /** @type {(separator: string) => (item: unknown) => boolean} */
  const isWithout = (separator) => (item) => typeof item === 'string' && item !== '' && !item.includes(separator);

  /** @param {string} results a digit for each answer */
  const rightAnswers = (results) => results.replaceAll('0', '').length;

  /**
   * A quiz is compared by its fraction of right answers. A topic is compared by their number first, so that one lucky answer doesn't
   * replace nine of ten.
   * @type {(id: string, results: string, other: string | undefined) => boolean}
   */
  function isBetter(id, results, other) {
    if (other === undefined) return true;
    const number = rightAnswers(results) - rightAnswers(other);
    const fraction = rightAnswers(results) / results.length - rightAnswers(other) / other.length;
    return (id.startsWith('quiz-') ? fraction || number : number || fraction) > 0;
  }

  return { toFragment, toFile, fromText, fromFile, isPrediction, rightAnswers, isBetter };
})();
