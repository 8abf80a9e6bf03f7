// A backup resends its client's write, and the primary resends each copy until it is acknowledged.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const load = (key) => node.store.get(key) ?? { value: null, version: 0 };
const behind = new Map();
const push = (key) => node.send([...behind.get(key)], "copy", { key, entry: load(key) });
let [waiting, count] = [null, 0];

function keep(key, entry) {
  node.store.set(key, entry);
  if (node.id === "n1" ? keeps("sync the primary") : keeps("sync a backup")) node.sync();
}

function replicate(key) {
  behind.set(key, new Set(node.others));
  push(key);
}

function forward() {
  if (!waiting) return;
  const { request: { id, key, value }, tag } = waiting;
  node.send("n1", "forward", { id, key, value, tag });
}

node.serve("write", (request) => {
  waiting = { request, tag: keeps("tags differ after a restart") ? request.id : ++count };
  forward();
});

node.on("forward", ({ from, body: { id, key, value, tag } }) => {
  if (!node.disk.get(String(id)) || !keeps("repeated write")) {
    node.disk.set(String(id), true);
    keep(key, { value, version: load(key).version + 1 });
    replicate(key);
  }
  node.send(from, "written", { key, tag, entry: load(key) });
});

node.on("written", ({ body: { key, tag, entry } }) => {
  if (!waiting || (keeps("old reply") && tag !== waiting.tag)) return;
  const isNewer = entry.version > load(key).version || !keeps("overtaken reply");
  if (isNewer && keeps("store before replying")) keep(key, entry);
  waiting.request.reply();
  waiting = null;
});

node.on("copy", ({ from, body: { key, entry } }) => {
  if (entry.version > load(key).version || !keeps("old copy")) keep(key, entry);
  node.send(from, "copied", { key, version: entry.version });
});

node.on("copied", ({ from, body: { key, version } }) => {
  if (keeps("old acknowledgement") && version !== load(key).version) return;
  behind.get(key)?.delete(from);
});

if (node.id === "n1" && keeps("resend after a restart")) node.store.keys().forEach(replicate);
node.every(250, () => {
  for (const key of behind.keys()) push(key);
  forward();
});

node.serve("read", (request) => request.reply(load(request.key).value));
