// Reads the output of a server that a test has started.

import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';

/**
 * @param {import('node:stream').Readable} output
 * @returns {(pattern: RegExp) => Promise<string>} waits for the next line that matches
 */
export function lineReader(output) {
  const lines = createInterface({ input: output })[Symbol.asyncIterator]();
  /** @type {string[]} */
  const seen = [];
  return async (pattern) => {
    for (;;) {
      const { value, done } = await lines.next();
      assert.ok(!done, `the server ended without printing ${pattern}:\n${seen.join('\n')}`);
      seen.push(value);
      if (pattern.test(value)) return value;
    }
  };
}
