// Waits for states. The time limits only end a journey that has already gone wrong.

import { setTimeout as sleep } from 'node:timers/promises';

const LIMIT_MS = 60_000;

/** Calls `ask` until it returns something true, and returns that. */
export async function until(ask, description) {
  for (const began = performance.now(); performance.now() - began < LIMIT_MS; await sleep(100)) {
    const answer = await ask();
    if (answer) return answer;
  }
  throw new Error(`Timed out waiting for ${description}`);
}

/** Fails if a browser hangs instead of responding to a command. */
export function inTime(response, command) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`The browser didn’t respond to ${command}`)), LIMIT_MS);
    response.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
