// Runs scripted nodes, each in its own instance of quickjs.wasm: one JSON request in, one JSON response out.
// A node's whole state is its instance's memory, so a copy of that memory (an image) is a checkpoint.
// The browser and the command line run this same file, so they get the same results. The module has no files, network or real clock.
//
// A request is a JSON object, and runs one turn. Instances and images share one space of numbers, which the caller chooses.
//
// | field | meaning |
// |---|---|
// | `instance`, `input` | the node, and its turn's input |
// | `source`, `lines` | create the instance for this script, which its `start` input runs. With `lines: true`, effects have lines and responses have `variables` |
// | `image` | create the instance from this image |
// | `replay` | inputs to run first, whose results are discarded |
// | `save` | keep an image under this number after the turn |
// | `free` | instances and images to forget first |
//
// The response is `{"fuel": N, "effects": […], "variables": [[NAME, PREVIEW], …]}`. It depends only on the source, `lines` and the
// inputs so far.
// A failed turn has `"error": {"message": TEXT, "line": N}`, only its logs as effects, and no variables; its instance is discarded.
// The line is the innermost one, and may be absent.
// The host keeps every image, but only the 40 most recently used instances. For any other instance it answers `{"missing": true}`, and
// the caller asks again with a replay.
//
// Every input has `type`, `now` and `wall`. In inputs and effects, a `body` or a stored value is JSON text in a string, and is absent
// for `undefined`.
//
// | input | fields |
// |---|---|
// | `start` | `id`, `all`, `seed` (four 32-bit numbers), `tag` (a number drawn at boot, which marks this boot's asks), `shards`, and `store` and `disk` as lists of `[key, text]` |
// | `request` | `kind`, `id`, `client`, `key`, and `value`, `amount` or `expected` |
// | `message` | `from`, `kind`, `body`, and `ask` if the sender waits for a reply |
// | `reply` | `from`, `ask`, `body` |
// | `timer`, `move` | `timer`; `shard` and `to` |
//
// | effect | fields |
// |---|---|
// | `handlers` | `serves`, `kinds`, `moves`. It is the first effect of `start` |
// | `send`, `reply` | `to`, `kind`, `body`, `ask`. The guest handles a node's messages to itself |
// | `respond` | `id`, and `how`: `reply` with `result`, `refuse`, `give-up`, or `redirect` with `to` |
// | `set`, `sync` | `set` has `table` (`store` or `disk`), `key`, and `value` unless it deletes |
// | `timer`, `cancel` | `timer`, a number. `timer` also has `ms`, and `timeout` for that of an ask. Each fires once |
// | `label`, `log` | `text`, of at most 60 and 500 characters |
// | `serve` | `kind`: a call of `node.serve`. Only with `lines` |
// | `used` | `from`, `ask`: this reply reached the script. Only with `lines` |
//
// An effect's `line` is the script's outermost one. A script can confuse the guest by changing built-in prototypes, so the caller must
// validate every effect.
//
// | limit | value | how it is enforced |
// |---|---|---|
// | fuel per turn | 2.5 million, or 2.75 million with `lines` | One unit is an iteration of any loop in the module, or 64 bytes of a bulk copy. QuickJS interrupts the script, or the module traps 2.5 million later |
// | memory | 8 MB | The module traps when its memory would exceed 10 MB, of which the stack and QuickJS take about 2 |
// | recursion | about 270 calls | QuickJS throws when 64 kB of its stack are used. The module traps at 1,000 of its own nested calls, so the browser's stack never decides |
// | effects per turn | 1,000, including messages to the node itself | The host ends the turn |
// | a body; the disk; kinds | 16,000 bytes; 1,000,000 bytes of keys and values; 32 | The guest throws |
//
// A script can catch the errors that are thrown, but not the others. The caller limits the size of the source, and the fuel and the
// turns of a whole run.
// Compiling, loading the disk and finding lines cost a script no fuel. After 500,000 units of finding lines, a turn's remaining
// effects have none.

/* exported createEngine */
/**
 * @param {Uint8Array} wasm the package's quickjs.wasm
 * @param {string} guestSource the text of guest.js
 * @returns {Promise<(request: string) => string>}
 */
async function createEngine(wasm, guestSource) {
  'use strict';

  /** @typedef {{ message: string, line?: number }} Failure */
  /** @typedef {{ code: number, lines: string[], hasLines: boolean }} Script `code` is the handle of the compiled file */
  /** @typedef {{ bytes: Uint8Array, script?: Script }} Image */
  /** @typedef {{ fuel: number, effects: any[], error?: Failure, variables?: string[][] }} Outcome */

  const PAGE = 65536;
  /** The C stack fills the first megabyte and grows downwards. */
  const STACK_TOP = 16 * PAGE;
  /** Enough for 270 nested calls, which take about 300 kB of the browser's own stack. */
  const STACK_BYTES = PAGE;
  /** Some of QuickJS's recursion uses little or none of the C stack. Without this limit, the browser's own stack would decide. */
  const MAX_DEPTH = 1000;
  /** Images leave out the part of the stack that scripts can't reach. */
  const IMAGE_START = STACK_TOP - STACK_BYTES - PAGE;
  /** The script's 8 MB, and 2 MB for the stack and QuickJS itself. */
  const MAX_PAGES = 160;
  /** Most nodes never need more, so their instances all have the same size and can be reused. */
  const FIRST_HEAP_BYTES = 8 * PAGE;
  const TURN_FUEL = 2_500_000;
  /** Finding lines is free, but it shifts the allocator's work a little. */
  const TURN_FUEL_WITH_LINES = 2_750_000;
  /** QuickJS asks only now and then whether to stop, and some built-in functions never ask. After this much more, the module traps. */
  const GRACE_FUEL = 2_500_000;
  /** For the work that a script isn't charged for, such as compiling it and loading its disk. */
  const HOST_FUEL = 50_000_000;
  /** Per turn, for finding lines, and again for showing variables. Effects beyond it have no line. */
  const INSPECTION_FUEL = 500_000;
  const MAX_EFFECTS = 1000;
  const [MAX_INSTANCES, MAX_SPARES, MAX_SCRIPTS] = [40, 16, 4];
  /** Date, eval, RegExp, JSON, Proxy, Map and Set, typed arrays, Promise and BigInt. Not WeakRef or performance. */
  const INTRINSICS = 0x1ff;
  const [STRICT, COMPILE_ONLY] = [8, 32];
  const FILE = 'solution.js';
  const FRAME = /^ {4}at (?:.* \()?solution\.js:(\d+)/gm;

  const TOO_LONG = 'This turn computed for too long. Look for a loop that never ends. To wait for something, use await or a timer.';
  const TOO_DEEP = 'The calls are nested too deeply. Look for a function that keeps calling itself, or for very deeply nested data.';
  const TOO_BIG = 'This node needs more than 8 MB of memory. Look for a list, map or string that keeps growing.';
  const CRASHED = 'The JavaScript engine crashed while it ran this code.';
  const TOO_BUSY = 'This turn has more than 1,000 effects (messages, replies, writes, timers and logs). Look for a loop that never ends.';

  const NO_MODULES = 'A script is one file without modules, so it can’t import, require or export anything. '
    + 'The global `node` has the whole API.';
  /**
   * Advice on the globals of Node and of browsers, which a script doesn't have. guest.js covers setTimeout and
   * setInterval, but any edit there changes the fuel that grades rely on.
   */
  const MISSING_GLOBALS = Object.entries({
    setImmediate: 'Use node.after or node.sleep.',
    'clearTimeout clearImmediate': 'Keep the timer that node.after returns, and call timer.cancel().',
    clearInterval: 'Keep the timer that node.every returns, and call timer.cancel().',
    'require module exports __dirname __filename': NO_MODULES,
    structuredClone: 'Use JSON.parse(JSON.stringify(value)). Messages and stored values are already copies.',
    process: 'A script doesn’t run in Node. Use node.id, node.now or node.log.',
    crypto: 'Use node.random for a random number, or request.id for a unique one.',
    performance: 'Use node.now.',
    'fetch WebSocket XMLHttpRequest': 'Use node.send or node.ask to reach another node.',
    'fs localStorage': 'Use node.store or node.disk.',
    'Buffer TextEncoder TextDecoder': 'Messages and stored values are JSON, so they need no encoding.',
    assert: 'Throw an Error if the condition is false.',
    'global window': 'Use a top-level variable, or globalThis.',
  });
  const MODULE_SYNTAX = /(^|;)\s*(import|export)(\s+[\w$]|\s*([{*"']|$))|\bimport\.meta\b/;

  /**
   * @param {string} message an error's name and message
   * @param {string} code the line that caused it
   */
  function withAdvice(message, code = '') {
    const missing = /^ReferenceError: (\w+) is not defined$/.exec(message)?.[1];
    const usesModules = /^ReferenceError: could not (load|resolve|normalize) module/.test(message)
      || (message.startsWith('SyntaxError') && MODULE_SYNTAX.test(code));
    const advice = usesModules ? NO_MODULES
      : MISSING_GLOBALS.find(([names]) => names.split(' ').includes(missing))?.[1];
    return advice ? `${message}. ${advice}` : message;
  }

  /** The names of the arguments with which guest.js reports each effect. */
  const FIELDS = {
    serve: ['kind'],
    send: ['to', 'kind', 'body', 'ask'],
    reply: ['to', 'kind', 'ask', 'body'],
    respond: ['id', 'how', 'result', 'to'],
    set: ['table', 'key', 'value'],
    sync: [],
    timer: ['timer', 'ms', 'timeout'],
    cancel: ['timer'],
    label: ['text'],
    log: ['text'],
    used: ['from', 'ask'],
  };

  const module = await WebAssembly.compile(addFuel(wasm, MAX_PAGES));
  const encoder = new TextEncoder();
  // It replaces lone surrogates, so every text that leaves an instance is well-formed.
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

  /** Unwinds the module from inside an import, where the script can't catch it. */
  class LimitExceeded extends Error {}
  class ScriptThrew extends Error {
    /** @param {number} thrown a handle */
    constructor(thrown) {
      super();
      this.thrown = thrown;
    }
  }

  /** QuickJS records no position for the start of a loop, so it blames the last call or assignment before the loop. */
  function loopAt(/** @type {string[]} */ lines, /** @type {number} */ line) {
    const LOOP = /\b(for|while) *\(|\bdo *\{/;
    if (LOOP.test(lines[line - 1])) return line;
    const next = lines.findIndex((text, index) => index >= line && (text.includes('(') || LOOP.test(text)));
    return next >= 0 && LOOP.test(lines[next]) ? next + 1 : line;
  }

  /** Addresses and handles that are made before the first image, and so are the same in every instance. */
  const shared = { context: 0, scratch: 0, fileName: 0, reserve: 0, undefined: 0, guest: /** @type {Record<string, number>} */ ({}) };

  /** An instance of the module. A handle is the address of a QuickJS value in its memory. */
  class Instance {
    /** @type {Script} */
    script;
    wallMs = 0;
    /** The rest describes the current turn. */
    effects = [];
    effectCount = 0;
    lineFuel = 0;
    handlers = { type: 'handlers', serves: [], kinds: [], moves: false };
    /** @type {Map<number, number>} the reason of each rejected promise that has no handler yet */
    rejections = new Map();
    isRecording = false;

    constructor() {
      const unsupported = () => 52;
      const imports = {
        env: {
          host_call: (_name, _length, _this, count, values) => this.answerGuest(count, values),
          host_interrupt: () => Number(this.shouldStop()),
          host_promise_rejection: (promise, reason, isHandled) => this.trackRejection(promise, reason, isHandled),
          host_get_timezone_offset: () => 0,
          host_module_normalize: () => 0,
          host_module_load: () => 0,
        },
        wasi_snapshot_preview1: {
          clock_time_get: (_clock, _precision, result) => {
            this.view.setBigUint64(result, BigInt(Math.max(0, Math.floor(this.wallMs))) * 1_000_000n, true);
            return 0;
          },
          // The C library asks for these bytes only to initialise itself.
          random_get: (start, length) => {
            this.bytes.fill(1, start, start + length);
            return 0;
          },
          fd_close: unsupported, fd_fdstat_get: unsupported, fd_seek: unsupported, fd_write: unsupported,
        },
      };
      /** @type {any} */
      this.api = new WebAssembly.Instance(module, imports).exports;
      this.api.depth.value = MAX_DEPTH;
      this.cachedBytes = new Uint8Array(0);
      this.cachedView = new DataView(this.cachedBytes.buffer);
    }

    get bytes() {
      // Growing the memory empties the old views.
      if (this.cachedBytes.length === 0) {
        this.cachedBytes = new Uint8Array(this.api.memory.buffer);
        this.cachedView = new DataView(this.api.memory.buffer);
      }
      return this.cachedBytes;
    }

    get view() {
      return this.bytes && this.cachedView;
    }

    /** @returns {Image} valid only until this instance runs again */
    borrowImage() {
      return { bytes: this.bytes.subarray(IMAGE_START), script: this.script };
    }

    /** @returns {Image} */
    saveImage() {
      return { bytes: this.bytes.slice(IMAGE_START), script: this.script };
    }

    /** @param {Image} image at least as large as this instance's memory */
    restore(image) {
      const missing = IMAGE_START + image.bytes.length - this.bytes.length;
      if (missing > 0) this.api.memory.grow(missing / PAGE);
      this.bytes.set(image.bytes, IMAGE_START);
      this.api.__stack_pointer.value = STACK_TOP;
      this.api.operand.value = 0;
      this.api.depth.value = MAX_DEPTH;
      this.api.fuel.value = HOST_FUEL;
      this.script = image.script;
      this.wallMs = 0;
      this.isRecording = false;
      this.rejections.clear();
    }

    /** Calls `use` with a temporary C string. */
    withText(/** @type {string} */ text, /** @type {(start: number, length: number) => any} */ use) {
      const encoded = encoder.encode(text);
      const start = this.api.wasm_malloc(encoded.length + 1);
      this.bytes.set(encoded, start);
      this.bytes[start + encoded.length] = 0;
      const result = use(start, encoded.length);
      this.api.wasm_free(start);
      return result;
    }

    /** Makes a handle from the result of one of QuickJS's own functions. */
    handleOf(/** @type {bigint} */ value) {
      const handle = this.api.wasm_malloc(8);
      this.view.setBigInt64(handle, value, true);
      return handle;
    }

    checked(/** @type {number} */ handle) {
      if (this.api.qjs_is_exception(handle)) throw new ScriptThrew(this.api.qjs_get_exception());
      return handle;
    }

    /** Never runs the script's code: an object gives undefined. */
    primitive(/** @type {number} */ handle) {
      const { api } = this;
      if (api.qjs_is_string(handle)) {
        const start = api.qjs_get_string_len(handle, shared.scratch);
        const text = decoder.decode(this.bytes.subarray(start, start + this.view.getUint32(shared.scratch, true)));
        api.qjs_free_cstring(start);
        return text;
      }
      if (api.qjs_is_number(handle)) return api.qjs_get_float64(handle);
      if (api.qjs_is_bool(handle)) return api.qjs_get_bool(handle) !== 0;
      return api.qjs_is_null(handle) ? null : undefined;
    }

    /** Calls one of the functions that guest.js returns. */
    callGuest(/** @type {string} */ name, argument = shared.undefined) {
      this.view.setUint32(shared.scratch, argument, true);
      const handle = this.checked(this.api.qjs_call(shared.guest[name], shared.undefined, 1, shared.scratch));
      const result = this.primitive(handle);
      this.api.qjs_free_value(handle);
      return result;
    }

    /** The guest's `host(type, ...values)`. */
    answerGuest(/** @type {number} */ count, /** @type {number} */ values) {
      const handle = (/** @type {number} */ index) => this.view.getUint32(values + 4 * index, true);
      const value = (/** @type {number} */ index) => (index < count ? this.primitive(handle(index)) : undefined);
      const type = value(0);
      if (type === 'is-proxy') return this.api.qjs_new_number(this.api.qjs_is_proxy(handle(1)));
      if (type === 'bytes') {
        this.api.qjs_free_cstring(this.api.qjs_get_string_len(handle(1), shared.scratch));
        return this.api.qjs_new_number(this.view.getUint32(shared.scratch, true));
      }
      if (this.isRecording) this.record(type, value);
      return this.api.qjs_get_undefined();
    }

    record(/** @type {string} */ type, /** @type {(index: number) => any} */ value) {
      if (type === 'serve') this.handlers.serves.push(value(1));
      else if (type === 'on') this.handlers.kinds.push(value(1));
      else if (type === 'on-move') this.handlers.moves = true;
      else if (type !== 'used' && ++this.effectCount > MAX_EFFECTS) throw new LimitExceeded(TOO_BUSY);
      if (!Object.hasOwn(FIELDS, type)) return;
      /** @type {Record<string, any>} */
      const effect = { type };
      FIELDS[type].forEach((/** @type {string} */ field, /** @type {number} */ index) => { effect[field] = value(index + 1); });
      if (this.script.hasLines && this.lineFuel > 0) effect.line = this.currentLines().at(-1);
      if (this.script.hasLines || (type !== 'used' && type !== 'serve')) this.effects.push(effect);
    }

    shouldStop() {
      const fuel = this.api.fuel.value;
      if (fuel >= GRACE_FUEL) return false;
      if (!this.isRecording || fuel < GRACE_FUEL / 2 || this.currentLines().length > 0) return true;
      // Between two promise jobs there is no line to blame, so the script continues for a while. QuickJS asks after every
      // 10,000 calls and jumps, so one more call makes it ask at another point of a short loop.
      this.api.fuel.value = HOST_FUEL;
      try {
        this.callGuest('idle');
      } finally {
        this.api.fuel.value = fuel;
      }
      return false;
    }

    trackRejection(/** @type {number} */ promise, /** @type {number} */ reason, /** @type {number} */ isHandled) {
      const address = this.api.qjs_get_value_ptr(promise);
      if (!isHandled) {
        // The promise's handle stays, so that no other promise gets its address.
        this.rejections.set(address, reason);
        return;
      }
      for (const handle of [promise, reason, this.rejections.get(address)]) if (handle) this.api.qjs_free_value(handle);
      this.rejections.delete(address);
    }

    /** The script's lines in a stack trace, innermost first. */
    linesIn(/** @type {unknown} */ stack) {
      const lines = Array.from(String(stack).matchAll(FRAME), (frame) => Number(frame[1]));
      return lines.filter((line) => line >= 1).map((line) => Math.min(line, this.script.lines.length));
    }

    /** It also works after a trap, because QuickJS's frames are still in the memory then. */
    currentLines() {
      const fuel = this.api.fuel.value;
      this.api.fuel.value = HOST_FUEL;
      this.api.qjs_set_max_stack_size(0);
      try {
        const stack = this.callGuest('stack');
        this.api.qjs_set_max_stack_size(STACK_BYTES);
        return this.linesIn(stack);
      } finally {
        // The call fails if the script has left no memory or stack for it.
        this.lineFuel -= HOST_FUEL - this.api.fuel.value;
        this.api.fuel.value = fuel + Math.min(0, this.lineFuel);
      }
    }

    /** @returns {Outcome} */
    turn(/** @type {any} */ input) {
      const { api } = this;
      const isStart = input.type === 'start';
      const budget = (this.script.hasLines ? TURN_FUEL_WITH_LINES : TURN_FUEL) + GRACE_FUEL;
      this.handlers = { type: 'handlers', serves: [], kinds: [], moves: false };
      this.effects = isStart ? [this.handlers] : [];
      this.effectCount = this.effects.length;
      this.lineFuel = INSPECTION_FUEL;
      this.wallMs = input.wall;
      api.fuel.value = HOST_FUEL;
      try {
        const parse = (start, length) => this.handleOf(api.JS_ParseJSON(shared.context, start, length, shared.fileName));
        const parsed = this.checked(this.withText(JSON.stringify(input), parse));
        this.callGuest('prepare', parsed);
        api.qjs_free_value(parsed);
        api.fuel.value = budget;
        this.isRecording = true;
        if (isStart) this.checked(this.handleOf(api.JS_EvalFunction(shared.context, this.view.getBigInt64(this.script.code, true))));
        do {
          for (let ran = 1; ran !== 0;) {
            ran = api.qjs_execute_pending_job();
            if (ran < 0) throw new ScriptThrew(api.qjs_get_exception());
          }
          if (this.rejections.size > 0) throw new ScriptThrew(this.rejections.values().next().value);
        } while (this.callGuest('step'));
        if (api.fuel.value < GRACE_FUEL) throw new LimitExceeded(TOO_LONG);
        this.isRecording = false;
        return { fuel: budget - api.fuel.value, effects: this.effects };
      } catch (cause) {
        const fuel = this.isRecording ? Math.min(budget, budget - api.fuel.value) : 0;
        return { fuel, effects: this.effects.filter(({ type }) => type === 'log'), error: this.explain(cause) };
      }
    }

    /**
     * The instance is unusable afterwards.
     * @returns {Failure}
     */
    explain(/** @type {unknown} */ cause) {
      const { api } = this;
      let message;
      if (cause instanceof LimitExceeded) message = cause.message;
      else if (api.fuel.value < GRACE_FUEL) message = TOO_LONG;
      else if (api.operand.value === -1) message = TOO_BIG;
      else if (cause instanceof WebAssembly.RuntimeError) message = api.depth.value === 0 ? TOO_DEEP : CRASHED;
      // The host's own stack overflows only if it was almost full before the call. Firefox throws an InternalError then.
      else if (!(cause instanceof ScriptThrew)) message = /^(Range|Internal)Error/.test(String(cause)) ? TOO_DEEP : CRASHED;

      this.isRecording = false;
      api.fuel.value = 2 * GRACE_FUEL;
      api.depth.value = MAX_DEPTH;
      let line;
      try {
        api.wasm_free(shared.reserve);
        if (cause instanceof ScriptThrew) {
          line = this.linesIn(this.callGuest('stackOf', cause.thrown))[0] ?? this.linesIn(this.lastStack())[0];
          message ??= this.callGuest('describe', cause.thrown);
        } else line = this.currentLines()[0];
      } catch {
        // A trap may have left the heap broken, and a thrown object may have getters that fail.
      }
      if (message === TOO_LONG && line && cause instanceof ScriptThrew) line = loopAt(this.script.lines, line);
      if (message === 'RangeError: Maximum call stack size exceeded' || message === 'SyntaxError: stack overflow') message = TOO_DEEP;
      if (message === 'InternalError: out of memory') message = TOO_BIG;
      if (typeof message === 'string') message = withAdvice(message, this.script.lines[line - 1]);
      return { message: typeof message === 'string' ? message : 'The script threw a value that can’t be shown.', line };
    }

    /** QuickJS keeps the trace of the last `throw`, which is the only one for a value that isn't an Error. */
    lastStack() {
      const ERROR_BACK_TRACE = 2;
      const result = this.api.qjs_get_undefined();
      this.view.setUint32(shared.scratch, shared.context, true);
      this.view.setUint32(shared.scratch + 4, result, true);
      this.api.js_std_cmd(ERROR_BACK_TRACE, shared.scratch);
      return this.primitive(result);
    }
  }

  /** QuickJS with guest.js, before any script. */
  function makeBaseImage() {
    const instance = new Instance();
    const { api } = instance;
    api.fuel.value = HOST_FUEL;
    api._initialize();
    api.wasm_free(api.wasm_malloc(FIRST_HEAP_BYTES));
    api.qjs_init2(INTRINSICS);
    api.qjs_set_max_stack_size(STACK_BYTES);
    api.qjs_set_interrupt_handler(1);
    api.qjs_set_promise_rejection_handler(1);
    shared.context = api.qjs_get_context_ptr();
    shared.scratch = api.wasm_malloc(8);
    // Freed to make room for explaining that the memory is full.
    shared.reserve = api.wasm_malloc(PAGE);
    shared.undefined = api.qjs_get_undefined();
    shared.fileName = instance.withText(FILE, api.strdup);
    const evaluate = (name) => instance.withText(guestSource, (start, length) => api.qjs_eval(start, length, name, STRICT));
    const setUp = instance.checked(instance.withText('guest.js', evaluate));
    const host = instance.withText('host', (start, length) => api.qjs_new_host_function(start, length, 0));
    instance.view.setUint32(shared.scratch, host, true);
    const guest = instance.checked(api.qjs_call(setUp, shared.undefined, 1, shared.scratch));
    for (const name of ['prepare', 'step', 'idle', 'stack', 'stackOf', 'describe', 'variables']) {
      shared.guest[name] = instance.withText(name, (start) => api.qjs_get_prop_string(guest, start));
    }
    // Otherwise every node would begin with a garbage collection.
    api.qjs_set_gc_threshold(api.qjs_get_allocated_size() + 2 * PAGE);
    return instance.saveImage();
  }

  const baseImage = makeBaseImage();
  /** @type {Map<number, Instance>} least recently used first */
  const instances = new Map();
  /** @type {Map<number, Image>} */
  const images = new Map();
  /** @type {Map<string, Image | Failure>} by source, least recently used first */
  const compiled = new Map();
  /** @type {Instance[]} Copying an image into a used instance is much faster than making a new one. */
  const spares = [];

  function instanceFrom(/** @type {Image} */ image) {
    // A memory can't shrink, and a larger one would change what the allocator does.
    let index = spares.length - 1;
    while (index >= 0 && spares[index].bytes.length !== IMAGE_START + image.bytes.length) index--;
    const instance = index < 0 ? new Instance() : spares.splice(index, 1)[0];
    instance.restore(image);
    return instance;
  }

  function release(/** @type {Instance} */ instance) {
    if (spares.push(instance) > MAX_SPARES) spares.shift();
  }

  function discard(/** @type {number} */ number) {
    if (instances.has(number)) release(instances.get(number));
    instances.delete(number);
  }

  /** @returns {Image | Failure} */
  function compile(/** @type {string} */ source) {
    const instance = instanceFrom(baseImage);
    instance.script = { code: 0, lines: source.split(/\r\n|[\n\r\u2028\u2029]/), hasLines: false };
    try {
      const parse = (start, length) => instance.api.qjs_eval(start, length, shared.fileName, STRICT | COMPILE_ONLY);
      instance.script.code = instance.checked(instance.withText(source, parse));
      return instance.saveImage();
    } catch (cause) {
      const { message, line } = instance.explain(cause);
      // Outside an async function, `await` is an ordinary name, so QuickJS complains about the word after it.
      const hasAwait = !message.endsWith(NO_MODULES)
        && /expecting|Unexpected identifier/.test(message) && /\bawait\b/.test(instance.script.lines[line - 1]);
      return { message: hasAwait ? `${message}. Check that this await is inside an async function.` : message, line };
    } finally {
      release(instance);
    }
  }

  function compileOnce(/** @type {string} */ source) {
    const result = compiled.get(source) ?? compile(source);
    compiled.delete(source);
    compiled.set(source, result);
    if (compiled.size > MAX_SCRIPTS) compiled.delete(compiled.keys().next().value);
    return result;
  }

  /** Reads them in a copy, because even reading allocates, which would change the fuel of later turns. */
  function variablesOf(/** @type {Instance} */ instance) {
    const copy = instanceFrom(instance.borrowImage());
    try {
      copy.api.fuel.value = GRACE_FUEL + INSPECTION_FUEL;
      copy.api.wasm_free(shared.reserve);
      const lines = copy.callGuest('variables', copy.api.qjs_get_global_lexical_object()).split('\n');
      return lines.map((line) => /^(.*?)=(.*)$/s.exec(line)?.slice(1)).filter(Boolean);
    } catch {
      return [];
    } finally {
      release(copy);
    }
  }

  /** @returns {Outcome | { missing: true }} */
  function answer({ free = [], instance: number, source, lines, image, replay = [], input, save }) {
    for (const unused of free) {
      discard(unused);
      images.delete(unused);
    }
    let instance = instances.get(number);
    if (typeof image === 'number' || typeof source === 'string') {
      discard(number);
      const origin = typeof image === 'number' ? images.get(image) : compileOnce(source);
      if (origin && 'message' in origin) return { fuel: 0, effects: [], error: origin };
      instance = origin && instanceFrom(/** @type {Image} */ (origin));
      if (typeof image !== 'number') instance.script = { ...instance.script, hasLines: lines === true };
    }
    if (!instance) return { missing: true };
    instances.delete(number);
    instances.set(number, instance);
    if (instances.size > MAX_INSTANCES) discard(instances.keys().next().value);

    let outcome;
    for (const next of [...replay, input]) {
      outcome = instance.turn(next);
      if (outcome.error) {
        discard(number);
        return outcome;
      }
    }
    if (typeof save === 'number') images.set(save, instance.saveImage());
    if (instance.script.hasLines) outcome.variables = variablesOf(instance);
    return outcome;
  }

  return (request) => JSON.stringify(answer(JSON.parse(request)));
}
