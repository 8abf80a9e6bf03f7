// The format of exported progress, and how an import is merged. These tests need no browser.

import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';

import { load, storageOf } from '../support/progress.mjs';
import { LOCAL_STORAGE } from '../support/stored.mjs';
import { test } from '../support/tiers.mjs';

// Readers keep links and files like these, so never change them.
const LINK = 'https://netsplit.example/progress/#netsplit-progress.1.zeJw9zEEKwjAQBdCrhL-eihs3vUGPICGL0E5oIU1CZmIREVzqEbxeT9KVHuC9B0r0d57QWyTeBATNWwIh8o3jSeZcQAg1r53O3IWmrTIcoVSellGXnAS9_ev98zaXs1kFFHwUJgxqRp_211fhyP76KwtIa2Pnngfxvy36.a1154fc3';
const FILE = `To import this file, open Netsplit and select "Progress" at the bottom of the start page.

netsplit-progress.1.jeyJwbGF5ZWQiOlsibmV3cyIsInRvd24iLCJsZXZlbC5zaG9wIiw
iZnJvbS10aGUtZnV0dXJlIl0sInByZWRpY3Rpb25zIjpbWyJuZXdzIiwi4omIIDUwIG1zIix
mYWxzZSwiSXQgY2Fu4oCZdCJdLFsidG93biIsIlllcyIsdHJ1ZV1dfQ.fbd83472
`;
// Commit 384ee8ec exported these from `LOCAL_STORAGE`. Never change them either.
const FULL_LINK = 'https://netsplit.example/progress/#netsplit-progress.1.zeJw1jk0KwjAUhK9SZv0szcKNN_AIUrII6aiB2Na8-I_gUo_g9TyJNNDtDPPN98AY3Y0dVi00u5Qh6HlRCPJw6SE4nsK9NhBEnhlr3Q8jBLwy-aCsR3cdtLSuY4IVjIld8DkMvWLVtjPu93lXy6Y6KGTrolKwzpV3_e_1zbDSzn8bKiSnE21hOZ-DZwEdmHaEwDSmDDrGcGa6QdCUYFJdTKrGmAbWPv9gUEg9.b53c360f';
const FULL_FILE = `To import this file, open Netsplit and select "Progress" at the bottom of the start page.

netsplit-progress.1.jeyJwbGF5ZWQiOlsic3RhcnQiLCJuZXdzIiwidG93biIsInF1aXo
uMSIsImxldmVsLnNob3AiLCJleGVyY2lzZS5wYXhvcyIsImxlYWRlciJdLCJwcmVkaWN0aW9
ucyI6W1sibmV3cyIsIuKJiCA1MCBtcyIsZmFsc2UsIkl0IGNhbuKAmXQiXSxbInRvd24iLCJ
ZZXMiLHRydWVdXSwicHJhY3RpY2UiOltbIm1lcmdlIiwiMTAxIl0sWyJkZWxpdmVyeSIsIjA
iXSxbInF1aXotMSIsIjExMTAiXV0sImRyYWZ0cyI6W1sic3Vydml2ZS1hLWNyYXNoIiwiLy8
gTXkgZHJhZnQsIGdyw7bDn2VyIOKJpSDwn5mCXG5jb25zdCB2YWx1ZSA9IDE7XG4iXV19.08
fa695f
`;
const NO_WORK = { students: [], slides: [], unfinished: [] };
const SAMPLE = {
  played: new Set(['news', 'town', 'level.shop', 'from-the-future']),
  predictions: new Map([['news', { answer: '≈ 50 ms', isRight: false, rightAnswer: 'It can’t' }], ['town', { answer: 'Yes', isRight: true, rightAnswer: undefined }]]),
  practice: new Map(),
  ...NO_WORK,
  hasUnknownFields: false,
};
const PRACTISED = { ...SAMPLE, practice: new Map([['merge', '101'], ['delivery', '0']]) };

const { fromFile, fromText, toFile, toFragment } = load();

/** A code with a correct checksum. */
function codeOf(json) {
  const data = `z${deflateSync(json).toString('base64url')}`;
  const hash = Buffer.from(data).reduce((hash, byte) => BigInt.asUintN(32, (hash ^ BigInt(byte)) * 16777619n), 2166136261n);
  return `netsplit-progress.1.${data}.${hash.toString(16).padStart(8, '0')}`;
}

test('links and files import, even after a mail program or an editor has changed them', async () => {
  const wrapped = (separator) => LINK.match(/.{1,20}/g).join(separator);
  const texts = [
    LINK, FILE, await toFragment(SAMPLE), await toFile(SAMPLE),
    ...['\r\n', '\n> > ', '=\r\n', '\u200b', '%0D%0A', '%E2%80%8B'].map(wrapped),
    `See netsplit-progress.txt, or ${LINK} <${LINK}>.\nAda`, `${LINK}\nada`, `https://mail.example/?url=${encodeURIComponent(LINK)}&id=1`,
  ];
  for (const text of texts) assert.deepEqual(await fromText(text), SAMPLE, text);
  for (const encoding of ['utf8', 'utf16le']) {
    assert.deepEqual(await fromFile(new Blob([Buffer.from(`\ufeff${FILE.replaceAll('\n', '\r\n')}`, encoding)])), SAMPLE);
  }
});

test('stored progress keeps every field, in local storage, in a link and in a file', async () => {
  const progress = {
    played: new Set(['start', 'news', 'town', 'quiz.1', 'level.shop', 'exercise.paxos', 'leader']),
    predictions: SAMPLE.predictions,
    practice: new Map([['merge', '101'], ['delivery', '0'], ['quiz-1', '1110']]),
    students: [{ name: '', drafts: new Map([['survive-a-crash', '// My draft, größer ≥ 🙂\nconst value = 1;\n']]), explanations: new Map() }],
  };
  const predictions = new Map([...progress.predictions, ['town', { answer: 'Yes', isRight: true }]]);
  assert.deepEqual({ ...load(storageOf(LOCAL_STORAGE)).read(), ...NO_WORK }, { ...progress, ...NO_WORK, predictions });
  assert.deepEqual(await fromFile(new Blob([FULL_FILE])), { ...NO_WORK, ...progress, hasUnknownFields: false });
  assert.deepEqual(await fromText(FULL_LINK), { ...progress, ...NO_WORK, hasUnknownFields: false });
});

test('a file restores everything that the reader wrote, and a link has none of it', async () => {
  const progress = load(storageOf(LOCAL_STORAGE)).read();
  const link = await fromText(await toFragment(progress));
  assert.deepEqual(link, { ...link, ...NO_WORK });
  const other = load(storageOf({}));
  const imported = await fromFile(new Blob([await toFile(other.only(progress, 'Ana Kovač', true))]));
  for (let time = 0; time < 2; time++) other.merge(imported);
  assert.deepEqual(other.read(), progress);
  assert.deepEqual(progress.students, [{
    name: 'Ana Kovač',
    drafts: new Map([['survive-a-crash', LOCAL_STORAGE['netsplit.exercise.survive-a-crash']]]),
    explanations: new Map([['survive-a-crash', LOCAL_STORAGE['netsplit.explanation.survive-a-crash']]]),
  }]);
});

test('imported slides and unfinished work follow the browser’s own, and can’t write other keys', async () => {
  const slides = Array.from({ length: 60 }, (_, index) => `scene.s${index}`);
  const items = { 'netsplit.present': 'mine,scene.s0', 'netsplit.unfinished': 'draft 1 mine\n' };
  load(storageOf(items)).merge({ ...SAMPLE, slides, unfinished: ['draft 1 theirs', 'attempt 1 theirs'] });
  assert.equal(items['netsplit.present'], ['mine', ...slides.slice(0, 49)].join(','));
  assert.equal(items['netsplit.unfinished'], 'draft 1 mine\nattempt 1 theirs\n');
  for (const json of ['{"submissions":[["netsplit.theme","dark"]]}', '{"students":[["Ana",[["paxos"]],[]]]}', '{"slides":["a,b"]}', '{"unfinished":[1]}']) {
    await assert.rejects(fromText(codeOf(json)), /list of .* is damaged/);
  }
});

test('a link that is cut off or changed at any character is rejected', async () => {
  for (let at = LINK.indexOf('#') + 1; at < LINK.length; at++) {
    await assert.rejects(fromText(LINK.slice(0, at)), /cut off|no progress/);
    await assert.rejects(fromText(LINK.slice(0, at) + (LINK[at] === 'a' ? 'b' : 'a') + LINK.slice(at + 1)), /damaged|no progress/);
  }
});

test('newer, oversized and malformed codes are rejected with the reason, but new fields are allowed', async () => {
  const cases = [
    ['netsplit-progress.2:anything', /newer version/],
    [LINK.padEnd(2_000_001), /too large/],
    [codeOf('{}'.padEnd(2_000_001)), /too large/],
    ...['null', '[]', '{'].map((json) => [codeOf(json), /format/]),
    [codeOf('{"played":["two ids"]}'), /scenes and levels/],
    [codeOf('{"predictions":[["news",1,true]]}'), /predictions/],
  ];
  for (const [text, reason] of cases) await assert.rejects(fromText(text), reason);
  await assert.rejects(fromFile(new Blob([new Uint8Array(2_000_001)])), /too large/);
  assert.deepEqual(await fromText(codeOf('{"played":["news"],"scores":{}}')), { played: new Set(['news']), predictions: new Map(), practice: new Map(), ...NO_WORK, hasUnknownFields: true });
});

test('a browser without compression can export links and import files', async () => {
  const old = load(undefined, {});
  for (const text of [await old.toFragment(SAMPLE), await toFile(SAMPLE)]) assert.deepEqual(await old.fromText(text), SAMPLE);
  await assert.rejects(old.fromText(LINK), /Use the file/);
});

test('an import only adds', () => {
  const own = { news: { answer: 'Mine', isRight: true, later: 1 }, malformed: null };
  const items = { 'netsplit.played': 'year', 'netsplit.progress': 'town a done;batching b begun', 'netsplit.predictions': JSON.stringify(own) };
  const { merge, read } = load(storageOf(items));
  merge(SAMPLE);
  assert.equal(items['netsplit.played'], 'year town news level.shop from-the-future');
  assert.deepEqual(JSON.parse(items['netsplit.predictions']), { ...own, town: { answer: 'Yes', isRight: true } });
  assert.deepEqual([...read().predictions.keys()], ['news', 'town']);
  const once = { ...items };
  merge(SAMPLE);
  assert.deepEqual(items, once);
});

test('an import keeps the better of two scores, and says which it kept', async () => {
  const items = { 'netsplit.practice': 'quiz-1=1100 quiz-2=111 merge=1 delivery=11 same=10 damaged' };
  const { read, merge, describeImport } = load(storageOf(items));
  const theirs = load(storageOf({ 'netsplit.practice': 'quiz-1=1110 quiz-2=11110 merge=1101 delivery=101 same=10' })).read();
  const [before, imported] = [read(), await fromText(await toFragment(theirs))];
  merge(imported);
  assert.equal(items['netsplit.practice'], 'quiz-1=1110 quiz-2=111 merge=1101 delivery=11 same=10');
  assert.deepEqual(describeImport(before, imported, read(), []).split(/(?<=\.) /), [
    'For the quiz of chapter 1, the imported score of 3 of 4 replaced this browser’s 2 of 4.',
    'For the quiz of chapter 2, this browser kept its score of 3 of 3, because the imported 4 of 5 isn’t better.',
    'For 1 practice topic, the imported results were better, and replaced this browser’s.',
    'For 1 practice topic, this browser kept its results, because the imported ones weren’t better.',
  ]);
  const twoLinks = await fromText(`${await toFragment(before)} ${await toFragment(theirs)}`);
  assert.deepEqual(twoLinks.practice, read().practice);
  await assert.rejects(fromText(codeOf('{"practice":[["merge","2"]]}')), /practice scores/);
});

test('a file has the drafts but a link doesn’t, and an import never replaces one', async () => {
  const [paxos, lock] = ['netsplit.exercise.paxos', 'netsplit.exercise.lock'];
  const source = '// größer ≥ 🙂\n'.repeat(12_000);
  const progress = load(storageOf({ [paxos]: source, [lock]: 'theirs' })).read();
  assert.equal((await fromText(await toFragment(progress))).students.length, 0);
  const imported = await fromFile(new Blob([await toFile(progress)]));
  const [items, full] = [{ [lock]: 'mine' }, {}];
  load(storageOf(items)).merge(imported);
  assert.deepEqual(items, { [lock]: 'mine', [paxos]: source });
  assert.throws(() => load(storageOf(full, paxos)).merge(imported), /storage is full/);
  assert.deepEqual(full, {});
  await assert.rejects(fromText(codeOf('{"drafts":[["paxos",null]]}')), /list of drafts/);
  await assert.rejects(toFile({ ...SAMPLE, students: [{ name: '', drafts: new Map([['paxos', 'x'.repeat(1.5e6)]]), explanations: new Map() }] }), /too large/);
});

test('full or blocked storage changes nothing', () => {
  for (const before of [{}, { 'netsplit.played': 'year' }]) {
    for (const full of ['netsplit.played', 'netsplit.practice', 'netsplit.predictions']) {
      const items = { ...before };
      assert.throws(() => load(storageOf(items, full)).merge(PRACTISED), /storage is full/);
      assert.deepEqual(items, before);
    }
  }
  assert.throws(() => load(null).merge(SAMPLE), /Allow site data/);
});
