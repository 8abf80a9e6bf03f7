// Each call of node.d.ts, and each way to misuse it. These tests need no browser.

import assert from 'node:assert/strict';

import { effectsOf, errorOf, logsOf, message, move, reply, request, run, timer } from '../support/scripted.mjs';
import { test } from '../support/tiers.mjs';

const ON = 'node.on("m", () => {});';
const timeout = (number, ms = 200) => ({ type: 'timer', timer: number, ms, timeout: true });
const log = (text) => ({ type: 'log', text });

test('a node knows its cluster, its clocks and its shards', () => {
  const source = `node.log(node.id, node.all, node.others, node.majority, node.shardOf('k1'), node.shardOf('k5'));
    node.on('m', () => node.log(node.now(), node.wallClock(), Date.now()));`;
  assert.deepEqual(logsOf(source, [{ ...message('m'), now: 7.5, wall: -3 }], { start: { id: 'n2' } }), ['n2 ["n1", "n2", "n3"] ["n1", "n3"] 2 0 1', '7.5 -3 -3']);
  assert.deepEqual(logsOf('node.log(node.majority)', [], { start: { all: ['n1', 'n2', 'n3', 'n4'] } }), ['3']);
});

test('the first effect lists the handlers, even those that follow a send', () => {
  const [{ effects }] = run('node.send("n2", "b"); node.on("b", () => {}); node.on("a", () => {}); node.serve("cas", () => {}); node.onMove(() => {});');
  assert.deepEqual(effects, [{ type: 'handlers', serves: ['cas'], kinds: ['b', 'a'], moves: true }, { type: 'send', to: 'n2', kind: 'b' }]);
  assert.deepEqual(run('')[0].effects, [{ type: 'handlers', serves: [], kinds: [], moves: false }]);
});

test('a request has its fields, and is answered in one of four ways, now or later', () => {
  const source = `node.serve('read', ({ key, reply }) => reply(key === 'k1' ? 2 ** 40 : null));
    node.serve('write', async (request) => { await node.sleep(5); node.log(request.id, request.client, request.value); request.reply(); });
    node.serve('add', (request) => (request.amount < 0 ? request.refuse() : request.giveUp()));
    node.serve('cas', (request) => (request.expected === null ? request.reply(request.value === 4) : request.redirect('n3')));`;
  const respond = (how, fields) => ({ type: 'respond', id: 9, how, ...fields });
  const turns = [
    [request('read'), respond('reply', { result: 2 ** 40 })],
    [request('read', { key: 'k2' }), respond('reply', { result: null })],
    [request('write', { value: 3 }), { type: 'timer', timer: 1, ms: 5, timeout: false }],
    [request('add', { amount: -1 }), respond('refuse')],
    [request('add', { amount: 1 }), respond('give-up')],
    [request('cas', { expected: null, value: 5 }), respond('reply', { result: false })],
    [request('cas', { expected: 1, value: 4 }), respond('redirect', { to: 'n3' })],
    [timer(1), log('9 Ada 3'), respond('reply')],
  ];
  assert.deepEqual(effectsOf(source, turns.map(([input]) => input)).slice(1), turns.map(([, ...effects]) => effects));
});

test('a message goes once to each node, and only an ask gets a reply', () => {
  const source = 'node.on("m", (message) => message.reply([message.from, message.body])); node.send(["n2", "n3", "n2"], "m", { a: "é", b: undefined });';
  assert.deepEqual(effectsOf(source, [message('m', 1), message('m', 1, '5.1')]), [
    ['n2', 'n3'].map((to) => ({ type: 'send', to, kind: 'm', body: '{"a":"é"}' })),
    [],
    [{ type: 'reply', to: 'n2', kind: 'm', ask: '5.1', body: '["n2",1]' }],
  ]);
});

test('a message to the node itself is a copy, and is handled after the code that is ready to run', () => {
  const source = `const body = { n: 1 };
    node.ask(node.id, 'm', body).then((reply) => node.log(reply));
    body.n = 2;
    Promise.resolve().then(() => node.log('job'));
    node.on('m', (message) => { node.log('handler'); message.reply(message.body); });`;
  assert.deepEqual(effectsOf(source), [[timeout(1), log('job'), log('handler'), { type: 'cancel', timer: 1 }, log('{from: "n1", body: {n: 1}}')]]);
});

test('ask gives null after its timeout, and ignores replies that are late or from before a restart', () => {
  const source = `${ON} node.ask('n2', 'm', 1, { timeout: 30 }).then(node.log);`;
  assert.deepEqual(effectsOf(source, [reply('n2', '76.1'), timer(1), reply('n2', '77.1')]), [
    [{ type: 'send', to: 'n2', kind: 'm', body: '1', ask: '77.1' }, timeout(1, 30)], [], [log('null')], [],
  ]);
});

test('gather counts each node once, and gives the replies in order of arrival', () => {
  const gather = (options) => `${ON} node.gather(node.others, 'm', 0, ${options}).then((all) => node.log(all?.map(({ body }) => body)));`;
  const replies = [reply('n3', '77.1', 'a'), reply('n3', '77.1', 'b'), reply('n2', '77.1', 'c')];
  assert.deepEqual(logsOf(gather('undefined'), replies), ['["a", "c"]']);
  assert.deepEqual(logsOf(gather('{ need: 1 }'), replies), ['["a"]']);
  assert.deepEqual(logsOf(gather('{ need: 0 }')), ['[]']);
  assert.deepEqual(logsOf(gather('{ need: 3 }'), [...replies, timer(1)]), ['undefined']);
  const used = effectsOf(gather('{ need: 1 }'), replies, { lines: true }).flat().filter(({ type }) => type === 'used');
  assert.deepEqual(used, [{ type: 'used', from: 'n3', ask: '77.1' }]);
});

test('the store and the disk begin with what survived, and hold copies', () => {
  const source = `node.store.get('k1').value = 8;
    node.log(node.store.get('k1'), node.disk.get('k1'), node.disk.get('z'));
    node.disk.set('__proto__', null);
    node.store.set('k0', { value: null, version: [1] });
    node.store.delete('k1');
    node.store.delete('k7');
    node.sync();
    node.log(node.store.keys(), node.disk.keys());`;
  assert.deepEqual(effectsOf(source, [], { start: { store: [['k1', '{"value":7}']], disk: [['z', '0']] } }), [[
    log('{value: 7} undefined 0'),
    { type: 'set', table: 'disk', key: '__proto__', value: 'null' },
    { type: 'set', table: 'store', key: 'k0', value: '{"value":null,"version":[1]}' },
    { type: 'set', table: 'store', key: 'k1' },
    { type: 'sync' },
    log('["k0"] ["__proto__", "z"]'),
  ]]);
});

test('timers fire once, repeat until they are cancelled, and wait at least 1 ms', () => {
  const source = `let ticks = 0;
    const once = node.after(0, () => { node.log('once'); once.cancel(); });
    const repeated = node.every(10, () => { if (++ticks === 2) repeated.cancel(); });
    node.after(5, () => node.log('cancelled')).cancel();`;
  const set = (number, ms) => ({ type: 'timer', timer: number, ms, timeout: false });
  assert.deepEqual(effectsOf(source, [1, 1, 3, 2, 4, 5].map(timer)), [
    [set(1, 1), set(2, 10), set(3, 5), { type: 'cancel', timer: 3 }], [log('once')], [], [], [set(4, 10)], [set(5, 10), { type: 'cancel', timer: 5 }], [],
  ]);
});

test('random numbers depend only on the seed, and are spread over [0, 1)', () => {
  const source = 'const bins = [0, 0, 0, 0]; for (let i = 0; i < 4000; i++) bins[Math.floor(4 * Math.random())]++; node.log(bins);';
  const [first, again, zeros] = [[1, 2, 3, 2 ** 32 - 1], [1, 2, 3, 2 ** 32 - 1], [0, 0, 0, 0]].map((seed) => JSON.parse(logsOf(source, [], { start: { seed } })[0]));
  assert.deepEqual(again, first);
  assert.notDeepEqual(zeros, first);
  for (const bins of [first, zeros]) assert.ok(bins.length === 4 && bins.every((count) => count > 900), String(bins));
});

test('moves reach their handler, and labels and logs are cut to their lengths', () => {
  const source = `node.onMove((move) => { node.label('x'.repeat(99)); console.log('y'.repeat(999)); node.label(move.shard); node.log(move, new Set([1n])); });`;
  assert.deepEqual(effectsOf(source, [move(2, 'n3')])[1], [
    { type: 'label', text: `${'x'.repeat(59)}…` }, log(`${'y'.repeat(499)}…`), { type: 'label', text: '2' }, log('{shard: 2, to: "n3"} Set {1n}'),
  ]);
});

test('an effect has the outermost line of the script, and an error the innermost', () => {
  const source = `function save(key) {
    node.disk.set(key, 1);
  }
  node.serve('read', async (request) => {
    save('a');
    await node.sleep(1);
    request.reply(null);
    node.log('before');
    save(5);
  });`;
  const [, first, second] = run(source, [request('read'), timer(1)], { lines: true });
  assert.deepEqual(first.effects.map(({ line }) => line), [5, 6]);
  assert.deepEqual([second.effects, second.error.line], [[{ ...log('before'), line: 8 }], 2]);
});

test('variables are shown without running the script’s code', () => {
  const source = `let count = 1; var old = 'a\\nb'; function helper() {} const arrow = () => {};
    const seen = new Map([['k', { a: [1, null] }]]);
    const trap = { get x() { for (;;); }, toString() { for (;;); }, proxy: new Proxy({}, { ownKeys() { for (;;); } }) };
    const ring = []; ring.push(ring);
    const long = Array.from({ length: 1000 }, (_, index) => index);
    Map.prototype.entries = Array.prototype.join = Array.prototype[Symbol.iterator] = () => { for (;;); };
    node.onMove(() => count++);`;
  const { ring, long, ...others } = Object.fromEntries(run(source, [move(0, 'n2')], { lines: true })[1].variables);
  assert.deepEqual(others, { count: '2', old: '"a\\nb"', seen: 'Map {"k" => {a: [1, null]}}', trap: '{x: (getter), toString: a function, proxy: a Proxy}' });
  assert.match(ring, /^\[+…\]+$/);
  assert.match(long, /^\[0, 1, 2, .{100,190}, …\]$/);
  assert.equal(run(source)[0].variables, undefined);
});

test('each misuse gets a sentence and its line', () => {
  const serve = (kind, body) => [`node.serve("${kind}", (request) => { ${body} });`, request(kind)];
  const misuses = [
    [/^node.serve needs one of the kinds "read", .* but got "get"\.$/, 'node.serve("get", () => {})'],
    [/^node.serve needs a function as its handler, but got undefined\.$/, 'node.serve("read")'],
    [/^node.serve was called twice for the same kind/, 'for (;;) node.serve("read", () => {})'],
    [/^node.on was called twice for the same kind/, ON],
    [/^node.onMove was called twice\./, 'for (;;) node.onMove(() => {})'],
    ...['""', '"<b>"', '"a\\n"', '"é"', '"a".repeat(33)', '5'].map((kind) => [/^node.on needs a kind of 1 to 32 letters/, `node.on(${kind}, () => {})`]),
    [/"m" and "M" differ only in case/, 'node.on("M", () => {})'],
    [/at most 32 kinds/, 'for (let i = 0; i < 32; i++) node.on("m" + i, () => {})'],
    ...['on("x", ', 'serve("add", ', 'onMove('].map((start) => [/^Call node.\w+ at the top level/, ...serve('read', `node.${start}() => {})`)]),
    [/^node.send needs one of the nodes n1, n2, n3, but got "n4"\.$/, 'node.send(["n2", "n4"], "m")'],
    [/^node.send needs a kind of message.* but got \{a: 1\}\.$/, 'node.send("n2", { a: 1 })'],
    [/^n1 has no handler for messages of kind "x"\. Add node.on\("x", …\)/, 'node.send("n2", "x")'],
    [/no handler for messages of kind "x"/, 'node.send("n1", "x")'],
    [/no handler for messages of kind "x"/, ...serve('read', 'node.ask("n2", "x")')],
    [/use node.gather/, 'node.ask(node.others, "m")'],
    [/^node.ask needs one of the nodes/, 'node.ask(2, "m")'],
    [/^node.gather needs an array of nodes/, 'node.gather("n2", "m")'],
    [/^node.gather needs options such as/, 'node.gather(node.all, "m", {}, 2)'],
    [/^node.gather has no option "needs"/, 'node.gather(node.all, "m", {}, { needs: 2 })'],
    [/^node.gather needs a number of nodes/, 'node.gather(node.all, "m", {}, { need: "2" })'],
    [/^The timeout of node.ask needs a number of milliseconds, but got Infinity/, 'node.ask("n2", "m", {}, { timeout: Infinity })'],
    ...[['{ a: new Map() }', 'a Map'], ['[new Set()]', 'a Set'], ['{ a: 0 / 0 }', 'NaN'], ['1n', 'a BigInt'], ['node.sleep(1)', 'a Promise'], ['globalThis.a = globalThis', 'itself']]
      .map(([data, what]) => [new RegExp(`^node.send needs data that JSON can hold, but this data contains ${what}\\.`), `node.send("n2", "m", ${data})`]),
    [/^node.disk.set needs data that JSON can hold, but got a function/, 'node.disk.set("a", () => {})'],
    [/^node.disk.set needs a value/, 'node.disk.set("a")'],
    ...['get(1)', 'set(1, 1)', 'delete()', 'get("\\ud800")'].map((use) => [/^node.disk.\w+ needs a string as its key/, `node.disk.${use}`]),
    ...['7', 'null', '{}', '{ value: 1.5 }', '{ value: "1" }'].map((entry) => [/^node.store.set needs an entry such as/, `node.store.set("k1", ${entry})`]),
    [/^node.after needs a number of milliseconds, but got a function/, 'node.after(() => {}, 5)'],
    [/^node.every needs a function/, 'node.every(5)'],
    [/^node.sleep needs a number of milliseconds, but got NaN/, 'node.sleep(NaN)'],
    [/^node.shardOf needs a key such as "k1", but got "x"/, 'node.shardOf("x")'],
    [/^The reply to a read needs a whole number, or null .* but got undefined/, ...serve('read', 'request.reply()')],
    [/^The reply to a read .* but got \{value: 1\}/, ...serve('read', 'request.reply({ value: 1 })')],
    [/^The reply to a write needs no result/, ...serve('write', 'request.reply(true)')],
    [/^The reply to a cas needs true or false/, ...serve('cas', 'request.reply(1)')],
    [/already answered/, ...serve('add', 'request.reply(); request.giveUp()')],
    [/^request.redirect needs one of the nodes/, ...serve('read', 'request.redirect(1)')],
    [/^TypeError: 'id' is read-only/, 'node.id = "n2"'],
    [/^ReferenceError: setTimeout is not defined\. Use node.after/, 'setTimeout(() => {}, 5)'],
    [/^ReferenceError: undeclared is not defined/, 'undeclared = 1'],
    [/^SyntaxError: /, 'let x = ;'],
    ...['import x from "y";', 'import { x } from "y";', 'import "y";', 'export const x = 1;', 'import.meta.url']
      .map((code) => [/^SyntaxError: .* one file without modules/, code]),
    ...['require("fs")', 'module.exports = {}', 'exports.x = 1'].map((code) => [/without modules/, code]),
    [/^SyntaxError: (?!.*modules)/, 'important = ;'],
    [/^ReferenceError: clearTimeout is not defined\. .*node.after.*cancel/, 'clearTimeout(1)'],
    [/node.every.*cancel/, 'clearInterval(1)'],
    [/Use JSON.parse/, 'structuredClone({})'],
    [/doesn’t run in Node/, 'process.exit()'],
    [/Use node.random/, 'crypto.randomUUID()'],
    [/^SyntaxError: .* inside an async function/, 'node.onMove(() => { await node.sleep(1); })'],
  ];
  for (const [sentence, code, ...inputs] of misuses) {
    const error = errorOf(`${ON}\n\n${code}\n`, inputs);
    assert.match(error?.message ?? 'no error', sentence, code);
    assert.equal(error.line, 3, code);
  }
});

test('anything that is thrown or rejected fails the turn, unless the script handles it in that turn', () => {
  const failures = [
    ['throw new RangeError("far")', 'RangeError: far'],
    ['throw "text"', 'The script threw "text".'],
    ['throw undefined', 'The script threw undefined.'],
    ['throw { code: 5, toString() { for (;;); } }', 'The script threw {code: 5, toString: a function}.'],
    ['(async () => { await null; throw 5; })()', 'The script threw 5.'],
    ['Promise.reject(new Error("no"))', 'Error: no'],
    ['queueMicrotask(() => { throw new Error("later"); })', 'Error: later'],
    ['throw Object.defineProperty(new Error(), "message", { get() { for (;;); } })', 'The script threw a value that can’t be shown.'],
    ['throw new Error("x".repeat(1e5))', `Error: ${'x'.repeat(492)}…`],
  ];
  for (const [code, text] of failures) assert.deepEqual(errorOf(`\n${code}`), { message: text, line: 2 }, code);
  assert.deepEqual(logsOf('const failed = Promise.reject(1); (async () => { await null; try { await failed; } catch { node.log("caught"); } })();'), ['caught']);
});

test('the engine works without findLastIndex, which Firefox 102 lacks', () => {
  const original = Object.getOwnPropertyDescriptor(Array.prototype, 'findLastIndex');
  Reflect.deleteProperty(Array.prototype, 'findLastIndex');
  try {
    assert.deepEqual(logsOf('node.log(1)'), ['1']);
  } finally {
    Object.defineProperty(Array.prototype, 'findLastIndex', original);
  }
});
