// Keeps each student's drafts and explanations under their name, for the exercises (src/learning/workbench-page/student.rs) and the
// progress page. Work without a name has the empty name. docs/develop/stored-formats.md describes the keys.

/* exported studentWork */
const studentWork = (() => {
  'use strict';

  const { local } = browserStorage;
  const NAMED = 'netsplit.work.';
  /** The keys of work without a name. The exercise's id follows. */
  const UNNAMED = { drafts: 'netsplit.exercise.', explanations: 'netsplit.explanation.' };
  /** Earlier releases gave the first student the keys above, and further students those keys with a number. */
  const NUMBERED = /^netsplit\.(?:student|(exercise|explanation)\.(.+?))(?:\.(\d+))?$/;
  /** @type {WorkKind[]} */
  const KINDS = ['drafts', 'explanations'];

  /**
   * Case and spacing don't tell students apart, as in the lab (`is_same_name`).
   * @param {string} name
   */
  const idOf = (name) => name.normalize().toLowerCase().trim().split(/\s+/).join(' ');

  /** @type {(works: StudentWork[], name: string) => StudentWork | undefined} */
  const find = (works, name) => works.find((work) => idOf(work.name) === idOf(name));

  /** @type {(name: string) => StudentWork} */
  const blank = (name) => ({ name: name.trim(), drafts: new Map(), explanations: new Map() });

  /** @param {StudentWork} work */
  const hasAny = (work) => KINDS.some((kind) => work[kind].size > 0);

  /** @param {StudentWork} work */
  const toRow = ({ name, drafts, explanations }) => [name, [...drafts], [...explanations]];

  /**
   * @param {unknown} row
   * @returns {StudentWork | undefined} nothing if the row is damaged
   */
  function fromRow(row) {
    const isText = (/** @type {unknown} */ pair) => Array.isArray(pair) && pair.length === 2 && pair.every((part) => typeof part === 'string');
    const [name, ...lists] = Array.isArray(row) ? row : [];
    const [drafts, explanations] = lists;
    if (typeof name !== 'string' || ![drafts, explanations].every((list) => Array.isArray(list) && list.every(isText))) return undefined;
    return { name, drafts: new Map(drafts), explanations: new Map(explanations) };
  }

  /**
   * The exercises for which both have a text, but not the same one.
   * @type {(own: StudentWork, other: StudentWork, kind: WorkKind) => string[]}
   */
  const conflicts = (own, other, kind) => [...other[kind].keys()].filter((id) => own[kind].has(id) && own[kind].get(id) !== other[kind].get(id));

  /**
   * Adds work to that of the same student in `works`, and replaces nothing.
   * @param {StudentWork[]} works
   * @param {StudentWork} added
   */
  function add(works, added) {
    if (!find(works, added.name)) works.push(blank(added.name));
    const own = find(works, added.name);
    for (const kind of KINDS) own[kind] = new Map([...added[kind], ...own[kind]]);
  }

  /**
   * Adds the work that has no name or a numbered key. A student whose name is missing, or is taken by different work, gets a
   * number instead, so that nothing is lost.
   * @param {StudentWork[]} works
   * @param {[string, string][]} entries keys and their texts
   */
  function addNumbered(works, entries) {
    /** @type {Map<number, StudentWork>} */
    const numbered = new Map();
    for (const [key, text] of entries) {
      const [, kind, id, digits] = NUMBERED.exec(key);
      const number = Number(digits ?? 1);
      if (!numbered.has(number)) numbered.set(number, blank(''));
      const work = numbered.get(number);
      if (!kind) work.name = text.trim();
      else if (kind === 'exercise') work.drafts.set(id, text);
      else if (text) work.explanations.set(id, text);
    }
    for (const [number, work] of [...numbered].sort(([a], [b]) => a - b)) {
      const typed = work.name || (number === 1 ? '' : `Student ${number}`);
      const isTaken = (/** @type {string} */ name) => KINDS.some((kind) => conflicts(find(works, name) ?? blank(''), work, kind).length);
      let name = typed;
      for (let copy = 2; isTaken(name); copy++) name = `${typed} (${copy})`;
      if (hasAny(work)) add(works, { ...work, name });
    }
  }

  /** @param {string} key */
  const isNumberedKey = (key) => NUMBERED.test(key);

  /** @param {string} key */
  function readNamed(key) {
    try {
      return key.startsWith(NAMED) ? fromRow(JSON.parse(local.get(key))) : undefined;
    } catch {
      return undefined;
    }
  }

  /** Everyone's work. Reading changes nothing, so it also works with storage that is full. */
  function read() {
    const keys = local.keys().sort();
    const works = keys.map(readNamed).filter(Boolean);
    addNumbered(works, keys.filter(isNumberedKey).map((key) => [key, local.get(key) ?? '']));
    return works;
  }

  /**
   * The changes that replace everyone's stored work with this. A key that couldn't be read stays.
   * @param {StudentWork[]} works
   * @returns {[string, string | null][]}
   */
  function changesFor(works) {
    /** @type {Map<string, string>} */
    const changes = new Map();
    for (const work of works.filter(hasAny)) {
      if (idOf(work.name)) changes.set(NAMED + idOf(work.name), JSON.stringify(toRow(work)));
      else for (const kind of KINDS) for (const [id, text] of work[kind]) changes.set(UNNAMED[kind] + id, text);
    }
    const removed = local.keys().sort().filter((key) => !changes.has(key) && (isNumberedKey(key) || readNamed(key)));
    // Removals come first, so that moving work needs no room for two copies. Sorted, the earlier names outlast their students' work.
    return [...removed.map((key) => /** @type {[string, null]} */ ([key, null])), ...changes];
  }

  /** @type {(name: string, kind: WorkKind, exercise: string) => string | undefined} */
  const get = (name, kind, exercise) => find(read(), name)?.[kind].get(exercise);

  /** @type {(name: string, kind: WorkKind, exercise: string, text?: string) => boolean} without a text, it deletes */
  function set(name, kind, exercise, text) {
    const works = read();
    add(works, blank(name));
    if (text === undefined) find(works, name)[kind].delete(exercise);
    else find(works, name)[kind].set(exercise, text);
    return storeAll(changesFor(works));
  }

  /**
   * The name as its student first wrote it, or nothing if it has no work.
   * @param {string} name
   */
  const spelling = (name) => find(read(), name)?.name;

  /** @param {string} exercise */
  const hasNamedWork = (exercise) => read().some((work) => work.name && KINDS.some((kind) => work[kind].has(exercise)));

  /** @type {(from: string, to: string) => boolean} false if storage refuses, or another student has that name */
  function rename(from, to) {
    const works = read();
    const [own, other] = [find(works, from), find(works, to)];
    if (other && other !== own) return false;
    if (own) own.name = to;
    return !own || storeAll(changesFor(works));
  }

  return { KINDS, UNNAMED, idOf, find, toRow, fromRow, conflicts, add, addNumbered, isNumberedKey, read, changesFor, get, set, spelling, hasNamedWork, rename };
})();
