// Resends a node's numbered subtotal until each peer has acknowledged it.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const load = (id) => node.disk.get(id) ?? { sum: 0, number: 0 };
let behind = new Set(keeps("resend after a restart") && load(node.id).number > 0 ? node.others : []);
const push = () => node.send([...behind], "subtotal", load(node.id));

node.serve("add", (request) => {
  const { sum, number } = load(node.id);
  node.disk.set(node.id, { sum: sum + request.amount, number: number + 1 });
  if (keeps("sync an addition")) node.sync();
  behind = new Set(node.others);
  push();
  request.reply();
});

node.on("subtotal", ({ from, body }) => {
  if (body.number > load(from).number || !keeps("old subtotal")) node.disk.set(from, body);
  if (keeps("sync a subtotal")) node.sync();
  node.send(from, "seen", body.number);
});

node.on("seen", ({ from, body }) => {
  if (keeps("old acknowledgement") && body !== load(node.id).number) return;
  behind.delete(from);
});

node.every(250, push);

node.serve("read", (request) => request.reply(node.all.reduce((total, id) => total + load(id).sum, 0)));
