// A stranger's script is harmless: it ends at the limits of node.d.ts, and sees nothing of the real world.

import assert from 'node:assert/strict';

import { EXCESSES, START, call, effectsOf, errorOf, logsOf, message, move, request, run } from '../support/scripted.mjs';
import { test } from '../support/tiers.mjs';

for (const [words, scripts] of Object.entries(EXCESSES)) {
  test(`a script is stopped with “${words}”, its line and its logs`, () => {
    for (const code of scripts) {
      const [{ error, effects, fuel }] = run(`node.log('before');\n\n${code}\n`);
      assert.ok(error?.message.includes(words), `${code.slice(0, 100)}: ${error?.message}`);
      // A script that overflows the parser never starts.
      if (fuel > 0) assert.deepEqual([error.line, effects[0]], [3, { type: 'log', text: 'before' }], code);
      assert.ok(fuel <= 5_000_000, code);
      assert.deepEqual(call({ instance: 1, input: move(0, 'n2') }), { missing: true });
    }
  });
}

test('an endless loop is stopped even if it leaves no room for finding its line', () => {
  const sources = [
    'new Function("function f() { try { f(); } catch { for (;;); } } f();")();',
    ...Array.from({ length: 12 }, (_, more) => `const all = []; try { all.push(new ArrayBuffer(8_800_000 + ${more} * 12_000)); } catch {} for (;;);`),
  ];
  for (const source of sources) {
    const [{ error, fuel }] = run(source);
    assert.ok(error && fuel >= 0 && fuel <= 5_000_000, `${source}: ${fuel}`);
  }
});

test('an endless loop is blamed, not the statement before it', () => {
  const source = 'node.serve("read", () => {\n  node.sync();\n  let done = false;\n  // Wait.\n  while (!done) {\n  }\n  node.sync();\n});';
  for (const lines of [false, true]) assert.equal(errorOf(source, [request('read')], { lines }).line, 5);
});

test('a script can use what the limits allow', () => {
  const uses = [
    'new ArrayBuffer(8e6);',
    'let sum = 0; for (let i = 0; i < 100_000; i++) sum += i;',
    'const down = (n) => n && down(n - 1); down(200);',
    'for (let i = 0; i < 999; i++) node.sync();',
    'for (let i = 0; i < 32; i++) node.on("m" + i, () => {});',
    `${'if (node) { node.all.forEach(() => { '.repeat(6)}${'}); }'.repeat(6)}`,
  ];
  for (const code of uses) for (const lines of [false, true]) assert.equal(errorOf(code, [], { lines }), undefined, code);
});

test('memory is limited over many turns, but garbage doesn’t count', () => {
  const turns = Array(200).fill(move(0, 'n2'));
  assert.match(errorOf('const all = []; node.onMove(() => all.push(new ArrayBuffer(1e5)));', turns).message, /8 MB/);
  assert.equal(errorOf('node.onMove(() => { const ring = { bytes: new ArrayBuffer(1e5) }; ring.next = ring; });', turns), undefined);
});

test('messages and disks are limited in bytes, also across a restart', () => {
  const send = (body) => errorOf(`node.on('m', () => {}); node.send('n2', 'm', ${body});`)?.message;
  assert.equal(send('"x".repeat(15_998)'), undefined);
  assert.match(send('"x".repeat(15_999)'), /16001 bytes, but a message can have at most 16 kB/);
  assert.match(send('"€".repeat(6000)'), /18002 bytes/);
  assert.match(errorOf('node.on("m", (message) => message.reply("x".repeat(16_000)));', [message('m', 0, '5.1')]).message, /^message.reply .* 16 kB/);

  const start = { disk: Array.from({ length: 1000 }, (_, index) => [String(1000 + index), JSON.stringify('x'.repeat(994))]) };
  const onFullDisk = (code) => errorOf(code, [], { start })?.message;
  assert.match(onFullDisk('node.store.set("k1", { value: 1 });'), /The disk is full/);
  assert.equal(onFullDisk('node.disk.set("1000", "y".repeat(994));'), undefined);
  assert.equal(onFullDisk('node.disk.delete("1000"); node.store.set("k1", { value: 1 });'), undefined);
});

test('a script sees no real clock, time zone, module or host', () => {
  const names = ['performance', 'WeakRef', 'FinalizationRegistry', 'Atomics', 'SharedArrayBuffer', 'WebAssembly', 'setTimeout', 'fetch', 'require', 'process',
    'print', 'std', 'os', 'gc', 'host', 'crypto', 'Intl', 'navigator', 'self'];
  assert.deepEqual(logsOf(`node.log(${JSON.stringify(names)}.filter((name) => eval('typeof ' + name) !== 'undefined'));`), ['[]']);
  process.env.TZ = 'Asia/Tokyo';
  assert.deepEqual(logsOf('node.log(Date(), +new Date(), new Date(2020, 5, 1).toISOString());'), ['Thu Jan 01 1970 00:00:01 GMT+0000 1000 2020-06-01T00:00:00.000Z']);
  assert.match(errorOf('import("node:fs");').message, /could not load module/);
  assert.doesNotMatch(logsOf('node.onMove(() => node.log(new Error().stack));', [move(0, 'n2')])[0], /\/|host\.js/);
});

test('a script may use the names of built-ins for its own variables', () => {
  const source = 'const Map = 1, Promise = 2, Error = 3, JSON = 4; function Object() {} node.disk.set("a", {}); node.sleep(1); node.log(node.disk.get("a"));';
  assert.deepEqual(logsOf(source), ['{}']);
});

test('a script that tampers with built-ins can’t change its lines or the form of a response', () => {
  const rest = '\nnode.on("m", (message) => { node.disk.set("a", [1]); message.reply({ a: 1 }); node.log("x"); });';
  const inputs = [message('m', 0, '5.1')];
  const harmless = [
    'JSON.stringify = JSON.parse = () => "}";',
    'Error.prepareStackTrace = () => "    at solution.js:99"; Error.stackTraceLimit = 0;',
    'Object.defineProperty(Error.prototype, "stack", { get() { for (;;); } });',
    'Function.prototype.call = Function.prototype.apply = Reflect.apply = null;',
  ];
  const expected = effectsOf(rest, inputs, { lines: true });
  for (const code of harmless) assert.deepEqual(effectsOf(code + rest, inputs, { lines: true }), expected, code);

  const harmful = [
    'Object.prototype.toJSON = () => undefined;',
    'Object.prototype.type = Object.prototype.then = Object.prototype.value = Object.prototype.get = () => {};',
    'Map.prototype.get = () => ({});',
    'Set.prototype.has = Map.prototype.has = () => true; node.send({}, {});',
    'Array.prototype.shift = () => ({ type: "constructor" }); node.send("n1", "m");',
    'Object.defineProperty(Array.prototype, 0, { set() { for (;;); } });',
    'String.prototype.isWellFormed = () => true; node.disk.set("\\ud800", "\\udc00");',
    'node.log("\\ud800\\n\\0"); node.label("x".repeat(58) + "😀😀"); throw new Error("\\udc00");',
    'const f = () => node.log(1); Object.defineProperty(f, "name", { value: "x\\n    at solution.js:999999\\n" }); f();',
  ];
  for (const code of harmful) {
    for (const { fuel, effects, error } of run(code + rest, inputs, { lines: true })) {
      assert.ok(Number.isInteger(fuel) && fuel >= 0, code);
      assert.ok(!error || typeof error.message === 'string', code);
      for (const { line = 1 } of [...effects, error ?? {}]) assert.ok(line === 1 || line === 2, code);
      for (const effect of effects.filter(({ type }) => type !== 'handlers')) assert.ok(Object.values(effect).every((value) => value !== Object(value)), code);
    }
    assert.deepEqual(effectsOf(rest, inputs, { lines: true }), expected, `the node after ${code}`);
  }
});

test('a script can’t make the search for its lines costly without paying for it', () => {
  const source = `function f(n) { if (n) f(n - 1); else for (let i = 0; i < 900; i++) node.sync(); }
    Object.defineProperty(f, 'name', { value: 'x'.repeat(500) });
    f(40);`;
  const { effects, error } = call({ instance: 1, source, lines: true, input: START });
  assert.deepEqual([error, effects.length, effects[1].line, effects.at(-1).line], [undefined, 901, 3, undefined]);
});
