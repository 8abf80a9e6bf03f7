//! Measures k-staleness: how many versions behind a read is if each operation reaches only its quorum (PBS,
//! sections 3.1 and 3.2). It uses the leaderless store, and cuts the coordinator's links to all but W
//! replicas for each write, and to all but R for each read.

use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::ClientSetup;
use netsplit_sim::time::Span;

use super::driver::{Driver, setup};
use super::pbs::sampling_error;
use super::{Effort, Figure};
use crate::texts;
use crate::wars::within_versions;

/// Reads are ignored until there have been more than this many writes, because a new cluster has no old
/// versions to return.
const WARM_UP: usize = 30;

/// N, R, W, and pairs of k and the fraction of reads that return one of the last k versions.
type Row = (u16, u16, u16, &'static [(u32, f64)]);

const PRINTED: &[Row] = &[
    (3, 1, 1, &[(1, 0.3333), (2, 0.5556), (3, 0.7037), (5, 0.8683)]),
    (3, 2, 1, &[(1, 0.6667), (2, 0.8889), (3, 0.9630)]),
    (5, 2, 2, &[(1, 0.7), (2, 0.91), (3, 0.973)]),
];

pub(super) fn figures(effort: Effort) -> Vec<Figure> {
    let reads = effort.choose(4_000, 200_000);
    let mut figures = Vec::new();
    for &(n, r, w, shares) in PRINTED {
        let behind = ages(n, r, w, reads);
        for &(k, published) in shares {
            let within = behind.iter().filter(|&&age| age < k as usize).count();
            let formula = within_versions(n.into(), r.into(), w.into(), k);
            let what = match k {
                1 => texts::within_one_version(n, r, w),
                _ => texts::within_versions(n, r, w, k),
            };
            let measured = within as f64 / behind.len() as f64;
            // Consecutive reads share most of their last k writes, so k reads count as only one independent
            // sample. The published number is also rounded.
            let within =
                sampling_error(formula, behind.len() as u64 / u64::from(k)) + (formula - published).abs();
            figures.push(Figure::new(what, measured, published, within));
        }
    }
    figures
}

/// The staleness of each read, in versions. Each read follows one new write.
fn ages(n: u16, r: u16, w: u16, reads: usize) -> Vec<usize> {
    // The cluster has one node that isn't a replica, and that node coordinates.
    let mut random = stream(1, Purpose::Trials, n, r << 8 | w);
    let mut ages = Vec::with_capacity(reads);
    while ages.len() < reads {
        let client = ClientSetup { timeout: Span::from_s(5), ..ClientSetup::default() };
        let outside = outsider(n);
        let setup = setup(random.bits(), n + 1, &[outside.0], &client);
        let named = [("r", r.into()), ("w", w.into()), ("n", n.into()), ("repair", 1)];
        let mut driver = Driver::new("quorum", &setup, &named);
        let mut written = Vec::new();
        while ages.len() < reads && !driver.needs_new_cluster() {
            let write = on_random_quorum(
                &mut driver,
                outside,
                n,
                w,
                &mut random,
                Call::Write { key: KEY, value: Value::FRESH },
            );
            written.push(write.1);
            let read = on_random_quorum(&mut driver, outside, n, r, &mut random, Call::Read { key: KEY });
            if let (Outcome::Read(found), true) = (read.0, written.len() > WARM_UP) {
                let place = written.iter().rev().position(|value| *value == found);
                ages.push(place.unwrap_or(written.len()));
            }
        }
    }
    ages
}

const KEY: Key = Key(0);

/// Finds the node that doesn't store the key, in a cluster of `n` replicas and one other node.
fn outsider(n: u16) -> NodeId {
    let mut probe = Driver::new(
        "quorum",
        &setup(1, n + 1, &[0], &ClientSetup::default()),
        &[("n", n.into()), ("w", n.into())],
    );
    let replicas = super::pbs_protocol::replicas_of_key(&mut probe, KEY);
    (0..=n).map(NodeId).find(|node| !replicas.contains(node)).unwrap_or(NodeId(n))
}

/// Runs an operation that reaches only `reaches` random replicas. Returns its outcome, and the value that it
/// wrote.
fn on_random_quorum(
    driver: &mut Driver,
    from: NodeId,
    n: u16,
    reaches: u16,
    random: &mut Random,
    call: Call,
) -> (Outcome, Option<Value>) {
    let mut replicas: Vec<NodeId> = (0..=n).map(NodeId).filter(|node| *node != from).collect();
    for last in (1..replicas.len()).rev() {
        replicas.swap(last, random.below(last as u64 + 1) as usize);
    }
    let cut = &replicas[usize::from(reaches)..];
    cut.iter().for_each(|node| driver.act(&Action::CutOneWay(from.into(), (*node).into())));
    let op = driver.operate(0, call);
    let operation = driver.finish(op);
    driver.run_until_idle();
    cut.iter().for_each(|node| driver.act(&Action::Heal(from.into(), (*node).into())));
    (operation.outcome, operation.call.writes())
}
