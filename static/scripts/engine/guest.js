// Runs inside QuickJS before the script, and implements static/exercises/node.d.ts. Its value is a function that host.js calls once.
// The fuel of every turn depends on this code, so it is never minified.
// A script that changes the built-in prototypes can confuse this file, but that only hurts the script: the host trusts nothing here.

/** @param {(type: string, ...values: unknown[]) => any} host reports an effect, or answers a question */
(host) => {
  // A script may declare its own variables with these names.
  const { Array, Boolean, Error, Map, Math, Number, Object, Promise, Set, String, WeakSet } = globalThis;
  const { parse, stringify } = JSON;
  const { isArray } = Array;
  const { isFinite, isSafeInteger } = Number;
  const { defineProperty, freeze, getOwnPropertyDescriptor, getPrototypeOf, hasOwn, keys } = Object;
  const { imul, max, min } = Math;
  const global = globalThis;
  /** @type {(method: Function) => (self: any, ...values: any[]) => any} */
  const unbound = (method) => Function.prototype.call.bind(method);
  const [slice, includes] = [unbound(String.prototype.slice), unbound(String.prototype.includes)];

  const MAX_MESSAGE_BYTES = 16_000;
  const MAX_DISK_BYTES = 1_000_000;
  const MAX_KINDS = 32;
  const MAX_DELAY_MS = 1e9;
  const TIMEOUT_MS = 200;
  const REQUEST_KINDS = ['read', 'write', 'add', 'cas'];

  // Showing values. This part calls no getter, proxy or method that a script could have replaced.

  const isError = /** @type {any} */ (Error).isError;
  const builtInStack = unbound(getOwnPropertyDescriptor(Error.prototype, 'stack').get);
  const collections = [Map, Set].map(({ name, prototype }) => ({
    name,
    prototype,
    size: unbound(getOwnPropertyDescriptor(prototype, 'size').get),
    entries: unbound(prototype.entries),
    next: unbound(getPrototypeOf(name === 'Map' ? new Map().entries() : new Set().entries()).next),
  }));

  const cut = (text, length) => (text.length > length ? `${slice(text, 0, length - 1)}…` : text);

  function ownValue(object, key) {
    const property = getOwnPropertyDescriptor(object, key);
    return property && hasOwn(property, 'value') ? property.value : undefined;
  }

  /** Joins `item(0, room)`, `item(1, room)` and so on, until there is no more room. */
  function list(count, room, item) {
    let text = '';
    for (let index = 0; index < count; index++) {
      if (index > 0) text += ', ';
      if (text.length >= room) return `${text}…`;
      text += item(index, room - text.length - 8);
    }
    return text;
  }

  function showProperty(object, key, room) {
    const property = getOwnPropertyDescriptor(object, key);
    return property && !hasOwn(property, 'value') ? '(getter)' : show(property?.value, room);
  }

  /** The result is about `room` characters long at most. */
  function show(value, room = 40) {
    if (typeof value === 'string') return stringify(cut(value, max(room, 12)));
    if (typeof value === 'function') return 'a function';
    if (typeof value === 'bigint') return value < 1e30 && value > -1e30 ? `${value}n` : 'a BigInt';
    if (typeof value !== 'object' || value === null) return cut(String(value), 40);
    if (host('is-proxy', value)) return 'a Proxy';
    if (isArray(value)) return `[${list(value.length, room, (index, rest) => showProperty(value, index, rest))}]`;
    if (isError(value)) return `Error(${show(ownValue(value, 'message') ?? '', room - 8)})`;
    const prototype = getPrototypeOf(value);
    if (prototype === Promise.prototype) return 'a Promise';
    const collection = prototype === Map.prototype ? collections[0] : prototype === Set.prototype && collections[1];
    if (collection) {
      const entries = collection.entries(value);
      return `${collection.name} {${list(collection.size(value), room, (_, rest) => {
        const entry = collection.next(entries).value;
        return collection.name === 'Map' ? `${show(entry[0], rest)} => ${show(entry[1], rest)}` : show(entry[0], rest);
      })}}`;
    }
    const names = keys(value);
    return `{${list(names.length, room, (index, rest) => `${cut(names[index], 40)}: ${showProperty(value, names[index], rest)}`)}}`;
  }

  /** One line of `name=preview` for each top-level variable. */
  function variables(lexical) {
    let text = '';
    for (let scope = 0; scope < 2; scope++) {
      const object = scope === 0 ? lexical : global;
      const names = keys(object);
      for (let index = 0; index < names.length && index < 100; index++) {
        const value = ownValue(object, names[index]);
        if (typeof value !== 'function') text += `${cut(names[index], 60)}=${cut(show(value, 160), 200)}\n`;
      }
    }
    return text;
  }

  // Checking arguments.

  const misuses = new WeakSet();
  function misuse(message) {
    const error = new Error(message);
    misuses.add(error);
    return error;
  }

  const expected = (call, what, value) => misuse(`${call} needs ${what}, but got ${cut(show(value), 80)}.`);

  function checkHandler(call, handler) {
    if (typeof handler !== 'function') throw expected(call, 'a function as its handler', handler);
  }

  function checkNode(call, id) {
    if (!nodes.has(id)) throw expected(call, `one of the nodes ${node.all.join(', ')}`, id);
  }

  function checkDelay(call, ms) {
    if (!isFinite(ms)) throw expected(call, 'a number of milliseconds', ms);
    return min(max(ms, 1), MAX_DELAY_MS);
  }

  /** @returns {string | undefined} */
  function toJson(call, data) {
    if (data === undefined) return undefined;
    let text;
    try {
      text = stringify(data);
    } catch (error) {
      if (!/circular|BigInt/.test(error?.message)) throw error;
      throw misuse(`${call} needs data that JSON can hold, but this data contains ${includes(error.message, 'BigInt') ? 'a BigInt' : 'itself'}.`);
    }
    if (typeof text !== 'string') throw expected(call, 'data that JSON can hold', data);
    // JSON silently turns the values below into {} or null, so only such a text needs the slow check.
    if (includes(text, '{}') || includes(text, 'null')) {
      stringify(data, (_, value) => {
        const problem = typeof value === 'number' ? !isFinite(value) && `${value}. Check the calculation, or use null`
          : value instanceof Map ? 'a Map. Convert it with Object.fromEntries(map)'
            : value instanceof Set ? 'a Set. Convert it with [...set]'
              : value instanceof Promise && 'a Promise. An await may be missing';
        if (problem) throw misuse(`${call} needs data that JSON can hold, but this data contains ${problem}.`);
        return value;
      });
    }
    return text;
  }

  const fromJson = (text) => (typeof text === 'string' ? parse(text) : undefined);

  function toBody(call, data) {
    const text = toJson(call, data);
    // A character takes at most three bytes.
    if (text?.length * 3 > MAX_MESSAGE_BYTES && host('bytes', text) > MAX_MESSAGE_BYTES) {
      throw misuse(`${call} got a body of ${host('bytes', text)} bytes, but a message can have at most 16 kB.`);
    }
    return text;
  }

  // The node's state.

  let [now, wall, shards, bootTag, isStarting] = [0, 0, 1, 0, true];
  let [randomA, randomB, randomC, randomD] = [0, 0, 0, 0];
  let [timerCount, askCount, diskBytes] = [0, 0, 0];
  let moveHandler;
  /** The host's input, until `step` takes it. */
  let prepared;
  const nodes = new Set();
  const requestHandlers = new Map();
  const messageHandlers = new Map();
  const timers = new Map();
  /** The asks and gathers that are waiting for replies, by their tag. */
  const asks = new Map();
  /** The node's messages and replies to itself, which this turn still has to handle. */
  const inbox = [];
  /** Kinds that the top level sent before it registered them, each with the error to throw if it never does. */
  const earlyKinds = new Map();

  function checkRegistration(call, handler, isRegistered) {
    if (!isStarting) throw misuse(`Call ${call} at the top level of the file, not in a handler or a timer.`);
    checkHandler(call, handler);
    if (isRegistered) throw misuse(`${call} was called twice${call === 'node.onMove' ? '' : ' for the same kind'}. Use one handler.`);
  }

  const unknownKind = (kind) => misuse(`${node.id} has no handler for messages of kind ${show(kind)}. Add node.on(${show(kind)}, …) at the top level.`);

  function checkKind(call, kind) {
    if (messageHandlers.has(kind)) return;
    if (typeof kind !== 'string') throw expected(call, 'a kind of message, such as "copy", as its second argument', kind);
    if (!isStarting) throw unknownKind(kind);
    if (!earlyKinds.has(kind)) earlyKinds.set(kind, unknownKind(kind));
  }

  function recipients(call, to) {
    if (!isArray(to)) throw expected(call, 'an array of nodes, such as node.others', to);
    const unique = [];
    for (let index = 0; index < to.length; index++) {
      checkNode(call, to[index]);
      if (!unique.includes(to[index])) unique.push(to[index]);
    }
    return unique;
  }

  function sendToSelf(input) {
    host('self');
    inbox.push(input);
  }

  function sendEach(to, kind, body, ask) {
    for (let index = 0; index < to.length; index++) {
      if (to[index] === node.id) sendToSelf({ type: 'message', from: node.id, kind, body, ask });
      else host('send', to[index], kind, body, ask);
    }
  }

  function setTimer(ms, handler, isTimeout = false) {
    timers.set(++timerCount, handler);
    host('timer', timerCount, ms, isTimeout);
    return timerCount;
  }

  function cancelTimer(timer) {
    if (timers.delete(timer)) host('cancel', timer);
  }

  /** Sends to each node, and resolves to `result(replies)`, or to null after the timeout. */
  function collect(call, to, kind, data, options, result) {
    checkKind(call, kind);
    const body = toBody(call, data);
    if (options !== undefined && (typeof options !== 'object' || options === null)) {
      throw expected(call, 'options such as { timeout: 100 } as its fourth argument', options);
    }
    const known = call === 'node.ask' ? ['timeout'] : ['need', 'timeout'];
    const unknown = options && keys(options).find((name) => !known.includes(name));
    if (unknown) throw misuse(`${call} has no option ${show(unknown)}. It has ${known.join(' and ')}.`);
    const need = options?.need ?? to.length;
    if (!isFinite(need)) throw expected(call, 'a number of nodes as `need`', need);
    const timeout = checkDelay(`The timeout of ${call}`, options?.timeout ?? TIMEOUT_MS);
    const ask = `${bootTag}.${++askCount}`;
    sendEach(to, kind, body, ask);
    let resolve;
    const promise = new Promise((settle) => { resolve = settle; });
    if (need <= 0) resolve([]);
    else {
      const timer = setTimer(timeout, () => {
        asks.delete(ask);
        resolve(null);
      }, true);
      asks.set(ask, { need, timer, replies: [], resolve, result });
    }
    return promise;
  }

  function makeTable(table, checkValue) {
    const texts = new Map();
    const [getCall, setCall, deleteCall] = ['get', 'set', 'delete'].map((method) => `node.${table}.${method}`);
    const bytesOf = (key, text) => (text === undefined ? 0 : host('bytes', key) + host('bytes', text));
    const checkKey = (call, key) => {
      if (typeof key !== 'string' || !(/** @type {any} */ (key)).isWellFormed()) throw expected(call, 'a string as its key', key);
    };
    const load = (entries) => {
      for (const [key, text] of entries) {
        texts.set(key, text);
        diskBytes += bytesOf(key, text);
      }
    };
    const api = freeze({
      get(key) {
        checkKey(getCall, key);
        return fromJson(texts.get(key));
      },
      set(key, value) {
        checkKey(setCall, key);
        checkValue(setCall, value);
        const text = toJson(setCall, value);
        const bytes = diskBytes + bytesOf(key, text) - bytesOf(key, texts.get(key));
        if (bytes > MAX_DISK_BYTES) throw misuse('The disk is full: node.store and node.disk can hold 1 MB together.');
        diskBytes = bytes;
        texts.set(key, text);
        host('set', table, key, text);
      },
      delete(key) {
        checkKey(deleteCall, key);
        diskBytes -= bytesOf(key, texts.get(key));
        if (texts.delete(key)) host('set', table, key);
      },
      keys: () => [...texts.keys()].sort(),
    });
    return { api, load };
  }

  const store = makeTable('store', (call, entry) => {
    if (typeof entry !== 'object' || entry === null || !(entry.value === null || isSafeInteger(entry.value))) {
      throw expected(call, `an entry such as { value: 7 }, ${isSafeInteger(entry) ? 'with braces around the value' : 'whose value is a whole number or null'}`, entry);
    }
  });
  const disk = makeTable('disk', (call, value) => {
    if (value === undefined) throw misuse(`${call} needs a value, but got undefined. To remove a key, use node.disk.delete.`);
  });

  const node = {
    id: '',
    all: [],
    others: [],
    majority: 0,

    serve(kind, handler) {
      if (!REQUEST_KINDS.includes(kind)) throw expected('node.serve', 'one of the kinds "read", "write", "add" and "cas"', kind);
      checkRegistration('node.serve', handler, requestHandlers.has(kind));
      requestHandlers.set(kind, handler);
      host('serve', kind);
    },
    on(kind, handler) {
      if (typeof kind !== 'string' || !/^[\w. -]{1,32}$/.test(kind)) {
        throw expected('node.on', 'a kind of 1 to 32 letters, digits, spaces, dots, hyphens or underscores', kind);
      }
      checkRegistration('node.on', handler, messageHandlers.has(kind));
      const lowerCase = kind.toLowerCase();
      for (const other of messageHandlers.keys()) {
        if (other.toLowerCase() === lowerCase) throw misuse(`The kinds "${other}" and "${kind}" differ only in case. Rename one of them.`);
      }
      if (messageHandlers.size === MAX_KINDS) throw misuse('A script can have at most 32 kinds of message.');
      messageHandlers.set(kind, handler);
      host('on', kind);
    },
    onMove(handler) {
      checkRegistration('node.onMove', handler, Boolean(moveHandler));
      moveHandler = handler;
      host('on-move');
    },

    send(to, kind, body) {
      const targets = recipients('node.send', isArray(to) ? to : [to]);
      checkKind('node.send', kind);
      sendEach(targets, kind, toBody('node.send', body), undefined);
    },
    ask(to, kind, body, options) {
      if (isArray(to)) throw misuse('node.ask sends to one node, but got an array. To ask several nodes, use node.gather.');
      checkNode('node.ask', to);
      return collect('node.ask', [to], kind, body, options, (replies) => replies[0]);
    },
    gather: (to, kind, body, options) => collect('node.gather', recipients('node.gather', to), kind, body, options, (replies) => replies),

    store: store.api,
    disk: disk.api,
    sync() {
      host('sync');
    },

    after(ms, handler) {
      const delay = checkDelay('node.after', ms);
      checkHandler('node.after', handler);
      const timer = setTimer(delay, handler);
      return { cancel: () => cancelTimer(timer) };
    },
    every(ms, handler) {
      const delay = checkDelay('node.every', ms);
      checkHandler('node.every', handler);
      const tick = () => {
        timer = setTimer(delay, tick);
        handler();
      };
      let timer = setTimer(delay, tick);
      return { cancel: () => cancelTimer(timer) };
    },
    sleep(ms) {
      const delay = checkDelay('node.sleep', ms);
      return new Promise((resolve) => { setTimer(delay, resolve); });
    },
    now: () => now,
    wallClock: () => wall,
    // The generator is sfc32, from Chris Doty-Humphrey's PractRand.
    random() {
      const result = (randomA + randomB + randomD) | 0;
      randomD = (randomD + 1) | 0;
      randomA = randomB ^ (randomB >>> 9);
      randomB = imul(randomC, 9);
      randomC = (((randomC << 21) | (randomC >>> 11)) + result) | 0;
      return (result >>> 0) / 2 ** 32;
    },

    shardOf(key) {
      const number = typeof key === 'string' && key[0] === 'k' ? Number(slice(key, 1)) : 0;
      if (!isSafeInteger(number) || number < 1) throw expected('node.shardOf', 'a key such as "k1"', key);
      return (number - 1) % shards;
    },

    label(text) {
      host('label', cut(typeof text === 'string' ? text : show(text, 60), 60));
    },
    log(...values) {
      let text = '';
      for (let index = 0; index < values.length && text.length <= 500; index++) {
        text += (index > 0 ? ' ' : '') + (typeof values[index] === 'string' ? cut(values[index], 501) : show(values[index], 500));
      }
      host('log', cut(text, 500));
    },
  };

  // Handling inputs.

  function checkResult(kind, result) {
    if (kind === 'read') {
      if (result !== null && !isSafeInteger(result)) throw expected('The reply to a read', 'a whole number, or null if there is no value', result);
    } else if (kind === 'cas') {
      if (typeof result !== 'boolean') throw expected('The reply to a cas', 'true or false', result);
    } else if (result !== undefined) throw expected(`The reply to ${kind === 'add' ? 'an add' : 'a write'}`, 'no result, as in request.reply()', result);
  }

  function makeRequest(input) {
    const { kind, id } = input;
    let isAnswered = false;
    const respond = (how, result, to) => {
      if (isAnswered) throw misuse('This request was already answered. Call only one of reply, refuse, giveUp and redirect, and only once.');
      isAnswered = true;
      host('respond', id, how, result, to);
    };
    const request = { id, client: input.client, key: input.key };
    if (kind === 'cas') request.expected = input.expected ?? null;
    if (kind === 'write' || kind === 'cas') request.value = input.value;
    if (kind === 'add') request.amount = input.amount;
    request.reply = (result) => {
      checkResult(kind, result);
      respond('reply', result);
    };
    request.refuse = () => respond('refuse');
    request.giveUp = () => respond('give-up');
    request.redirect = (to) => {
      checkNode('request.redirect', to);
      respond('redirect', undefined, to);
    };
    return request;
  }

  const receivers = {
    request(input) {
      const handler = requestHandlers.get(input.kind);
      if (handler) handler(makeRequest(input));
      else host('respond', input.id, 'refuse');
    },
    message({ from, kind, body, ask }) {
      const handler = messageHandlers.get(kind);
      if (!handler) throw earlyKinds.get(kind) ?? unknownKind(kind);
      const reply = (data) => {
        if (typeof ask !== 'string') return;
        const text = toBody('message.reply', data);
        if (from === node.id) sendToSelf({ type: 'reply', from, ask, body: text });
        else host('reply', from, kind, ask, text);
      };
      handler({ from, body: fromJson(body), reply });
    },
    reply({ from, ask, body }) {
      const waiting = asks.get(ask);
      if (!waiting) return;
      const { replies } = waiting;
      for (let index = 0; index < replies.length; index++) if (replies[index].from === from) return;
      if (replies.push({ from, body: fromJson(body) }) < waiting.need) return;
      asks.delete(ask);
      cancelTimer(waiting.timer);
      for (let index = 0; index < replies.length; index++) if (replies[index].from !== node.id) host('used', replies[index].from, ask);
      waiting.resolve(waiting.result(replies));
    },
    timer({ timer }) {
      const handler = timers.get(timer);
      timers.delete(timer);
      handler?.();
    },
    move({ shard, to }) {
      moveHandler?.({ shard, to });
    },
  };

  function boot(input) {
    for (const id of input.all) nodes.add(id);
    node.id = input.id;
    node.all = /** @type {any} */ (freeze(input.all));
    node.others = /** @type {any} */ (freeze(input.all.filter((id) => id !== input.id)));
    node.majority = (input.all.length >> 1) + 1;
    freeze(node);
    shards = input.shards || 1;
    bootTag = input.tag;
    [randomA, randomB, randomC, randomD] = input.seed;
    // Similar seeds begin with similar numbers.
    for (let round = 0; round < 12; round++) node.random();
    store.load(input.store ?? []);
    disk.load(input.disk ?? []);
  }

  // The script's surroundings.

  const { log } = node;
  for (const [name, value] of Object.entries({ node, console: { log, info: log, warn: log, error: log, debug: log } })) {
    defineProperty(global, name, { value, configurable: true });
  }
  Math.random = node.random;
  Date.now = node.wallClock;
  for (const name of ['Atomics', 'SharedArrayBuffer']) delete global[name];
  // Without these two accessors, a script can't change the stack traces from which the host reads lines.
  Error.stackTraceLimit = 64;
  delete Error.stackTraceLimit;
  delete Error.prepareStackTrace;

  const stackOf = (error) => (isError(error) ? builtInStack(error) : undefined);
  const HINTS = {
    __proto__: null,
    'setTimeout is not defined': 'Use node.after or node.sleep.',
    'setInterval is not defined': 'Use node.every.',
  };

  return {
    /** The script isn't charged for this call, which runs none of its code. */
    prepare(input) {
      ({ now, wall } = input);
      if (input.type === 'start') boot(input);
      else prepared = input;
    },
    /** Handles one input. The host runs the promise jobs and calls it again, until it returns false. */
    step() {
      if (prepared || inbox.length > 0) {
        const input = prepared ?? inbox.shift();
        prepared = undefined;
        receivers[input.type](input);
        return true;
      }
      if (isStarting) {
        isStarting = false;
        for (const [kind, error] of earlyKinds) if (!messageHandlers.has(kind)) throw error;
      }
      return false;
    },
    idle() {},
    stack: () => stackOf(new Error()),
    stackOf,
    describe(thrown) {
      if (!isError(thrown)) return `The script threw ${cut(show(thrown, 200), 300)}.`;
      if (misuses.has(thrown)) return cut(`${thrown.message}`, 500);
      const hint = HINTS[thrown.message];
      return cut(`${thrown.name}: ${thrown.message}${hint ? `. ${hint}` : ''}`, 500);
    },
    variables,
  };
};
