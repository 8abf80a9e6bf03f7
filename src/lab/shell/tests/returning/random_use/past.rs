//! Under every protocol, an action either leaves the run before the playhead unchanged, or announces a replay.

use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{Home, Partitioning};
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;

use super::*;

/// The other actions open another run, or take a change back.
const NAMES: [&str; 10] =
    ["play", "scrub", "fault", "drag", "move to", "setting", "load", "protocol", "add", "remove"];

/// The finished operations and the nodes' notes, which include their elections.
fn past(lab: &Lab, until: Time) -> Vec<String> {
    let cluster = lab.run(Side::A).session.cluster();
    let finished =
        cluster.history().operations.iter().filter(|one| one.returned.is_some_and(|at| at < until));
    let notes = cluster
        .trace()
        .kept()
        .iter()
        .filter(|event| event.at < until && matches!(event.kind, EventKind::Noted { .. }));
    finished.map(|one| format!("{one:?}")).chain(notes.map(|event| format!("{event:?}"))).collect()
}

/// Returns how many nodes and clients joined without a replay.
fn use_at_random(protocol: &str, is_sharded: bool, seed: u64) -> usize {
    let (mut tab, mut random) = (Tab::new(), stream(seed, Purpose::Trials, 1, 0));
    let mut scenario = templates::round_robin(protocol, templates::THREE_CONTINENTS, 4);
    scenario.partitioning = is_sharded.then(|| Partitioning::new("ring"));
    scenario.clamp_counts();
    (scenario.clients[0].retries, scenario.clients[1].home, scenario.clients[2].hedge) =
        (2, Home::RoundRobin, Span::from_ms(20));
    assert!(tab.lab.load(scenario), "{protocol}");
    let (mut log, mut joined) = (Vec::new(), 0);
    for _ in 0..12 {
        play_on(&mut tab.lab, random.below(1_500));
        let wanted =
            if random.chance(0.3) { "add" } else { NAMES[random.below(NAMES.len() as u64) as usize] };
        let &(name, _, act) = CHANGES.iter().find(|action| action.0 == wanted).unwrap();
        let (now, size) = (tab.lab.run(Side::A).session.now(), tab.lab.run(Side::A).names.endpoints().len());
        let before = past(&tab.lab, now);
        tab.announced.clear();
        log.push(format!("{name} {}", act(&mut tab, &mut random)));
        let _ = (tab.lab.picture(Side::A), tab.lab.status(Side::A), tab.lab.meters_view());
        if name != "scrub" && !tab.announced.iter().any(|text| text.to_lowercase().contains("replay")) {
            assert!(
                past(&tab.lab, now) == before,
                "{protocol}, sharded: {is_sharded}, seed {seed}: {log:#?} {:?}",
                tab.announced
            );
            joined += tab.lab.run(Side::A).names.endpoints().len() - size;
        }
    }
    joined
}

#[test]
#[ignore = "slow"]
fn the_past_never_changes_silently() {
    for entry in netsplit_protocols::ALL {
        let run = |seed| use_at_random((entry.about)().id, entry.sharded.is_some() && seed % 3 == 2, seed);
        assert!((0..scaled(15)).map(run).sum::<usize>() > 0, "{}", (entry.about)().id);
    }
}
