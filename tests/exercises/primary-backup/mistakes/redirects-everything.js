// Only the primary serves, so reads would fail while it is down.
// fails: unavailable in No faults
const primary = "n1";
const versionOf = (key) => node.store.get(key)?.version ?? 0;

function keep(key, entry) {
  if (entry.version <= versionOf(key)) return;
  node.store.set(key, entry);
  node.sync();
}

function copy(key) {
  const entry = node.store.get(key);
  node.send(node.others, "copy", { key, entry });
}

node.serve("write", async (request) => {
  const { key, value } = request;
  const reply = await node.ask(primary, "write", { key, value });
  if (!reply) return request.giveUp();
  keep(key, reply.body);
  request.reply();
});

node.on("write", (message) => {
  const { key, value } = message.body;
  const entry = { value, version: versionOf(key) + 1 };
  keep(key, entry);
  copy(key);
  message.reply(entry);
});

node.on("copy", ({ body }) => keep(body.key, body.entry));

if (node.id === primary) {
  node.every(300, () => node.store.keys().forEach(copy));
}

node.serve("read", (request) => {
  if (node.id !== primary) return request.redirect(primary);
  request.reply(node.store.get(request.key)?.value ?? null);
});
