//! Evaluates the named measures that conditions use, over a window of a run.
//!
//! A window counts the operations that began and ended in it, so an operation that a cut interrupted belongs to neither
//! side of the cut. Names of nodes and clients are those of the scenario:
//!
//! - `read.…`, `write.…`, `cas.…`, `add.…`, `insert.…`, `remove.…`, or `client.NAME.…` for all operations of one client, with `count`,
//!   `success_share`, `mean_ms`, `min_ms`, `p50_ms`, `p90_ms`, `p99_ms`, `p999_ms`, `p9999_ms`, `max_ms` (of those that
//!   succeeded), and of reads
//!   `stale_count` and `stale_share` (those behind an acknowledged write when they began);
//! - `visible.NODE.…` with `count` and the same times: from a client's call of a write until the node's copy shows it;
//! - `thrown_away_writes`, `overwritten_writes` and `unseen_writes`, as in the whole run so far;
//! - `client.NAME.OTHER.keys_written_by_both`: keys to which both had acknowledged writes;
//! - `diverged_keys`: keys that the copies disagree on at the end of the window;
//! - `link.ENDPOINT.ENDPOINT.light_ms`, the least round trip through fibre at the end of the window, and
//!   `link.ENDPOINT.ENDPOINT.distance_km`;
//! - `up_share`, the part of the window that the nodes ran, on average, and `node.NODE.up_share` of one: a
//!   node that has crashed or is paused does not run, whether anybody noticed or not;
//! - `seen.NODE.count`, how many events a node itself could notice: messages that it sent and got, its
//!   timers, what it noted and what its copy came to show; and `seen.NODE.fingerprint`, a number of nine
//!   digits made of all of them with their times since the window's start. What became of a message that it
//!   sent is not among them;
//! - `heard.NODE.ENDPOINT.count`, how many messages from a node or client reached a node, and in words
//!   `heard.NODE.ENDPOINT.first`, the kind of the first of them;
//! - with sharding: `scan.…`, `query_all.…`, `pair.…` with `count`, `exact`, `partial`, `p50_ms`, `p99_ms`,
//!   `shards_mean`, `messages_mean` of the queries that ended in the window, and `slow.share` of them;
//!   `balance.max_over_mean` and `balance.variation` of the nodes' load by operations that ended in the window, as
//!   the data lies at the end of the run so far; `moved.…` with `keys`, `bytes`, `least_keys`, `done` of the last
//!   change, `available.keys`, and `load.NODE`, `keys.NODE`, `bytes.NODE`, `copies.NODE`, at the end of the run so far;
//! - where a client has a job, `job.…` with `count`, `mean_ms`, `p50_ms`, `p99_ms`, `max_ms` of the rounds that ended in
//!   the window, and `job.NAME.…` of those of one client;
//! - `range.FIRST.LAST.…` with the measures of `client.NAME.…` for all operations about these keys, counted from 1;
//! - `meters.…`: the metrics of the lab's meters, which count requests by their own rules ([`crate::metrics::meters`]);
//! - `broken.CHECKER`: 1 if the guarantee is known to be violated by the end of the window, else 0;
//!   in words, `verdict.CHECKER` and `witness.CHECKER`, the sentence that describes the violation;
//! - the state at the end of the window (`end_state`): `leads.NODE`, 1 if it runs and acts as leader; `holds.NODE.KEY`, the value
//!   in its copy, such as 2 for v2, or 0; `told.CLIENT`, the value that its last read returned, or 0;
//!   `told.CLIENT.KEY`, the same for its last read of that key; `holds.NODE.KEY.count` and
//!   `told.CLIENT.count`, how many values that were; `unsure.CLIENT`, of how many operations it can't know whether they worked;
//!   and `noted.NODE.WHAT`, how often the protocol noted something there, such as `noted.n1.became-leader`.
//!
//! Any other name is looked up among the metrics of the window ([`crate::metrics`]).

mod end_state;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::Verdict;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::{InOrder, gathered};
use netsplit_sim::history::{Call, CallKind, Operation, Outcome};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, OpId};
use netsplit_sim::setup::light;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use crate::claims::template::Value;
use crate::claims::texts;
use crate::describe;
use crate::metrics::{Metric, Point, WriteVisibility, meters};
use crate::session::Session;

/// A window of a run, which has been played to its end.
pub struct Window<'a> {
    session: &'a mut Session,
    from: Time,
    to: Time,
    /// Computed on first use.
    metrics: Option<Vec<Metric>>,
}

impl<'a> Window<'a> {
    /// From an instant until now.
    pub fn since(session: &'a mut Session, from: Time) -> Self {
        let to = session.now();
        Self { session, from, to, metrics: None }
    }

    /// `None` if there was nothing to measure, or no measure has this name.
    pub fn value(&mut self, name: &str) -> Option<Value> {
        self.text(name).map(Value::Text).or_else(|| self.number(name).map(Value::Number))
    }

    fn number(&mut self, name: &str) -> Option<f64> {
        let parts: Vec<&str> = name.split('.').collect();
        let own = match parts.as_slice() {
            // A shard that was moved arrives with its values, and the trace does not show them one by one.
            ["diverged_keys"] if self.session.is_sharded() => self.session.metrics().value(name),
            ["diverged_keys"] => Some(self.diverged_keys()),
            ["visible", node, statistic] => self.visible(node, statistic),
            ["unseen_writes" | "thrown_away_writes" | "overwritten_writes"] => {
                self.session.metrics().value(name)
            }
            ["client", one, other, "keys_written_by_both"] => self.written_by_both(one, other),
            ["client", client, statistic] => {
                let client = self.session.find(client)?.client()?;
                self.operations(&|operation, _| operation.client == client, statistic)
            }
            ["job", client, statistic] => self.rounds(self.session.find(client)?.client()?, statistic),
            ["range", first, last, statistic] => {
                let keys = first.parse::<u32>().ok()?..=last.parse().ok()?;
                self.operations(&|operation, _| keys.contains(&(operation.call.key().0 + 1)), statistic)
            }
            ["link", a, b, statistic] => self.link(a, b, statistic),
            ["up_share"] => {
                let nodes = self.session.scenario().nodes.len() as u16;
                self.up_share(0..nodes)
            }
            ["node", node, "up_share"] => self.up_share([self.session.find(node)?.node()?.0]),
            ["heard", node, from, "count"] => Some(self.received_kinds(node, from)?.len() as f64),
            ["seen", node, statistic] => self.seen(self.session.find(node)?.node()?, statistic),
            ["broken", checker] => self.violated(checker),
            ["leads" | "holds" | "told" | "unsure" | "noted", ..] => self.end_state(&parts),
            ["meters", ..] => {
                let metrics = self.session.window_metrics(meters::Window { from: self.from, to: self.to });
                metrics.iter().find(|metric| metric.name == name)?.value
            }
            ["balance", statistic] => self.balance(statistic),
            ["moved" | "available" | "load" | "keys" | "bytes" | "copies", _] => {
                self.session.metrics().value(name)
            }
            [kind, statistic] => {
                let kind = CallKind::ALL.into_iter().find(|call| call.name() == *kind);
                kind.and_then(|kind| {
                    self.operations(&|operation, _| operation.call.kind() == kind, statistic)
                })
            }
            _ => None,
        };
        own.or_else(|| {
            let (from, to) = (self.from, self.to);
            let session = &mut *self.session;
            let metrics = self.metrics.get_or_insert_with(|| session.metrics().window(from, to));
            metrics.iter().find(|metric| metric.name == name)?.value
        })
    }

    fn text(&mut self, name: &str) -> Option<String> {
        if let ["heard", node, from, "first"] = name.split('.').collect::<Vec<_>>().as_slice() {
            let label = *self.received_kinds(node, from)?.first()?;
            return Some(describe::message_kind(label, self.session.about()).to_owned());
        }
        let (kind, checker) =
            name.split_once('.').filter(|(kind, _)| ["verdict", "witness"].contains(kind))?;
        let broken = self.violated(checker);
        let verdict = self.check_result(checker)?;
        Some(match (kind, broken) {
            ("verdict", Some(broken)) if broken > 0.0 => texts::VIOLATED.to_owned(),
            ("verdict", _) if matches!(verdict, Verdict::Unknown(_)) => texts::UNKNOWN.to_owned(),
            ("verdict", _) => texts::HOLDS.to_owned(),
            (_, Some(broken)) if broken <= 0.0 => String::new(),
            _ => sentence(verdict.sentence()),
        })
    }

    /// Rounds of one client's job whose accesses ended in the window.
    fn rounds(&mut self, client: ClientId, statistic: &str) -> Option<f64> {
        let (from, to) = (self.from, self.to);
        let ended = self.session.metrics().rounds().iter();
        let inside = ended.filter(|(at, of, _)| *of == client && from <= *at && *at < to);
        let took: Vec<f64> = inside.map(|(.., took)| took.as_ms()).collect();
        match statistic {
            "count" => Some(took.len() as f64),
            "mean_ms" => share(took.iter().sum(), took.len() as f64),
            _ => compute_statistic(took, statistic),
        }
    }

    fn balance(&self, statistic: &str) -> Option<f64> {
        let balance = self.session.balance_between(self.from, self.to)?;
        match statistic {
            "max_over_mean" => Some(balance.max_over_mean),
            "variation" => Some(balance.variation),
            _ => None,
        }
    }

    fn inside(&self, from: Time, to: Time) -> bool {
        self.from <= from && to <= self.to
    }

    fn operations(&mut self, which: &dyn Fn(&Operation, &Point) -> bool, statistic: &str) -> Option<f64> {
        let (from, to) = (self.from, self.to);
        self.session.metrics();
        let (points, history) = (self.session.cached_metrics().points(), self.session.cluster().history());
        // Points are in the order of their ends.
        let points = &points[points.partition_point(|point| point.ended < from)..];
        let chosen: Vec<(&Operation, &Point)> = points
            .iter()
            .filter_map(|point| Some((history.operations.get(point.op.index())?, point)))
            .filter(|(operation, point)| {
                from <= operation.invoked && point.ended <= to && which(operation, point)
            })
            .collect();
        let count = |test: &dyn Fn(&Operation, &Point) -> bool| {
            chosen.iter().filter(|(operation, point)| test(operation, point)).count() as f64
        };
        let succeeded = |operation: &Operation, _: &Point| operation.outcome.is_success();
        let stale = |_: &Operation, point: &Point| point.versions_behind.is_some_and(|behind| behind > 0);
        let reads = |_: &Operation, point: &Point| point.versions_behind.is_some();
        match statistic {
            "count" => Some(count(&|_, _| true)),
            "success_share" => share(count(&succeeded), chosen.len() as f64),
            "stale_count" => Some(count(&stale)),
            "stale_share" => share(count(&stale), count(&reads)),
            _ => {
                let succeeded = chosen.iter().filter(|(operation, _)| operation.outcome.is_success());
                compute_statistic(succeeded.map(|(_, point)| point.latency_ms).collect(), statistic)
            }
        }
    }

    fn visible(&mut self, node: &str, statistic: &str) -> Option<f64> {
        let node = self.session.find(node)?.node()?;
        let (from, to) = (self.from, self.to);
        let delay = |write: &WriteVisibility| {
            let visible = write.visible.get(node.index()).copied().flatten()?;
            (from <= write.invoked && visible <= to).then(|| visible.since(write.invoked).as_ms())
        };
        let delays: Vec<f64> = self.session.metrics().writes().iter().filter_map(delay).collect();
        if statistic == "count" { Some(delays.len() as f64) } else { compute_statistic(delays, statistic) }
    }

    fn written_by_both(&mut self, one: &str, other: &str) -> Option<f64> {
        let keys = |name: &str| -> Option<BTreeSet<Key>> {
            let client = self.session.find(name)?.client()?;
            let operations = self.session.cluster().history().operations.iter();
            let written = operations.filter(|operation| {
                operation.client == client
                    && matches!(operation.outcome, Outcome::Written | Outcome::Swapped)
                    && operation.returned.is_some_and(|returned| self.inside(operation.invoked, returned))
            });
            Some(gathered(written.map(|operation| operation.call.key())))
        };
        Some(keys(one)?.intersection(&keys(other)?).count() as f64)
    }

    /// The number of keys for which the replicas show different writes at the end of the window.
    fn diverged_keys(&self) -> f64 {
        let cluster = self.session.cluster();
        let mut shown: BTreeMap<Key, BTreeMap<NodeId, BTreeSet<OpId>>> = BTreeMap::new();
        for event in cluster.trace().kept().iter().take_while(|event| event.at <= self.to) {
            if let EventKind::Visible { node, key, op } = event.kind {
                let copy = shown.entry(key).or_default().entry(node).or_default();
                let call = cluster.history().operations.get(op.index()).map(|operation| operation.call);
                // A write replaces the old value; additions, insertions and removals add to it.
                if matches!(call, Some(Call::Write { .. } | Call::Cas { .. })) {
                    copy.clear();
                }
                copy.insert(op);
            }
        }
        let is_present = |node: &NodeId| self.session.is_sharded() || !cluster.is_absent((*node).into());
        let nodes = (0..self.session.scenario().nodes.len() as u16).map(NodeId).filter(is_present).count();
        shown.values_mut().for_each(|copies| copies.retain(|node, _| is_present(node)));
        let differ = |copies: &BTreeMap<NodeId, BTreeSet<OpId>>| {
            copies.len() < nodes || copies.values().any(|ops| Some(ops) != copies.values().next())
        };
        shown.values().filter(|copies| differ(copies)).count() as f64
    }

    fn link(&self, a: &str, b: &str, statistic: &str) -> Option<f64> {
        let (a, b) = (self.session.find(a)?, self.session.find(b)?);
        let link = self.session.cluster().link(a, b)?;
        match statistic {
            "distance_km" => Some(link.distance_km),
            "light_ms" => Some(2.0 * light(link.distance_km * link.quality.stretch).as_ms()),
            _ => None,
        }
    }

    /// The share of the window in which a node ran, according to the script.
    fn up_share(&self, nodes: impl IntoIterator<Item = u16>) -> Option<f64> {
        let (mut up, mut whole) = (0.0, 0.0);
        for node in nodes.into_iter().map(NodeId) {
            let lifetime = self.session.cluster().lifetime(node);
            let (from, to) = (self.from.max(lifetime.start), self.to.min(lifetime.end));
            up += self.up_ns(node, from, to) as f64;
            whole += to.since(from).0 as f64;
        }
        share(up, whole)
    }

    fn up_ns(&self, node: NodeId, from: Time, to: Time) -> u64 {
        let (mut runs, mut paused) = (true, false);
        let (mut since, mut up_ns) = (from, 0);
        let joined = self.session.cluster().lifetime(node).start;
        let mut site = self.session.scenario().site_of(node.into());
        for timed in self.session.script().iter().take_while(|timed| timed.at < to) {
            let at = timed.at.max(from);
            if runs && !paused {
                up_ns += at.since(since).0;
            }
            since = at;
            match &timed.action {
                Action::Crash(n) | Action::CrashUnsynced(n) | Action::Wipe(n) if *n == node => {
                    // A crash also ends a pause.
                    (runs, paused) = (false, false);
                }
                Action::Relocate(moved, to) if moved.node() == Some(node) => site = Some(*to),
                Action::Site(lost, SiteAction::Lose) if Some(*lost) == site && timed.at >= joined => {
                    (runs, paused) = (false, false);
                }
                Action::Site(back, SiteAction::BringBack) if Some(*back) == site => runs = true,
                Action::Restart(n) if *n == node => runs = true,
                Action::Pause(n) if *n == node => paused = runs,
                Action::Resume(n) if *n == node => paused = false,
                _ => {}
            }
        }
        if runs && !paused {
            up_ns += to.since(since).0;
        }
        up_ns
    }

    /// `None` if the window begins in the thinned part of the trace.
    fn every_event(&self) -> Option<impl Iterator<Item = &Event>> {
        let events = self.session.cluster().trace().kept().iter();
        let is_whole = self.session.thinned_until().is_none_or(|thinned| self.from > thinned);
        is_whole.then(|| events.filter(|event| self.from <= event.at && event.at < self.to))
    }

    /// The kinds of messages that reached a node from an endpoint in the window.
    fn received_kinds(&self, node: &str, endpoint: &str) -> Option<Vec<u8>> {
        let (node, endpoint) = (self.session.find(node)?, self.session.find(endpoint)?);
        let inside = self.every_event()?;
        let label = |event: &Event| match event.kind {
            EventKind::Delivered { from, to, label, .. } if from == endpoint && to == node => Some(label),
            _ => None,
        };
        Some(inside.filter_map(label).collect())
    }

    fn seen(&self, node: NodeId, statistic: &str) -> Option<f64> {
        let inside = self.every_event()?;
        let seen =
            inside.filter_map(|event| Some((event.at.since(self.from).0, fingerprint_of(event, node)?)));
        match statistic {
            "count" => Some(seen.count() as f64),
            "fingerprint" => {
                // FNV-1a (Fowler, Noll, Vo) over whole words.
                let mix = |hash: u64, word: u64| (hash ^ word).wrapping_mul(0x0100_0000_01b3);
                let hash = seen.fold(0xcbf2_9ce4_8422_2325, |hash, (at, what)| {
                    what.into_iter().fold(mix(hash, at), mix)
                });
                Some((hash % 900_000_000 + 100_000_000) as f64)
            }
            _ => None,
        }
    }

    fn check_result(&mut self, checker: &str) -> Option<&Verdict> {
        self.session.check_results().iter().find(|(name, _)| *name == checker).map(|(_, verdict)| verdict)
    }

    /// A guarantee counts as violated from the time of its witness on.
    fn violated(&mut self, checker: &str) -> Option<f64> {
        let to = self.to;
        match self.check_result(checker)? {
            Verdict::Broken(witness) => Some(f64::from(witness.at.is_none_or(|at| at <= to))),
            _ => self.session.is_violated(checker).map(f64::from),
        }
    }
}

/// Whether a node itself can notice an event.
pub fn is_visible_to(event: &Event, node: NodeId) -> bool {
    fingerprint_of(event, node).is_some()
}

/// Encodes an event as the node sees it. Message ids are left out, because they count the messages of all nodes.
fn fingerprint_of(event: &Event, node: NodeId) -> Option<[u64; 3]> {
    let me = Endpoint::from(node);
    let place = |endpoint: Endpoint| match (endpoint.node(), endpoint.client()) {
        (Some(node), _) => u64::from(node.0),
        (_, Some(client)) => 1 << 16 | u64::from(client.0),
        _ => 1 << 17,
    };
    match event.kind {
        EventKind::Sent { from, to, label, .. } if from == me => Some([1, place(to), u64::from(label)]),
        EventKind::Delivered { from, to, label, .. } if to == me => Some([2, place(from), u64::from(label)]),
        EventKind::TimerFired { node: of, label } if of == node => Some([3, u64::from(label), 0]),
        EventKind::Noted { node: of, note } if of == node => Some([4, u64::from(note), 0]),
        EventKind::Visible { node: of, op, key } if of == node => {
            Some([5, u64::from(op.0), u64::from(key.0)])
        }
        EventKind::Started { node: of } if of == node => Some([6, 0, 0]),
        _ => None,
    }
}

fn share(part: f64, whole: f64) -> Option<f64> {
    (whole > 0.0).then(|| part / whole)
}

/// By nearest rank.
fn compute_statistic(mut numbers: Vec<f64>, statistic: &str) -> Option<f64> {
    numbers.put_in_order_by(f64::total_cmp);
    let rank = |share: f64| {
        let rank = (share * numbers.len() as f64).ceil() as usize;
        numbers.get(rank.max(1) - 1).copied()
    };
    match statistic {
        "mean_ms" => share(numbers.iter().sum(), numbers.len() as f64),
        "min_ms" => rank(0.0),
        "p50_ms" => rank(0.5),
        "p90_ms" => rank(0.9),
        "p99_ms" => rank(0.99),
        "p999_ms" => rank(0.999),
        "p9999_ms" => rank(0.9999),
        "max_ms" => rank(1.0),
        _ => None,
    }
}

/// Adds a capital and a full stop.
fn sentence(words: &str) -> String {
    let stop = if words.is_empty() || words.ends_with('.') { "" } else { "." };
    netsplit_texts::capitalised(words) + stop
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_window_has_the_measures_of_a_split() {
        use crate::model::{Client, Node, Partitioning};
        use netsplit_sim::setup::{KeyPick, Mix, Pace, Position};

        let mut scenario = crate::Scenario { keys: 40, ..crate::Scenario::empty("quorum") };
        scenario.nodes = (1..=4).map(|n| Node::new(format!("n{n}"), Position::default())).collect();
        scenario.partitioning = Some(Partitioning::new("range"));
        let copies = crate::model::ParameterValue::Count(1);
        scenario.partitioning.as_mut().expect("split").parameters.insert("replicas".to_owned(), copies);
        let client = |name: &str, pace, scan| Client {
            pace,
            mix: Mix { write: 9, scan, ..Mix::default() },
            ..Client::new(name, Position::default())
        };
        scenario.clients = vec![client("c1", Pace::Open { per_second: 400.0 }, 0)];
        scenario.clients[0].keys =
            KeyPick::Growing { tenants: 4, doubling: netsplit_sim::time::Span::from_s(5) };
        scenario.clients.push(client(
            "c2",
            Pace::Job { accesses: 10, compute: netsplit_sim::time::Span::from_ms(200) },
            1,
        ));
        let mut session = Session::new(scenario).expect("valid");
        let mut number = |from: u64, to: u64, name: &str| {
            session.seek(Time(to * 1_000_000_000), u64::MAX);
            Window::since(&mut session, Time(from * 1_000_000_000)).number(name)
        };
        // The first quarter of the keys is the first tenant's and the first node's: its share goes from one to four
        // quarters.
        let (early, late) = (number(0, 2, "balance.max_over_mean"), number(10, 11, "balance.max_over_mean"));
        assert!(early.is_some_and(|early| early < 1.6), "{early:?}");
        assert!(late.is_some_and(|late| late > 3.0), "{late:?}");
        assert!(number(10, 11, "balance.variation").is_some_and(|late| late > 1.0));
        let scans = number(0, 11, "scan.count").expect("measured");
        let parts = [(0, 5), (5, 11)].map(|(from, to)| number(from, to, "scan.count").expect("measured"));
        assert!(scans > 30.0 && parts.iter().sum::<f64>() == scans, "{scans} {parts:?}");
        for name in [
            "scan.exact",
            "scan.p50_ms",
            "scan.p99_ms",
            "scan.shards_mean",
            "scan.messages_mean",
            "pair.count",
            "query_all.partial",
            "slow.share",
            "job.count",
            "job.mean_ms",
            "job.p50_ms",
            "job.c2.count",
            "job.c2.mean_ms",
            "job.c2.p99_ms",
            "range.1.20.count",
            "range.1.40.success_share",
            "available.keys",
            "load.n2",
            "keys.n1",
            "bytes.n1",
            "copies.n1",
        ] {
            assert!(number(1, 11, name).is_some(), "{name}");
        }
        assert_eq!((number(1, 11, "moved.keys"), number(1, 11, "diverged_keys")), (None, Some(0.0)));
        // The other client has no job, and two halves of the keys are all of them.
        assert_eq!(number(0, 11, "job.c2.count"), number(0, 11, "job.count"));
        assert_eq!(number(0, 11, "job.c1.count"), Some(0.0));
        let halves =
            ["range.1.20.count", "range.21.40.count"].map(|name| number(0, 11, name).expect("measured"));
        assert!(halves[0] > 0.0 && halves[1] > 0.0);
        assert_eq!(Some(halves[0] + halves[1]), number(0, 11, "range.1.40.count"));
    }

    #[test]
    fn a_lost_sites_nodes_are_down_until_it_is_brought_back() {
        let text = r#"protocol = { name = "primary-backup" }
            sites = [{ name = "A", latitude = 0, longitude = 0 }, { name = "B", latitude = 0, longitude = 1 }]
            nodes = [{ name = "n1", site = "A" }, { name = "n2", site = "B" }]
            script = [{ at_ms = 100, action = "lose", site = "B" }, { at_ms = 200, action = "bring-back", site = "B" }]"#;
        let mut session = Session::new(crate::format::text::parse(text).unwrap()).unwrap();
        session.seek(Time(400_000_000), u64::MAX);
        let mut window = Window::since(&mut session, Time::ZERO);
        let shares = ["node.n1.up_share", "node.n2.up_share"].map(|name| window.value(name)?.number());
        assert_eq!(shares, [Some(1.0), Some(0.75)]);
    }

    #[test]
    fn figures_take_the_nearest_rank() {
        let numbers = || vec![4.0, 1.0, 3.0, 2.0];
        assert_eq!(compute_statistic(numbers(), "min_ms"), Some(1.0));
        assert_eq!(compute_statistic(numbers(), "p50_ms"), Some(2.0));
        assert_eq!(compute_statistic(numbers(), "p99_ms"), Some(4.0));
        assert_eq!(compute_statistic(numbers(), "max_ms"), Some(4.0));
        assert_eq!(compute_statistic(Vec::new(), "p50_ms"), None);
        assert_eq!(compute_statistic(numbers(), "p51_ms"), None);
    }
}
