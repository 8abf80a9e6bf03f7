// The old owner resends a shard until it is acknowledged, and then deletes its keys.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const load = (shard) => node.disk.get(String(shard)) ?? { owner: node.all[shard], epoch: 0 };
const save = (shard, state) => node.disk.set(String(shard), state);
const keysOf = (shard) => node.store.keys().filter((key) => node.shardOf(key) === shard);

function operate(request) {
  const { owner, isSending } = load(node.shardOf(request.key));
  if (owner !== node.id && (keeps("stop serving first") || !isSending)) return request.redirect(owner);
  if (!("value" in request)) return request.reply(node.store.get(request.key)?.value ?? null);
  node.store.set(request.key, { value: request.value });
  if (keeps("sync a write")) node.sync();
  request.reply();
}

node.serve("read", operate);
node.serve("write", operate);

function push(shard) {
  const { owner, epoch, isSending } = load(shard);
  if (!isSending) return;
  node.send(owner, "take", { shard, epoch, entries: keysOf(shard).map((key) => [key, node.store.get(key)]) });
  if (keeps("resend")) node.after(150, () => load(shard).epoch === epoch && push(shard));
}

node.onMove(({ shard, to }) => {
  if (to === node.id || (keeps("only the owner moves") && load(shard).owner !== node.id)) return;
  save(shard, { owner: to, epoch: load(shard).epoch + 1, isSending: true });
  if (keeps("sync a move")) node.sync();
  push(shard);
});

node.on("take", ({ from, body: { shard, epoch, entries } }) => {
  const isOld = keeps("old transfer") && epoch < load(shard).epoch;
  const isRepeated = keeps("repeated transfer") && epoch === load(shard).epoch;
  if (!isOld && !isRepeated) {
    for (const [key, entry] of entries) node.store.set(key, entry);
    save(shard, { owner: node.id, epoch });
    if (keeps("sync a transfer")) node.sync();
  }
  node.send(from, "taken", { shard, epoch });
});

node.on("taken", ({ from, body: { shard, epoch } }) => {
  const state = load(shard);
  if (!state.isSending || from !== state.owner) return;
  if (keeps("old acknowledgement") && epoch !== state.epoch) return;
  for (const key of keysOf(shard)) node.store.delete(key);
  save(shard, { ...state, isSending: false });
});

if (keeps("resend after a restart")) for (const shard of node.all.keys()) push(shard);
