// The script engine for the command line, whose loader reads this text from stdin.
// Each further line on stdin gets one line on stdout.
// The first line brings the other files, so that an installed `netsplit` needs only Node and the npm package.

const { createHash } = require('node:crypto');
const { readFileSync, readSync, writeSync } = require('node:fs');
const { runInThisContext } = require('node:vm');

/** Of quickjs.wasm in quickjs-wasi 3.11.0. Another build would count fuel differently. */
const SHA256 = '620dec23ff7e306113f6c5512f7db94aa1539700a4c5e6e8fe6c2290457d33e8';

/** The only problem that reinstalling the package fixes. */
class WrongModule extends Error {}

/**
 * Blocking calls answer sooner than the event loop does. They fail with EAGAIN if the parent's pipe doesn't block.
 * @param {() => number} transfer
 * @returns {number} the number of bytes, or 0 if the parent has gone
 */
function blocking(transfer) {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      if (error.code === 'EOF' || error.code === 'EPIPE') return 0;
      if (error.code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

function* readLines() {
  const buffer = Buffer.alloc(1 << 16);
  let parts = [];
  for (let length; (length = blocking(() => readSync(0, buffer))) > 0;) {
    let rest = buffer.subarray(0, length);
    for (let end; (end = rest.indexOf('\n')) >= 0; rest = rest.subarray(end + 1)) {
      yield parts.length > 0 ? String(Buffer.concat([...parts, rest.subarray(0, end)])) : rest.toString('utf8', 0, end);
      parts = [];
    }
    if (rest.length > 0) parts.push(Buffer.from(rest));
  }
}

/** @param {string} line */
function writeLine(line) {
  for (let rest = Buffer.from(`${line}\n`); rest.length > 0;) {
    const length = blocking(() => writeSync(1, rest));
    if (length === 0) process.exit();
    rest = rest.subarray(length);
  }
}

/** @param {{ module: string, host: string, guest: string }} files */
function start({ module: path, host, guest }) {
  const wasm = readFileSync(path);
  if (createHash('sha256').update(wasm).digest('hex') !== SHA256) throw new WrongModule(`${path} is not the module of quickjs-wasi 3.11.0`);
  return runInThisContext(`${host}\ncreateEngine`, 'host.js')(wasm, guest);
}

async function serve() {
  let answer;
  for (const line of readLines()) {
    try {
      if (answer) {
        writeLine(answer(line));
        continue;
      }
      answer = await start(JSON.parse(line));
    } catch (error) {
      writeLine(JSON.stringify({ problem: error.message, isWrongModule: error instanceof WrongModule }));
      return;
    }
    writeLine('{"ready":true}');
  }
}

serve();
