// Single-decree Paxos. A proposer abandons its ballot at the first rejection, including its own.
// safety_checks.rs removes each check in turn, by putting its name here.
const REMOVED = "";
const keeps = (/** @type {string} */ check) => check !== REMOVED;

const load = (key) => node.store.get(key) ?? { value: null, promised: 0, accepted: 0 };
let [current, highest] = [null, 0];

node.on("1a", ({ from, body: { key, ballot } }) => {
  const state = load(key);
  if (keeps("old prepare") && ballot < state.promised) return reject(from, key, ballot);
  node.store.set(key, { ...state, promised: ballot });
  if (keeps("sync a promise")) node.sync();
  node.send(from, "1b", { key, ballot, state });
});

node.on("2a", ({ from, body: { key, ballot, value } }) => {
  const { promised } = load(key);
  if (keeps("old proposal") && ballot < promised) return reject(from, key, ballot);
  const promise = keeps("accepting is promising") ? Math.max(ballot, promised) : promised;
  node.store.set(key, { value, promised: promise, accepted: ballot });
  if (keeps("sync an acceptance")) node.sync();
  node.send(from, "2b", { key, ballot });
});

function reject(to, key, ballot) {
  node.send(to, "no", { key, ballot, promised: load(key).promised });
}

function retryAfter(ms) {
  current.timer?.cancel();
  current.timer = node.after(ms, prepare);
}

function prepare() {
  if (++current.attempts > 4) return finish(undefined);
  const { key } = current.request;
  const floor = keeps("ballots differ after a restart") ? load(key).promised : 0;
  const position = keeps("ballots differ between nodes") ? node.all.indexOf(node.id) : 0;
  highest = 10 * (Math.floor(Math.max(highest, floor) / 10) + 1) + position;
  Object.assign(current, { ballot: highest, phase: 1, votes: new Map() });
  retryAfter(200);
  node.send(node.all, "1a", { key, ballot: highest });
}

function finish(chosen) {
  const { request, timer } = current;
  current = null;
  timer.cancel();
  if (chosen === undefined) request.giveUp();
  else request.reply("value" in request ? chosen === request.value : chosen);
}

node.on("1b", ({ from, body: { key, ballot, state } }) => {
  if (current?.phase !== 1 || (keeps("promise for another key") && key !== current.request.key)) return;
  if (keeps("old promise") && ballot !== current.ballot) return;
  if (current.votes.set(from, state).size < node.majority && keeps("a majority promises")) return;
  const found = [...current.votes.values()].filter((vote) => vote.value !== null);
  if (keeps("highest ballot wins")) found.sort((a, b) => b.accepted - a.accepted);
  const [adopted, own] = [found[0]?.value, current.request.value];
  const value = (keeps("adopt a value") ? adopted ?? own : own ?? adopted) ?? null;
  if (value === null || (own === undefined && !keeps("a read proposes"))) return finish(value);
  Object.assign(current, { value, phase: 2, votes: new Map() });
  node.send(node.all, "2a", { key: current.request.key, ballot: current.ballot, value });
});

node.on("2b", ({ from, body: { key, ballot } }) => {
  if (current?.phase !== 2 || (keeps("acceptance for another key") && key !== current.request.key)) return;
  if (keeps("old acceptance") && ballot !== current.ballot) return;
  if (current.votes.set(from, true).size >= node.majority || !keeps("a majority accepts")) finish(current.value);
});

node.on("no", ({ body: { key, ballot, promised } }) => {
  highest = Math.max(highest, promised);
  if (!current?.phase || key !== current.request.key || ballot !== current.ballot) return;
  current.phase = 0;
  retryAfter(10 + 50 * node.random());
});

function operate(request) {
  if (current) return request.refuse();
  current = { request, attempts: 0 };
  prepare();
}

node.serve("read", operate);
node.serve("cas", operate);
