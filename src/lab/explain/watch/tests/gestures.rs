//! Compares the drawn values with the simulator's own, for every protocol under random gestures.

use netsplit_experiments::replication_modes::{MODES, ReplicationMode};
use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::action::Action;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use super::*;
use crate::design::setup::sharding::change_scheme;
use crate::shell::tests::play_on;
use crate::state::run::values::Look;

/// The texts of two tiles at most, without the letter before a value.
fn expected(values: &[Value]) -> Vec<String> {
    match values {
        [] => vec![crate::units::NO_SAMPLE.to_owned()],
        [first, _, _, ..] => vec![first.0.to_string(), format!("+{}", values.len() - 1)],
        _ => values.iter().map(|value| value.0.to_string()).collect(),
    }
}

fn texts<'a>(tiles: impl IntoIterator<Item = &'a ValueTile>) -> Vec<String> {
    tiles.into_iter().map(|tile| tile.text.replace('v', "")).collect()
}

fn check_replicas(lab: &mut Lab, about: &str) {
    let strip = lab.strip().expect("a key is watched");
    let (run, key) = (lab.run(Side::A), lab.workspace.watched());
    assert!(!replicas(lab).is_empty(), "{about}");
    for mark in lab.picture(Side::A).nodes {
        let view = run.session.cluster().view(mark.node);
        let stored: Vec<Value> =
            view.keys.iter().filter(|held| held.key == key).map(|held| held.value).collect();
        let Some(shown) = mark.shown else {
            assert!(stored.is_empty() || run.session.is_sharded(), "{about}");
            continue;
        };
        let is_applied = |(index, tile): &(usize, &ValueTile)| {
            tile.look != Look::Overwritten && (*index == 0 || tile.look != Look::Uncommitted)
        };
        assert_eq!(
            texts(shown.tiles.iter().enumerate().filter(is_applied).map(|(_, tile)| tile)),
            expected(&stored),
            "{about}"
        );
        let row =
            strip.rows.iter().find(|row| row.name == run.place_name(mark.node.into())).expect("it has a row");
        if let ([only], Some((_, 100.0, last))) = (&shown.tiles[..], row.spans.last()) {
            assert_eq!(only.text, last.text, "the strip ends with another value: {about}");
        }
    }
}

/// Returns the number of stale reads on the map.
fn check_clients(lab: &mut Lab, about: &str) -> usize {
    let metered = lab.run_mut(Side::A).session.requests(Window { from: Time::ZERO, to: Time::MAX });
    let (cluster, key, mut stale) = (lab.run(Side::A).session.cluster(), lab.workspace.watched(), 0);
    for client in [ADA, BO, CHIE] {
        let last = cluster.history().operations.iter().rfind(|one| {
            let cause = cluster.trace().get(cluster.trace()[one.invoked_event.index()].cause.index());
            (one.client, one.call.key()) == (client, key)
                && cause.is_some_and(|cause| matches!(cause.kind, EventKind::Acted { .. }))
        });
        let shown = lab.map(Side::A).client_values(client).expect("a key is watched").results.pop();
        assert_eq!(last.is_some(), shown.is_some(), "{about}");
        let Some((last, (_, tiles))) = last.zip(shown) else { continue };
        let values: Vec<Value> = match last.outcome {
            Outcome::Read(value) => value.into_iter().collect(),
            Outcome::Values(several) => cluster.history().values(several).to_vec(),
            Outcome::Written if last.call.kind() == CallKind::Add => vec![Value(1)],
            Outcome::Written => last.call.writes().into_iter().collect(),
            _ => continue,
        };
        assert_eq!(texts(&tiles), expected(&values), "{about}");
        let is_stale =
            metered.iter().any(|request| request.op == last.id && request.versions_behind > Some(0));
        assert_eq!(tiles[0].look == Look::Old, is_stale, "{about}");
        stale += usize::from(is_stale);
    }
    stale
}

fn gesture(lab: &mut Lab, random: &mut Random) {
    let number = random.below(3) as u16;
    let (node, now) = (NodeId(number), lab.run(Side::A).session.now());
    match random.below(14) {
        0 => _ = lab.act(Action::Cut(node.into(), NodeId((number + 1) % 3).into())),
        1 => _ = lab.act(Action::HealAll),
        2 => _ = lab.act(Action::Crash(node)),
        3 => (0..3).for_each(|node| _ = lab.act(Action::Restart(NodeId(node)))),
        4 if lab.run(Side::A).session.changes().can_undo() => lab.undo(),
        5 => lab.scrub(Time(now.0.saturating_sub(random.below(300_000_000)))),
        choice => click(lab, ClientId(number), choice % 2 == 0),
    }
    settle(lab);
    play_on(lab, [2, 40, 150, 600][random.below(4) as usize]);
}

/// Returns the number of stale reads that it saw.
fn trial(mode: &ReplicationMode, seed: u64) -> usize {
    let mut scenario = crate::state::examples::ALL[place_of("three-cities")].scenario();
    if seed % 4 == 3 {
        change_scheme(&mut scenario, netsplit_protocols::partitioning::find("range"));
    }
    let (mut scenario, _) = mode.over(&scenario);
    scenario.clients[1].cache = Span::from_ms(500 * (seed % 2));
    let mut lab = open("#/lab");
    assert!(lab.load(scenario), "{}", mode.id);
    play_on(&mut lab, 2_000);
    let past = |lab: &Lab| (lab.run(Side::A).session.hash(), lab.run(Side::A).session.scenario().clone());
    let (before, trace) = (past(&lab), lab.run(Side::A).session.cluster().trace().clone());
    lab.apply(|lab| {
        if seed % 4 == 2 {
            lab.workspace.watch(Key(1));
        } else {
            crate::explain::watch::open(&mut lab.workspace);
        }
    });
    assert_eq!(past(&lab), before);
    click(&mut lab, ADA, false);
    let mut replay = netsplit_scenario::Session::new(past(&lab).1).expect("it is valid");
    replay.advance(lab.run(Side::A).session.now(), u64::MAX);
    assert!(
        replay.cluster().trace().kept().starts_with(trace.kept()),
        "{}: a write has changed the past",
        mode.id
    );
    let (mut random, mut stale) = (stream(seed, Purpose::Faults, 0, 0), 0);
    for step in 0..30 {
        gesture(&mut lab, &mut random);
        let about = format!("{}, seed {seed}, step {step}: {}", mode.id, caption(&mut lab));
        check_replicas(&mut lab, &about);
        stale += check_clients(&mut lab, &about);
    }
    stale
}

#[test]
#[ignore = "slow"]
fn the_map_shows_the_real_values_of_every_protocol() {
    // Each seed is another variant. In CI, the modes take turns at them.
    let count = if netsplit_test_seeds::runs_all_seeds() { 4 } else { 1 };
    let trials = (0..)
        .zip(MODES.iter())
        .flat_map(|(turn, mode)| (turn..turn + count).map(move |seed| (mode, seed % 4)));
    let stale: usize = trials.map(|(mode, seed)| trial(mode, seed)).sum();
    assert!(stale as u64 > 5 * count, "only {stale} stale reads were checked");
}
