//! The situations that the paper draws: figures 7 and 8, and the election restriction of section 5.4.1.
//! The servers begin with the logs of the figures on their disks.

use netsplit_protocols::raft::{Disk, Entry, Flaw, Kind, Note, Role, Settings, What};
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::protocol::Described;
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;

use super::safety::Safety;
use super::{Lab, defaults, endpoint, room};

/// A log with entries of these terms. An entry is known by its term and its place.
fn log(terms: &[u64]) -> Vec<Entry> {
    (0..)
        .zip(terms)
        .map(|(index, &term)| {
            let value = Value(term * 100 + index);
            let call = Call::Write { key: Key(0), value };
            Entry { term, what: What::Operation { op: OpId(term as u32 * 100 + index as u32), call } }
        })
        .collect()
}

fn terms(lab: &Lab, node: u16) -> Vec<u64> {
    lab.raft(node).disk().log().from(0).map(|(_, entry)| entry.term).collect()
}

/// Lets only these nodes' timers run at their normal speed: the others stand for no election for long.
fn only_stand(lab: &mut Lab, nodes: &[u16]) {
    for node in 0..lab.nodes {
        let slow = if nodes.contains(&node) { 0 } else { -990_000 };
        lab.act(Action::SetClock(NodeId(node), 0, slow));
    }
}

/// Figure 7: a leader of term 8 and the six logs that its followers may have.
const FIGURE_7: [&[u64]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

fn figure_7_disk(me: NodeId) -> Disk {
    Disk::with(7, None, &log(FIGURE_7[me.index()]))
}

/// Runs for a while, and checks the safety properties after every event.
fn watch(lab: &mut Lab, safety: &mut Safety, ms: u64) -> Result<(), String> {
    let end = lab.now() + Span::from_ms(ms);
    let nodes = lab.nodes;
    while lab.cluster.next_at().is_some_and(|at| at <= end) {
        lab.cluster.step();
        safety.look(&lab.cluster, nodes)?;
    }
    lab.cluster.run_until(end, u64::MAX);
    Ok(())
}

#[test]
fn figure_7_a_leader_brings_every_log_in_line_with_its_own() {
    let given = Settings { prevote: false, snapshot: 0, ..defaults(7) };
    let mut lab = Lab::with_disks(&room(1, 7, 1), &given, figure_7_disk);
    // The clocks are set after the first timers are: those of the others still run.
    for node in 1..7 {
        lab.act(Action::Pause(NodeId(node)));
    }
    lab.run(290);
    only_stand(&mut lab, &[0]);
    for node in 1..7 {
        lab.act(Action::Resume(NodeId(node)));
    }
    let mut safety = Safety::default();
    let first = watch(&mut lab, &mut safety, 5);
    assert_eq!(first, Ok(()));
    while lab.leader().is_none() {
        assert_eq!(watch(&mut lab, &mut safety, 1), Ok(()));
    }
    assert_eq!(lab.leader(), Some(0), "(c) and (d) refuse, and four others are a majority with it");
    assert_eq!(watch(&mut lab, &mut safety, 300), Ok(()));
    assert!(lab.noted(Note::LogTooOld) >= 2);
    let term = lab.raft(0).term();
    let expected: Vec<u64> = FIGURE_7[0].iter().copied().chain([term]).collect();
    for node in 0..7 {
        assert_eq!(terms(&lab, node), expected, "log of node {node}");
        assert_eq!(lab.raft(node).committed(), 11);
    }
    // (c), (d), (e) and (f) held entries that contradict the leader's.
    assert_eq!(lab.noted(Note::Conflict), 4);
    // The leader goes back by terms and not by entries: (f) has eight entries too many, and two terms.
    let appends = [Kind::Append.kind(), Kind::Heartbeat.kind()];
    let told = |event: &&netsplit_sim::trace::Event| {
        matches!(event.kind, EventKind::Sent { from, to, label, .. }
            if appends.contains(&label) && from == endpoint(0) && to == endpoint(6))
    };
    let sent = lab.cluster.trace().kept().iter().filter(told).count();
    assert!(sent <= 3 + 8, "{sent} messages, of which eight are heartbeats at the most");
}

/// Figure 8 at the moment between (b) and (c). S5 led term 3 and has an entry of it; S1 and S2 have one of term 2.
fn figure_8_disk(me: NodeId) -> Disk {
    match me.0 {
        0 | 1 => Disk::with(2, Some(NodeId(0)), &log(&[1, 2])),
        2 | 3 => Disk::with(3, Some(NodeId(4)), &log(&[1])),
        _ => Disk::with(3, Some(NodeId(4)), &log(&[1, 3])),
    }
}

/// Plays (c) and (d): S1 leads term 4 and ships its entry of term 2 to a majority; then S5 takes over. Tells
/// what S1 had committed, and what is broken.
fn figure_8(flaw: Flaw) -> (u64, bool, Result<(), String>) {
    let given = Settings { prevote: false, snapshot: 0, spread: Span::ZERO, flaw, ..defaults(5) };
    let mut lab = Lab::with_disks(&room(2, 5, 1), &given, figure_8_disk);
    let mut safety = Safety::default();
    // (c) S5 is down, S4 is not reached. The others would stand too, but S1 is first.
    lab.act(Action::Crash(NodeId(4)));
    for other in 0..5 {
        lab.act(Action::Cut(endpoint(3), endpoint(other)));
    }
    for node in [1, 2] {
        lab.act(Action::Pause(NodeId(node)));
    }
    lab.run(149);
    only_stand(&mut lab, &[0, 4]);
    lab.run(5);
    for node in [1, 2] {
        lab.act(Action::Crash(NodeId(node)));
        lab.act(Action::Restart(NodeId(node)));
    }
    let until_leader = |lab: &mut Lab, safety: &mut Safety, who: u16, ms: u64| {
        for _ in 0..ms {
            watch(lab, safety, 1)?;
            if lab.raft(who).role() == Role::Leader {
                break;
            }
        }
        Ok::<(), String>(())
    };
    let mut result =
        until_leader(&mut lab, &mut safety, 0, 2_000).and_then(|()| watch(&mut lab, &mut safety, 30));
    assert_eq!(lab.raft(0).role(), Role::Leader, "S1 leads");
    assert!((0..3).all(|node| terms(&lab, node)[1] == 2), "a majority has the entry of term 2");
    let committed = lab.raft(0).committed();
    // (d) S1 goes, S5 comes and asks S2, S3 and S4.
    lab.act(Action::Crash(NodeId(0)));
    lab.act(Action::HealAll);
    for node in [1, 2] {
        // Their slow clocks would let them wait for S1 for long.
        lab.act(Action::Crash(NodeId(node)));
        lab.act(Action::Restart(NodeId(node)));
    }
    lab.act(Action::Restart(NodeId(4)));
    if result.is_ok() {
        result =
            until_leader(&mut lab, &mut safety, 4, 3_000).and_then(|()| watch(&mut lab, &mut safety, 300));
    }
    (committed, lab.raft(4).role() == Role::Leader, result)
}

#[test]
fn figure_8_an_entry_of_an_old_term_is_not_committed_by_counting() {
    let (committed, overwritten, safe) = figure_8(Flaw::BeginsWithoutNoOp);
    assert_eq!(
        (committed, overwritten, safe),
        (0, true, Ok(())),
        "(d): it is overwritten, and nobody was told"
    );
    // (e): an entry of its own term commits the one before, and S5 can't win.
    let (committed, overwritten, safe) = figure_8(Flaw::None);
    assert_eq!((committed, overwritten, safe), (3, false, Ok(())));
    let (committed, _, broken) = figure_8(Flaw::CommitsOldTermsByCount);
    assert_eq!(committed, 2);
    let broken = broken.expect_err("a committed entry is overwritten");
    assert!(broken.contains("leader completeness"), "{broken}");
}

/// Two of three have an entry that is committed; the third has a longer log of an older term.
fn older_log_disk(me: NodeId) -> Disk {
    let terms: &[u64] = if me.0 == 2 { &[1, 1, 1] } else { &[1, 2] };
    Disk::with(2, None, &log(terms))
}

/// Section 5.4.1: a candidate that lacks a committed entry can't win, however often it stands.
#[test]
fn a_candidate_with_an_older_log_is_refused_even_if_it_is_longer() {
    fn wins(flaw: Flaw) -> bool {
        let given = Settings { prevote: false, flaw, ..defaults(3) };
        let mut lab = Lab::with_disks(&room(3, 3, 1), &given, older_log_disk);
        for node in [0, 1] {
            lab.act(Action::Pause(NodeId(node)));
        }
        lab.run(140);
        only_stand(&mut lab, &[2]);
        for node in [0, 1] {
            lab.act(Action::Crash(NodeId(node)));
            lab.act(Action::Restart(NodeId(node)));
        }
        lab.run(3_000);
        let stood = lab.noted(Note::BecameCandidate);
        assert!(stood >= 1);
        let wins = lab.raft(2).role() == Role::Leader;
        assert_eq!(lab.noted(Note::LogTooOld) >= 2 * stood, !wins);
        wins
    }
    assert!(!wins(Flaw::None));
    assert!(wins(Flaw::VotesForAnyLog));
}
