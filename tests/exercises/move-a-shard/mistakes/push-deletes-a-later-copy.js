// A copy's name has no epoch, so a late acknowledgement deletes a later move's copy.
// fails: no-recovery in the fault search
const load = (shard) =>
  node.disk.get(`shard ${shard}`) ??
  { owner: node.all[shard], epoch: 0 };

function save(shard, state) {
  node.disk.set(`shard ${shard}`, state);
  node.sync();
}

function serveOwn(kind, handler) {
  node.serve(kind, (request) => {
    const { owner } = load(node.shardOf(request.key));
    if (owner === node.id) handler(request);
    else request.redirect(owner);
  });
}

serveOwn("write", (request) => {
  node.store.set(request.key, { value: request.value });
  node.sync();
  request.reply();
});

serveOwn("read", (request) => {
  request.reply(node.store.get(request.key)?.value ?? null);
});

const nameOf = ({ shard }) => `copy ${shard}`;
const copies = node.disk.get("copies") ?? {};

function saveCopies() {
  node.disk.set("copies", copies);
  node.sync();
}

node.onMove(({ shard, to }) => {
  if (load(shard).owner !== node.id || to === node.id) return;
  const epoch = load(shard).epoch + 1;
  const entries = node.store.keys()
    .filter((key) => node.shardOf(key) === shard)
    .map((key) => [key, node.store.get(key)]);
  const copy = { shard, epoch, to, entries };
  copies[nameOf(copy)] = copy;
  saveCopies();
  save(shard, { owner: to, epoch });
  handOver(copy);
});

function install({ shard, epoch, entries }) {
  if (epoch <= load(shard).epoch) return;
  for (const [key, entry] of entries) node.store.set(key, entry);
  save(shard, { owner: node.id, epoch });
}

async function handOver(copy) {
  while (!(await node.ask(copy.to, "transfer", copy)));
  delete copies[nameOf(copy)];
  saveCopies();
}

node.on("transfer", (message) => {
  install(message.body);
  message.reply();
});

Object.values(copies).forEach(handOver);
