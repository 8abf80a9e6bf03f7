// Keeps the ids of all additions beside the total.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const load = (key) => node.store.get(key) ?? { value: 0, ids: [] };

node.serve("add", (request) => {
  const { value, ids } = load(request.key);
  if (keeps("duplicate request") && ids.includes(request.id)) return request.reply();
  const kept = keeps("old ids") ? ids : ids.slice(-2);
  node.store.set(request.key, { value: value + request.amount, ids: [...kept, request.id] });
  if (keeps("sync")) node.sync();
  request.reply();
});

node.serve("read", (request) => request.reply(load(request.key).value));
