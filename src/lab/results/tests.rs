//! Checks that the headline, the map and “Why?” say only what happened, for every protocol under every simple fault.

use netsplit_checkers::Verdict;
use netsplit_experiments::fault_search::is_intervention;
use netsplit_experiments::replication_modes;
use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::{ParameterValue, Partitioning};
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_scenario::{Scenario, Session};
use netsplit_shards::health::Condition;
use netsplit_sim::action::Action;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{Endpoint, NodeId, OpId};
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;

use crate::Lab;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::Look;
use crate::explain::finding::evidence::Necessity;
use crate::map::health::tests::running;
use crate::map::round_trip::tests::drag_tokyo;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::play_on;
use crate::state::page::emphasis::plain;
use crate::state::run::Run;

use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::causes::{Subject, Wait};
use crate::state::run::side::Side;
use crate::state::run::values::Wanted;

#[derive(Clone, Copy, Debug)]
enum Fault {
    Cut(u16, u16),
    CutOneWay(u16, u16),
    Crash(u16),
}

const FAULTS: [Fault; 8] = [
    Fault::Cut(0, 1),
    Fault::Cut(0, 2),
    Fault::Cut(1, 2),
    Fault::CutOneWay(0, 2),
    Fault::CutOneWay(2, 0),
    Fault::Crash(0),
    Fault::Crash(1),
    Fault::Crash(2),
];

/// How often each kind of claim was checked.
#[derive(Debug, Default)]
struct Checked {
    traces: usize,
    waits: usize,
    blamed: usize,
    acquitted: usize,
    shards: usize,
}

#[test]
#[ignore = "slow"]
fn every_protocol_is_explained_by_what_happened() {
    let mut checked = Checked::default();
    for (row, scenario) in clusters().into_iter().enumerate() {
        // With fewer seeds, each cluster meets fewer of the faults.
        for fault in FAULTS.into_iter().cycle().skip(row).take(scaled(FAULTS.len())) {
            drag_break_and_repair(&scenario, fault, &mut checked);
        }
    }
    assert!(checked.traces > 1_000 && checked.waits > 100, "{checked:?}");
    assert!(checked.blamed > 10 && checked.acquitted > 0 && checked.shards > 0, "{checked:?}");
}

fn drag_break_and_repair(scenario: &Scenario, fault: Fault, checked: &mut Checked) {
    let about = format!("{:?}, {:?}, {fault:?}", scenario.protocol, scenario.partitioning);
    let mut lab = running(scenario.clone());
    let drop = drag_tokyo(&mut lab, "Taipei");
    assert_waits_are_traced(&mut lab, checked, &about);
    drop(&mut lab);
    play_and_check(&mut lab, 1, checked, &about);
    match fault {
        Fault::Cut(a, b) => lab.toggle_link(NodeId(a).into(), NodeId(b).into()),
        Fault::CutOneWay(a, b) => assert!(lab.act(Action::CutOneWay(NodeId(a).into(), NodeId(b).into()))),
        Fault::Crash(node) => assert!(lab.act(Action::Crash(NodeId(node)))),
    }
    play_and_check(&mut lab, 4, checked, &about);
    assert!(lab.act(match fault {
        Fault::Cut(..) | Fault::CutOneWay(..) => Action::HealAll,
        Fault::Crash(node) => Action::Restart(NodeId(node)),
    }));
    play_and_check(&mut lab, 2, checked, &about);
}

/// Every protocol with its defaults, without and with sharding, and every other entry of the menu.
fn clusters() -> Vec<Scenario> {
    let mut partitioning = Partitioning::new("ring");
    partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(3));
    let mut all = Vec::new();
    for entry in netsplit_protocols::ALL {
        let cluster = |nodes| round_robin((entry.about)().id, THREE_CONTINENTS, nodes);
        all.push(cluster(3));
        all.extend(
            entry
                .sharded
                .is_some()
                .then(|| Scenario { partitioning: Some(partitioning.clone()), ..cluster(4) }),
        );
    }
    for mode in replication_modes::MODES.iter() {
        let (scenario, _) = mode.over(&round_robin("single", THREE_CONTINENTS, 3));
        all.extend((!all.contains(&scenario)).then_some(scenario));
    }
    all
}

/// Plays for some periods of 800 ms, and checks everything that the page says.
fn play_and_check(lab: &mut Lab, periods: usize, checked: &mut Checked, about: &str) {
    let start = lab.run(Side::A).session.now();
    for _ in 0..periods {
        play_on(lab, 800);
        let about = format!("{about} at {:?}", lab.run(Side::A).session.now());
        assert_waits_are_traced(lab, checked, &about);
        assert_status_is_true(lab, start, &about);
        super::meters::tests::agreement::assert_agree(lab);
    }
    assert_traces_add_up(lab.run(Side::A), start, checked, about);
    for subject in subjects(lab, start) {
        assert_blame_survives_replay(lab, subject, checked, &format!("{about}, {subject:?}"));
    }
}

fn operations(run: &Run) -> &[Operation] {
    &run.session.cluster().history().operations
}

fn assert_traces_add_up(run: &Run, since: Time, checked: &mut Checked, about: &str) {
    for request in operations(run).iter().filter(|one| one.returned.is_none_or(|end| end > since)) {
        let trace = run.request_trace(request.id).expect("the run is short");
        let mut at = request.invoked;
        for part in &trace.parts {
            assert!(part.start == at && part.end >= at, "{about}: a gap in {trace:#?}");
            at = part.end;
        }
        let total: u64 = trace.parts.iter().map(|part| part.duration().0).sum();
        assert_eq!(total, request.returned.unwrap_or(run.session.now()).since(request.invoked).0, "{about}");
        checked.traces += 1;
    }
}

fn assert_carried(run: &Run, waits: &[Wait], checked: &mut Checked, about: &str) {
    for wait in waits {
        let trace = RequestTrace::of(run.session.cluster(), wait.op).expect("the run is short");
        assert!(
            trace.hops.iter().any(|hop| [hop.from, hop.to] == wait.link),
            "{about}: {wait:?}, {trace:#?}"
        );
        checked.waits += 1;
    }
}

fn assert_waits_are_traced(lab: &mut Lab, checked: &mut Checked, about: &str) {
    let (status, links) = (lab.status(Side::A).expect("it is shown"), lab.picture(Side::A).links);
    let run = lab.run(Side::A);
    assert!(!status.text.contains("round trip") || !status.waits.is_empty(), "{about}: {status:?}");
    assert_carried(run, &status.waits, checked, about);
    for (link, limit) in links.iter().filter_map(|link| Some((link, link.limit.as_ref()?))) {
        let sites = |ends: [Endpoint; 2]| ends.map(|end| run.site_of(end));
        let drawn = [sites([link.a, link.b]), sites([link.b, link.a])];
        assert!(drawn.contains(&sites(limit.wait.link)), "{about}: {link:?}");
        assert_carried(run, &[limit.wait], checked, about);
    }
}

/// `start` is the time of the last change.
fn assert_status_is_true(lab: &mut Lab, start: Time, about: &str) {
    let text = plain(&lab.status(Side::A).expect("it is shown").text);
    let (run, now) = (lab.run(Side::A), lab.run(Side::A).session.now());
    let requests = || operations(run).iter().filter(|one| one.invoked >= start);
    let writes = || {
        requests().filter(|one| one.call.kind() != CallKind::Read && now.since(one.invoked).as_ms() < 2_000.0)
    };
    let commits = writes().any(|one| one.returned.is_some() && !is_unserved(one, now));
    assert!(!(commits && text.starts_with("No write")), "{about}: {text}");
    assert!(
        commits || !text.contains("can still commit") && !text.contains("succeed again"),
        "{about}: {text}"
    );
    assert_no_working_direction_is_blamed(run, &text, about);
    let has_failed = requests().any(|one| is_unserved(one, now));
    assert!(!(has_failed && text.contains("no request is failing")), "{about}: {text}");
}

fn assert_no_working_direction_is_blamed(run: &Run, text: &str, about: &str) {
    for link in run.cut_links().filter(|link| link.cut_forward != link.cut_back) {
        let names = |end: Endpoint| {
            let role = run.leader_word().filter(|_| run.leader() == end.node());
            [Some(run.place_name(end).to_lowercase()), role.map(|role| format!("the {role}"))]
                .into_iter()
                .flatten()
        };
        let (from, to) = if link.cut_back { (link.a, link.b) } else { (link.b, link.a) };
        let text = text.to_lowercase().replace("waits for every backup and ", "");
        for from in names(from) {
            assert!(
                names(to).all(|to| !text.contains(&format!("{from} can’t reach {to}"))),
                "{about}: {text}"
            );
        }
    }
}

/// The headline's subject, and the latest stale read and unserved request.
fn subjects(lab: &mut Lab, since: Time) -> Vec<Subject> {
    let mut all: Vec<Subject> = lab.status(Side::A).and_then(|status| status.why).into_iter().collect();
    let run = lab.run_mut(Side::A);
    let now = run.session.now();
    let requests = run.session.requests(Window { from: since, to: now });
    all.extend(
        requests.iter().rfind(|read| read.versions_behind > Some(0)).map(|read| Subject::StaleRead(read.op)),
    );
    let unserved = operations(run).iter().rfind(|one| one.invoked >= since && is_unserved(one, now));
    all.extend(unserved.map(|one| Subject::Unserved(one.id)));
    all.dedup();
    all
}

fn assert_blame_survives_replay(lab: &mut Lab, subject: Subject, checked: &mut Checked, about: &str) {
    let now = lab.run(Side::A).session.now();
    let mut results = lab.run_mut(Side::A).session.check_results().iter();
    let violated = results.find_map(|(name, verdict)| match verdict {
        Verdict::Broken(witness) if subject == Subject::Violation(name) => witness.at,
        _ => None,
    });
    let until = match subject {
        // A loss may become known later in the replay.
        Subject::LostWrite(_) | Subject::OverwrittenWrite(_) => Time(now.0 + Span::from_s(1).0),
        _ => violated.unwrap_or(now),
    };
    let why = lab.explain.why.explain(&mut lab.workspace.runs[Side::A], Side::A, subject);
    let (why, run) = (why.unwrap_or_else(|| panic!("{about}: no explanation")), lab.run(Side::A));
    assert_carried(run, &why.waits, checked, about);
    assert_no_working_direction_is_blamed(run, &plain(&why.says), about);
    let script = &run.session.scenario().script;
    let shown: Vec<Time> =
        why.bars.iter().filter(|bar| bar.look == Look::Fault).map(|bar| bar.from).collect();
    let blamed: Vec<Time> = why.necessity.blamed().iter().map(|step| script[*step].at).collect();
    if let Subject::Shard(_) = subject {
        // Its faults come from the shard's state, so a fault that has been repaired isn't shown.
        let active = script
            .last()
            .filter(|step| run.fault_end(script.len() - 1).is_some() && is_intervention(&step.action));
        assert_eq!(shown, active.map(|step| step.at).as_slice(), "{about}: {why:#?}");
        if active.is_some() {
            assert!(!happens_without(run, &why, script.len() - 1, now), "{about}: {why:#?}");
            checked.shards += 1;
        }
        return;
    }
    assert_eq!(shown, blamed, "{about}: {why:#?}");
    match &why.necessity {
        Necessity::Each(steps) => {
            assert!(steps.iter().all(|step| !happens_without(run, &why, *step, until)), "{about}: {why:#?}");
            checked.blamed += 1;
        }
        Necessity::Anyway => {
            let fault = (0..script.len())
                .find(|step| run.fault_end(*step).is_some() && is_intervention(&script[*step].action));
            assert!(happens_without(run, &why, fault.expect("it has a fault"), until), "{about}: {why:#?}");
            checked.acquitted += 1;
        }
        Necessity::NoFault => {}
        Necessity::Together(_) | Necessity::Unknown => {
            panic!("{about}: the run is short and has one fault: {why:#?}")
        }
    }
}

/// Replays the run without one step. These clients don't wait for responses, so they send the same requests at the same times.
fn happens_without(run: &Run, why: &Finding, step: usize, now: Time) -> bool {
    let mut scenario = run.session.scenario().clone();
    scenario.script.remove(step);
    let mut replay = Run::of(Session::new(scenario).expect("it is valid"));
    replay.session.advance(now, u64::MAX);
    replay.update(Wanted::FIRST_KEY, crate::state::run::Accuracy::Fast);
    let same = |op: OpId| {
        let original = operations(run)[op.index()];
        let mut all = operations(&replay).iter();
        *all.find(|one| (one.client, one.invoked) == (original.client, original.invoked)).expect("it is sent")
    };
    match why.subject.expect("it explains something") {
        Subject::Shard(key) => replay.shard_timeline.state(key, now).condition != Condition::Working,
        Subject::Unserved(op) => is_unserved(&same(op), now),
        Subject::StaleRead(op) => {
            // It has to miss the same write, which is the one that the explanation shows.
            let is_shown =
                |write: &&Operation| why.bars.iter().any(|bar| bar.step.request() == Some(write.id));
            let write = run
                .missed_writes(&operations(run)[op.index()], usize::MAX)
                .find(is_shown)
                .map(|write| same(write.id).id);
            if write
                .is_some_and(|write| replay.missed_writes(&same(op), usize::MAX).all(|one| one.id != write))
            {
                return false;
            }
            let (op, window) = (same(op).id, Window { from: Time::ZERO, to: now });
            replay.session.requests(window).iter().any(|read| read.op == op && read.versions_behind > Some(0))
        }
        Subject::OverwrittenWrite(op) => {
            let op = same(op).id;
            replay.session.lost_writes().overwritten.iter().any(|one| one.op == op)
        }
        Subject::LostWrite(op) => {
            let op = same(op).id;
            replay.writes_to_discard().is_some_and(|(_, writes)| writes.contains(&op))
                || replay.session.lost_writes().discarded.iter().any(|one| one.op == op)
        }
        Subject::Violation(checker) => {
            let mut results = replay.session.check_results().iter();
            results.any(|(name, verdict)| *name == checker && matches!(verdict, Verdict::Broken(_)))
        }
    }
}
