// ABD with one kind of message, so only a message's body tells its purpose.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const load = (key) => node.store.get(key) ?? { value: null, version: 0, id: 0 };
const compare = (a, b) => a.version - b.version || (keeps("tie break") ? a.id - b.id : 0);
let [current, count] = [null, 0];

function begin(phase, entry) {
  Object.assign(current, { phase, entry, replies: new Map() });
  node.send(node.all, "m", { phase, entry, key: current.request.key, tag: current.tag });
}

function onRequest(from, { phase, entry, key, tag }) {
  if (phase === "store" && (compare(entry, load(key)) > 0 || !keeps("old entry"))) {
    node.store.set(key, entry);
    if (keeps("sync")) node.sync();
  }
  node.send(from, "m", { isReply: true, phase, key, tag, entry: load(key) });
}

function onReply(from, { phase, entry, key, tag }) {
  if (current?.request.key !== key || (keeps("reply to another phase") && phase !== current.phase)) return;
  if (tag !== current.tag && (phase === "query" ? keeps("old value") : keeps("old acknowledgement"))) return;
  const { request, replies } = current;
  const needsMajority = current.phase === "query" ? keeps("query a majority") : keeps("store on a majority");
  if (replies.set(from, entry).size < node.majority && needsMajority) return;
  const isWrite = "value" in request;
  if (current.phase === "query") {
    const newest = [...replies.values()].sort(compare).pop();
    if (isWrite) return begin("store", { value: request.value, version: newest.version + 1, id: request.id });
    if (keeps("write back")) return begin("store", newest);
    current.entry = newest;
  }
  request.reply(isWrite ? undefined : current.entry.value);
  current.timer.cancel();
  current = null;
}

node.on("m", ({ from, body }) => (body.isReply ? onReply : onRequest)(from, body));

function operate(request) {
  if (current) return request.refuse();
  const timer = node.after(200, () => {
    current = null;
    if (keeps("a timeout is no refusal")) request.giveUp();
    else request.refuse();
  });
  current = { request, timer, tag: keeps("tags differ after a restart") ? request.id : ++count };
  begin("query");
}

node.serve("read", operate);
node.serve("write", operate);
