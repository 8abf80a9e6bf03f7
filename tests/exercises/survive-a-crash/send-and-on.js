// Serves reads from memory, and reloads them after a restart.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const values = new Map();
if (keeps("reload")) for (const key of node.store.keys()) values.set(key, node.store.get(key).value);

node.serve("write", (request) => {
  values.set(request.key, request.value);
  node.store.set(request.key, { value: request.value });
  if (keeps("sync")) node.sync();
  request.reply();
});

node.serve("read", (request) => request.reply(values.get(request.key) ?? null));
