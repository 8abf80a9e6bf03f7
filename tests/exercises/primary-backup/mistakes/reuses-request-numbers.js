// The primary numbers its copies in memory, so after a restart
// an old acknowledgement confirms a new copy.
// fails: converges in the fault search
const primary = "n1";
const versionOf = (key) => node.store.get(key)?.version ?? 0;
const waiting = new Map();
let count = 0;

const sendCopy = (backup, key) => new Promise((resolve) => {
  count += 1;
  waiting.set(count, resolve);
  node.after(200, () => resolve(false));
  node.send(backup, "copy", { count, key, entry: node.store.get(key) });
});

const replicate = (key) => Promise.all(node.others.map(async (backup) => {
  while (!(await sendCopy(backup, key)));
}));

// A crash may have interrupted the copying.
if (node.id === primary) node.store.keys().forEach(replicate);

node.serve("write", async (request) => {
  const { key, value } = request;
  const reply = await node.ask(
    primary, "write", { key, value }, { timeout: 700 },
  );
  if (reply) request.reply();
  else request.giveUp();
});

node.on("write", async (message) => {
  const { key, value } = message.body;
  node.store.set(key, { value, version: versionOf(key) + 1 });
  node.sync();
  await replicate(key);
  message.reply();
});

node.on("copy", (message) => {
  const { key, entry } = message.body;
  if (entry.version > versionOf(key)) node.store.set(key, entry);
  node.sync();
  node.send(primary, "stored", message.body.count);
});

node.on("stored", ({ body }) => waiting.get(body)?.(true));

node.serve("read", (request) => {
  request.reply(node.store.get(request.key)?.value ?? null);
});
