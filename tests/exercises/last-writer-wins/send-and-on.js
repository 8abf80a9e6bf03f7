// Resends a node's latest write until each peer has acknowledged it.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

let entry = { value: null, time: 0, by: "" };
let clock = 0;
const unacknowledged = new Map();
const push = () => unacknowledged.forEach((write, peer) => node.send(peer, "news", write));

node.serve("write", (request) => {
  entry = { value: request.value, time: ++clock, by: node.id };
  for (const peer of node.others) unacknowledged.set(peer, entry);
  push();
  request.reply();
});

node.on("news", ({ from, body }) => {
  if (keeps("clock follows messages")) clock = Math.max(clock, body.time);
  const winsTie = keeps("tie break") && body.time === entry.time && body.by > entry.by;
  if (body.time > entry.time || winsTie || !keeps("old write")) entry = body;
  node.send(from, "thanks", body.time);
});

node.on("thanks", ({ from, body }) => {
  if (keeps("old acknowledgement") && unacknowledged.get(from)?.time !== body) return;
  unacknowledged.delete(from);
});

if (keeps("resend")) node.every(250, push);

node.serve("read", (request) => request.reply(entry.value));
