// Changes several keys of the browser's storage as one step. The build joins this folder's scripts in the order of their names.

/* exported storeAll */
/**
 * Makes either every change, or none.
 * @param {[string, string | null][]} changes `null` removes the key
 */
function storeAll(changes) {
  const { local } = browserStorage;
  const before = new Map(changes.map(([key]) => [key, local.get(key)]));
  if (changes.every(([key, text]) => text === before.get(key) || local.set(key, text))) return true;
  // In reverse, so that each value has the room that it had before.
  for (const [key, text] of [...before].reverse()) local.set(key, text);
  return false;
}
