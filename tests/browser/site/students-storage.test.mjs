// Students who share a browser keep their own work, in its storage and in progress files. These tests need no browser.

import assert from 'node:assert/strict';

import { load, storageOf } from '../support/progress.mjs';
import { generator } from '../support/random.mjs';
import { SHARED_BROWSER } from '../support/stored.mjs';
import { test } from '../support/tiers.mjs';

const EXERCISE = 'survive-a-crash';
/** Reloads the page, so that nothing but the storage is left of earlier steps. */
const open = (items, full) => load(storageOf(items, full));
const exported = (page, name, hasUnnamed = false) => page.toFile(page.only(page.read(), name, hasUnnamed));
const importInto = async (page, file) => page.merge(await page.fromText(file));
/** Everything in a file, as plain text. */
const contentOf = (file) => decodeURIComponent(Buffer.from(/\.1\.j([\w-]+)\./.exec(file.replaceAll('\n', ''))[1], 'base64url').toString());

test('three students who take turns in two browsers each end with exactly their own work', async () => {
  // One name begins with another, and one has a number like the keys of earlier releases.
  const students = [['Ana', ' ANA '], ['Ana Kovač', 'ana  kovac\u030c'], ['Bo.2', 'bo.2']];
  const places = ['drafts', 'explanations'].flatMap((kind) => [EXERCISE, 'paxos'].map((id) => `${kind} ${id}`));
  const seen = { additions: 0, conflicts: 0, sharedExports: 0 };
  for (let seed = 0; seed < 30; seed++) {
    const random = generator(seed);
    const pick = (items) => items[Math.floor(random() * items.length)];
    const browsers = [{}, {}];
    // For each browser and student, the text that each place should have. An attempt in the lab is a place of its own.
    const expected = browsers.map(() => students.map(() => new Map()));
    for (let turn = 0; turn < 30; turn++) {
      const [here, student] = [pick([0, 1]), pick([0, 1, 2])];
      const [page, name, own] = [open(browsers[here]), pick(students[student]), expected[here][student]];
      const [action, place, text] = [pick(['write', 'write', 'delete', 'attempt', 'move']), pick(places), `by-${student}-${turn}`];
      if (action === 'write') {
        assert.ok(page.work.set(name, ...place.split(' '), text));
        own.set(place, text);
      } else if (action === 'delete') {
        assert.ok(page.work.set(name, ...place.split(' ')));
        own.delete(place);
      } else if (action === 'attempt') {
        browsers[here]['netsplit.unfinished'] = `attempt ${turn} 1 #/task/a/b c ${encodeURIComponent(name)} ${text}\n${browsers[here]['netsplit.unfinished'] ?? ''}`;
        own.set(text, text);
      } else {
        const [file, there] = [await exported(page, name), expected[1 - here][student]];
        const content = contentOf(file);
        assert.deepEqual((content.match(/by-\d-\d+/g) ?? []).sort(), [...own.values()].sort(), `seed ${seed}, turn ${turn}`);
        const names = page.namesIn(await page.fromText(file));
        assert.deepEqual(names.map(page.work.idOf), own.size ? [page.work.idOf(name)] : []);
        if (student !== 1) assert.doesNotMatch(content, /kova/i);
        if (student !== 2) assert.doesNotMatch(content, /bo\.2/i);
        seen.sharedExports += Number(page.namesIn(page.read()).length === 3);
        await importInto(open(browsers[1 - here]), file);
        for (const [key, value] of own) {
          seen.conflicts += Number((there.get(key) ?? value) !== value);
          seen.additions += Number(!there.has(key));
          if (!there.has(key)) there.set(key, value);
        }
      }
      for (const [index, items] of browsers.entries()) {
        const { work, read, only } = open(items);
        for (const [number, [name]] of [...students, ['']].entries()) {
          const written = places.map((key) => [key, work.get(name, ...key.split(' '))]).filter(([, value]) => value);
          const attempts = only(read(), name).unfinished.map((line) => line.split(' ')[6]).map((value) => [value, value]);
          assert.deepEqual(new Map([...written, ...attempts]), expected[index][number] ?? new Map(), `seed ${seed}, turn ${turn}, “${name}”`);
        }
      }
    }
  }
  assert.ok(Object.values(seen).every((count) => count >= 5), JSON.stringify(seen));
});

test('the storage and the file of a shared browser open whole, with its students apart', async () => {
  const { storage, file } = SHARED_BROWSER;
  const [upgraded, imported] = [{ ...storage }, { 'netsplit.student': 'Cy', [`netsplit.exercise.${EXERCISE}`]: '// Cy’s newer draft' }];
  assert.ok(open(upgraded).work.set('', 'drafts', 'paxos', '// Anyone’s'));
  assert.ok(!Object.keys(upgraded).some((key) => key.startsWith('netsplit.student')));
  await importInto(open(imported), file);
  for (const items of [storage, upgraded, imported]) {
    const page = open(items);
    assert.deepEqual(page.namesIn(page.read()).sort(), ['Ana Kovač', 'Bo', 'Cy']);
    for (const [name, suffix] of [['Bo', ''], ['Ana Kovač', '.2'], ['Cy', '.3']]) {
      const draft = items === imported && name === 'Cy' ? '// Cy’s newer draft' : storage[`netsplit.exercise.${EXERCISE}${suffix}`];
      assert.match(draft, new RegExp(name.split(' ')[0]));
      assert.equal(page.work.get(name, 'drafts', EXERCISE), draft);
      assert.equal(page.work.get(name, 'explanations', EXERCISE), storage[`netsplit.explanation.${EXERCISE}${suffix}`]);
      assert.equal(page.only(page.read(), name).unfinished.length, Number(name === 'Bo'));
    }
    assert.equal(page.work.get('', 'drafts', EXERCISE), undefined);
    assert.doesNotMatch(contentOf(await exported(page, 'Ana Kovač')), /\b(Bo|Cy)\b|Anyone/);
  }
});

test('numbered work whose name is missing or repeated gets a name of its own', () => {
  const drafts = Object.fromEntries(['', '.2', '.3', '.4'].map((suffix) => [`netsplit.exercise.paxos${suffix}`, `draft${suffix}`]));
  const { work } = open({ ...drafts, 'netsplit.student': '', 'netsplit.student.2': 'Bo', 'netsplit.student.3': 'bo' });
  const found = work.read().map(({ name, drafts }) => [name, drafts.get('paxos')]);
  assert.deepEqual(found, [['', 'draft'], ['Bo', 'draft.2'], ['bo (2)', 'draft.3'], ['Student 4', 'draft.4']]);
});

test('work without a name goes into a file only on request', async () => {
  const items = { 'netsplit.exercise.paxos': 'by-anyone', 'netsplit.present': 'by-teacher', 'netsplit.unfinished': 'attempt 1  #/task/a/b c  by-someone\n' };
  for (const name of ['Ana', 'Bo']) open(items).work.set(name, 'drafts', EXERCISE, `by-${name}`);
  const authors = async (...choice) => contentOf(await exported(open(items), ...choice)).match(/(?<=by-)\w+/g).sort().join(' ');
  assert.equal(await authors('Ana', false), 'Ana');
  assert.equal(await authors('Ana', true), 'Ana anyone someone teacher');
  assert.equal(await authors('', true), 'anyone someone teacher');
});

test('a name can be corrected, but not to another student’s, and a refused write changes nothing', () => {
  const items = { ...SHARED_BROWSER.storage, 'netsplit.work.damaged': '["Dee",' };
  const before = { ...items };
  assert.equal(open(items).work.rename('Bo', 'cy'), false);
  assert.equal(open(items, 'netsplit.work.cy').work.set('Bo', 'drafts', 'paxos', 'new'), false);
  assert.deepEqual(items, before);
  const { work } = open(items);
  assert.ok(work.rename('bo', 'Bo Li'));
  assert.deepEqual(['Bo', 'bo li'].map((name) => work.get(name, 'drafts', EXERCISE)), [undefined, before[`netsplit.exercise.${EXERCISE}`]]);
  assert.equal(items['netsplit.work.damaged'], '["Dee",');
});
